// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/schedule/schedule.h"

#include "cluster/observe/feed/message_names.h"

#include <absl/strings/str_join.h>

#include <algorithm>
#include <utility>

namespace raftarium::schedule {
namespace {

using observe::Property;
using telemetry::MessageKind;

constexpr std::pair<Property, const char*> kPropertyNames[] = {{Property::electionSafety, "one-leader-a-term"},
                                                               {Property::leaderAppendOnly, "leaders-only-add"},
                                                               {Property::logMatching, "logs-match"},
                                                               {Property::leaderCompleteness, "leaders-have-all"},
                                                               {Property::stateMachineSafety, "same-entry-applied"},
                                                               {Property::linearizability, "reads-are-current"}};

// These names are part of the schedule file format, so they must never change.
constexpr std::pair<MessageKind, const char*> kKinds[] = {{MessageKind::voteRequest, "vote request"},
                                                          {MessageKind::preVoteRequest, "pre-vote request"},
                                                          {MessageKind::voteGranted, "vote"},
                                                          {MessageKind::voteRefused, "refusal"},
                                                          {MessageKind::append, "append"},
                                                          {MessageKind::appendAck, "acknowledgement"},
                                                          {MessageKind::appendReject, "rejection"},
                                                          {MessageKind::heartbeat, "heartbeat"},
                                                          {MessageKind::heartbeatAck, "heartbeat answer"},
                                                          {MessageKind::snapshot, "snapshot"},
                                                          {MessageKind::timeoutNow, "call to campaign"},
                                                          {MessageKind::readIndex, "read request"},
                                                          {MessageKind::readIndexAnswer, "read answer"},
                                                          {MessageKind::proposal, "proposal"},
                                                          {MessageKind::transferRequest, "transfer request"}};

std::string lineOf(const MessageChoice& message) {
    return kindName(message.kind) + " from " + message.from + " to " + message.to;
}

}  // namespace

std::string kindName(MessageKind kind) {
    for (const auto& [each, name] : kKinds)
        if (each == kind) return name;
    return "message";
}

std::optional<MessageKind> kindOfName(std::string_view name) {
    for (const auto& [kind, each] : kKinds)
        if (name == each) return kind;
    return std::nullopt;
}

const char* propertyName(Property property) {
    for (const auto& [each, name] : kPropertyNames)
        if (each == property) return name;
    return "";
}

std::optional<Property> propertyOfName(std::string_view name) {
    for (const auto& [property, each] : kPropertyNames)
        if (name == each) return property;
    return std::nullopt;
}

std::string lineOf(const Step& step) {
    switch (step.act) {
        case Act::timer:
            return "timer: " + step.node;
        case Act::arrives:
            return "arrives: " + lineOf(step.message);
        case Act::lost:
            return "lost: " + lineOf(step.message);
        case Act::dies:
            return "dies: " + step.node;
        case Act::starts:
            return "starts: " + step.node;
        case Act::hangs:
            return "hangs: " + step.node;
        case Act::forgets:
            return "forgets: " + step.node;
        case Act::writes:
            return "writes: " + step.key + " = " + step.value + " at " + step.node;
        case Act::reads:
            return "reads: " + step.key + " at " + step.node;
        case Act::voters:
            return "voters: " + absl::StrJoin(step.voters, ", ") + " at " + step.node;
    }
    return {};
}

bool hasWrites(const Schedule& schedule) {
    return std::any_of(schedule.steps.begin(), schedule.steps.end(),
                       [](const Step& step) { return step.act == Act::writes; });
}

base::Text textOf(const Step& step) {
    const base::Text kind = observe::nameOf(step.message.kind);
    switch (step.act) {
        case Act::timer:
            return {RAFTARIUM_TEXT("Schedule", "{0}’s timer runs out"), {step.node}};
        case Act::arrives:
            return {RAFTARIUM_TEXT("Schedule", "{0}’s {1} reaches {2}"), {step.message.from, kind, step.message.to}};
        case Act::lost:
            return {RAFTARIUM_TEXT("Schedule", "{0}’s {1} to {2} is lost"), {step.message.from, kind, step.message.to}};
        case Act::dies:
            return {RAFTARIUM_TEXT("Schedule", "{0} is killed"), {step.node}};
        case Act::starts:
            return {RAFTARIUM_TEXT("Schedule", "{0} restarts"), {step.node}};
        case Act::hangs:
            return {RAFTARIUM_TEXT("Schedule", "{0}’s disk freezes"), {step.node}};
        case Act::forgets:
            return {RAFTARIUM_TEXT("Schedule", "{0} loses power, so all data that is not yet on disk is lost"),
                    {step.node}};
        case Act::writes:
            return {RAFTARIUM_TEXT("Schedule", "A client sends the write {1} = {2} to {0}"),
                    {step.node, step.key, step.value}};
        case Act::reads:
            return {RAFTARIUM_TEXT("Schedule", "A client reads {1} from {0}"), {step.node, step.key}};
        case Act::voters:
            return {RAFTARIUM_TEXT("Schedule", "{0} is asked to change the voters to {1}"),
                    {step.node, absl::StrJoin(step.voters, ", ")}};
    }
    return {};
}

}  // namespace raftarium::schedule

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/rewind/milestone.h"

#include "cluster/common/base/byte_text.h"
#include "cluster/common/telemetry/operation_text.h"
#include "cluster/control/action/timer_actions.h"
#include "cluster/observe/feed/message_names.h"

#include <absl/strings/str_join.h>
#include <absl/strings/str_split.h>

#include <cmath>

namespace raftarium::control {

namespace milestone_texts {
namespace {

using MaybeMilestone = std::optional<Milestone>;

constexpr std::size_t kMaxValueBytes = 48, kMaxCommandBytes = 60;

std::vector<base::TextValue> escaped(std::vector<base::TextValue> values) {
    for (base::TextValue& value : values) value.plain = base::byteTextBegin(value.plain, kMaxValueBytes);
    return values;
}

Milestone withTexts(base::TextTemplate present, base::TextTemplate absent, std::vector<base::TextValue> values = {}) {
    values = escaped(std::move(values));
    return {Milestone::Kind::action, {present, values}, {absent, values}};
}

Milestone withCommand(Milestone milestone, Milestone::Kind kind, const std::string& command) {
    milestone.kind = kind;
    milestone.command = base::byteTextBegin(command, kMaxCommandBytes);
    return milestone;
}

std::string commandOf(const Action& action) { return absl::StrJoin(actionWords(action), " "); }

std::string commandOf(const observe::BasicOperation& operation) {
    if (operation.kind == observe::OperationKind::put) return "put " + operation.key + " " + operation.value;
    return operation.kind == observe::OperationKind::deleteRange ? "del " + operation.key : std::string();
}

Milestone ofCommand(const std::string& command) {
    return withTexts(RAFTARIUM_TEXT("Branch", "“{0}” was run"), RAFTARIUM_TEXT("Branch", "“{0}” was not run"),
                     {command});
}

Milestone ofPut(const std::string& key, const std::string& value) {
    return withTexts(RAFTARIUM_TEXT("Branch", "{0} = {1} was written"),
                     RAFTARIUM_TEXT("Branch", "{0} = {1} was not written"), {key, value});
}

Milestone ofDelete(const std::string& key) {
    return withTexts(RAFTARIUM_TEXT("Branch", "{0} was deleted"), RAFTARIUM_TEXT("Branch", "{0} was not deleted"),
                     {key});
}

Milestone ofIsolation(const std::string& node) {
    return withTexts(RAFTARIUM_TEXT("Branch", "{0} was isolated"), RAFTARIUM_TEXT("Branch", "{0} was not isolated"),
                     {node});
}

Milestone ofMessage(HeldAction action, const base::Text& message) {
    if (action == HeldAction::drop)
        return withTexts(RAFTARIUM_TEXT("Branch", "{0} was dropped"), RAFTARIUM_TEXT("Branch", "{0} was not dropped"),
                         {message});
    if (action == HeldAction::duplicate)
        return withTexts(RAFTARIUM_TEXT("Branch", "{0} was duplicated"),
                         RAFTARIUM_TEXT("Branch", "{0} was not duplicated"), {message});
    return withTexts(RAFTARIUM_TEXT("Branch", "{0} was delivered manually"),
                     RAFTARIUM_TEXT("Branch", "{0} was not delivered manually"), {message});
}

base::Text linkText(const std::string& from, const std::string& to, bool bothWays) {
    if (from == "*" && to == "*") return {RAFTARIUM_TEXT("Branch", "every link"), {}};
    if (from == "*" || to == "*") {
        const base::TextTemplate pattern = bothWays    ? RAFTARIUM_TEXT("Branch", "every link of {0}")
                                           : to == "*" ? RAFTARIUM_TEXT("Branch", "every link from {0}")
                                                       : RAFTARIUM_TEXT("Branch", "every link to {0}");
        return {pattern, escaped({to == "*" ? from : to})};
    }
    return {bothWays ? RAFTARIUM_TEXT("Branch", "the link between {0} and {1}")
                     : RAFTARIUM_TEXT("Branch", "the link from {0} to {1}"),
            escaped({from, to})};
}

// A fault of a node's timers is not about a link, and is described by its command.
template <typename Fault>
MaybeMilestone ofLink(const Fault& fault, base::TextTemplate present, base::TextTemplate absent,
                      std::int64_t amount = 0) {
    if (targetsTimers(fault.to)) return std::nullopt;
    return withTexts(present, absent, {linkText(fault.from, fault.to, fault.bothWays), amount});
}

std::int64_t percentOf(double share) { return std::llround(share * 100); }

// Returns nothing for the rarer actions, which are described by their commands.
struct ActionTexts {
    template <typename Other>
    MaybeMilestone operator()(const Other&) const {
        return std::nullopt;
    }

    // --- Nodes
    MaybeMilestone operator()(const KillNode& a) const {
        return withTexts(RAFTARIUM_TEXT("Branch", "{0} was killed"), RAFTARIUM_TEXT("Branch", "{0} was not killed"),
                         {a.node});
    }
    MaybeMilestone operator()(const StopNode& a) const {
        return withTexts(RAFTARIUM_TEXT("Branch", "{0} was stopped"), RAFTARIUM_TEXT("Branch", "{0} was not stopped"),
                         {a.node});
    }
    MaybeMilestone operator()(const StartNode& a) const {
        return withTexts(RAFTARIUM_TEXT("Branch", "{0} was started"), RAFTARIUM_TEXT("Branch", "{0} was not started"),
                         {a.node});
    }
    MaybeMilestone operator()(const RestartNode& a) const {
        return withTexts(RAFTARIUM_TEXT("Branch", "{0} was restarted"),
                         RAFTARIUM_TEXT("Branch", "{0} was not restarted"), {a.node});
    }
    MaybeMilestone operator()(const PauseNode& a) const {
        return withTexts(RAFTARIUM_TEXT("Branch", "{0} was frozen"), RAFTARIUM_TEXT("Branch", "{0} was not frozen"),
                         {a.node});
    }
    MaybeMilestone operator()(const ResumeNode& a) const {
        return withTexts(RAFTARIUM_TEXT("Branch", "{0} was resumed"), RAFTARIUM_TEXT("Branch", "{0} was not resumed"),
                         {a.node});
    }
    MaybeMilestone operator()(const PromoteNode& a) const {
        return withTexts(RAFTARIUM_TEXT("Branch", "{0}'s promotion was requested"),
                         RAFTARIUM_TEXT("Branch", "{0}'s promotion was not requested"), {a.node});
    }
    MaybeMilestone operator()(const RemoveNode& a) const {
        return withTexts(RAFTARIUM_TEXT("Branch", "{0}'s removal was requested"),
                         RAFTARIUM_TEXT("Branch", "{0}'s removal was not requested"), {a.node});
    }
    MaybeMilestone operator()(const Defragment& a) const {
        return withTexts(RAFTARIUM_TEXT("Branch", "{0} was defragmented"),
                         RAFTARIUM_TEXT("Branch", "{0} was not defragmented"), {a.node});
    }
    MaybeMilestone operator()(const TrimLog& a) const {
        return withTexts(RAFTARIUM_TEXT("Branch", "{0} trimmed its log"),
                         RAFTARIUM_TEXT("Branch", "{0} did not trim its log"), {a.node});
    }
    MaybeMilestone operator()(const TimeOut& a) const {
        return withTexts(RAFTARIUM_TEXT("Branch", "{0} timed out"),
                         RAFTARIUM_TEXT("Branch", "{0} did not time out early"), {a.node});
    }
    MaybeMilestone operator()(const Campaign& a) const {
        return withTexts(RAFTARIUM_TEXT("Branch", "{0} started an election"),
                         RAFTARIUM_TEXT("Branch", "{0} did not start an election early"), {a.node});
    }
    MaybeMilestone operator()(const TransferLeadership& a) const {
        return withTexts(RAFTARIUM_TEXT("Branch", "leadership was transferred to {0}"),
                         RAFTARIUM_TEXT("Branch", "leadership was not transferred to {0}"), {a.node});
    }
    MaybeMilestone operator()(const FailDisk& a) const {
        return withTexts(RAFTARIUM_TEXT("Branch", "{0}'s disk failed"),
                         RAFTARIUM_TEXT("Branch", "{0}'s disk did not fail"), {a.node});
    }
    MaybeMilestone operator()(const HealDisk& a) const {
        return withTexts(RAFTARIUM_TEXT("Branch", "{0}'s disk was healed"),
                         RAFTARIUM_TEXT("Branch", "{0}'s disk was not healed"), {a.node});
    }
    MaybeMilestone operator()(const SlowDisk& a) const {
        return withTexts(RAFTARIUM_TEXT("Branch", "{0}'s disk was slowed by {1} ms"),
                         RAFTARIUM_TEXT("Branch", "{0}'s disk kept its speed"), {a.node, a.delayMs});
    }
    MaybeMilestone operator()(const StartAll&) const {
        return withTexts(RAFTARIUM_TEXT("Branch", "the stopped nodes were started"),
                         RAFTARIUM_TEXT("Branch", "the stopped nodes were not started"));
    }
    MaybeMilestone operator()(const PowerOff&) const {
        return withTexts(RAFTARIUM_TEXT("Branch", "the power failed"),
                         RAFTARIUM_TEXT("Branch", "the power did not fail"));
    }
    MaybeMilestone operator()(const WipeNode& a) const {
        if (a.node == "*") return std::nullopt;
        return withTexts(RAFTARIUM_TEXT("Branch", "{0} was wiped"), RAFTARIUM_TEXT("Branch", "{0} was not wiped"),
                         {a.node});
    }
    MaybeMilestone operator()(const AddNode& a) const {
        if (a.learner)
            return withTexts(RAFTARIUM_TEXT("Branch", "a new learner was requested"),
                             RAFTARIUM_TEXT("Branch", "no new learner was requested"));
        return withTexts(RAFTARIUM_TEXT("Branch", "a new voter was requested"),
                         RAFTARIUM_TEXT("Branch", "no new voter was requested"));
    }

    // --- Links and messages
    MaybeMilestone operator()(const HealAll&) const {
        return withTexts(RAFTARIUM_TEXT("Branch", "faults were healed"),
                         RAFTARIUM_TEXT("Branch", "faults were not healed"));
    }
    MaybeMilestone operator()(const Partition& a) const {
        if (a.groups.size() == 1 && a.groups.front().size() == 1) return ofIsolation(a.groups.front().front());
        std::vector<std::string> groups;
        groups.reserve(a.groups.size());
        for (const std::vector<std::string>& group : a.groups) groups.push_back(absl::StrJoin(group, " "));
        return withTexts(RAFTARIUM_TEXT("Branch", "the network was partitioned ({0})"),
                         RAFTARIUM_TEXT("Branch", "the network was not partitioned ({0})"),
                         {absl::StrJoin(groups, " | ")});
    }
    MaybeMilestone operator()(const CutLink& a) const {
        if (!a.cut) return (*this)(HealLink{a.from, a.to, a.bothWays});
        if (a.bothWays && (a.from == "*") != (a.to == "*")) return ofIsolation(a.to == "*" ? a.from : a.to);
        return ofLink(a, RAFTARIUM_TEXT("Branch", "{0} was cut"), RAFTARIUM_TEXT("Branch", "{0} was not cut"));
    }
    MaybeMilestone operator()(const HealLink& a) const {
        return ofLink(a, RAFTARIUM_TEXT("Branch", "{0} was healed"), RAFTARIUM_TEXT("Branch", "{0} was not healed"));
    }
    MaybeMilestone operator()(const DelayLink& a) const {
        return ofLink(a, RAFTARIUM_TEXT("Branch", "{0} got a delay of {1} ms"),
                      RAFTARIUM_TEXT("Branch", "{0} kept its delay"), a.delayMs);
    }
    MaybeMilestone operator()(const DropOnLink& a) const {
        return ofLink(a, RAFTARIUM_TEXT("Branch", "{0} lost {1}% of its messages"),
                      RAFTARIUM_TEXT("Branch", "{0} kept its loss rate"), percentOf(a.share));
    }
    MaybeMilestone operator()(const RepeatOnLink& a) const {
        return ofLink(a, RAFTARIUM_TEXT("Branch", "{0} duplicated {1}% of its messages"),
                      RAFTARIUM_TEXT("Branch", "{0} kept its duplication rate"), percentOf(a.share));
    }
    MaybeMilestone operator()(const HoldLink& a) const {
        if (a.hold)
            return ofLink(a, RAFTARIUM_TEXT("Branch", "{0} held its messages"),
                          RAFTARIUM_TEXT("Branch", "{0} did not hold its messages"));
        return ofLink(a, RAFTARIUM_TEXT("Branch", "{0} released its messages"),
                      RAFTARIUM_TEXT("Branch", "{0} did not release its messages"));
    }
    MaybeMilestone operator()(const ResolveHeld& a) const {
        if (a.message.node.empty()) return ofMessage(a.action, {RAFTARIUM_TEXT("Branch", "every held message"), {}});
        return ofMessage(a.action, {RAFTARIUM_TEXT("Branch", "a message from {0}"), escaped({a.message.node})});
    }

    // --- The store
    MaybeMilestone operator()(const Put& a) const { return ofPut(a.key, a.value); }
    MaybeMilestone operator()(const EditKey& a) const { return ofPut(a.key, a.value); }
    MaybeMilestone operator()(const DeleteKey& a) const { return ofDelete(a.key); }
    MaybeMilestone operator()(const Compact&) const {
        return withTexts(RAFTARIUM_TEXT("Branch", "the store was compacted"),
                         RAFTARIUM_TEXT("Branch", "the store was not compacted"));
    }
};

}  // namespace
}  // namespace milestone_texts

Milestone actionMilestone(const Action& action) {
    const std::string command = milestone_texts::commandOf(action);
    const std::optional<Milestone> described = std::visit(milestone_texts::ActionTexts(), action);
    const Milestone::Kind kind =
        std::holds_alternative<TimeOut>(action) ? Milestone::Kind::timeOut : Milestone::Kind::action;
    return milestone_texts::withCommand(described ? *described : milestone_texts::ofCommand(command), kind, command);
}

Milestone messageMilestone(const ResolveHeld& action, observe::MessageKind kind, const std::string& receiver) {
    const base::Text message{RAFTARIUM_TEXT("Branch", "{0}'s {1} to {2}"),
                             milestone_texts::escaped({action.message.node, observe::nameOf(kind), receiver})};
    return milestone_texts::withCommand(milestone_texts::ofMessage(action.action, message), Milestone::Kind::action,
                                        milestone_texts::commandOf(Action(action)));
}

Milestone commandMilestone(const std::string& command) {
    const std::vector<std::string> words = absl::StrSplit(command, ' ');
    const auto action = actionOfWords(words);
    return action ? actionMilestone(*action) : milestone_texts::ofCommand(command);
}

Milestone electionMilestone(const std::string& leader) {
    Milestone election =
        milestone_texts::withTexts(RAFTARIUM_TEXT("Branch", "{0} became the leader"),
                                   RAFTARIUM_TEXT("Branch", "{0} did not become the leader"), {leader});
    election.kind = Milestone::Kind::election;
    return election;
}

std::optional<Milestone> namedRequestMilestone(const observe::ClientStatus& status) {
    const observe::Operation& operation = status.operation;
    const auto request = [&status](const std::string& command, base::TextTemplate present, base::TextTemplate absent,
                                   const std::string& object) {
        return milestone_texts::withCommand(milestone_texts::withTexts(present, absent, {status.name, object}),
                                            Milestone::Kind::namedRequest, command);
    };
    if (status.phase == observe::ClientPhase::gone) return std::nullopt;
    if (status.verb == observe::ClientVerb::read)
        return request("get " + operation.key, RAFTARIUM_TEXT("Branch", "{0} read {1}"),
                       RAFTARIUM_TEXT("Branch", "{0} did not read {1}"), operation.key);
    if (status.verb == observe::ClientVerb::watch)
        return request("watch " + operation.key, RAFTARIUM_TEXT("Branch", "{0} watched {1}"),
                       RAFTARIUM_TEXT("Branch", "{0} did not watch {1}"), operation.key);
    if (status.verb == observe::ClientVerb::lock)
        return request("lock", RAFTARIUM_TEXT("Branch", "{0} requested the lock"),
                       RAFTARIUM_TEXT("Branch", "{0} did not request the lock"), {});
    const std::string write = milestone_texts::commandOf(operation);
    if (operation.kind == observe::OperationKind::put)
        return request(write, RAFTARIUM_TEXT("Branch", "{0} wrote {1}"),
                       RAFTARIUM_TEXT("Branch", "{0} did not write {1}"), operation.key + " = " + operation.value);
    if (operation.kind == observe::OperationKind::deleteRange)
        return request(write, RAFTARIUM_TEXT("Branch", "{0} deleted {1}"),
                       RAFTARIUM_TEXT("Branch", "{0} did not delete {1}"), operation.key);
    if (status.verb != observe::ClientVerb::write) return std::nullopt;
    return request(write, RAFTARIUM_TEXT("Branch", "{0} sent “{1}”"),
                   RAFTARIUM_TEXT("Branch", "{0} did not send “{1}”"), telemetry::summaryOf(operation));
}

std::optional<Milestone> othersRequestMilestone(const observe::BasicOperation& operation) {
    const std::string command = milestone_texts::commandOf(operation);
    if (command.empty()) return std::nullopt;
    const bool isPut = operation.kind == observe::OperationKind::put;
    return milestone_texts::withCommand(
        isPut ? milestone_texts::ofPut(operation.key, operation.value) : milestone_texts::ofDelete(operation.key),
        Milestone::Kind::othersRequest, command);
}

}  // namespace raftarium::control

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/caption/caption_parts.h"

#include "cluster/common/telemetry/operation_text.h"
#include "cluster/observe/compare_text.h"
#include "cluster/observe/conditional_put.h"
#include "cluster/observe/feed/feed.h"
#include "cluster/observe/feed/feed_parts.h"
#include "cluster/observe/keys_text.h"

#include <algorithm>

namespace raftarium::observe::captions {

base::TextValue listOf(const std::vector<base::TextValue>& items) {
    base::TextValue list = items.empty() ? base::TextValue(std::string()) : items.front();
    for (std::size_t i = 1; i < items.size(); ++i)
        list = base::Text{
            i + 1 < items.size() ? RAFTARIUM_TEXT("NameList", "{0}, {1}") : RAFTARIUM_TEXT("NameList", "{0} and {1}"),
            {list, items[i]}};
    return list;
}

base::TextValue nameList(const ClusterState& state, std::vector<NodeId> ids) {
    std::ranges::sort(ids, {}, [&state](NodeId id) { return state.nameOf(id); });
    std::vector<base::TextValue> names;
    names.reserve(ids.size());
    for (const NodeId id : ids) names.emplace_back(state.nameOf(id));
    return listOf(names);
}

base::TextValue writeText(const Operation& operation) {
    if (operation.kind == OperationKind::put && operation.ignoreValue)
        return base::Text{RAFTARIUM_TEXT("Caption", "the rewrite of {0}"), {keysText(operation)}};
    if (operation.kind == OperationKind::put) return assignmentText(operation);
    if (const BasicOperation* const put = conditionalPutOf(operation))
        return base::Text{RAFTARIUM_TEXT("Caption", "the conditional write {0}"), {assignmentText(*put)}};
    if (operation.kind == OperationKind::deleteRange)
        return base::Text{RAFTARIUM_TEXT("Caption", "the deletion of {0}"), {keysText(operation)}};
    if (operation.kind == OperationKind::txn) return base::Text{RAFTARIUM_TEXT("Caption", "a transaction"), {}};
    if (isMemberChange(operation.kind)) return base::Text{RAFTARIUM_TEXT("Caption", "a membership change"), {}};
    if (operation.kind == OperationKind::noop) return base::Text{RAFTARIUM_TEXT("Caption", "the no-op"), {}};
    if (operation.kind == OperationKind::publish)
        return base::Text{RAFTARIUM_TEXT("Caption", "a member's publish entry"), {}};
    if (operation.kind == OperationKind::alarmGet)
        return base::Text{RAFTARIUM_TEXT("Caption", "a query for alarms"), {}};
    if (operation.kind == OperationKind::leaseGrant)
        return base::Text{RAFTARIUM_TEXT("Caption", "the grant of a lease of {0} s"), {operation.number}};
    if (operation.kind == OperationKind::leaseRevoke)
        return base::Text{RAFTARIUM_TEXT("Caption", "a lease's revocation"), {}};
    return summaryOf(operation);
}

base::Text failedConditionText(const Operation& operation) {
    const Transaction& transaction = *operation.transaction;
    if (transaction.compareCount != 1 || transaction.compares.empty())
        return {
            RAFTARIUM_TEXT("Caption",
                           "One of its conditions is false when it is applied, so every node runs its failure branch"),
            {}};
    constexpr std::size_t kPreviewBytes = 24;
    const Compare& compare = transaction.compares.front();
    const std::string value =
        compare.redacted ? std::string(kRedactedText) : base::byteTextBegin(compare.value, kPreviewBytes);
    return {RAFTARIUM_TEXT("Caption",
                           "Its condition {0} is false when it is applied, so every node runs its failure branch"),
            {compareText(compare, watchedKeysText(compare.key, compare.rangeEnd), '"' + value + '"')}};
}

std::string clockText(const History& history, TimeNs timeNs) {
    const TimeNs seconds = (timeNs - history.beginNs()) / 1'000'000'000;
    const auto twoDigits = [](TimeNs number) { return std::to_string(100 + number % 60).substr(1); };
    return (seconds < 3600 ? "" : std::to_string(seconds / 3600) + ":") + twoDigits(seconds / 60) + ":" +
           twoDigits(seconds);
}

MaybeCaption withKind(CaptionKind kind, MaybeCaption fact) {
    if (fact) fact->kind = kind;
    return fact;
}

MaybeCaption withNote(MaybeCaption fact, base::TextTemplate note, std::vector<base::TextValue> values) {
    if (fact) fact->sentences.push_back({note, std::move(values)});
    return fact;
}

base::Text joined(const std::vector<base::Text>& items, base::TextTemplate pair, base::TextTemplate lastPair) {
    base::Text all = items.front();
    for (std::size_t i = 1; i < items.size(); ++i) all = {i + 1 < items.size() ? pair : lastPair, {all, items[i]}};
    return all;
}

bool isInternal(const LogEntry& entry) {
    const OperationKind kind = entry.operation->kind;
    return kind == OperationKind::noop || kind == OperationKind::publish || kind == OperationKind::clusterVersion ||
           kind == OperationKind::leaseCheckpoint;
}

const LogEntry* findEntry(const LogView& log, std::uint64_t after, std::uint64_t last,
                          const std::function<bool(const LogEntry&)>& test) {
    constexpr std::uint64_t kMaxEntries = 256;
    for (std::uint64_t index = after + 1; index <= std::min(last, after + kMaxEntries); ++index)
        if (const LogEntry* const entry = log.find(index); entry != nullptr && test(*entry)) return entry;
    return nullptr;
}

std::optional<Event> latest(const History& history, TimeNs timeNs, KindSet kinds, const EventTest& test,
                            std::size_t maxEvents) {
    std::optional<Event> found;
    history.visitBack(timeNs, kinds, maxEvents, [&](const Event& event) {
        if (!test || test(event)) found = event;
        return !found;
    });
    return found;
}

std::optional<Event> Context::earlier(NodeId id, KindSet kinds, const EventTest& test) const {
    return latest(history, event.atNs - 1, kinds,
                  [&](const Event& one) { return one.node == id && (!test || test(one)); });
}

MaybeCaption Context::sentence(KindSet endedBy) const {
    constexpr std::size_t kMaxCached = 512;
    if (sentences == nullptr || node() == nullptr) return std::nullopt;
    const EventRef ref = refOf(event);
    const auto isOwn = [&ref](const Event& one) { return one.atNs < ref.atNs || refOf(one) == ref; };
    const auto last =
        latest(history, nowNs, endedBy, [&](const Event& one) { return isOwn(one) || one.node == event.node; });
    if (last && !isOwn(*last)) return std::nullopt;
    if (sentences->size() > kMaxCached) sentences->clear();
    const auto [cached, isNew] = sentences->try_emplace(ref);
    if (isNew) {
        std::size_t position = history.positionAt(ref.atNs) - 1;
        while (refOf(history.at(position)) != ref) --position;
        cached->second = observe::describe(event, history.stateBefore(position));
    }
    const std::optional<FeedLine>& line = cached->second;
    if (!line) return std::nullopt;
    const CaptionFact candidate = caption(withNames(line->text, state));
    if (!line->quiet && isHeadline(line->text)) return candidate;
    return stepping ? withKind(CaptionKind::detail, candidate) : std::nullopt;
}

}  // namespace raftarium::observe::captions

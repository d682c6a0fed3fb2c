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

MaybeCaption withNote(MaybeCaption candidate, base::Text note) {
    if (candidate) candidate->caption.text = {kTwoSentences, {candidate->caption.text, std::move(note)}};
    return candidate;
}

std::optional<Event> Context::earlier(NodeId id, KindSet kinds, const std::function<bool(const Event&)>& test) const {
    std::optional<Event> found;
    history.visitBack(event.atNs - 1, kinds, kMaxEventsVisited, [&](const Event& one) {
        if (one.node == id && (!test || test(one))) found = one;
        return !found;
    });
    return found;
}

MaybeCaption Context::sentence(KindSet endedBy) const {
    constexpr std::size_t kMaxCached = 512;
    if (sentences == nullptr || node() == nullptr) return std::nullopt;
    const EventRef ref = refOf(event);
    bool hasEnded = false;
    history.visitBack(nowNs, endedBy, kMaxEventsVisited, [&](const Event& later) {
        if (later.atNs < ref.atNs || refOf(later) == ref) return false;
        hasEnded = later.node == event.node;
        return !hasEnded;
    });
    if (hasEnded) return std::nullopt;
    if (sentences->size() > kMaxCached) sentences->clear();
    const auto [cached, isNew] = sentences->try_emplace(ref);
    if (isNew) {
        std::size_t position = history.positionAt(ref.atNs) - 1;
        while (refOf(history.at(position)) != ref) --position;
        cached->second = observe::describe(event, history.stateBefore(position));
    }
    const std::optional<FeedLine>& line = cached->second;
    if (!line) return std::nullopt;
    const Candidate candidate = caption(withNames(line->text, state));
    if (!line->quiet && isHeadline(line->text)) return candidate;
    return stepping ? ranked(Rank::detail, candidate) : std::nullopt;
}

}  // namespace raftarium::observe::captions

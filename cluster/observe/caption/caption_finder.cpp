// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/caption/caption_finder.h"

#include "cluster/observe/action_names.h"
#include "cluster/observe/caption/caption_parts.h"
#include "cluster/observe/caption/state_caption.h"
#include "cluster/observe/cluster_reset.h"
#include "cluster/observe/feed/feed.h"
#include "cluster/observe/feed/feed_parts.h"
#include "cluster/observe/store_findings.h"

#include <algorithm>

namespace raftarium::observe {
namespace caption_finder {
namespace {

using captions::kMaxEventsVisited;

constexpr KindSet kRareKinds =
    kindSet<RoleChanged, VoteCast, VoteTally, LogTruncated, ConfigurationChanged, SnapshotProgress, ProcessChanged,
            StreamEnded, ActionTaken, PaceChanged, DiskChanged, Holds, AlarmChanged, Compacted, MessageDropped,
            Shared<ClientStatus>>();
// Under load, these come too often to be read.
constexpr KindSet kTrafficKinds =
    kindSet<LogAppended, WalSynced, ProgressChanged, CommitAdvanced, KeyRead, LeaseChanged, WatcherMoved>();

bool isBusy(const History& history, const ClusterState& state, TimeNs nowNs) {
    constexpr int kMaxRequests = 6;
    constexpr TimeNs kWindowNs = 2'000'000'000;
    if (std::ranges::count_if(state.calls, [](const auto& call) { return !call.second.named; }) > kMaxRequests)
        return true;
    // etcd does not report its requests, and reads are not listed among them.
    int commits = 0, reads = 0;
    history.visitBack(nowNs, kindSet<CommitAdvanced, KeyRead>(), kMaxEventsVisited, [&](const Event& event) {
        if (nowNs - event.atNs > kWindowNs) return false;
        if (std::holds_alternative<KeyRead>(event.kind))
            ++reads;
        else if (event.node == state.leader)
            ++commits;
        return std::max(commits, reads) <= kMaxRequests;
    });
    return std::max(commits, reads) > kMaxRequests;
}

// The first election must not replace this news, so it stays until someone acts.
std::optional<FrameCaption> reopening(const History& history, TimeNs nowNs) {
    std::optional<FrameCaption> found;
    history.visitBack(nowNs, kindSet<ActionTaken, Shared<ClientStatus>>(), kMaxEventsVisited, [&](const Event& event) {
        const auto* const action = std::get_if<ActionTaken>(&event.kind);
        if (action != nullptr && hashGapIn(*action)) return true;
        if (action != nullptr && action->json == kReopenedJson && nowNs - event.atNs <= CaptionFinder::kMaxAgeNs)
            found = FrameCaption{{templateOf(Say::reopened), {}}, event.atNs};
        return false;
    });
    return found;
}

// Data that differs matters more than who leads, so it comes first.
base::Text stateWithFindings(const History& history, const ClusterState& state, TimeNs nowNs) {
    const auto findings = StoreFindings::at(StoreFindings::eventsIn(history, nowNs, kMaxEventsVisited), nowNs, state);
    if (findings.differences().empty()) return stateCaption(state);
    return {RAFTARIUM_TEXT("Stores", "{0}. {1}"),
            {comparisonSummary(findings.differences().back(), state), stateCaption(state)}};
}

// Returns the time of the nearest event of these kinds that is later (1) or earlier (-1) than `timeNs`.
std::optional<TimeNs> nearest(const History& history, TimeNs timeNs, KindSet kinds, int direction) {
    constexpr std::size_t kMaxDistance = 200'000;  // events
    std::optional<TimeNs> found;
    if (direction < 0) {
        history.visitBack(timeNs - 1, kinds, kMaxDistance, [&found](const Event& event) {
            found = event.atNs;
            return false;
        });
        return found;
    }
    const std::size_t first = history.positionAt(timeNs), end = std::min(history.size(), first + kMaxDistance);
    for (std::size_t position = first; position < end && !found; ++position)
        if ((kindSetOf(history.at(position)) & kinds) != 0) found = history.at(position).atNs;
    return found;
}

bool isPausedAt(const History& history, TimeNs timeNs) {
    bool paused = false;
    history.visitBack(timeNs, kindSet<ClockChanged>(), kMaxEventsVisited, [&paused](const Event& event) {
        paused = std::get<ClockChanged>(event.kind).rate == 0;
        return false;
    });
    return paused;
}

// False in the middle of a burst of events, such as the nodes' reports of one heal. During a pause, no time passes
// between the user's actions, so only events of one kind form a burst.
bool endsMoment(const History& history, TimeNs timeNs, KindSet kinds) {
    constexpr TimeNs kMomentNs = 5'000'000, kBurstNs = 40'000'000;
    const auto follows = [&](KindSet some, TimeNs withinNs) {
        const std::optional<TimeNs> nextNs = nearest(history, timeNs, some, 1);
        return nextNs && *nextNs - timeNs <= withinNs;
    };
    KindSet own = kindSetOf(history.at(history.positionAt(timeNs) - 1));
    if (own == kindSet<ActionTaken>()) own = kindSet<FaultsChanged>();
    return !follows(own, kBurstNs) && (!follows(kinds, kMomentNs) || isPausedAt(history, timeNs));
}

}  // namespace
}  // namespace caption_finder

std::optional<FrameCaption> CaptionFinder::feedCaption(const History& history, const ClusterState& state,
                                                       const Event& event) {
    constexpr std::size_t kMaxCached = 512;
    if (!captions::isFeedLineTrue(state, event)) return std::nullopt;
    if (m_feedLines.size() > kMaxCached) m_feedLines.clear();
    const EventRef ref = refOf(event);
    const auto [cached, isNew] = m_feedLines.try_emplace(ref);
    if (isNew) {
        std::size_t position = history.positionAt(ref.atNs) - 1;
        while (refOf(history.at(position)) != ref) --position;
        cached->second = describe(event, history.stateBefore(position));
    }
    const std::optional<FeedLine>& line = cached->second;
    if (!line || line->quiet || !isHeadline(line->text)) return std::nullopt;
    return FrameCaption{withNames(line->text, state), ref.atNs};
}

FrameCaption CaptionFinder::at(const History& history, const ClusterState& state, TimeNs nowNs) {
    using namespace caption_finder;
    std::optional<FrameCaption> found = reopening(history, nowNs);
    if (found) return *found;
    const bool busy = isBusy(history, state, nowNs);
    history.visitBack(
        nowNs, busy ? kRareKinds : kRareKinds | kTrafficKinds, kMaxEventsVisited, [&](const Event& event) {
            if (nowNs - event.atNs > kMaxAgeNs) return false;
            const captions::Context context{history, state, event, busy};
            found = std::visit([&context](const auto& kind) { return captions::describe(context, kind); }, event.kind);
            if (!found) found = feedCaption(history, state, event);
            return !found && !isClusterReset(event);
        });
    return found ? *found : FrameCaption{stateWithFindings(history, state, nowNs)};
}

std::optional<TimeNs> CaptionFinder::neighbor(History& history, TimeNs fromNs, int direction) {
    using namespace caption_finder;
    constexpr TimeNs kMaxLagNs = 250'000'000;  // between an action and the last node's report of its effect
    constexpr int kMaxTries = 1000;
    const ClusterState& start = history.seek(fromNs);  // valid until the next seek
    const FrameCaption current = at(history, start, fromNs);
    const KindSet rare = (kRareKinds | kindSet<FaultsChanged>()) & ~kindSet<MessageDropped>();
    bool busy = isBusy(history, start, fromNs);
    std::optional<TimeNs> timeNs = fromNs;
    for (int tries = 0; tries < kMaxTries; ++tries) {
        const KindSet kinds = busy ? rare : rare | kTrafficKinds;
        timeNs = nearest(history, *timeNs, kinds, direction);
        if (!timeNs) break;
        if (!endsMoment(history, *timeNs, kinds)) continue;
        const ClusterState& state = history.seek(*timeNs);
        const FrameCaption caption = at(history, state, *timeNs);
        if (caption.atNs >= *timeNs - kMaxLagNs && caption.text != current.text) return timeNs;
        busy = isBusy(history, state, *timeNs);
    }
    return std::nullopt;
}

}  // namespace raftarium::observe

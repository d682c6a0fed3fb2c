// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/feed/feed_parts.h"

#include "cluster/common/base/coding.h"

#include <algorithm>
#include <format>
#include <string_view>
#include <utility>

namespace raftarium::observe {

FeedLine feedLine(const Event& event, Say say, std::initializer_list<base::TextValue> values, std::uint8_t severity) {
    return {event.atNs, event.node, {templateOf(say), values}, severity, refOf(event), isQuiet(say)};
}

std::string withNames(std::string said, const ClusterState& state) {
    for (const auto& [id, node] : state.nodes) {
        const std::string hex = base::hexId(id);
        const std::size_t at = said.find(hex);
        if (hex.size() > 8 && at != std::string::npos) said.replace(at, hex.size(), state.nameOf(id));
    }
    return said;
}

base::Text withNames(base::Text said, const ClusterState& state) {
    for (base::TextValue& value : said.values) {
        if (value.text)
            value = withNames(*value.text, state);
        else if (value.plain.size() > 8)
            value.plain = withNames(std::move(value.plain), state);
    }
    return said;
}

std::string milliseconds(TimeNs time) {
    if (time >= 10'000'000 || time % 1'000'000 == 0) return std::to_string(time / 1'000'000);
    return std::format("{:.1f}", static_cast<double>(time) / 1e6);
}

std::string namesOf(const ClusterState& state, const std::vector<NodeId>& ids) {
    std::vector<std::string> names;
    for (const NodeId id : ids) names.push_back(state.nameOf(id));
    // n2 before n10.
    std::sort(names.begin(), names.end(), [](const std::string& a, const std::string& b) {
        return std::pair(a.size(), std::string_view(a)) < std::pair(b.size(), std::string_view(b));
    });
    std::string out;
    for (const std::string& name : names) out += (out.empty() ? "" : ", ") + name;
    return out;
}

base::Text noReason() { return {RAFTARIUM_TEXT("Cause", "no reason given"), {}}; }

base::Text textOf(const RoleChanged& change, const ClusterState& state) {
    const bool by = change.causedBy != 0;
    const base::TextValue other = state.nameOf(by ? change.causedBy : change.leader);
    switch (change.cause) {
        case RoleCause::electionTimeout:
            return {RAFTARIUM_TEXT("Cause", "its election timeout elapsed"), {}};
        case RoleCause::preVoteWon:
            return {RAFTARIUM_TEXT("Cause", "it won the pre-vote"), {}};
        case RoleCause::voteWon:
            return {RAFTARIUM_TEXT("Cause", "it won the election"), {}};
        case RoleCause::voteLost:
            return {RAFTARIUM_TEXT("Cause", "it lost the election"), {}};
        case RoleCause::higherTerm:
            if (!by) return {RAFTARIUM_TEXT("Cause", "it saw a higher term"), {}};
            return {RAFTARIUM_TEXT("Cause", "it saw a higher term in a message from {0}"), {other}};
        case RoleCause::leaderSeen:
            if (!by && change.leader == 0) return {RAFTARIUM_TEXT("Cause", "it heard from the leader"), {}};
            return {RAFTARIUM_TEXT("Cause", "{0} is the leader of this term"), {other}};
        case RoleCause::quorumLost:
            return {RAFTARIUM_TEXT("Cause", "it lost contact with a majority"), {}};
        case RoleCause::removed:
            return {RAFTARIUM_TEXT("Cause", "it was removed from the cluster"), {}};
        case RoleCause::transfer:
            // A node names itself as the cause, so the leader is looked up.
            for (const auto& [id, node] : state.nodes)
                if (node.role == Role::leader && node.term + 1 == change.term)
                    return {RAFTARIUM_TEXT("Cause", "{0} sent it TimeoutNow to hand over leadership"),
                            {state.nameOf(id)}};
            return {RAFTARIUM_TEXT("Cause", "the leader sent it TimeoutNow to hand over leadership"), {}};
        case RoleCause::campaignAsked:
            return {RAFTARIUM_TEXT("Cause", "it was told to start an election"), {}};
        case RoleCause::forgotLeader:
            return {RAFTARIUM_TEXT("Cause", "it was told to forget its leader"), {}};
        case RoleCause::unknown:
            break;
    }
    if (change.leader == 0) return noReason();
    return {RAFTARIUM_TEXT("Cause", "{0} is the leader of this term"), {other}};
}

base::Text textOf(WatcherCause cause) {
    switch (cause) {
        case WatcherCause::created:
            return {RAFTARIUM_TEXT("Cause", "the watcher was just created"), {}};
        case WatcherCause::caughtUp:
            return {RAFTARIUM_TEXT("Cause", "the watcher caught up"), {}};
        case WatcherCause::queueFull:
            return {RAFTARIUM_TEXT("Cause", "the watcher's queue is full"), {}};
        case WatcherCause::queueHasRoom:
            return {RAFTARIUM_TEXT("Cause", "the watcher's queue has room again"), {}};
        case WatcherCause::cancelledByClient:
            return {RAFTARIUM_TEXT("Cause", "the client canceled the watch"), {}};
        case WatcherCause::revisionCompacted:
            return {RAFTARIUM_TEXT("Cause", "the revision that the watcher needs has been compacted"), {}};
        case WatcherCause::storeReplaced:
            return {RAFTARIUM_TEXT("Cause", "a snapshot replaced the store"), {}};
        case WatcherCause::unknown:
            break;
    }
    return noReason();
}

}  // namespace raftarium::observe

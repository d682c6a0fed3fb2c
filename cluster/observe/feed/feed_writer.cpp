// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/feed/feed_writer.h"

#include "cluster/common/base/coding.h"
#include "cluster/observe/feed/feed.h"
#include "cluster/observe/feed/feed_parts.h"

#include <algorithm>
#include <cstdlib>

namespace raftarium::observe {

namespace {

constexpr TimeNs kNameNs = 1'000'000'000;  // a new member's name comes a little after its membership

bool sameMembers(const Configuration& a, const Configuration& b) {
    return a.voters == b.voters && a.learners == b.learners;
}

bool allNamed(const ClusterState& state) {
    const auto named = [&state](NodeId id) { return state.nameOf(id) != base::hexId(id); };
    return std::all_of(state.configuration.voters.begin(), state.configuration.voters.end(), named) &&
           std::all_of(state.configuration.learners.begin(), state.configuration.learners.end(), named);
}

}  // namespace

void FeedWriter::add(FeedLine line, bool silence) {
    auto place = m_lines.end();
    while (place != m_lines.begin() && std::prev(place)->line.atNs > line.atNs) --place;
    m_lines.insert(place, {std::move(line), silence});
}

bool FeedWriter::forgetSilence(NodeId node) {
    return std::erase_if(m_lines, [node](const Waiting& one) { return one.silence && one.line.node == node; }) > 0;
}

// One follower's reason for ignoring a candidate speaks for all nodes. It also explains more than the candidate's
// giving up at the next heartbeat, so that must not replace it in the caption.
bool FeedWriter::repeatsIgnoredCandidate(const Event& event, const ClusterState& before) {
    const NodeState* const node = before.node(event.node);
    if (node == nullptr) return false;
    const bool isRecent = event.atNs - m_ignoredNs < node->pace.tickNs * node->pace.electionTicks;
    if (const auto* change = std::get_if<RoleChanged>(&event.kind)) {
        const bool wasIgnored = event.node == m_ignored && isRecent;
        if (event.node == m_ignored) m_ignored = 0;
        return wasIgnored && node->role == Role::preCandidate && change->role == Role::follower;
    }
    const auto* const vote = std::get_if<VoteCast>(&event.kind);
    if (vote == nullptr || vote->result != VoteResult::leaderLease) return false;
    if (vote->candidate == m_ignored && isRecent) return true;
    if (node->role == Role::leader && before.configuration.voters.size() > 2) return true;
    m_ignored = vote->candidate;
    m_ignoredNs = event.atNs;
    return false;
}

void FeedWriter::take(const Event& event, const ClusterState& before) {
    closeActs(event.atNs, before);
    if (std::holds_alternative<FaultsChanged>(event.kind)) {
        if (!m_links) m_links = {event, 0, linksOf(before)};
        m_links->lastNs = event.atNs;
        return;
    }
    if (const auto* change = std::get_if<ConfigurationChanged>(&event.kind)) {
        const bool news = change->index >= before.configurationIndex && !before.configuration.voters.empty() &&
                          !sameMembers(change->configuration, before.configuration);
        if (!news) return;
        if (!m_members) m_members = {event, 0, before.configuration};
        m_members->lastNs = event.atNs;
        return;
    }
    if (std::holds_alternative<PaceChanged>(event.kind)) m_pacedNs = event.atNs;
    const auto* process = std::get_if<ProcessChanged>(&event.kind);
    if (process && (process->state == ProcessState::stopped || process->state == ProcessState::unreachable))
        forgetSilence(event.node);
    if (std::holds_alternative<Shared<FullState>>(event.kind) && forgetSilence(event.node)) return;
    auto line = describe(event, before);
    if (!line) return;
    // That its process ends is a part of its removal.
    const NodeState* node = before.node(event.node);
    if (repeatsIgnoredCandidate(event, before) || (node && node->left)) line->quiet = true;
    add(std::move(*line), std::holds_alternative<StreamEnded>(event.kind));
}

void FeedWriter::closeActs(TimeNs now, const ClusterState& state) {
    if (m_links && now - m_links->lastNs > kHoldNs) {
        // The delay of all links is set with the pace.
        const bool paced = m_pacedNs != 0 && std::abs(m_links->first.atNs - m_pacedNs) < kNameNs;
        for (FeedLine& line : tellLinks(m_links->first, m_links->before, linksOf(state), state)) {
            line.quiet = line.quiet || (paced && line.text.pattern == templateOf(Say::allSlow));
            add(std::move(line));
        }
        m_links.reset();
    }
    if (m_members && now - m_members->lastNs > (allNamed(state) ? kHoldNs : kNameNs)) {
        for (FeedLine& line : tellMembers(m_members->first, m_members->before, state.configuration, state))
            add(std::move(line));
        m_members.reset();
    }
}

std::vector<FeedLine> FeedWriter::release(TimeNs now, const ClusterState& state) {
    closeActs(now, state);
    // What an open act will say stands at its beginning.
    TimeNs until = now == kEver ? kEver : now - kHoldNs;
    if (m_links) until = std::min(until, m_links->first.atNs);
    if (m_members) until = std::min(until, m_members->first.atNs);
    m_releasedNs = std::max(m_releasedNs, std::min(until, state.nowNs));
    std::vector<FeedLine> out;
    while (!m_lines.empty() && m_lines.front().line.atNs <= until) {
        out.push_back(std::move(m_lines.front().line));
        // A member that joins is known by its name a little later than by its id.
        out.back().text = withNames(std::move(out.back().text), state);
        m_lines.pop_front();
    }
    return out;
}

}  // namespace raftarium::observe

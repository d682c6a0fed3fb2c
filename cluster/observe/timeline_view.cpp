// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/timeline_view.h"

#include "cluster/observe/cluster_reset.h"
#include "cluster/observe/process_after.h"
#include "cluster/observe/store_comparison.h"

#include <algorithm>
#include <iterator>

namespace raftarium::observe {

namespace {

RoleSpan& lane(std::vector<RoleSpan>& spans, TimeNs at) {
    if (spans.empty()) {
        spans.push_back({at, 0, Role::follower, 0, ProcessState::running, true});
    }
    return spans.back();
}

// Ends the last span and goes on with `changed`, unless nothing changed.
void go(std::vector<RoleSpan>& spans, TimeNs at, RoleSpan changed) {
    RoleSpan& last = spans.back();
    if (last.role == changed.role && last.term == changed.term && last.process == changed.process &&
        last.known == changed.known && last.hasRole == changed.hasRole)
        return;
    changed.fromNs = std::max(at, last.fromNs);
    changed.toNs = 0;
    if (changed.fromNs == last.fromNs) {
        last = changed;
        return;
    }
    last.toNs = changed.fromNs;
    spans.push_back(changed);
}

// A follower still names its leader for a while after that leader has died.
NodeId unlessStopped(NodeId leader, const std::map<NodeId, std::vector<RoleSpan>>& lanes) {
    const auto lane = lanes.find(leader);
    if (lane == lanes.end() || lane->second.empty()) return leader;
    return lane->second.back().process == ProcessState::stopped ? 0 : leader;
}

}  // namespace

void TimelineView::tick(const Event& event, TickKind kind) {
    auto& ticks = m_ticks[event.node];
    const Tick tick{event.atNs, kind};
    if (kind == TickKind::election || kind == TickKind::crash || kind == TickKind::lost) m_signs.push_back(tick);
    auto at = ticks.end();  // late ones are milliseconds late
    while (at != ticks.begin() && std::prev(at)->atNs > tick.atNs) --at;
    ticks.insert(at, tick);
    if (ticks.size() <= kTicksMax) return;
    // Every second of the plain ones of the older half.
    const auto half = ticks.begin() + static_cast<std::ptrdiff_t>(ticks.size() / 2);
    bool keep = false;
    const auto kept = std::remove_if(ticks.begin(), half, [&keep](const Tick& one) {
        if (one.kind != TickKind::fsync && one.kind != TickKind::commit) return false;
        keep = !keep;
        return !keep;
    });
    ticks.erase(kept, half);
}

void TimelineView::term(TimeNs at, std::uint64_t term, NodeId leader) {
    if (term == 0) return;
    if (!m_terms.empty()) {
        TermSpan& last = m_terms.back();
        const bool restarts = std::exchange(m_termsRestart, false);
        if ((term < last.term && !restarts) || (term == last.term && (leader == 0 || leader == last.leader))) return;
        at = std::max(at, last.fromNs);
        if (at == last.fromNs) {
            last.term = term;
            last.leader = leader;
            return;
        }
        last.toNs = at;
    }
    m_terms.push_back({at, 0, term, leader});
}

// Without PreVote, an isolated node goes through terms that the others never see.
bool TimelineView::isCutOff(NodeId node) const {
    const auto cutsOf = [this](NodeId id) { return m_cut.contains(id) ? m_cut.at(id) : 0; };
    const auto isBetterConnected = [&](const auto& lane) {
        return !lane.second.empty() && lane.second.back().process == ProcessState::running &&
               cutsOf(lane.first) < cutsOf(node);
    };
    return 2 * std::ranges::count_if(m_lanes, isBetterConnected) > std::ssize(m_lanes);
}

void TimelineView::leaderGone(TimeNs at, NodeId node) {
    if (m_terms.empty() || m_terms.back().leader != node) return;
    TermSpan& last = m_terms.back();
    last.toNs = std::max(at, last.fromNs);
    m_terms.push_back({last.toNs, 0, last.term, 0});
}

void TimelineView::cuts(TimeNs at, NodeId node, const std::vector<LinkFaults>& links) {
    // A delay is none: all links have one at a pace that people can follow.
    trouble(at, node, false, std::any_of(links.begin(), links.end(), [](const LinkFaults& link) {
                return link.cut || link.hold || link.dropShare > 0 || link.duplicateShare > 0;
            }));
    const auto cut = std::count_if(links.begin(), links.end(), [](const LinkFaults& link) { return link.cut; });
    const bool before = !m_cut.empty();
    if (cut > 0)
        m_cut[node] = static_cast<std::size_t>(cut);
    else
        m_cut.erase(node);
    if (before == !m_cut.empty()) return;
    if (before)
        m_faults.back().toNs = std::max(at, m_faults.back().fromNs);
    else
        m_faults.push_back({at, 0, 0, 0});
}

void TimelineView::trouble(TimeNs at, NodeId node, bool ofProcess, bool is) {
    const bool before = !m_troubled.empty();
    if (is)
        m_troubled.emplace(node, ofProcess);
    else
        m_troubled.erase({node, ofProcess});
    if (before == !m_troubled.empty()) return;
    if (before)
        m_troubles.back().toNs = std::max(at, m_troubles.back().fromNs);
    else
        m_troubles.push_back({at, 0, 0, 0});
}

void TimelineView::action(TimeNs at, const ActionTaken& taken) {
    if (isAction(taken, ActionKind::compareStores)) return;  // it changed nothing in the cluster
    const auto place = std::upper_bound(m_actions.begin(), m_actions.end(), at,
                                        [](TimeNs time, const ActionMark& other) { return time < other.atNs; });
    m_actions.insert(place, {at, taken.line, taken.outcome == telemetry::ActionOutcome::failed});
}

void TimelineView::addConfiguration(TimeNs at, const Configuration& configuration, std::uint64_t index) {
    if (configuration.members.empty() || index < m_configurationIndex) return;  // a node replays its log
    m_configurationIndex = index;
    std::set<NodeId> members;
    for (const Member& member : configuration.members) members.insert(member.id);
    for (const NodeId id : std::exchange(m_members, members))
        if (!members.contains(id)) {
            m_removed.insert(id);
            trouble(at, id, true, false);
        }
}

void TimelineView::addFullState(const Event& event, const FullState& full, RoleSpan& now) {
    const ProcessState before = std::exchange(now.process, processAfter(full, now.process));
    if (before == ProcessState::unreachable && now.process != before) trouble(event.atNs, event.node, true, false);
    now.hasRole = full.evidence.has(Facet::role);
    if (now.hasRole && now.role == Role::leader && full.role != Role::leader) leaderGone(event.atNs, event.node);
    now.role = full.role;
    now.term = full.term;
    now.known = !full.evidence.isEmpty();
    cuts(event.atNs, event.node, full.faults);
    addConfiguration(event.atNs, full.configuration,
                     full.evidence.has(Facet::appliedIndex) ? full.appliedIndex : full.commitIndex);
    const NodeId leader = full.role == Role::leader ? event.node : unlessStopped(full.leader, m_lanes);
    if (leader != 0 || !isCutOff(event.node)) term(event.atNs, now.term, leader);
}

void TimelineView::addRole(const Event& event, const RoleChanged& change, RoleSpan& now) {
    const TimeNs at = event.atNs;
    if (now.role == Role::leader && change.role != Role::leader) leaderGone(at, event.node);
    now.role = change.role;
    now.term = change.term;
    now.hasRole = true;

    // If a leader cannot be observed, only its followers show when it is elected and when it is gone.
    const auto isUnseen = [this](NodeId id) {
        const auto found = m_lanes.find(id);
        if (found == m_lanes.end() || found->second.empty()) return false;
        return found->second.back().process == ProcessState::unreachable;
    };
    const TermSpan before = m_terms.empty() ? TermSpan{} : m_terms.back();
    const NodeId leader = change.role == Role::leader ? event.node : unlessStopped(change.leader, m_lanes);
    if (leader == 0 && change.term == before.term && isUnseen(before.leader)) leaderGone(at, before.leader);
    if (leader != 0 || !isCutOff(event.node)) term(at, change.term, leader);
    const bool isNews = change.term >= before.term && (change.term > before.term || leader != before.leader);
    if (change.role == Role::leader || (isNews && isUnseen(leader))) tick(event, TickKind::election);
}

void TimelineView::addProcess(const Event& event, ProcessState process, bool first, RoleSpan& now) {
    const TimeNs at = event.atNs;
    const ProcessState before = std::exchange(now.process, process);
    // A member that has never responded may simply be out of reach, such as behind an SSH tunnel.
    const bool down = process == ProcessState::stopped || process == ProcessState::paused ||
                      (process == ProcessState::unreachable && now.hasRole);
    trouble(at, event.node, true, down && !first && !m_removed.contains(event.node));
    if (process == ProcessState::unreachable) {
        now.known = false;
    } else if (process == ProcessState::stopped) {
        leaderGone(at, event.node);
        if (now.role != Role::learner) now.role = Role::follower;
        cuts(at, event.node, {});
        if (!first && before != ProcessState::stopped) tick(event, TickKind::crash);
    } else if (process == ProcessState::running) {
        // Responding again is not a start. The full state that ends the outage can come before this event.
        const std::vector<RoleSpan>& spans = m_lanes[event.node];
        const bool wasBack = before == ProcessState::running && spans.size() > 1 &&
                             spans[spans.size() - 2].process == ProcessState::unreachable;
        if (before != ProcessState::unreachable && !wasBack) tick(event, TickKind::start);
    }
}

void TimelineView::add(const Event& event) {
    const TimeNs at = event.atNs;
    if (std::holds_alternative<Shared<ClientStatus>>(event.kind) || std::holds_alternative<ClockChanged>(event.kind))
        return;
    m_activity.add(event);
    m_transfers.add(event);
    if (const auto* taken = std::get_if<ActionTaken>(&event.kind)) {
        action(at, *taken);
        if (isClusterReset(event)) {
            if (m_termsRestart && !m_resets.empty()) m_resets.pop_back();  // no cluster ran in between
            m_resets.push_back(at);
            m_termsRestart = !m_terms.empty();
            m_removed.clear();
            m_configurationIndex = 0;
        }
        return;
    }
    if (const auto* request = std::get_if<ClientRequest>(&event.kind)) m_clients.add(at, *request);
    auto& spans = m_lanes[event.node];
    const bool first = spans.empty();
    RoleSpan now = lane(spans, at);
    // Only the node's own reports imply a role.
    if (first && (event.source != Source::reported || std::holds_alternative<ProcessChanged>(event.kind) ||
                  std::holds_alternative<StreamEnded>(event.kind)))
        now.hasRole = false;
    if (event.source == Source::polled && now.process == ProcessState::running) now.known = true;
    if (const auto* full = std::get_if<Shared<FullState>>(&event.kind)) {
        addFullState(event, **full, now);
    } else if (const auto* role = std::get_if<RoleChanged>(&event.kind)) {
        addRole(event, *role, now);
    } else if (const auto* seen = std::get_if<TermChanged>(&event.kind)) {
        now.term = seen->term;
        if (!isCutOff(event.node)) term(at, seen->term, 0);
    } else if (const auto* process = std::get_if<ProcessChanged>(&event.kind)) {
        addProcess(event, process->state, first, now);
    } else if (const auto* changed = std::get_if<ConfigurationChanged>(&event.kind)) {
        addConfiguration(at, changed->configuration, changed->index);
    } else if (std::holds_alternative<StreamEnded>(event.kind)) {
        now.known = false;
    } else if (const auto* faults = std::get_if<FaultsChanged>(&event.kind)) {
        cuts(at, event.node, faults->links);
        tick(event, TickKind::fault);
    } else if (std::holds_alternative<WalSynced>(event.kind)) {
        tick(event, TickKind::fsync);
    } else if (std::holds_alternative<CommitAdvanced>(event.kind)) {
        tick(event, TickKind::commit);
    } else if (std::holds_alternative<Lost>(event.kind)) {
        tick(event, TickKind::lost);
    }
    go(spans, at, now);
}

}  // namespace raftarium::observe

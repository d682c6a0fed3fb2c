// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/feed/polled_node.h"

#include "cluster/control/join/foreign_members.h"

#include <absl/strings/numbers.h>
#include <absl/strings/str_split.h>
#include <absl/strings/strip.h>

#include <algorithm>
#include <tuple>
#include <utility>

namespace raftarium::control {
namespace {

constexpr std::size_t kMaxRememberedLeaders = 64;
constexpr std::size_t kPollsForCompleteWatch = 16, kPollsForPartialWatch = 4;
constexpr int kMaxDisputedPolls = 8;

// Status has the current leader, but the term of the last applied entry. Right after an election it can therefore pair
// the new leader with the old term. That leader is left out until its term is known, so no term has two leaders.
observe::RoleChanged polledRole(const client::StatusResult& status, std::uint64_t minTerm, PolledCluster& cluster) {
    observe::RoleChanged role;
    role.term = std::max(status.raftTerm, minTerm);
    if (status.leader != 0) {
        const auto known = cluster.leaders.try_emplace(role.term, status.leader).first;
        const auto own = std::find_if(known, cluster.leaders.end(),
                                      [&](const auto& entry) { return entry.second == status.leader; });
        if (own != cluster.leaders.end()) std::tie(role.term, role.leader) = *own;
        if (cluster.leaders.size() > kMaxRememberedLeaders) cluster.leaders.erase(cluster.leaders.begin());
    }
    if (status.learner) role.role = observe::Role::learner;
    if (role.leader == status.header.memberId) role.role = observe::Role::leader;
    return role;
}

// Returns whether the member has restarted or lost data, or has changed in another way that no event expresses.
bool needsNewState(const client::MemberSample& before, const client::MemberSample& now) {
    if (!before.status || !now.status) return before.status.has_value() != now.status.has_value();
    return now.status->version != before.status->version || now.status->raftTerm < before.status->raftTerm ||
           now.status->raftAppliedIndex < before.status->raftAppliedIndex;
}

}  // namespace

// Status lists each alarm as "memberID:123 alarm:NOSPACE ". AlarmList is not used, because it adds a log entry.
std::vector<observe::Alarm> polledAlarms(const client::StatusResult& status) {
    std::vector<observe::Alarm> alarms;
    for (const std::string& error : status.errors) {
        observe::Alarm alarm;
        for (absl::string_view word : absl::StrSplit(error, ' ')) {
            if (word == "alarm:NOSPACE") alarm.type = observe::AlarmType::noSpace;
            if (word == "alarm:CORRUPT") alarm.type = observe::AlarmType::corrupt;
            if (absl::ConsumePrefix(&word, "memberID:") && !absl::SimpleAtoi(word, &alarm.member)) alarm.member = 0;
        }
        if (alarm.type != observe::AlarmType::none) alarms.push_back(alarm);
    }
    return alarms;
}

void PolledNode::add(observe::EventKind kind, observe::Source source) {
    m_events.push_back({0, 0, 0, std::move(kind), {}, source});
}

void PolledNode::addFullState() { add(observe::Shared<observe::FullState>(*m_state)); }

std::vector<observe::Event> PolledNode::update(const RemoteMember& member, const std::string& name,
                                               PolledCluster& cluster, const RecentKeyChanges& keys) {
    const bool responding = member.reachability == Reachability::responding;
    const bool restarts = responding && m_state && (m_state->name != name || needsNewState(m_previous, member.sample));
    if (member.reachability != m_reachability || restarts) {
        m_reachability = member.reachability;
        if (m_state) m_revisions = {m_state->revision};  // where start() continues
        m_state.reset();
        const auto state = responding ? observe::ProcessState::running : observe::ProcessState::unreachable;
        add(observe::ProcessChanged{state, name, 0, 0, remarkOn(member).english()});
    }
    if (!responding) return std::exchange(m_events, {});
    if (!m_state) start(member, name, cluster, keys.available);
    if (m_state->evidence.has(observe::Facet::store) != keys.available) {
        m_state->evidence.remove(observe::Facet::store);
        if (keys.available) m_state->evidence.set(observe::Facet::store, observe::Source::watched);
        addFullState();
    }
    if (m_state->configuration != cluster.configuration) {
        m_state->configuration = cluster.configuration;
        add(observe::ConfigurationChanged{cluster.configuration, cluster.appliedIndex});
    }
    if (member.samples != m_samples) {
        if (member.sample.status) addRole(*member.sample.status, cluster);
        addProgress(member.sample, keys);
        if (member.sample.status) addAlarms(*member.sample.status);
    }
    m_samples = member.samples;
    m_previous = member.sample;
    return std::exchange(m_events, {});
}

void PolledNode::start(const RemoteMember& member, const std::string& name, PolledCluster& cluster, bool hasKeys) {
    observe::FullState& state = m_state.emplace();
    state.name = name;
    state.clusterId = member.sample.header.clusterId;
    state.configuration = cluster.configuration;
    state.revision = member.sample.header.revision;
    // After an outage, start at the last reported revision, so that the next poll reports the changes since then.
    if (hasKeys && !m_revisions.empty()) state.revision = std::min(state.revision, m_revisions.front());
    m_revisions = {state.revision};
    state.evidence = observe::Evidence::none();
    if (hasKeys) state.evidence.set(observe::Facet::store, observe::Source::watched);
    if (const auto& status = member.sample.status) {
        // The term goes back only if the cluster was restored from a snapshot, which starts a new history.
        if (m_previous.status && status->raftTerm < m_previous.status->raftTerm) cluster.leaders.clear();
        const observe::RoleChanged role = polledRole(*status, 0, cluster);
        state.role = role.role;
        state.term = role.term;
        state.leader = role.leader;
        state.version = status->version;
        state.appliedIndex = status->raftAppliedIndex;
        state.commitIndex = std::max(status->raftIndex, state.appliedIndex);
        state.alarms = polledAlarms(*status);
        for (const auto facet : {observe::Facet::role, observe::Facet::commitIndex, observe::Facet::appliedIndex})
            state.evidence.set(facet, observe::Source::polled);
    }
    m_samples = member.samples;
    addFullState();
}

void PolledNode::addRole(const client::StatusResult& status, PolledCluster& cluster) {
    observe::FullState& state = *m_state;
    observe::RoleChanged role = polledRole(status, state.term, cluster);
    const bool disputed = status.leader == status.header.memberId && role.leader == 0;
    m_disputedPolls = disputed ? m_disputedPolls + 1 : 0;
    // If the member keeps claiming to lead this term, then the earlier pairing was the wrong one.
    if (m_disputedPolls > kMaxDisputedPolls) {
        cluster.leaders[role.term] = status.leader;
        role = polledRole(status, state.term, cluster);
    }
    if (role.role != state.role || role.leader != state.leader || (role.term != state.term && role.leader != 0))
        add(role);
    else if (role.term != state.term)
        add(observe::TermChanged{role.term, state.term, 0});
    state.role = role.role;
    state.term = role.term;
    state.leader = role.leader;
}

void PolledNode::addProgress(const client::MemberSample& sample, const RecentKeyChanges& keys) {
    observe::FullState& state = *m_state;
    // etcd reads the two indexes one after the other, so the applied index can be the higher one.
    const std::uint64_t applied = sample.status ? sample.status->raftAppliedIndex : 0;
    const std::uint64_t commit = sample.status ? std::max(sample.status->raftIndex, applied) : 0;
    if (commit > state.commitIndex) {
        state.commitIndex = commit;
        add(observe::CommitAdvanced{commit, 0});
    }
    // A change that arrives after its revision was reported would be dropped, so the watch gets a few polls' time.
    // It gets less if it may have nothing to deliver for that revision.
    std::int64_t revision = sample.header.revision;
    m_revisions.push_back(revision);
    while (m_revisions.size() > 1 + (keys.complete ? kPollsForCompleteWatch : kPollsForPartialWatch))
        m_revisions.pop_front();
    if (keys.available) revision = std::min(revision, std::max(keys.revision, m_revisions.front()));
    revision = std::max(revision, state.revision);
    addKeyChanges(revision, keys);
    if (sample.status && (applied > state.appliedIndex || revision > state.revision))
        add(observe::Applied{std::min(state.appliedIndex + 1, applied), applied, revision});
    state.appliedIndex = applied;
    state.revision = revision;
}

void PolledNode::addKeyChanges(std::int64_t revision, const RecentKeyChanges& keys) {
    auto first = std::ranges::upper_bound(keys.changes, m_state->revision, {}, &observe::KeyChanged::main);
    const auto last = std::ranges::upper_bound(keys.changes, revision, {}, &observe::KeyChanged::main);
    if (const auto excess = last - first - static_cast<std::ptrdiff_t>(kMaxKeyChangesPerPoll); excess > 0) {
        add(observe::Lost{static_cast<std::uint64_t>(excess), true}, observe::Source::watched);
        first += excess;
    }
    for (; first != last; ++first) add(*first, observe::Source::watched);
}

void PolledNode::addAlarms(const client::StatusResult& status) {
    std::vector<observe::Alarm> alarms = polledAlarms(status);
    for (const observe::Alarm& alarm : m_state->alarms)
        if (std::ranges::count(alarms, alarm) == 0) add(observe::AlarmChanged{alarm, false});
    for (const observe::Alarm& alarm : alarms)
        if (std::ranges::count(m_state->alarms, alarm) == 0) add(observe::AlarmChanged{alarm, true});
    m_state->alarms = std::move(alarms);
}

}  // namespace raftarium::control

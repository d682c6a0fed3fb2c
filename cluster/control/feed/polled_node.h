// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A PolledNode turns the successive Status responses of one remote member into events. It does no I/O.
#pragma once

#include "cluster/control/connect/member_table.h"
#include "cluster/control/feed/key_change_watch.h"
#include "cluster/observe/event.h"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace raftarium::control {

// A poll reports at most this many key changes for each member. A Lost event counts the older ones.
inline constexpr std::size_t kMaxKeyChangesPerPoll = 32;

// Returns the alarms that a Status response lists among its errors.
std::vector<observe::Alarm> polledAlarms(const client::StatusResult& status);

// The nodes of a cluster share this state.
struct PolledCluster {
    observe::Configuration configuration;
    std::uint64_t appliedIndex = 0;                    // the highest of any member
    std::map<std::uint64_t, observe::NodeId> leaders;  // of recent terms
};

class PolledNode {
public:
    // Returns the events since the last call, with their kind and source. One watch serves all members, because they
    // all apply the same changes: a change is reported for a member once its revision has reached the change.
    std::vector<observe::Event> update(const RemoteMember& member, const std::string& name, PolledCluster& cluster,
                                       const RecentKeyChanges& keys);

private:
    void add(observe::EventKind kind, observe::Source source = observe::Source::polled);
    void addFullState();
    void start(const RemoteMember& member, const std::string& name, PolledCluster& cluster, bool hasKeys);
    void addRole(const client::StatusResult& status, PolledCluster& cluster);
    void addProgress(const client::MemberSample& sample, const RecentKeyChanges& keys);
    void addKeyChanges(std::int64_t revision, const RecentKeyChanges& keys);
    void addAlarms(const client::StatusResult& status);

    Reachability m_reachability = Reachability::pending;
    std::uint64_t m_samples = 0;
    int m_disputedPolls = 0;  // in a row, in which the member claims to lead a term that has another leader
    std::deque<std::int64_t> m_revisions;  // of the latest polls, oldest first
    client::MemberSample m_previous;
    std::optional<observe::FullState> m_state;  // as reported so far; unset while the member is not responding
    std::vector<observe::Event> m_events;       // of the running update()
};

}  // namespace raftarium::control

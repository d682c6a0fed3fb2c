// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ClusterSetup brings the members into a schedule's initial state: either with a leader whose log is fully replicated
// and committed, or before the first election. From then on, no message is delivered and no timer fires by itself.
#pragma once

#include "cluster/laboratory/member_control.h"
#include "cluster/laboratory/play_options.h"
#include "cluster/laboratory/subscriber.h"
#include "cluster/observe/cluster_state.h"
#include "cluster/schedule/schedule.h"

#include <functional>
#include <set>

namespace raftarium::laboratory {

class ClusterSetup {
public:
    using Follow = std::function<void(const Subscriber::Events&)>;

    ClusterSetup(control::Cluster& cluster, MemberControl& memberControl, Subscriber& subscriber,
                 const schedule::Schedule& schedule, const PlayOptions& options)
        : m_cluster(cluster),
          m_memberControl(memberControl),
          m_subscriber(subscriber),
          m_schedule(schedule),
          m_options(options) {}

    // `follow` receives all events of the setup, in time order.
    base::Status begin(const Follow& follow);

private:
    base::Status resetMembers();
    base::Status elect(const Follow& follow);
    base::Status clearLinks(const Follow& follow);
    void takeEvents(const Follow& follow);
    base::Status apply(const control::Action& action);

    control::Cluster& m_cluster;
    MemberControl& m_memberControl;
    Subscriber& m_subscriber;
    const schedule::Schedule& m_schedule;
    const PlayOptions& m_options;
    observe::TimeNs m_beganNs = 0;  // earlier events belong to the previous members
    observe::ClusterState m_state;
    std::set<observe::MessageKey> m_sent, m_ended;
};

}  // namespace raftarium::laboratory

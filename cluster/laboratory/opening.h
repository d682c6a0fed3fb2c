// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Brings the members to where a schedule begins: with a leader whose log all have and know to be committed, or before
// anybody has led. From then on no message arrives and no timer runs out by itself.
#pragma once

#include "cluster/laboratory/crew.h"
#include "cluster/laboratory/play_options.h"
#include "cluster/laboratory/subscriber.h"
#include "cluster/schedule/schedule.h"

#include <functional>
#include <set>

namespace raftarium::laboratory {

class Opening {
public:
    using Follow = std::function<void(const Subscriber::Events&)>;

    Opening(control::Cluster& cluster, Crew& crew, Subscriber& subscriber, const schedule::Schedule& schedule,
            const PlayOptions& options)
        : m_cluster(cluster), m_crew(crew), m_subscriber(subscriber), m_schedule(schedule), m_options(options) {}

    // `follow` gets all that happens meanwhile, in the order of time.
    base::Status begin(const Follow& follow);

private:
    base::Status beginAnew();
    base::Status elect(const Follow& follow);
    base::Status clearLinks(const Follow& follow);
    void takeEvents(const Follow& follow);
    base::Status apply(const control::Action& action);

    control::Cluster& m_cluster;
    Crew& m_crew;
    Subscriber& m_subscriber;
    const schedule::Schedule& m_schedule;
    const PlayOptions& m_options;
    observe::TimeNs m_beganNs = 0;  // earlier events are of the members that were here before
    observe::ClusterState m_state;
    std::set<observe::MessageKey> m_sent, m_ended;
};

}  // namespace raftarium::laboratory

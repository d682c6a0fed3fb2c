// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Carries out a timetable of chaos on a cluster. Every act is an ordinary action: others see it, recordings have it.
// When it ends, after its time or before, all that it harmed works again, and nothing else: links on which somebody set
// faults are neither harmed nor healed.
#pragma once

#include "cluster/control/chaos/chaos_plan.h"
#include "cluster/control/controller.h"

#include <functional>
#include <memory>
#include <stop_token>
#include <thread>

namespace raftarium::control {

class ChaosRun {
public:
    struct Done {
        ChaosAct act;
        base::Status status;  // an error does not end the run
        bool left = false;    // not done: nodes that others harmed would have made it more than a minority
    };
    // `tell` is called for each act and, with null, at the end; on a thread of the run.
    ChaosRun(std::shared_ptr<Cluster> cluster, const ChaosOptions& options, std::function<void(const Done*)> tell);
    // Ends it, and returns when the cluster is whole.
    ~ChaosRun();

private:
    struct Harm {
        ChaosAct act;
        std::vector<std::string> ends;  // of the links, if not all of the node's were harmed
    };
    void run();
    bool waitUntil(std::int64_t ms);  // false: it ends
    bool tooManyHarmed(const ChaosAct& act);
    void apply(const ChaosAct& act, const std::vector<std::string>& ends);

    const std::shared_ptr<Cluster> m_cluster;
    const ChaosOptions m_options;
    const std::function<void(const Done*)> m_tell;
    std::vector<Harm> m_harms;          // that are not undone yet; of the thread
    const base::Nanoseconds m_beganNs;  // cluster time
    std::stop_source m_stop;
    std::thread m_thread;
};

}  // namespace raftarium::control

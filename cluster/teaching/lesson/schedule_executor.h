// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ScheduleExecutor is the part of the lesson's executor that plays schedules, also for Break Raft and the command line.
// All messages and timers are held, and each step releases one. A step takes cluster time, so it follows Pause and
// Step.
//
// Others may observe the cluster and control its clock, but must not act on it.
#pragma once

#include "cluster/control/controller.h"
#include "cluster/teaching/laboratory/play_options.h"
#include "cluster/teaching/laboratory/step_report.h"

#include <memory>
#include <mutex>
#include <set>
#include <stop_token>
#include <string>
#include <vector>

namespace raftarium::control {
class LocalCluster;
}

namespace raftarium::lesson {

class ScheduleCluster;

class ScheduleExecutor {
public:
    // This must be the supervisor's own handle, and the cluster must have as many nodes as the schedule.
    explicit ScheduleExecutor(const std::shared_ptr<control::Cluster>& supervisor);
    ~ScheduleExecutor();
    ScheduleExecutor(const ScheduleExecutor&) = delete;
    ScheduleExecutor& operator=(const ScheduleExecutor&) = delete;

    // These block, and fail unless another thread calls noteEvents().
    base::Status begin(const schedule::Schedule& schedule, const laboratory::PlayOptions& options);  // wipes the nodes
    base::Result<laboratory::StepReport> play(const schedule::Step& step);

    // Whoever observes the cluster must pass on its events.
    void noteEvents(const std::vector<observe::Event>& events);
    // Aborts begin() or play(), and lets go of the cluster, so that its owner can delete it at once.
    void release();

private:
    base::Status perform(const schedule::Step& step, laboratory::StepOutcome& outcome);
    base::Status resolveMessage(const schedule::Step& step, laboratory::StepOutcome& outcome);
    base::Status startNode(const std::string& name, laboratory::StepOutcome& outcome);
    base::Status loseUnsyncedData(const std::string& name);
    base::Status sendRequest(const schedule::Step& step);
    void collectResponses(laboratory::StepOutcome& outcome);
    base::Result<std::vector<schedule::MessageChoice>> heldMessages() const;
    control::NodeStatus nodeNamed(const std::string& name) const;
    void setCluster(std::unique_ptr<ScheduleCluster> cluster);

    std::stop_source m_stop;
    std::mutex m_playMutex;    // held during begin() and play()
    std::mutex m_eventsMutex;  // guards m_cluster against noteEvents()
    std::shared_ptr<control::LocalCluster> m_supervisor;
    std::unique_ptr<ScheduleCluster> m_cluster;
    laboratory::StepReporter m_reporter{schedule::MissingRule::none, false};
    observe::TimeNs m_messageNs = 0, m_lastStepEndNs = 0;
    std::set<std::string> m_hangingDisks;
    std::set<std::string> m_waitingClients;
    std::string m_newClient;  // of the current step
};

}  // namespace raftarium::lesson

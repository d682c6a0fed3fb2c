// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// CommandExecutor runs a lesson's commands on a live cluster. It owns the lesson's clients, its background commands and
// the schedule that is being played.
#pragma once

#include "cluster/control/controller.h"
#include "cluster/control/requests/named_clients.h"
#include "cluster/teaching/lesson/command.h"
#include "cluster/teaching/lesson/schedule_executor.h"

#include <memory>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

namespace raftarium::lesson {

struct CommandResult {
    base::Status status;
    Names named;                             // the value that "as NAME" saves
    std::int64_t revision = 0;               // of the store after the command, or 0 if it is not known
    std::vector<observe::Target> targets{};  // of ReadTargets, with their facts
    base::LocalizedText caption{};           // of an experiment's step
};

class CommandExecutor {
public:
    static constexpr std::int64_t kRetryForMs = 20'000;

    // If a node does not respond, a command that is safe to repeat is retried for `retryForMs`. If `cluster` was
    // joined, schedules also need the handle of its `supervisor`.
    explicit CommandExecutor(std::shared_ptr<control::Cluster> cluster, std::int64_t retryForMs = kRetryForMs,
                             const std::shared_ptr<control::Cluster>& supervisor = {});
    // Waits for the background commands. Stop the nodes first, or a request to a hanging node blocks this.
    ~CommandExecutor();

    // Blocks until the command has finished, unless it is a background command. The command must have no placeholders
    // left. Any thread may call this; commands run one at a time.
    CommandResult execute(Command command);
    // A background command's failure does not fail its step, but it can explain why a later condition never held.
    std::vector<std::string> backgroundErrors() const;
    ScheduleExecutor& schedules() { return m_schedules; }  // it needs the cluster's events

private:
    using Response = control::ClientResponse;

    void executeInBackground(const Command& command);
    base::Result<Response> executeOnce(const Command& command, std::int64_t timeoutMs);
    base::Result<Response> play(const PlaySchedule& play);

    const std::shared_ptr<control::Cluster> m_cluster;
    const std::int64_t m_retryForMs;
    std::mutex m_mutex;  // held during execute()
    control::NamedClients m_clients{m_cluster};
    std::vector<std::thread> m_background;
    mutable std::mutex m_errorsMutex;
    std::vector<std::string> m_backgroundErrors;
    ScheduleExecutor m_schedules;
    std::optional<PlaySchedule> m_played;  // the schedule that is in progress, and how far
    observe::MaybeViolation m_broken;      // by those steps
    base::LocalizedText m_caption;         // of the last one, in an experiment
    std::optional<Command> m_lastGrant;    // if the previous command granted a lease
    std::string m_rootPassword;            // if the lesson has created that user
    bool m_stoppedClock = false;           // by one of these commands, as opposed to the teacher
    bool m_stalled = false;                // the lesson has stalled background work on a node
};

// Runs the command on both clusters of a side-by-side lesson at the same time, or only on the first if `beside` is
// null. The result is the first cluster's, unless the two disagree on whether the command succeeded.
CommandResult executeOnBoth(const Command& command, CommandExecutor& first, CommandExecutor* beside);

}  // namespace raftarium::lesson

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// CommandQueue is the one path from a window to its cluster. A command starts once the command before it has taken
// effect, which may be long before that one finishes: a write that waits for a majority does not hold up a kill. The
// queue is used on the GUI thread, and only clear() and the destructor wait.
#pragma once

#include "cluster/common/clock/cluster_clock.h"
#include "cluster/control/client/receipt.h"

#include <QObject>

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <list>
#include <memory>
#include <optional>
#include <stop_token>
#include <thread>
#include <utility>

namespace raftarium::gui {

class CommandQueue : public QObject {
public:
    using Command = std::function<void()>;  // runs on the GUI thread, and must not block
    using Job = std::function<Command()>;   // runs on a thread of its own; its result, if any, runs on the GUI thread
    using Hold = std::shared_ptr<void>;     // no command starts while a Hold exists
    enum class JobKind : std::uint8_t {
        change,             // takes effect when it finishes, or with a receipt if it has to wait behind a request
        request,            // takes effect with its receipt, and may wait for the clock after that
        cancelableRequest,  // likewise, but its owner cancels it before clear()
        unordered,          // delays no command
    };

    ~CommandQueue() override;

    void setClock(clock::ClockPtr clock) { m_clock = std::move(clock); }
    // Runs `command` at once if the queue is idle. What a command adds is a part of it, and precedes those that wait.
    void add(Command command);
    void addFirst(Command command);
    void addLast(Command command);
    bool isIdle() const { return !isInCommand() && m_hold.expired() && m_waiting.empty(); }
    bool isInCommand() const { return m_addedByCommand.has_value(); }

    // A command uses these three to delay the next one until it has taken effect.
    void start(JobKind kind, Job job);
    [[nodiscard]] Hold hold();
    [[nodiscard]] client::Receipt holdUntilReceipt();

    Command starting(JobKind kind, Job job);  // returns a command that does nothing but start the job

    // Drops the waiting commands, and waits for all jobs except plain requests, because they keep the cluster open.
    void clear();

private:
    struct Worker {
        JobKind kind = JobKind::change;
        std::jthread thread;
    };

    void runWaiting();

    clock::ClockPtr m_clock = clock::ClusterClock::realTime();
    std::deque<Command> m_waiting;
    std::optional<std::ptrdiff_t> m_addedByCommand;  // how many are at the front, while a command runs
    std::weak_ptr<void> m_hold;
    std::stop_source m_clearing;
    std::list<Worker> m_workers;
};

}  // namespace raftarium::gui

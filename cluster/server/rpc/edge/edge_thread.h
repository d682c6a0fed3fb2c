// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The edge thread: it polls all sockets of the client port, and runs the handlers of their calls, which need no locks.
// It runs the raft loop, too, if a node gives it (node/loop/loop_thread.h): what arrives goes into the loop's next
// step, and what that answers is written at the end of the same turn. Other threads pass work to it with post(), which
// wakes it once for each batch.
#pragma once

#include "cluster/common/base/clock.h"
#include "cluster/server/node/loop/loop_thread.h"
#include "cluster/server/rpc/call/task_queue.h"
#include "cluster/server/rpc/edge/turn_pause.h"

#include <absl/container/btree_map.h>

#include <atomic>
#include <cstdint>
#include <functional>
#include <memory>
#include <thread>
#include <utility>
#include <vector>

struct epoll_event;

namespace raftarium::rpc {

class EdgeTimer;

// A file descriptor that the edge thread polls.
class Polled {
public:
    virtual ~Polled() = default;
    virtual void ready(std::uint32_t events) = 0;  // EPOLLIN, EPOLLOUT, EPOLLHUP, EPOLLERR
};

class EdgeThread final : public node::LoopThread {
public:
    explicit EdgeThread(const char* threadName);
    ~EdgeThread() override;  // stop() must have been called if start() was

    void start();
    // Ends the thread after the work that was posted. Timers and descriptors that are left are forgotten.
    void stop();

    // node::LoopThread, between start() and stop().
    void begin(node::LoopSteps& loop) override;
    void end() override;
    void wake() override;

    bool onThread() const { return std::this_thread::get_id() == m_id.load(std::memory_order_relaxed); }

    // --- Any thread, until stop() ---
    // Tasks run in the order in which they were posted.
    void post(Task& task);
    void post(std::function<void()> work);
    // Runs `work` on the edge thread and waits for it; before start() or on the edge thread itself, at once.
    void runAndWait(const std::function<void()>& work);

    // --- Edge thread only ---
    base::Nanoseconds now() const { return m_now; }  // the time at which this turn began
    // False: errno says why (too many descriptors are polled).
    bool poll(int descriptor, Polled& polled, std::uint32_t events);
    void repoll(int descriptor, Polled& polled, std::uint32_t events);
    void unpoll(int descriptor);  // before it is closed; events of this turn for it are dropped
    void read(std::size_t bytes) { m_pause.read(bytes); }  // from a connection, in this turn
    // `work` runs once, at the end of this turn, before the thread sleeps. What asks for another end runs in it, too.
    void atTurnEnd(Task& work);
    void runLoopInThisTurn();  // if it has work, instead of waiting for more input

private:
    friend class EdgeTimer;
    // By the time at which it is due; the serial keeps those of one time in order.
    using Due = std::pair<base::Nanoseconds, std::uint64_t>;
    struct PolledEntry;

    void run();
    void turn();
    int waitForEvents(epoll_event* events, base::Nanoseconds until);
    bool pauses() const;
    void pause();  // between two turns
    base::Nanoseconds sleepsUntil();
    void runTimers();
    void runLoop(bool moreMayCome);
    void stepLoop();
    void keepLoopInTime(std::size_t worked);
    void runTurnEnds();

    const char* m_threadName;
    std::thread m_thread;
    std::atomic<std::thread::id> m_id{};  // while the thread runs
    int m_epoll = -1;
    int m_wakeFd = -1;
    int m_timerFd = -1;
    base::Nanoseconds m_timerDue = 0;  // that of m_timerFd; 0: it is not set
    base::Nanoseconds m_now = 0;
    TaskQueue m_posted;
    std::atomic<bool> m_stopping{false};
    std::vector<Task*> m_turnEnds;
    std::vector<std::unique_ptr<PolledEntry>> m_polled;  // by descriptor
    std::uint32_t m_generation = 0;
    absl::btree_map<Due, EdgeTimer*> m_due;
    std::uint64_t m_dueSerial = 0;
    node::LoopSteps* m_loop = nullptr;
    base::Nanoseconds m_loopDue = 0;
    base::Nanoseconds m_turnEnded = 0;  // if a pause is to follow
    int m_turnsHeld = 0;                // since something waits for the loop
    ProcessorWait m_processorWait;
    TurnPause m_pause{[this] { return m_processorWait.total(); }};
};

// Calls back once after a time. Edge thread only.
class EdgeTimer {
public:
    explicit EdgeTimer(EdgeThread& edge) : m_edge(edge) {}
    ~EdgeTimer() { stop(); }
    EdgeTimer(const EdgeTimer&) = delete;
    EdgeTimer& operator=(const EdgeTimer&) = delete;

    void start(base::Nanoseconds after, std::function<void()> callback);  // anew if it is pending
    bool pending() const { return m_due.second != 0; }
    void stop();  // the callback no longer runs

private:
    friend class EdgeThread;
    EdgeThread& m_edge;
    EdgeThread::Due m_due{0, 0};  // its entry there; serial 0 = not pending
    std::function<void()> m_callback;
};

}  // namespace raftarium::rpc

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/edge/edge_thread.h"

#include "cluster/common/base/check.h"
#include "cluster/server/rpc/call/handler_guard.h"

#include <algorithm>
#include <ctime>
#include <exception>
#include <future>
#include <limits>
#include <pthread.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/timerfd.h>
#include <unistd.h>
#include <utility>

namespace raftarium::rpc {
namespace {

constexpr int kEventsAtOnce = 256;
// For so many turns the raft loop's step may wait while more arrives that will go with it.
constexpr int kTurnsHeldMax = 16;
// After so much work of a long turn, the loop is asked whether it is late.
constexpr std::size_t kWorkUnlooked = 16;
constexpr base::Nanoseconds kNever = std::numeric_limits<base::Nanoseconds>::max();

}  // namespace

// The generation tells events for a descriptor that was closed in this turn from those for its successor of the same
// number.
struct EdgeThread::PolledEntry {
    Polled* polled = nullptr;
    std::uint32_t generation = 0;
    std::uint32_t seen = 0;  // by m_pause
};

EdgeThread::EdgeThread(const char* threadName)
    : m_threadName(threadName),
      m_epoll(epoll_create1(EPOLL_CLOEXEC)),
      m_wakeFd(eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK)),
      m_timerFd(timerfd_create(CLOCK_MONOTONIC, TFD_CLOEXEC | TFD_NONBLOCK)) {
    RAFTARIUM_CHECK(m_epoll >= 0 && m_wakeFd >= 0 && m_timerFd >= 0);
    m_now = base::SystemClock().monotonicNow();
    for (const int own : {m_wakeFd, m_timerFd}) {
        epoll_event event = {};
        event.events = EPOLLIN | EPOLLET;
        event.data.u64 = static_cast<std::uint32_t>(own);
        RAFTARIUM_CHECK(epoll_ctl(m_epoll, EPOLL_CTL_ADD, own, &event) == 0);
    }
}

EdgeThread::~EdgeThread() {
    RAFTARIUM_CHECK(!m_thread.joinable());
    close(m_timerFd);
    close(m_wakeFd);
    close(m_epoll);
}

void EdgeThread::start() {
    m_thread = std::thread([this] { run(); });
}

void EdgeThread::stop() {
    m_stopping.store(true, std::memory_order_release);
    wake();
    if (m_thread.joinable()) m_thread.join();
    RAFTARIUM_CHECK(m_loop == nullptr);
    m_posted.run();
}

void EdgeThread::run() {
    pthread_setname_np(pthread_self(), m_threadName);
    m_id.store(std::this_thread::get_id(), std::memory_order_relaxed);
    while (!m_stopping.load(std::memory_order_acquire)) turn();
    m_posted.run();
    runTurnEnds();
    m_id.store({}, std::memory_order_relaxed);
}

// Waits until the time; 0: only looks. The timer is set only for what is due earlier than that for which it is set
// already. A turn too many now and then costs less than a timer for each time the thread sleeps.
int EdgeThread::waitForEvents(epoll_event* events, base::Nanoseconds until) {
    if (until != 0 && until != kNever && (m_timerDue == 0 || until < m_timerDue)) {
        m_timerDue = until;
        const itimerspec due{{}, {until / base::kSecond, until % base::kSecond}};
        RAFTARIUM_CHECK(timerfd_settime(m_timerFd, TFD_TIMER_ABSTIME, &due, nullptr) == 0);
    }
    return epoll_wait(m_epoll, events, kEventsAtOnce, until == 0 ? 0 : -1);
}

void EdgeThread::turn() {
    if (pauses()) pause();
    epoll_event events[kEventsAtOnce];
    const int count = waitForEvents(events, sleepsUntil());
    m_now = base::SystemClock().monotonicNow();
    m_pause.turn(m_now);
    bool input = false;
    for (int i = 0; i < count; ++i) {
        const auto descriptor = static_cast<std::uint32_t>(events[i].data.u64);
        const auto generation = static_cast<std::uint32_t>(events[i].data.u64 >> 32);
        // Both are edge-triggered: never read.
        if (static_cast<int>(descriptor) == m_wakeFd) continue;
        if (static_cast<int>(descriptor) == m_timerFd) {
            m_timerDue = 0;
            continue;
        }
        input = true;
        PolledEntry& entry = *m_polled[descriptor];
        m_pause.arrived(entry.seen);
        if (entry.polled != nullptr && entry.generation == generation)
            runGuarded([&] { entry.polled->ready(events[i].events); });
        keepLoopInTime(static_cast<std::size_t>(i));
    }
    m_posted.run();
    runTimers();
    if (m_loop != nullptr) runLoop(input);
    runTurnEnds();
    // After a full turn more waits already.
    if (pauses()) m_turnEnded = count < kEventsAtOnce ? base::SystemClock().monotonicNow() : 0;
}

// 0: something waits already.
base::Nanoseconds EdgeThread::sleepsUntil() {
    if (!m_posted.empty()) return 0;
    const base::Nanoseconds timer = m_due.empty() ? kNever : m_due.begin()->first.first;
    if (m_loop == nullptr) return timer;
    return m_loop->maySleep() ? std::min(timer, m_loopDue) : 0;
}

bool EdgeThread::pauses() const { return m_pause.length() > 0 && (m_loop == nullptr || m_loop->mayBeDelayed()); }

// Not by epoll, which would wake the thread for each request that comes.
void EdgeThread::pause() {
    base::Nanoseconds until = m_turnEnded + m_pause.length();
    if (!m_due.empty()) until = std::min(until, m_due.begin()->first.first);
    if (m_loop != nullptr) until = std::min(until, m_loopDue);
    const timespec time{until / base::kSecond, until % base::kSecond};
    clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &time, nullptr);
}

bool EdgeThread::poll(int descriptor, Polled& polled, std::uint32_t events) {
    const auto index = static_cast<std::size_t>(descriptor);
    if (m_polled.size() <= index) m_polled.resize(index + 64);
    if (m_polled[index] == nullptr) m_polled[index] = std::make_unique<PolledEntry>();
    PolledEntry& entry = *m_polled[index];
    entry.polled = &polled;
    entry.generation = ++m_generation;
    epoll_event event = {};
    event.events = events;
    event.data.u64 = (std::uint64_t{entry.generation} << 32) | static_cast<std::uint32_t>(descriptor);
    if (epoll_ctl(m_epoll, EPOLL_CTL_ADD, descriptor, &event) == 0) return true;
    entry.polled = nullptr;
    return false;
}

void EdgeThread::repoll(int descriptor, Polled& polled, std::uint32_t events) {
    const PolledEntry& entry = *m_polled[static_cast<std::size_t>(descriptor)];
    RAFTARIUM_CHECK(entry.polled == &polled);
    epoll_event event = {};
    event.events = events;
    event.data.u64 = (std::uint64_t{entry.generation} << 32) | static_cast<std::uint32_t>(descriptor);
    epoll_ctl(m_epoll, EPOLL_CTL_MOD, descriptor, &event);
}

void EdgeThread::unpoll(int descriptor) {
    m_polled[static_cast<std::size_t>(descriptor)]->polled = nullptr;
    epoll_ctl(m_epoll, EPOLL_CTL_DEL, descriptor, nullptr);
}

void EdgeThread::atTurnEnd(Task& work) { m_turnEnds.push_back(&work); }

void EdgeThread::runTurnEnds() {
    // A task may ask for another end, which runs in this one.
    for (std::size_t i = 0; i < m_turnEnds.size(); ++i) {
        runGuarded([&] { m_turnEnds[i]->run(); });
        keepLoopInTime(i);
    }
    m_turnEnds.clear();
}

// --- Tasks ---------------------------------------------------------------------------------------------------------

void EdgeThread::wake() {
    if (onThread()) return;  // it looks for work before it sleeps
    const std::uint64_t one = 1;
    // It fails only if the counter is full, and then the thread is awake.
    [[maybe_unused]] const ssize_t written = write(m_wakeFd, &one, sizeof one);
}

void EdgeThread::post(Task& task) {
    if (m_posted.push(task) && !onThread()) wake();
}

void EdgeThread::post(std::function<void()> work) { post(*new FunctionTask(std::move(work))); }

void EdgeThread::runAndWait(const std::function<void()>& work) {
    if (!m_thread.joinable() || onThread()) return work();
    std::promise<void> done;
    std::exception_ptr thrown;
    post([&] {
        try {
            work();
        } catch (...) {
            thrown = std::current_exception();
        }
        done.set_value();
    });
    done.get_future().wait();
    if (thrown) std::rethrow_exception(thrown);
}

// --- The raft loop -------------------------------------------------------------------------------------------------

void EdgeThread::begin(node::LoopSteps& loop) {
    runAndWait([this, &loop] {
        m_loop = &loop;
        m_loopDue = 0;
    });
}

void EdgeThread::end() {
    runAndWait([this] { std::exchange(m_loop, nullptr)->ended(); });
}

void EdgeThread::runLoopInThisTurn() { m_turnsHeld = kTurnsHeldMax; }

void EdgeThread::runLoop(bool moreMayCome) {
    if (m_now < m_loopDue) {
        if (!m_loop->hasWork()) return;
        if (!pauses() && moreMayCome && ++m_turnsHeld < kTurnsHeldMax) return;
    }
    stepLoop();
    m_posted.run();  // handlers that the step let go on
}

void EdgeThread::stepLoop() {
    m_turnsHeld = 0;
    m_loopDue = m_loop->step();
}

// Heartbeats must not wait for hundreds of clients.
void EdgeThread::keepLoopInTime(std::size_t worked) {
    if (m_loop == nullptr || worked % kWorkUnlooked != kWorkUnlooked - 1) return;
    if (base::SystemClock().monotonicNow() >= m_loopDue) stepLoop();
}

// --- Timers --------------------------------------------------------------------------------------------------------

void EdgeThread::runTimers() {
    while (!m_due.empty() && m_due.begin()->first.first <= m_now) {
        EdgeTimer& timer = *m_due.begin()->second;
        m_due.erase(m_due.begin());
        timer.m_due = {0, 0};
        const auto callback = std::exchange(timer.m_callback, nullptr);
        runGuarded(callback);  // may destroy the timer
    }
}

void EdgeTimer::start(base::Nanoseconds after, std::function<void()> callback) {
    stop();
    m_callback = std::move(callback);
    m_due = {base::SystemClock().monotonicNow() + after, ++m_edge.m_dueSerial};
    m_edge.m_due.emplace(m_due, this);
}

void EdgeTimer::stop() {
    if (m_due.second == 0) return;
    m_edge.m_due.erase(m_due);
    m_due = {0, 0};
    m_callback = nullptr;
}

}  // namespace raftarium::rpc

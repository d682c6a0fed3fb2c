// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/session/models/control/command_queue.h"

#include "cluster/common/base/check.h"

#include <QCoreApplication>
#include <QThread>

namespace raftarium::gui {

CommandQueue::~CommandQueue() {
    clear();
    m_workers.clear();
    QCoreApplication::removePostedEvents(this);  // their Holds post to this object when they are destroyed
}

void CommandQueue::add(Command command) {
    if (!m_addedByCommand) return addLast(std::move(command));
    m_waiting.insert(m_waiting.begin() + (*m_addedByCommand)++, std::move(command));
}

void CommandQueue::addFirst(Command command) {
    m_waiting.push_front(std::move(command));
    if (m_addedByCommand) ++*m_addedByCommand;
    runWaiting();
}

void CommandQueue::addLast(Command command) {
    m_waiting.push_back(std::move(command));
    runWaiting();
}

void CommandQueue::runWaiting() {
    RAFTARIUM_CHECK(QThread::currentThread() == thread());
    while (!isInCommand() && m_hold.expired() && !m_waiting.empty()) {
        const Command command = std::move(m_waiting.front());
        m_waiting.pop_front();
        m_addedByCommand = 0;
        command();
        m_addedByCommand.reset();
    }
}

// Any thread may release the last copy.
CommandQueue::Hold CommandQueue::hold() {
    if (Hold existing = m_hold.lock()) return existing;
    Hold created(this, [](CommandQueue* queue) {
        QMetaObject::invokeMethod(queue, [queue] { queue->runWaiting(); }, Qt::QueuedConnection);
    });
    m_hold = created;
    return created;
}

client::Receipt CommandQueue::holdUntilReceipt() {
    client::Receipt receipt = client::Receipt::awaited();
    start(JobKind::change, [receipt, clock = m_clock, stop = m_clearing.get_token()] {
        receipt.await(*clock, stop);
        return Command();
    });
    return receipt;
}

void CommandQueue::start(JobKind kind, Job job) {
    client::Receipt receipt;
    Hold held;
    if (kind == JobKind::change) {
        // A change confirms its receipt only if it has to wait behind a request, which may wait for the clock.
        const auto untilReceipt = std::make_shared<Hold>(hold());
        receipt = client::Receipt::awaited([weak = std::weak_ptr(untilReceipt)] {
            if (const auto shared = weak.lock()) shared->reset();
        });
        held = untilReceipt;
    } else if (kind != JobKind::unordered) {
        receipt = holdUntilReceipt();
    }
    const auto worker = m_workers.emplace(m_workers.end(), kind);
    worker->thread = std::jthread([this, worker, receipt, job = std::move(job), held = std::move(held)]() mutable {
        const client::Receipt::Scope scope(receipt);
        Command done = std::exchange(job, {})();
        if (!held) receipt.confirm();  // a change holds the queue until its result has run
        const auto finish = [this, worker, done = std::move(done), held = std::move(held)] {
            m_workers.erase(worker);
            if (done) done();
        };
        QMetaObject::invokeMethod(this, finish, Qt::QueuedConnection);
    });
}

CommandQueue::Command CommandQueue::starting(JobKind kind, Job job) {
    return [this, kind, job = std::move(job)] { start(kind, job); };
}

void CommandQueue::clear() {
    const std::deque<Command> dropped = std::exchange(m_waiting, {});
    if (m_addedByCommand) m_addedByCommand = 0;
    m_hold.reset();
    std::exchange(m_clearing, {}).request_stop();
    for (Worker& worker : m_workers)
        if (worker.kind != JobKind::request && worker.thread.joinable()) worker.thread.join();
}

}  // namespace raftarium::gui

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// onPool() runs work that would delay a frame, such as reading files, on a pool thread, and delivers its result on the
// GUI thread.
#pragma once

#include <QCoreApplication>
#include <QPointer>
#include <QThreadPool>

#include <memory>
#include <utility>

namespace raftarium::gui {

// By default the pool has one thread per core. Short jobs would then have to wait for those that load a large store or
// wait for a response.
inline QThreadPool* backgroundPool() {
    constexpr int kThreadsMin = 8;
    QThreadPool* const pool = QThreadPool::globalInstance();
    if (pool->maxThreadCount() < kThreadsMin) pool->setMaxThreadCount(kThreadsMin);
    return pool;
}

// GUI thread. `done` is not called if `receiver` is gone by then.
template <typename Receiver, typename Work, typename Done>
void onPool(Receiver* receiver, Work work, Done done) {
    backgroundPool()->start(
        [work = std::move(work), done = std::move(done), guard = QPointer<Receiver>(receiver)]() mutable {
            auto result = std::make_shared<decltype(work())>(work());
            QMetaObject::invokeMethod(
                QCoreApplication::instance(),
                [guard = std::move(guard), done = std::move(done), result] {
                    if (guard) done(std::move(*result));
                },
                Qt::QueuedConnection);
        });
}

}  // namespace raftarium::gui

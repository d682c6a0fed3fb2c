// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#pragma once

#include <QObject>
#include <QTimer>

#include <utility>

namespace raftarium::gui {

// Runs `work` once on the context's thread, after the events that are already queued. It does not run if the context is
// destroyed first.
template <typename Work>
void runLater(QObject& context, Work work) {
    auto* const timer = new QTimer(&context);
    timer->setSingleShot(true);
    QObject::connect(timer, &QTimer::timeout, &context, [timer, work = std::move(work)] {
        timer->deleteLater();
        work();
    });
    timer->start(0);
}

}  // namespace raftarium::gui

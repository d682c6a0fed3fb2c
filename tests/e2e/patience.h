// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#pragma once

#include <QElapsedTimer>
#include <QTest>

#include <algorithm>
#include <cstdlib>
#include <functional>

namespace raftarium::e2e {

// How long anything that must come may take, on a machine that is busy with other things, too.
inline constexpr int kWithinMs = 120'000;

// Polls until the condition holds, and returns false after the timeout. Many conditions start a process, so the pause
// grows with the time that a check takes, up to half of the time already spent.
inline bool waitUntil(const std::function<bool()>& condition, int timeoutMs = kWithinMs) {
    constexpr qint64 kMinPauseMs = 10, kMaxPauseMs = 400;
    QElapsedTimer timer;
    timer.start();
    for (qint64 checkedAtMs = 0; !condition(); checkedAtMs = timer.elapsed()) {
        const qint64 nowMs = timer.elapsed();
        if (nowMs >= timeoutMs) return false;
        const qint64 pauseMs = std::min(10 * (nowMs - checkedAtMs), nowMs / 2);
        QTest::qWait(static_cast<int>(std::clamp(pauseMs, kMinPauseMs, kMaxPauseMs)));
    }
    return true;
}

// RAFTARIUM_LONG=1: also the rows that repeat with other members what a shorter one shows; before a release.
inline bool isLongRun() { return std::getenv("RAFTARIUM_LONG") != nullptr; }

}  // namespace raftarium::e2e

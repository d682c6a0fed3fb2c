// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions help the tests that play schedules on real processes.
#pragma once

#include "cluster/teaching/lesson/headless_schedule.h"

#include <QTest>

#include <string>
#include <utility>

namespace raftarium::test {

// Fails the current test and returns an empty result if the schedule cannot be played.
inline lesson::PlayResult playSchedule(const schedule::Schedule& one, bool withRule) {
    laboratory::PlayOptions options;
    options.withRule = withRule;
    auto result = lesson::playOnce(one, options);
    if (result) return std::move(*result);
    QTest::qFail(result.error().text.c_str(), __FILE__, __LINE__);
    return {};
}

inline std::string actsOf(const laboratory::StepReport& step) {
    std::string out;
    for (const std::string& act : step.acts) out += "\n  " + act;
    return out;
}

}  // namespace raftarium::test

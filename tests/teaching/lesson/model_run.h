// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These helpers run a few steps of a lesson against the model cluster.
#pragma once

#include "cluster/teaching/lesson/lesson_file.h"
#include "cluster/teaching/lesson/run.h"
#include "tests/teaching/lesson/model_cluster.h"

#include <QtGlobal>

namespace raftarium::lesson {

inline constexpr observe::TimeNs kSecondNs = 1'000'000'000;

inline Run runOf(const std::string& steps) {
    auto lesson = parseLesson("title: {en: T, zh_CN: T}\nabout: {en: A, zh_CN: A}\nsteps:\n" + steps, "t.yaml", "t");
    if (!lesson) qFatal("%s", lesson.error().text.c_str());
    return Run(std::move(*lesson));
}

}  // namespace raftarium::lesson

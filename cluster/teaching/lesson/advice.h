// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// adviceOn() suggests improvements to a valid lesson. `raftariumctl lesson check` prints them.
#pragma once

#include "cluster/teaching/lesson/lesson.h"

#include <string>
#include <string_view>
#include <vector>

namespace raftarium::lesson {

struct Advice {
    int fileLine = 0;  // of the step
    std::string text;
};

std::vector<Advice> adviceOn(const Lesson& lesson);

// The app's button and menu labels in both languages. They are generated from resources/translations.
struct Label {
    const char *en, *zh;
};
const std::vector<Label>& screenLabels();

}  // namespace raftarium::lesson

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The first edition of the course had 39 lessons. Their names, places and numbers still open the lesson that has their
// content, and the progress that was saved for them is still read.
#pragma once

#include <span>
#include <string_view>

namespace raftarium::lesson {

struct EarlierLesson {
    std::string_view name, place, number;
    std::string_view successor;  // the name of today's lesson
    // One word for each step: the fingerprint (progress.h) of the step that took its place, or "-". If the step was a
    // question, then "?" and the fingerprint of that question follow.
    std::string_view steps;
};

std::span<const EarlierLesson> firstEdition();

}  // namespace raftarium::lesson

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A Screen is everything that students are told about a lesson. It holds only what the projector shows, and never a
// Lesson, which has the answers.
#pragma once

#include "cluster/common/base/clock.h"
#include "cluster/common/base/localized_text.h"
#include "cluster/observe/view_names.h"

#include <array>
#include <optional>

namespace raftarium::classroom {

using Totals = std::array<std::vector<int>, 2>;  // for each round and choice; a round without votes is empty

struct Question {
    std::uint64_t id = 0;  // unique within a class
    std::size_t number = 0, count = 0;
    base::LocalizedText text{};
    std::vector<base::LocalizedText> choices{};
    bool open = true;
    bool earlier = false;  // the lesson has moved on
    // These two are never sent while the question is open.
    Totals totals{};
    std::optional<std::size_t> right{};
    friend bool operator==(const Question&, const Question&) = default;
};

struct Screen {
    base::LocalizedText title{}, caption{};  // both are empty between lessons
    std::optional<Question> question{};
    observe::ViewChoice view{};
    bool finished = false, reviewing = false, task = false, besideEtcd = false, noPicture = false;
    friend bool operator==(const Screen&, const Screen&) = default;
};

struct RevealedQuestion {
    std::size_t number = 0;
    base::LocalizedText text{};
    std::vector<base::LocalizedText> choices{};
    std::size_t right = 0;
    base::LocalizedText explanation{};
    friend bool operator==(const RevealedQuestion&, const RevealedQuestion&) = default;
};

// A RevealedLesson lists the questions whose answers the projector has shown. A phone that slept through a reveal
// still needs them for the student's results.
struct RevealedLesson {
    std::uint64_t id = 0;  // a question's ID is the sum of this and its number
    base::LocalizedText title{};
    std::vector<RevealedQuestion> questions{};
    friend bool operator==(const RevealedLesson&, const RevealedLesson&) = default;
};

struct Playhead {
    base::Nanoseconds atNs = 0;
    double speed = 0;  // 0 while it is paused
};

std::string screenJson(const Screen& screen);
std::string revealedJson(const RevealedLesson& lesson);

}  // namespace raftarium::classroom

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// guessingRates() measures how well a student could do on a course's questions by looking only at the form of the
// choices, for example by always picking the longest. `raftariumctl lesson check` warns about cues that work.
#pragma once

#include "cluster/teaching/lesson/lesson.h"

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace raftarium::lesson {

// A GuessingRate is the result of following one cue, in one language, on one kind of question.
struct GuessingRate {
    bool chinese = false;
    bool review = false;        // review questions, as opposed to those within the lessons
    std::string_view cue;       // what the student picks, such as "the longest choice"
    std::size_t questions = 0;  // those in which the cue singles out some of the choices, but not all
    // The expected numbers of correct answers with the cue and without it. A tie is broken at random.
    double correct = 0, byChance = 0;

    // A cue that is reliably wrong helps too. The difference must be more than kTolerance of the questions, and more
    // than two questions, so that a short course is not blamed for a coincidence.
    bool givesAwayAnswers() const;
    static constexpr double kTolerance = 0.12;

    int percent() const;
    int percentByChance() const;
    std::string group() const;  // such as "English review questions"
    std::string warning() const;
};

// Returns the index of the correct choice, in the order shown, if it is known without running the lesson.
std::optional<std::size_t> expectedChoice(const Step& step);

// Leaves out the questions that have no expectedChoice(), and the cues that apply to no question.
std::vector<GuessingRate> guessingRates(std::span<const Lesson> course);

}  // namespace raftarium::lesson

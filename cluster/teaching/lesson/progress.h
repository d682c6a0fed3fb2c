// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Progress says how far a student got in a lesson. It identifies steps and questions by fingerprints of their text, so
// it survives edits of the lesson, and an answer is never attached to another question.
#pragma once

#include "cluster/teaching/lesson/run.h"

#include <optional>
#include <string>
#include <vector>

namespace raftarium::lesson {

// A Position is progress in terms of the lesson as it is now.
struct Position {
    bool done = false;            // the lesson was completed at least once
    int step = 0;                 // the step to resume at, from 1; 0 to start over
    std::vector<Answer> answers;  // one for each question so far; only chosen, other and the votes are saved
};

struct Progress {
    // The choices are counted in the order of the file, so `position` does not change the meaning of an answer.
    struct Mark {
        std::string question;  // its fingerprint
        std::optional<std::size_t> chosen;
        std::string other;
        std::vector<int> before, after;
    };

    bool done = false;
    int step = 0;
    // The fingerprints of the steps up to `step`. The first edition of the course saved none, nor any for questions.
    std::optional<std::vector<std::string>> steps;
    std::vector<Mark> marks;
};

std::string stepFingerprint(const Step& step);      // of its caption; empty if it has none
std::string questionFingerprint(const Step& step);  // of its question and choices

Progress progressAt(const Lesson& lesson, const Position& position);
// `saved` comes from migrateProgress(). Its first item is the lesson's own progress, whose step is the one that counts.
Position positionIn(const Lesson& lesson, const std::vector<Progress>& saved);

}  // namespace raftarium::lesson

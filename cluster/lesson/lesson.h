// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A lesson as its file says it (resources/lessons/README.md teaches how to write one): a cluster of its own, and steps
// that go on when the cluster has done what they wait for.
#pragma once

#include "cluster/base/localized_text.h"
#include "cluster/control/controller.h"
#include "cluster/lesson/expression.h"
#include "cluster/observe/view_names.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace raftarium::lesson {

// In a lesson's texts, {EXPRESSION} is replaced by the expression's value when the text is shown.
using Words = base::LocalizedText;

// Something that is done to the cluster, or asked of it as a client: a line as lesson/deed.h reads it.
struct Deed {
    std::string line;
    bool refused = false;     // it must fail: that is what the lesson shows
    bool background = false;  // nobody waits for its end: a write that cannot commit, for instance
    int fileLine = 0;
    std::optional<Expression> until;  // instead of a line: what comes after it is done once this holds
};

// A way to go on with a task. Without `when` they come one after the other, while the learner has not got there; with
// it, as long as the condition holds: that is for a slip, and says how to get back.
struct Hint {
    Words text;
    std::optional<Expression> when;
};

struct Choice {
    Words text;
    // Whether it is what happened, asked of the cluster at the reveal. Exactly one choice of a question is.
    Expression right;
};

// What the window shows from this step on; empty: as it was.
struct View {
    std::string picture;  // one of observe::kViewNames
    std::string tab;      // of the inspector, by its name for --tab
    std::string select;   // a node; with {EXPRESSION}
    // The index of a log entry, which is marked wherever it is shown; 0: none. Step::entry says which.
    std::int64_t entry = 0;
    bool pause = false;   // the picture stands still while the caption is read; the cluster runs on
    std::string disc;     // what stands in the members' discs: value (of the key written last) or term
    bool timers = false;  // beside the picture, for this step: whose election timer ran out first
    friend bool operator==(const View&, const View&) = default;
};

// All parts may be missing. They come in this order: names are remembered, the question is asked or the task set, what
// comes now is said, the deeds are done, the condition is waited for, and then the caption stands until Next.
struct Step {
    int fileLine = 0;
    std::vector<std::pair<std::string, Expression>> remember;

    Words ask;  // a question, before anything is shown
    std::vector<Choice> choices;

    Words task;  // something that the learner does, in any way that gets there
    std::vector<Hint> hints;
    std::vector<Deed> solution;  // one way that gets there

    Words first;  // what will be done now: people read it before the first deed, and see it until the caption comes

    std::vector<Deed> deeds;
    std::optional<Expression> wait;
    std::int64_t withinMs = 30'000;  // not with a task
    Words otherwise;                 // what to say if it does not come to that

    Words say;   // the caption
    Words term;  // the step's new word, which stands in the caption
    View view;
    // The view and the options in effect, including those kept from earlier steps. The node is View::select.
    observe::ViewChoice viewChoice;
    std::optional<Expression> entry;  // asked when the step begins, and again with the caption
    bool review = false;              // a question at the end, about all of the lesson
};

struct PlanPart {
    int minutes = 0;
    Words text;
};
struct Misconception {
    Words wrong, right;
};

struct Lesson {
    std::string name;  // of its file, without the ending
    // Its place in the course, "2.3"; 0: it stands in no part. What is in no part still opens by its name.
    int part = 0, place = 0;
    int number = 0;  // by which it is known besides: its place before the course had parts
    // How the window looks: "" with all its parts; "cells": the values stand in the logs' cells, what was there before
    // the first write is one cell; "sheet": that, and nothing but the sentence, the picture and the way on. A sheet
    // asks nothing and goes on by itself.
    std::string looks;
    Words title, about;
    int minutes = 0;  // for one who takes it alone
    control::CreateOptions cluster;
    std::string played;          // the schedule that its first line "play" names; empty: it has no such line
    std::vector<PlanPart> plan;  // of a class hour
    std::vector<Misconception> misconceptions;
    std::vector<Step> steps;  // the questions at the end are the last of them

    std::size_t questions() const;
    std::string label() const;  // "2.3"; without a place its number; empty: it has neither
};

}  // namespace raftarium::lesson

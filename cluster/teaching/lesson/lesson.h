// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A Lesson holds the contents of a lesson file (resources/lessons/README.md): the options for its own cluster, and
// steps that advance when the cluster reaches the state that they wait for.
#pragma once

#include "cluster/common/base/localized_text.h"
#include "cluster/control/controller.h"
#include "cluster/observe/view_names.h"
#include "cluster/teaching/lesson/command.h"
#include "cluster/teaching/lesson/expression.h"

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace raftarium::lesson {

// In a lesson's texts, {EXPRESSION} is replaced by the expression's value when the text is shown.
using base::LocalizedText;

// Hints without `when` appear one after another while a task is unsolved. A hint with `when` appears whenever its
// condition holds, and helps the student undo a mistake.
struct Hint {
    LocalizedText text;
    std::optional<Expression> when;
};

// A Mistake is a wrong attempt at a task. Only tests run it (mistakes.h).
struct Mistake {
    int fileLine = 0;
    std::vector<Command> commands;  // empty if the student does nothing
};

// A question may be answered on the picture or with a number. Its choices are then for phones and handouts.
enum class Pick : std::uint8_t { none, node, entry, message, number };

struct Choice {
    LocalizedText text;
    // This is evaluated once the outcome is known. It must hold for exactly one choice of a question.
    Expression right;
    std::size_t id = 0;  // its index in the file, which is what saved progress refers to
    // The author expects `right` to hold. A headless run fails if it does not; the app ignores this.
    bool expected = false;
    // What the student picks to make this choice, as pick.h describes. It may have placeholders, or be empty.
    std::string value{};
};

// A View says what the window shows from this step on. An empty field leaves the window as it is.
struct View {
    std::string picture;    // one of observe::kViewNames
    std::string tab;        // the inspector tab, named as for --tab
    std::string workspace;  // "keys" or "wal" takes the place of the stage, for this step only
    std::string select;     // a node; may have placeholders
    // The index of the log entry to highlight, or 0. It is the value of Step::entry.
    std::int64_t entry = 0;
    bool pause = false;   // freezes the view while the caption is shown; the cluster keeps running
    std::string disc;     // what each node displays: "value" (of the latest key) or "term"
    bool timers = false;  // shows whose election timer expired first, for this step only
    friend bool operator==(const View&, const View&) = default;
};

inline constexpr std::array<std::string_view, 5> kHeaderValues{"term", "leader", "commit", "revision", "checks"};

// All parts of a step are optional. They take effect in the order of the fields below; run.h has the state machine.
struct Step {
    int fileLine = 0;
    std::vector<std::pair<std::string, Expression>> remember;

    LocalizedText ask;            // a question that is asked before the commands run
    std::vector<Choice> choices;  // in the order shown
    Pick pick = Pick::none;

    LocalizedText task;  // the student has to make goal() true
    // A directed task names one action, and allows no other. This is its label on the Next button, which performs it.
    LocalizedText action;
    bool typed = false;  // the action is a command line, which Next enters in the console
    // With this, the task can follow a question, and the commands follow the task. Without it, they are ignored.
    std::optional<Expression> done;
    std::vector<Hint> hints;
    std::vector<Command> solution;
    std::vector<Mistake> mistakes;

    LocalizedText first;  // announces the commands, and stays until the caption replaces it

    std::vector<Command> commands;
    std::optional<Expression> wait;
    std::int64_t withinMs = 30'000;  // in a task, it limits only the solution
    LocalizedText otherwise;         // shown on a timeout

    LocalizedText say;                               // the caption
    LocalizedText term;                              // the new term that the caption introduces
    std::optional<std::vector<std::string>> header;  // of kHeaderValues: those that appear with this caption
    std::vector<observe::Target> targets;            // of the caption; they may have placeholders
    View view;
    // The view and the options in effect, including those kept from earlier steps. The node is View::select.
    observe::ViewChoice viewChoice;
    std::optional<Expression> entry;  // evaluated when the step starts, and again for the caption
    bool review = false;              // one of the closing questions about the whole lesson
    // A review question shows the moment of this earlier step (an index into Lesson::steps), or else the present if it
    // has "show", "do" or "point", or else nothing.
    std::optional<std::size_t> replay;
    bool showsPresent = true;

    bool isDirected() const { return !action.empty(); }
    const std::optional<Expression>& goal() const { return done ? done : wait; }
    bool hasNoPicture() const { return !ask.empty() && !showsPresent && !replay; }
};

struct PlanPart {
    int minutes = 0;
    LocalizedText text;
};
struct Misconception {
    LocalizedText wrong, right;
};

struct Lesson {
    std::string name;      // the file name without its extension
    std::string warnings;  // see YamlReader
    // Empty for the full window. "cells" shows values in the log cells, and merges the entries before the first write
    // into one cell. "sheet" also hides everything but the caption, the view and the button to continue.
    std::string looks;
    LocalizedText title, about;
    int minutes = 0;  // for a student who works alone
    control::CreateOptions cluster;
    bool rewindable = false;  // the cluster runs in lockstep, so a copy of it can continue from any moment
    bool builtIn = false;
    // A second cluster of real etcd runs beside the first. Each command runs on both, and each condition must hold on
    // both. Names and captions take their values from the first.
    bool besideEtcd = false;
    bool raftariumOnly = false;  // the author says that the lesson would not work or not be true on etcd
    std::string played;          // the schedule of the first "play" command, if there is one
    // The schedule that the lesson was generated from (experiment.h), or null. Its texts have no placeholders.
    std::shared_ptr<const schedule::Schedule> experiment;
    std::vector<PlanPart> plan;  // for teaching it to a class
    std::vector<Misconception> misconceptions;
    std::vector<Step> steps;  // ends with the review questions

    bool usesEtcd() const { return besideEtcd || cluster.engine == control::EngineKind::etcd; }
    std::size_t questions() const;
};

}  // namespace raftarium::lesson

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A lesson that is being taken. Whoever runs it (the app, or a rehearsal without a screen) shows it the cluster from
// time to time, does the lines that are due, and passes on what the learner does. No threads, no clock of its own.
//
//   asking ──answer──▶ doing ──▶ waiting ──▶ told ──next──▶ the next step ... ▶ ended
//                        │          │                       (letting: like waiting, while the learner works on a task)
//                        ╰──failed◀─╯  ──again──▶ tries it once more
#pragma once

#include "cluster/lesson/lesson.h"
#include "cluster/lesson/performer.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace raftarium::lesson {

// A question as it was answered, for the sheet at the end.
struct Mark {
    std::size_t step = 0;
    Words question;
    std::vector<Words> choices;
    // Votes of a class for each choice, before and after talking about it; empty: nobody counted.
    std::vector<int> before, after;
    std::optional<std::size_t> chosen;  // of the choices
    std::optional<std::size_t> actual;  // once it is revealed
    bool right() const { return chosen && chosen == actual; }
};

class Run {
public:
    enum class Phase : std::uint8_t { beginning, asking, letting, doing, waiting, told, failed, ended };

    explicit Run(Lesson lesson);

    // The cluster as it is now, and CLOCK_MONOTONIC. Several times a second; what a lesson waits for lasts longer.
    void look(const observe::ClusterState& state, observe::TimeNs nowNs);

    // The line that is to be done now, with its names filled in; nullopt: none, or one is being done, or it is not
    // known yet whom the line is about ("kill {leader}" during an election). performed() must follow.
    std::optional<Deed> take();
    void performed(const Outcome& outcome);

    void answer(std::size_t choice);  // may be changed until the reveal
    void count(std::size_t choice, bool afterTalking, int votes);
    void reveal();        // of the answer; without one it does nothing
    void revealAnyway();  // also without one
    void showSolution();  // of the task
    // Nobody reads: the deeds are done at once, without time for Step::first. Off at first.
    void setHurried(bool on) { m_hurried = on; }
    void next();   // from told; does nothing else
    void again();  // from failed

    const Lesson& lesson() const { return m_lesson; }
    Phase phase() const { return m_phase; }
    std::size_t step() const { return m_step; }
    const Step& current() const { return m_lesson.steps[m_step]; }
    // The caption, question, task, problem, or what is said first, that stands now. It stays as it was filled in then.
    const Words& text() const { return m_text; }
    // What stands there is Step::first, of this step or of one before that had nothing else to say.
    bool announces() const { return m_announces; }
    const std::vector<Words>& choices() const { return m_choices; }  // of the question that is open
    std::optional<Words> hint() const;                               // the latest that is due
    const View& view() const { return m_view; }                      // of the current step, with its names filled in
    // The view, node and options in effect, with placeholders filled in. It has the pending request in every phase.
    const observe::ViewChoice& viewChoice() const { return m_viewChoice; }
    const std::vector<Mark>& marks() const { return m_marks; }
    const Mark* mark() const;  // of the current step's question; null if it asks none
    // What went wrong, in English, with the line of the file; for authors.
    const std::string& problem() const { return m_problem; }

private:
    Words filled(const Words& words) const;
    bool isNews() const;
    void begin();
    void point();
    bool remember();
    void act(const std::vector<Deed>& deeds);
    bool hasCome(const Deed& deed);
    void deedDone();
    void afterDeeds();
    void tell();
    void fail(Words text, const std::string& problem);
    Mark* openMark();

    const Lesson m_lesson;
    Phase m_phase = Phase::beginning;
    std::size_t m_step = 0;
    observe::ClusterState m_state;  // as it was looked at last
    observe::TimeNs m_nowNs = 0, m_sinceNs = 0;
    std::optional<observe::TimeNs> m_doneNs;    // when the deeds were done; 0: since the last look
    std::int64_t m_revision = 0;                // of the store, as the deeds left it
    observe::TimeNs m_unknownNs = 0;            // since when the next line cannot be done yet; 0: it can
    std::optional<observe::TimeNs> m_solvedNs;  // when all of the task's solution had been done
    Names m_names;
    std::vector<Deed> m_deeds;  // to be done, in order
    std::size_t m_deed = 0;
    bool m_performing = false;
    bool m_solving = false;  // the deeds are those of the solution
    bool m_hurried = false;
    bool m_announces = false;
    observe::TimeNs m_readUntilNs = 0;  // before this nothing is done: people read what comes
    Words m_text;
    std::vector<Words> m_choices;
    View m_view;
    observe::ViewChoice m_viewChoice;
    std::vector<Mark> m_marks;
    std::string m_problem;
};

}  // namespace raftarium::lesson

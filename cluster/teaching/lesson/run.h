// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Run is the state machine of a lesson in progress. It has no threads, clock or connection. Its owner (the app or
// HeadlessRun) calls update() several times a second, executes the commands that takeCommand() returns, and passes on
// the student's input.
//
//   Phase      Lasts until                                  Next phase
//   starting   each name in "remember" has a value          question, task or executing, depending on the step
//   question   reveal()                                     executing, or task if the step has "done"
//   executing  "first" has been read, and "do" has run      waiting
//   waiting    "wait" holds                                 caption
//   task       its goal holds, by the student's actions     caption, or executing if the step has "done"
//              or after showSolution()
//   caption    next(), or at once if there is no "say"      starting (the next step) or ended
//   failed     retry()                                      the phase that failed
//
// Starting, executing, waiting and a task's solution can fail; failure.h lists the reasons.
#pragma once

#include "cluster/observe/cluster_state.h"
#include "cluster/teaching/lesson/command_executor.h"
#include "cluster/teaching/lesson/failure.h"
#include "cluster/teaching/lesson/lesson.h"
#include "cluster/teaching/lesson/run_time.h"

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <vector>

namespace raftarium::observe {
class Checker;
}

namespace raftarium::lesson {

// An Answer records a question as it was shown, and how the student or the class answered it.
struct Answer {
    std::size_t step = 0;
    LocalizedText question;
    std::vector<LocalizedText> choices;
    // The class's votes for each choice, before and after the discussion. They are empty if nobody counted.
    std::vector<int> before, after;
    std::optional<std::size_t> chosen;  // an index into `choices`, or their number for `other`
    std::optional<std::size_t> actual;  // the correct choice, once it is known
    LocalizedText explanation{};        // the step's caption, from the same moment
    std::string other{};                // a picked value that none of the choices has
    bool right() const { return chosen && chosen == actual; }
};

class Run {
public:
    enum class Phase : std::uint8_t { starting, question, task, executing, waiting, caption, failed, ended };

    explicit Run(Lesson lesson);

    // `beside` is the state of the etcd cluster in a side-by-side lesson.
    void update(const observe::ClusterState& state, RunTime now, const observe::ClusterState* beside = nullptr);
    // Call this before update(), so that a caption can point at the safety checks. The checker must outlive the run.
    void setChecker(const observe::Checker& checker) { m_checker = &checker; }
    // From now on, conditions are checked only against a state that includes everything up to the next update().
    void awaitEvents() { m_needsNewState = true; }
    bool isAwaitingEvents() const { return m_needsNewState || m_now.completeRealNs < m_freshFromNs; }

    // Returns the next command with its placeholders resolved; finishCommand() must follow. Returns nothing if no
    // command is due, one is still running, or a placeholder has no value yet ("kill {leader}" during an election).
    std::optional<Command> takeCommand();
    void finishCommand(const CommandResult& result);

    // The student's input. Each call is ignored outside the phase that it belongs to.
    void answer(std::size_t choice);      // can be changed until the reveal
    void pick(const std::string& value);  // see pick.h; an empty value takes the answer back
    void setVotes(std::size_t choice, bool afterDiscussion, int votes);
    void reveal();        // only if a choice has been made
    void revealAnyway();  // even without a choice
    void showSolution();
    void next();
    void retry();
    // Runs commands at once, without leaving time to read their announcement.
    void setFastForward(bool on) { m_fastForward = on; }
    // For runs that nobody watches. A busy machine, not the cluster, decides how long their steps may take.
    void useRealTimeForTimeouts() { m_timeoutsUseRealTime = true; }
    // An announcement then stays until skipReadingTime(), like a slide.
    void setStopsAtAnnouncements(bool on) { m_stopsAtAnnouncements = on; }
    bool isStoppedAtAnnouncement() const { return m_readUntilNs == kUntilSkipped; }
    void skipReadingTime();  // of the current announcement only

    const Lesson& lesson() const { return m_lesson; }
    Phase phase() const { return m_phase; }
    std::size_t step() const { return m_step; }
    const Step& current() const { return m_lesson.steps[m_step]; }
    // The current caption, question, task, announcement or failure message. It does not change with the cluster.
    const LocalizedText& text() const { return m_phase == Phase::failed ? m_failureMessage : m_text; }
    // True if the text is an announcement (Step::first), from this step or from an earlier one without a caption.
    bool isAnnouncing() const { return m_announcing && m_phase != Phase::failed; }
    const std::vector<LocalizedText>& choices() const { return m_choices; }  // of this step's question
    std::string pickedValue() const;                          // of the answer to this step's question; may be empty
    const LocalizedText& action() const { return m_action; }  // of a directed task
    // A directed task allows only its own action. `action` is null for a client's request.
    bool allows(const control::Action* action) const;
    std::optional<LocalizedText> hint() const;   // the latest one that is due
    const View& view() const { return m_view; }  // with placeholders filled in
    // The view, node and options in effect, with placeholders filled in. It has the pending request in every phase.
    const observe::ViewChoice& viewChoice() const { return m_viewChoice; }
    const std::vector<Answer>& answers() const { return m_answers; }
    const Answer* currentAnswer() const;  // null if this step has no question
    // Fails if the correct choice of a question turned out to differ from the one that the author expects.
    base::Status checkExpectedChoices() const;
    const Names& names() const { return m_names; }
    // True once all commands of the task's solution have run and their effects have been observed.
    bool solutionFinished() const { return m_solving && !hasCommands() && isFresh(); }
    // Tells the author, in English and with the line number, why the step failed or its caption is no longer true.
    const std::string& problem() const { return m_problem; }

private:
    static constexpr observe::TimeNs kUntilSkipped = INT64_MAX;

    // run.cpp: phases
    void enter(Phase phase);
    void startStep();
    bool remember();
    void openTask();
    void finishTask();
    void startCommands();
    void checkWait();
    void showCaption();
    void checkCaption();
    void fail(const Failure& failure);
    void failWithOtherwise(Failure failure);
    void setProblem(const std::string& detail);
    observe::TimeNs timeoutClockNs() const { return m_timeoutsUseRealTime ? m_now.realNs : m_now.clusterNs; }
    bool timedOut() const;
    bool isFresh() const;
    bool holds(const Expression& condition) const;
    std::string describeValues(const Expression& condition) const;
    // run_commands.cpp: the queue of commands
    bool hasCommands() const { return !m_queue.empty(); }
    bool passWaitUntil(const Command& command);
    std::optional<Command> resolve(const Command& command);
    void popCommand();
    // run_display.cpp: texts, views and answers
    LocalizedText filled(const LocalizedText& text) const;
    void setText(const LocalizedText& text, bool announcing);
    void noteHint();
    void startView();
    void updateSelection();
    void dismissClients();
    bool prepareTargets();
    void openQuestion();
    bool gradeQuestion();

    const Lesson m_lesson;
    std::size_t m_step = 0;
    Phase m_phase = Phase::starting;
    Phase m_failedPhase = Phase::starting;

    observe::ClusterState m_state;
    std::optional<observe::ClusterState> m_besideState;
    const observe::Checker* m_checker = nullptr;
    // An older state could satisfy a condition such as `calm` before a command has had any effect.
    bool m_needsNewState = false;  // one that is complete up to the next update()
    observe::TimeNs m_freshFromNs = 0;
    std::int64_t m_writtenRevision = 0;  // by the latest command
    Names m_names;
    RunTime m_now;
    std::optional<observe::TimeNs> m_timeoutFromNs;  // empty if the timeout starts at the next update()
    observe::TimeNs m_taskFromNs = 0;
    // The latest hint whose condition has held. It stays long enough to be read.
    std::optional<std::size_t> m_briefHint;
    observe::TimeNs m_briefHintUntilNs = 0;
    observe::TimeNs m_readUntilNs = 0;  // nothing happens before this, so that students can read the announcement
    bool m_fastForward = false, m_stopsAtAnnouncements = false, m_timeoutsUseRealTime = false;

    std::deque<Command> m_queue;       // the remaining commands of the step or its solution
    std::optional<Command> m_running;  // the first of them, resolved, from takeCommand() to finishCommand()
    bool m_solving = false;
    std::vector<std::string> m_dismissed;    // clients that leave before the next command
    std::vector<observe::Target> m_targets;  // for the coming caption

    LocalizedText m_text, m_action, m_failureMessage;
    LocalizedText m_outcome;  // replaces the caption of an experiment's step
    bool m_announcing = false;
    std::vector<LocalizedText> m_choices;
    std::vector<std::string> m_values;  // of the choices
    View m_view;
    observe::ViewChoice m_viewChoice;
    std::vector<Answer> m_answers;
    std::string m_problem;
};

}  // namespace raftarium::lesson

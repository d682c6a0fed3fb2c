// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file holds LessonPlayer's state machine, and derives the player's properties from it.
#include "gui/session/models/text/say.h"
#include "gui/teaching/lessons/disturbance.h"
#include "gui/teaching/lessons/lesson_player.h"
#include "gui/teaching/lessons/lesson_text.h"
#include "gui/teaching/lessons/upcoming_text.h"

#include <algorithm>
#include <utility>

namespace raftarium::gui {
namespace {

constexpr observe::TimeNs kNoticeableWaitNs = 600'000'000;

// A question's view appears before the question's own caption, and the previous caption does not describe that view.
// Above a review question, the previous caption would read as its answer.
bool questionHidesCaption(const lesson::Run& run, const CaptionHistory::Entry* previous) {
    if (!run.currentAnswer()) return false;
    if (!previous || run.current().review) return true;
    observe::ViewChoice view = previous->view;
    view.pendingRequest.clear();  // it disappeared when its own question was revealed
    view.targets.clear();
    return view != run.viewChoice();
}

}  // namespace

LessonPlayer::State LessonPlayer::currentState() const {
    if (!m_runner) return Closed;
    if (m_runner->resuming()) return Resuming;
    if (m_playback.captions.reviewing()) return Reviewing;
    switch (m_runner->run().phase()) {
        case Phase::starting:
        case Phase::executing:
        case Phase::waiting:
            return m_runner->settingUp() ? Preparing : Running;
        case Phase::question:
            return Asking;
        case Phase::task:
            return Task;
        case Phase::caption:
            return Reading;
        case Phase::failed:
            return Failed;
        case Phase::ended:
            return Finished;
    }
    return Closed;
}

// A step's own timeout is long, and a command in the Console has none.
bool LessonPlayer::isStuck() const {
    constexpr observe::TimeNs kPatienceNs = 8'000'000'000;
    const State now = m_playback.state;
    if (now == Failed) return true;
    // Later captions may take their numbers from that node.
    if (now == Reading && m_playback.disturbance && m_playback.disturbance->pattern == kKilledNode) return true;
    if (m_clock() - m_playback.busySinceNs < kPatienceNs || m_session.time()->clusterPaused()) return false;
    if (now == Task) return m_playback.solving && (m_playback.disturbance || m_runner->run().current().typed);
    return now == Running && m_playback.disturbance && !m_runner->run().isStoppedAtAnnouncement();
}

bool LessonPlayer::isOutdated() const {
    const State now = m_playback.state;
    return m_playback.extraWrite.found() && now != Finished && now != Reviewing && !m_runner->run().current().review;
}

void LessonPlayer::enter(State entered) {
    const observe::TimeNs nowNs = m_clock();
    const State previous = std::exchange(m_playback.state, entered);
    const observe::TimeNs previousSinceNs = std::exchange(m_playback.stateSinceNs, nowNs);
    m_playback.afterWait = previous == Running && nowNs - previousSinceNs > kNoticeableWaitNs;
    m_playback.skipPromptNs.reset();
    m_playback.busySinceNs = nowNs;
    m_playback.queue.stopReading();
    // A queued Next only ever passes a caption. It never passes a question, its verdict, a task or an error.
    const bool isCaption = entered == Reading && m_runner->run().currentAnswer() == nullptr;
    if (entered != Running && !isCaption) m_playback.queue.clear();
    if (entered == Reading) {
        const QString text = currentCaption().text;
        // A sheet has shown its caption since the start of the step.
        const observe::TimeNs shownNs = text == caption() && announcing() ? nowNs - m_playback.captionSinceNs : 0;
        const observe::TimeNs readingNs = captionReadingNs(text);
        m_playback.queue.startReading(nowNs, std::max(readingNs - shownNs, readingNs / 4));
    }
    if (entered == Finished) saveProgress();
}

LessonPlayer::Snapshot::Caption LessonPlayer::currentCaption() const {
    const lesson::Run& run = m_runner->run();
    const std::string& language = m_catalog.language();
    const State now = m_playback.state;
    const CaptionHistory::Entry* const entry = m_playback.captions.shown();
    Snapshot::Caption out;
    out.announcing = now == Running && run.isAnnouncing();
    out.awaitsStart = out.announcing && run.isStoppedAtAnnouncement();
    out.waiting = now == Running && !out.announcing && m_clock() - m_playback.stateSinceNs > kNoticeableWaitNs;
    if (now == Task || now == Failed || out.announcing) {
        out.text = lessonText(run.text(), language);
        if (now != Failed) out.shared = run.text();
        if (const auto due = run.hint()) out.hint = lessonText(*due, language);
    } else if (now == Running && run.current().done && run.phase() != Phase::starting) {
        out.text = tr("Let’s see what happens.");
    } else if ((now == Asking || now == Running) && questionHidesCaption(run, entry)) {
        out.text = now != Asking                              ? tr("Let’s see what happens.")
                   : run.current().pick == lesson::Pick::none ? tr("What do you think? Choose an answer.")
                                                              : tr("What do you think?");
    } else if (now == Finished && entry && run.lesson().steps[entry->step].review) {
        out.text = tr("That’s the end of this lesson.");  // the last explanation does not describe the stage
    } else if (now == Resuming || !entry) {
        out.text = m_playback.row.about;
        out.shared = run.lesson().about;
    } else {
        out.text = lessonText(entry->text, language);
        // Once the cluster moves on, the previous caption may no longer be true.
        if (!out.waiting) out.shared = entry->text;
        for (const base::LocalizedText& term : entry->terms) out.terms.append(lessonText(term, language));
    }
    if (const auto& write = m_playback.extraWrite.found(); write && isOutdated())
        out.hint = tr("%1 The lesson’s numbers may no longer match the picture.").arg(say(*write));
    if (m_playback.disturbance && isStuck())
        out.hint = tr("%1 The lesson did not plan for that.").arg(say(*m_playback.disturbance));
    return out;
}

// A cluster that is forced to continue from one node discards committed entries.
bool LessonPlayer::violationExpected() const {
    const auto forcesNewCluster = [](const lesson::Step& one) {
        const auto forces = [](const lesson::Command& command) {
            return command.action<control::ForceNewCluster>() != nullptr;
        };
        return std::ranges::any_of(one.commands, forces) || std::ranges::any_of(one.solution, forces);
    };
    return ruleDisabled() || (m_runner && std::ranges::any_of(m_runner->run().lesson().steps, forcesNewCluster));
}

LessonPlayer::Snapshot LessonPlayer::snapshot() const {
    Snapshot out;
    if (!m_runner) return out;
    const lesson::Run& run = m_runner->run();
    const State now = m_playback.state;
    const CaptionHistory& captions = m_playback.captions;
    const bool atCaption = now == Reading || now == Reviewing;
    const CaptionHistory::Moment* const replayed = replayedCaption();
    out.lesson = {!m_playback.suspended, m_playback.suspended, run.lesson().looks == "sheet",
                  !run.lesson().cluster.missingRule.empty(), m_playback.row};
    out.state = now;
    out.step = static_cast<int>(shownStep()) + 1;
    if (now != Resuming) out.upcoming = upcomingTextOf(run, m_session.history().live(), m_catalog.language());
    out.caption = currentCaption();
    out.display.looks = m_view.looks(run, replayed ? replayed->disc : m_view.disc());
    if (now != Resuming) out.display.mentionedValues = captions.mentionedValues();
    out.display.timersShown = now == Reading && run.view().timers;
    out.display.stageTerm = !replayed                 ? out.caption.terms.value(0)
                            : replayed->terms.empty() ? QString()
                                                      : lessonText(replayed->terms.front(), m_catalog.language());
    // The user can move the playhead away from the replayed step.
    const observe::TimeNs atNs = m_session.player()->atNs();
    if (replayed && atNs >= replayed->startNs && atNs <= std::max(replayed->endNs, m_session.player()->beginNs()))
        out.display.replayedStep = m_playback.row.numberOf(static_cast<int>(replayed->step) + 1);
    const lesson::Step& step = run.lesson().steps[shownStep()];
    out.display.stageHidden = step.hasNoPicture() && now != Resuming && now != Failed && now != Finished;
    if (m_playback.suspended) return out;
    if (now == Asking || now == Task || now == Reading || (now == Running && run.phase() != Phase::starting))
        out.display.workspace = QString::fromStdString(step.view.workspace);
    if (now == Task) out.navigation.action = lessonText(run.action(), m_catalog.language());
    out.navigation.canGoBack = m_playback.queue.queued() || (now != Resuming && captions.canGoBack(isPrompt(now)));
    out.navigation.stuck = isStuck();
    out.navigation.disturbed = m_playback.disturbance.has_value();
    out.navigation.outdated = isOutdated();
    out.navigation.canGoNext = (atCaption && !out.navigation.stuck) || now == Running || now == Asking || now == Task;
    out.navigation.canReplay = describedPeriod() != nullptr;
    out.navigation.confirmingSkip = m_playback.skipPromptNs.has_value();
    out.navigation.nextQueued = m_playback.queue.queued();
    out.queueProgress = m_playback.queue.progress(m_clock());
    return out;
}

std::size_t LessonPlayer::shownStep() const {
    return m_playback.state == Reviewing ? m_playback.captions.shown()->step : m_runner->step();
}

const CaptionHistory::Moment* LessonPlayer::replayedCaption() const {
    if (m_playback.state == Resuming || m_playback.state == Finished) return nullptr;
    const std::optional<std::size_t>& step = m_runner->run().lesson().steps[shownStep()].replay;
    return step ? m_playback.captions.momentOf(*step) : nullptr;
}

const CaptionHistory::Entry* LessonPlayer::describedPeriod() const {
    const CaptionHistory::Entry* entry = replayedCaption();
    const bool atCaption = m_playback.state == Reading || m_playback.state == Reviewing;
    if (entry == nullptr && atCaption && !m_runner->run().lesson().steps[shownStep()].hasNoPicture())
        entry = m_playback.captions.shown();
    return entry != nullptr && entry->startNs > 0 ? entry : nullptr;
}

// Gives the stage the view and the options of the step on screen, or of the step that it replays.
void LessonPlayer::showPicture() {
    const lesson::Run& run = m_runner->run();
    const State now = m_playback.state;
    const CaptionHistory::Entry* const entry = m_playback.captions.shown();
    const CaptionHistory::Moment* const replayed = replayedCaption();
    observe::ViewChoice options = replayed                    ? replayed->view
                                  : entry && now == Reviewing ? entry->view
                                                              : run.viewChoice();
    if (now != Asking || replayed) options.pendingRequest.clear();
    // A caption that stays above a question keeps its targets.
    if (entry && now == Asking && !questionHidesCaption(run, entry)) options.targets = entry->view.targets;
    if (const std::string picked = run.pickedValue(); now == Asking && run.current().pick != lesson::Pick::none) {
        // The marks of the previous caption would look like an answer.
        options.targets.clear();
        if (run.current().pick == lesson::Pick::node && !picked.empty())
            options.targets.push_back({observe::TargetKind::node, picked});
    }
    if (m_playback.beside) {
        observe::ViewChoice beside = options;
        // Files and settings are read from the first cluster only.
        std::erase_if(beside.targets, [](const auto& target) { return observe::syntaxOf(target.kind).hasFacts; });
        m_playback.beside->views()->setOptions(beside);
    }
    const auto replayingFor = replayed ? std::optional(shownStep()) : std::nullopt;
    const bool changed = std::exchange(m_playback.replayingFor, replayingFor) != replayingFor;
    const bool moved = std::exchange(m_playback.pictureMoved, false);
    if (replayed && (changed || moved)) {
        m_session.player()->pause();
        m_session.player()->seek(replayed->endNs);
        m_view.restore(std::move(options), replayed->selection);
    } else if (changed) {
        m_view.restore(std::move(options), now == Reviewing ? lesson::View() : run.view());
    } else {
        m_view.showOptions(std::move(options));
    }
}

// Enters the state that the run is in, and signals the properties that have changed.
void LessonPlayer::publish() {
    const State now = currentState();
    if (now != m_playback.state) enter(now);
    if (m_runner) showPicture();
    const Snapshot previous = std::exchange(m_shown, snapshot());
    if (previous.caption.text != caption()) m_playback.captionSinceNs = m_clock();
    const bool questionVisible = m_runner && now != Resuming && now != Finished;
    m_question.refresh(m_runner ? &m_runner->run() : nullptr,
                       questionVisible ? std::optional(static_cast<std::size_t>(step() - 1)) : std::nullopt,
                       m_catalog.language());
    m_live.refresh(m_runner && !preparing() ? &m_runner->run() : nullptr, static_cast<std::size_t>(step() - 1),
                   m_shown.caption.shared, now == Reviewing);

    if (previous.lesson != m_shown.lesson) emit lessonChanged();
    if (previous.step != m_shown.step) emit stepChanged();
    if (previous.upcoming != m_shown.upcoming) emit upcomingChanged();
    if (previous.caption != m_shown.caption) emit captionChanged();
    if (previous.display != m_shown.display) emit displayChanged();
    if (previous.navigation != m_shown.navigation) emit navigationChanged();
    if (previous.queueProgress != m_shown.queueProgress) emit queueProgressChanged();
    if (previous.state != m_shown.state) emit stateChanged();
    if (m_runner && now == Asking && m_playback.replayingFor && canReplay() && m_playsReplays &&
        std::exchange(m_playback.playedFor, m_playback.replayingFor) != m_playback.replayingFor)
        emit replayRequested();
    const bool stopped = now == Asking || now == Task || now == Reading || now == Failed || stoppedAtAnnouncement();
    if (stopped && !std::exchange(m_playback.ready, true)) emit ready();
}

}  // namespace raftarium::gui

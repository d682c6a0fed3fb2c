// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/teaching/laboratory/laboratory.h"

#include "cluster/laboratory/find_schedule.h"
#include "gui/session/models/on_pool.h"
#include "gui/session/models/text/say.h"

#include <algorithm>
#include <utility>

namespace raftarium::gui {

namespace {

constexpr int kAnnouncedMs = 1200;  // how long a caption is shown before its step runs
constexpr int kReadMs = 2000;       // how long an outcome is shown during automatic playback

// Moves the playhead to just after a completed step, counted from 1. Step 0 is the moment before the first step.
void showStep(Session& session, const std::vector<laboratory::StepReport>& reports, int step) {
    session.player()->pause();
    session.player()->seek(step == 0 ? reports.front().fromNs : reports.at(static_cast<std::size_t>(step) - 1).toNs);
}

}  // namespace

Laboratory::Laboratory(Session& session, Session::Clock clock, QObject* parent)
    : QObject(parent), m_session(session), m_recorded(std::move(clock), session.settings()) {
    m_pause.setSingleShot(true);
    connect(&m_pause, &QTimer::timeout, this, [this] {
        if (m_status == Moving)
            step();
        else if (m_playing && m_status == Waiting)
            announce();
    });
    connect(&m_session, &Session::eventsArriving, this, [this](const std::vector<observe::Event>& events) {
        if (m_executor) m_executor->noteEvents(events);
    });
    connect(&m_session, &Session::phaseChanged, this, [this] {
        if (m_status == Preparing && m_session.phase() == Session::Failed)
            fail({base::Errc::unavailable, m_session.phaseText().toStdString()});
    });
    m_session.actions()->setObjection(this, [this](const control::Action*) {
        return active() ? tr("Nodes cannot be controlled while a schedule is playing.") : QString();
    });
}

Laboratory::~Laboratory() {
    m_session.actions()->setObjection(this, {});
    release();
}

void Laboratory::setLanguage(const QString& name) {
    m_language = name.toStdString();
    m_recorded.retranslate();
    listSteps();
    emit changed();
}

base::Status Laboratory::tryOpen(const QString& wanted) {
    auto found = laboratory::findSchedule(wanted.toStdString());
    if (!found) return found.error();
    m_source = wanted;
    m_schedule = std::move(*found);
    m_difference.reset();
    again(false);
    return {};
}

void Laboratory::again(bool ruleEnabled) {
    if (ruleEnabled && m_without.size() != m_schedule.steps.size()) return;  // there is no complete run to compare with
    release();
    if (ruleEnabled && !m_ruleEnabled) keepRecording();
    m_ruleEnabled = ruleEnabled;
    m_playing = false;
    m_with.clear();
    if (!ruleEnabled) m_without.clear();
    m_shown = 0;
    showRecorded();
    m_error.clear();
    setStatus(Preparing);
    emit clusterAsked(laboratory::clusterFor(m_schedule));
}

void Laboratory::start() {
    laboratory::PlayOptions options;
    options.withRule = m_ruleEnabled;
    options.messageMs = m_hurried ? 0 : laboratory::kWatchedMessageMs;
    m_executor = std::make_shared<lesson::ScheduleExecutor>(m_session.actions()->sharedCluster());
    onPool(
        this, [executor = m_executor, schedule = m_schedule, options] { return executor->begin(schedule, options); },
        [this, play = m_play](const base::Status& begun) {
            if (play != m_play) return;
            if (!begun) return fail(begun.error());
            finishSetup();
        });
}

// Like the steps' reports, the header's safety checks ignore violations during the setup.
void Laboratory::finishSetup() {
    if (m_session.invariants()->violation()) m_session.invariants()->checkOn(m_session.history().live());
    setStatus(Waiting);
    if (m_playing) m_pause.start(m_hurried ? 0 : kReadMs);
}

void Laboratory::drop() {
    release();
    m_playing = false;
    m_schedule = {};
    m_ruleEnabled = false;
    m_shown = 0;
    setStatus(Closed);
}

void Laboratory::leave() {
    if (!active()) return;
    drop();
    emit left();
}

void Laboratory::release() {
    ++m_play;
    m_pause.stop();
    m_paused = false;
    if (m_executor) std::exchange(m_executor, nullptr)->release();
}

void Laboratory::setStatus(Status status) {
    m_status = status;
    listSteps();
    emit changed();
}

void Laboratory::fail(const base::Error& error) {
    m_error = say(error);
    m_playing = false;
    setStatus(Failed);
    emit failed(m_error);
}

void Laboratory::next() {
    if (m_shown < played())
        show(m_shown + 1);
    else if (m_status == Waiting)
        announce();
    else if (m_paused)
        resume();
    else if (m_status == Ended && !m_ruleEnabled)
        again(true);
}

void Laboratory::back() { show(m_shown - 1); }

void Laboratory::show(int wanted) {
    if (m_status == Moving) return;
    m_shown = std::clamp(wanted, 0, played());
    if (m_shown == played()) {
        m_session.player()->follow();
    } else {
        m_playing = false;
        showStep(m_session, reports(), m_shown);
    }
    showRecorded();
    emit changed();
}

void Laboratory::keepRecording() {
    const observe::History& history = m_session.history();
    std::vector<observe::Event> events;
    events.reserve(history.size());
    for (std::size_t at = 0; at < history.size(); ++at) events.push_back(history.at(at));
    m_recorded.startReplay(m_session.clusterName(), std::move(events));
}

void Laboratory::showRecorded() {
    if (m_ruleEnabled) showStep(m_recorded, m_without, m_shown);
}

void Laboratory::togglePlayback() {
    if (m_status == Ended || m_status == Failed) return;
    if (m_status == Moving && !m_paused) {
        m_paused = true;
        m_playing = false;
        m_pause.stop();
        m_session.time()->pause();
        emit changed();
        return;
    }
    m_playing = !m_playing;
    if (m_paused) return resume();
    if (m_playing) show(played());
    if (m_playing && m_status == Waiting)
        announce();
    else
        emit changed();
}

void Laboratory::resume() {
    m_paused = false;
    m_session.time()->resume();
    if (!m_stepHasBegun) step();
    emit changed();
}

void Laboratory::announce() {
    m_session.player()->follow();
    m_session.time()->resume();
    m_stepHasBegun = false;
    setStatus(Moving);
    m_pause.start(m_hurried ? 0 : kAnnouncedMs);
}

void Laboratory::step() {
    m_stepHasBegun = true;
    onPool(
        this, [executor = m_executor, step = m_schedule.steps.at(reports().size())] { return executor->play(step); },
        [this, play = m_play](base::Result<laboratory::StepReport> report) {
            if (play == m_play) take(std::move(report));
        });
}

void Laboratory::take(base::Result<laboratory::StepReport> report) {
    if (std::exchange(m_paused, false)) m_session.time()->resume();  // nothing moves between steps anyway
    if (!report) return fail(report.error());
    (m_ruleEnabled ? m_with : m_without).push_back(std::move(*report));
    m_shown = played();
    showRecorded();
    if (m_ruleEnabled && !m_difference) m_difference = laboratory::firstDifference(m_without, m_with);
    const bool ended = reports().size() == m_schedule.steps.size();
    if (ended) m_playing = false;
    setStatus(ended ? Ended : Waiting);
    if (ended) emit arrived();
    if (m_playing) m_pause.start(m_hurried ? 0 : kReadMs);
}

}  // namespace raftarium::gui

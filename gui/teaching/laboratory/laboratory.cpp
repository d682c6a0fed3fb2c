// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/teaching/laboratory/laboratory.h"

#include "cluster/laboratory/find_schedule.h"
#include "gui/session/models/on_pool.h"
#include "gui/session/models/text/say.h"

#include <QThreadPool>

#include <algorithm>
#include <map>
#include <utility>

namespace raftarium::gui {

namespace {

constexpr int kAnnouncedMs = 1200;  // how long a caption is shown before its step runs
constexpr int kReadMs = 2000;       // how long an outcome is shown during automatic playback
constexpr int kCatchUpPollMs = 20;

// Returns whether the history has an event from each node that is at least as recent as that node's time.
bool hasCaughtUp(const observe::History& history, std::map<observe::NodeId, observe::TimeNs> times) {
    for (std::size_t position = history.size(); position > 0 && !times.empty(); --position) {
        const observe::Event& event = history.at(position - 1);
        const auto wanted = times.find(event.node);
        if (wanted != times.end() && event.sequence != 0 && event.atNs >= wanted->second) times.erase(wanted);
    }
    return times.empty();
}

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
        if (m_status == Preparing)
            finishSetup();
        else if (m_status == Moving)
            step();
        else if (m_playing && m_status == Waiting)
            announce();
    });
    connect(&m_session, &Session::phaseChanged, this, [this] {
        if (m_status == Preparing && m_session.phase() == Session::Failed)
            fail({base::Errc::unavailable, m_session.phaseText().toStdString()});
    });
    m_session.actions()->setObjection(
        this, [this] { return active() ? tr("Nodes cannot be controlled while a schedule is playing.") : QString(); });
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
    m_schedule = std::move(*found);
    m_difference.reset();
    again(false);
    return {};
}

void Laboratory::open(const QString& wanted) {
    if (const base::Status opened = tryOpen(wanted); !opened) m_session.actions()->say(say(opened.error()), {}, true);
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
    using Begun = base::Result<std::shared_ptr<laboratory::Player>>;
    onPool(
        this,
        [name = m_session.clusterName().toStdString(), schedule = m_schedule, options]() -> Begun {
            auto player = laboratory::Player::create(name, schedule, options);
            if (!player) return player.error();
            if (const base::Status begun = (*player)->begin(); !begun) return begun.error();
            return std::shared_ptr<laboratory::Player>(std::move(*player));
        },
        [this, play = m_play](Begun begun) {
            if (play != m_play) return;
            if (!begun) return fail(begun.error());
            m_player = std::move(*begun);
            finishSetup();
        });
}

// Like the player, the header's safety checks ignore violations during the setup. The session has its own telemetry
// streams, so it must have seen the whole setup before its checks are restarted.
void Laboratory::finishSetup() {
    if (!hasCaughtUp(m_session.history(), m_player->lastEventTimes())) return m_pause.start(kCatchUpPollMs);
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

// The player may still be waiting for nodes or clients.
void Laboratory::release() {
    ++m_play;
    m_pause.stop();
    if (!m_player) return;
    m_player->cancel();
    QThreadPool::globalInstance()->start([player = std::exchange(m_player, nullptr)]() mutable { player.reset(); });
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
    m_playing = !m_playing;
    if (m_playing) show(played());
    if (m_playing && m_status == Waiting)
        announce();
    else
        emit changed();
}

void Laboratory::announce() {
    m_session.player()->follow();
    setStatus(Moving);
    m_pause.start(m_hurried ? 0 : kAnnouncedMs);
}

void Laboratory::step() {
    onPool(
        this, [player = m_player] { return player->next(); },
        [this, play = m_play](base::Result<laboratory::StepReport> report) {
            if (play == m_play) take(std::move(report));
        });
}

void Laboratory::take(base::Result<laboratory::StepReport> report) {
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

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/session/models/time/player.h"

#include "cluster/common/clock/clock_file.h"
#include "gui/session/models/text/time_text.h"

#include <QDateTime>

#include <algorithm>
#include <cmath>
#include <numeric>

namespace raftarium::gui {

namespace {

constexpr observe::TimeNs kSecond = 1'000'000'000, kMinute = 60 * kSecond;
constexpr observe::TimeNs kLagExactNs = 50'000'000;  // less than this is not behind

static_assert(observe::Positions::kInstantNs == clock::kInstantNs);

// Returns 0 if no node has been started since `fromNs`.
observe::TimeNs firstStartSince(const observe::History& history, observe::TimeNs fromNs) {
    constexpr std::size_t kMaxEvents = 1000;
    const std::size_t first = history.positionAt(fromNs - 1), end = std::min(history.size(), first + kMaxEvents);
    for (std::size_t index = first; index < end; ++index) {
        const observe::Event& event = history.at(index);
        const auto* const process = std::get_if<observe::ProcessChanged>(&event.kind);
        if (process != nullptr && process->state != observe::ProcessState::stopped) return event.atNs;
    }
    return 0;
}

}  // namespace

void Player::open(Source source, const observe::History* history, observe::TimeNs beginNs) {
    m_source = source;
    m_history = history;
    m_playhead = {};
    m_positions = {};
    if (source == Source::nothing) m_clockChanges.clear();
    m_beginNs = m_edgeNs = beginNs;
    ++m_jumps;
    emit changed();
}

void Player::setContinuable(observe::TimeNs fromNs, observe::TimeNs untilNs) {
    if (fromNs != m_positions.fromNs) m_positions = {.fromNs = fromNs};
    m_positions.untilNs = untilNs;
    if (m_positions.startedNs != 0 || untilNs < fromNs || m_history == nullptr) return;
    const observe::TimeNs startedNs = firstStartSince(*m_history, fromNs);
    if (m_positions.canContinue(startedNs)) m_positions.startedNs = startedNs;
}

// The history has no event beyond the edge, so an instant that ends there is whole too.
observe::TimeNs Player::atNs() const {
    const observe::TimeNs timeNs = m_playhead.at();
    return following() ? timeNs : std::min(m_positions.last(timeNs), std::max(timeNs, m_edgeNs));
}

bool Player::showsStoppedClock() const {
    if (mode() != Paused || exportsVideo()) return false;
    if (m_source == Source::live) return !m_clockChanges.empty();
    const auto later = m_clockChanges.upper_bound(atNs());
    return later != m_clockChanges.begin() && std::prev(later)->second.rate == 0;
}

bool Player::advance(qreal seconds, observe::TimeNs beginNs, observe::TimeNs edgeNs) {
    const auto before = m_playhead.mode();
    const bool began = beginNs != m_beginNs;
    m_beginNs = beginNs;
    m_edgeNs = edgeNs;
    m_playhead.advance(following() ? seconds * std::max(1.0, m_liveSpeed) : seconds, beginNs, edgeNs,
                       m_source == Source::live);
    if (m_playhead.mode() != before) emit changed();
    if (m_playhead.at() == m_shownAtNs && isBehind() == m_wasBehind && !began && m_playhead.mode() == before)
        return false;
    m_shownAtNs = m_playhead.at();
    m_wasBehind = isBehind();
    emit moved();
    return true;
}

bool Player::isBehind() const { return m_edgeNs - m_playhead.at() >= kLagExactNs; }

void Player::setLiveSpeed(qreal speed, bool running) {
    if (speed == m_liveSpeed && running == m_liveRunning) return;
    m_liveSpeed = speed;
    m_liveRunning = running;
    announce();
}

void Player::setSlowdown(qreal factor) {
    if (factor == slowdown()) return;
    m_playhead.setSlowdown(factor);
    announce();
}

QString Player::textOfSpeed(qreal speed) {
    if (speed > 0.55) return QStringLiteral("%1×").arg(speed, 0, 'g', 2);
    return QStringLiteral("1/%1×").arg(std::lround(1 / speed));
}

// The values may come from a damaged recording.
void Player::addClockChange(observe::TimeNs atNs, const observe::ClockChanged& change) {
    const bool isPlausible =
        change.wallNs > 0 && change.wallNs < INT64_MAX / 2 && (change.rate == 0 || change.rate >= Playhead::kSlowest);
    if (isPlausible) m_clockChanges[atNs] = change;
}

observe::TimeNs Player::wallTimeAt(observe::TimeNs atNs) const {
    const auto later = m_clockChanges.upper_bound(atNs);
    if (later == m_clockChanges.begin()) return atNs + m_dayOffset.value_or(0);
    const auto& [sinceNs, change] = *std::prev(later);
    if (change.rate == 0) return change.wallNs;
    const double elapsedNs = std::min(static_cast<double>(atNs - sinceNs) / change.rate, 1e18);
    return change.wallNs + static_cast<observe::TimeNs>(elapsedNs);
}

QString Player::clockText() const {
    // Nobody reads a thousandth that runs.
    const int decimals = moving() && shownSpeed() > (following() ? 0.2 : 0.5) ? 1 : 3;
    return timeText(m_beginNs == 0 ? 0 : m_playhead.at() - m_beginNs, decimals);
}

QString Player::dayText() const {
    if (!m_dayOffset || m_beginNs == 0) return {};
    return QDateTime::fromMSecsSinceEpoch(wallTimeAt(m_playhead.at()) / 1'000'000).toString(QStringLiteral("HH:mm:ss"));
}

double Player::timeOfDay(const QString& typed) const {
    const QString text = typed.trimmed();
    QTime time = QTime::fromString(text, QStringLiteral("H:mm:ss"));
    if (!time.isValid()) time = QTime::fromString(text, QStringLiteral("H:mm"));
    if (!time.isValid() || !m_dayOffset || m_beginNs == 0) return -1;
    const auto wall = [this](observe::TimeNs at) { return QDateTime::fromMSecsSinceEpoch(wallTimeAt(at) / 1'000'000); };
    // A session may go past midnight. A minute that has begun before the session is its beginning.
    for (QDate day = wall(m_beginNs).date(); day <= wall(m_edgeNs).date(); day = day.addDays(1)) {
        const observe::TimeNs wantedNs = QDateTime(day, time).toMSecsSinceEpoch() * 1'000'000;
        if (wantedNs <= wallTimeAt(m_beginNs) - kMinute || wantedNs > wallTimeAt(m_edgeNs)) continue;
        observe::TimeNs low = m_beginNs, high = m_edgeNs;
        while (low < high) {
            const observe::TimeNs middle = std::midpoint(low, high);
            if (wallTimeAt(middle) < wantedNs)
                low = middle + 1;
            else
                high = middle;
        }
        return static_cast<double>(low);
    }
    return -1;
}

// The texts of the time depend on the mode and the speed, too.
void Player::announce() {
    emit changed();
    emit moved();
}

void Player::jump() {
    ++m_jumps;
    emit jumped();
    announce();
}

void Player::follow() {
    m_playhead.follow();
    if (m_source == Source::recording) {
        m_playhead.pause();
        m_playhead.seek(m_edgeNs);
    }
    jump();
}

void Player::togglePlay() {
    if (m_playhead.mode() == Playhead::Mode::paused)
        m_playhead.play();
    else
        m_playhead.pause();
    announce();
}

void Player::pause() {
    m_playhead.pause();
    announce();
}

void Player::seek(qint64 timeNs) {
    m_playhead.seek(timeNs);
    jump();
}

void Player::step(int direction, bool messages) {
    m_playhead.pause();
    if (m_history) {
        const auto weight = messages ? observe::Weight::message : observe::Weight::meaningful;
        const auto time =
            direction > 0 ? m_history->next(atNs(), weight) : m_history->previous(m_positions.first(atNs()), weight);
        if (time) m_playhead.seek(*time);
    }
    jump();
}

void Player::setExportSpeed(std::optional<qreal> speed) {
    if (speed == m_exportSpeed) return;
    m_exportSpeed = speed;
    emit changed();
}

void Player::setSpeed(qreal speed) {
    m_playhead.setSpeed(speed);
    announce();
}

}  // namespace raftarium::gui

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/session/models/time/player.h"

#include "gui/session/models/text/time_text.h"

#include <QDateTime>

#include <algorithm>
#include <cmath>

namespace raftarium::gui {

namespace {

constexpr observe::TimeNs kSecond = 1'000'000'000, kMinute = 60 * kSecond, kHour = 60 * kMinute;
constexpr observe::TimeNs kLagExactNs = 50'000'000;  // less than this is not behind

// The bounds that a paused view gives for its lag, in seconds.
constexpr observe::TimeNs kLagBounds[] = {15, 30, 60, 120, 180, 300, 600, 900, 1200, 1800, 2700, 3600};

observe::TimeNs boundOf(observe::TimeNs lag) {
    for (const observe::TimeNs bound : kLagBounds)
        if (lag < bound * kSecond) return bound * kSecond;
    return (lag / kHour + 1) * kHour;
}

}  // namespace

void Player::open(Source source, const observe::History* history, observe::TimeNs beginNs) {
    m_source = source;
    m_history = history;
    m_playhead = {};
    m_beginNs = m_edgeNs = beginNs;
    ++m_jumps;
    emit changed();
}

bool Player::advance(qreal seconds, observe::TimeNs beginNs, observe::TimeNs edgeNs) {
    const auto before = m_playhead.mode();
    const bool began = beginNs != m_beginNs;
    m_beginNs = beginNs;
    m_edgeNs = edgeNs;
    m_playhead.advance(seconds, beginNs, edgeNs, m_source == Source::live);
    if (m_playhead.mode() != before) emit changed();
    const observe::TimeNs lag = lagShownNs();
    if (m_playhead.at() == m_shownAtNs && lag == m_shownLagNs && !began && m_playhead.mode() == before) return false;
    m_shownAtNs = m_playhead.at();
    m_shownLagNs = lag;
    emit moved();
    return true;
}

observe::TimeNs Player::lagShownNs() const {
    const observe::TimeNs lag = m_edgeNs - m_playhead.at();
    if (lag < kLagExactNs) return 0;
    return mode() == Paused && m_source == Source::live ? boundOf(lag) : lag;
}

QString Player::speedText() const {
    const double speed = m_playhead.speed();
    return speed >= 0.995 ? QStringLiteral("1×") : QStringLiteral("1/%1×").arg(std::lround(1 / speed));
}

QString Player::clockText() const {
    // Nobody reads a thousandth that runs.
    const int decimals = moving() && speed() > 0.5 ? 1 : 3;
    return timeText(m_beginNs == 0 ? 0 : m_playhead.at() - m_beginNs, decimals);
}

QString Player::dayText() const {
    if (!m_dayOffset || m_beginNs == 0) return {};
    return QDateTime::fromMSecsSinceEpoch((m_playhead.at() + *m_dayOffset) / 1'000'000)
        .toString(QStringLiteral("HH:mm:ss"));
}

double Player::timeOfDay(const QString& typed) const {
    const QString text = typed.trimmed();
    QTime time = QTime::fromString(text, QStringLiteral("H:mm:ss"));
    if (!time.isValid()) time = QTime::fromString(text, QStringLiteral("H:mm"));
    if (!time.isValid() || !m_dayOffset || m_beginNs == 0) return -1;
    const auto wall = [this](observe::TimeNs at) {
        return QDateTime::fromMSecsSinceEpoch((at + *m_dayOffset) / 1'000'000);
    };
    // A session may go past midnight. A minute that has begun before the session is its beginning.
    for (QDate day = wall(m_beginNs).date(); day <= wall(m_edgeNs).date(); day = day.addDays(1)) {
        const observe::TimeNs at = QDateTime(day, time).toMSecsSinceEpoch() * 1'000'000 - *m_dayOffset;
        if (at > m_beginNs - kMinute && at <= m_edgeNs) return static_cast<double>(std::max(at, m_beginNs));
    }
    return -1;
}

QString Player::lagText() const {
    const observe::TimeNs lag = lagShownNs();
    if (lag == 0) return {};
    if (mode() == Paused && m_source == Source::live)
        return lag < kMinute ? tr("< %1 s").arg(lag / kSecond)
               : lag < kHour ? tr("< %1 min").arg(lag / kMinute)
                             : tr("< %1 h").arg(lag / kHour);
    const double seconds = static_cast<double>(lag) / 1e9;
    return tr("−%1 s").arg(seconds, 0, 'f', seconds < 100 ? 1 : 0);
}

QString Player::gapText() const {
    const observe::TimeNs lag = lagShownNs();
    if (lag == 0) return {};
    if (mode() == Paused && m_source == Source::live)
        return lag < kMinute ? tr("less than %1 s behind live").arg(lag / kSecond)
               : lag < kHour ? tr("less than %1 min behind live").arg(lag / kMinute)
                             : tr("less than %1 h behind live").arg(lag / kHour);
    const double seconds = static_cast<double>(lag) / 1e9;
    return tr("%1 s behind live").arg(seconds, 0, 'f', seconds < 100 ? 1 : 0);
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
            direction > 0 ? m_history->next(m_playhead.at(), weight) : m_history->previous(m_playhead.at(), weight);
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

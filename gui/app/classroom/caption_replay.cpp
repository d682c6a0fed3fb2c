// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/classroom/caption_replay.h"

#include "gui/views/ring/shown_flight.h"

#include <algorithm>
#include <utility>

namespace raftarium::gui {

CaptionReplay::CaptionReplay(QObject* parent) : SessionModel(parent) {
    m_reading.setSingleShot(true);
    m_reading.setInterval(kReadMs);
    connect(&m_reading, &QTimer::timeout, this, &CaptionReplay::play);
}

void CaptionReplay::followSession() {
    stop();
    if (!session()) return;
    connect(session(), &Session::frameAdvanced, this, &CaptionReplay::followPlayhead);
    connect(session(), &Session::phaseChanged, this, &CaptionReplay::stop);
    connect(session()->player(), &Player::jumped, this, [this] {
        if (!m_moving) stop();  // the user moved the playhead
    });
}

// Finds the periods that contain visible activity.
void CaptionReplay::findBusyPeriods(observe::TimeNs fromNs, observe::TimeNs toNs) {
    constexpr observe::TimeNs kBefore = 100'000'000, kAfter = 250'000'000;
    const observe::History& history = session()->history();
    std::vector<Period> parts;
    for (const observe::Flight& flight : history.flights(fromNs, toNs)) {
        if (!changesSomething(flight.message)) continue;
        const observe::TimeNs end = flight.endNs == 0 ? toNs : std::min(flight.endNs, toNs);
        parts.push_back({(flight.sentNs == 0 ? end : flight.sentNs) - kBefore, end + kAfter});
    }
    for (auto at = history.next(fromNs, observe::Weight::meaningful); at && *at <= toNs;
         at = history.next(*at, observe::Weight::meaningful))
        parts.push_back({*at - kBefore, *at + kAfter});
    std::sort(parts.begin(), parts.end(), [](const Period& a, const Period& b) { return a.fromNs < b.fromNs; });
    m_busy.clear();
    for (const Period& part : parts) {
        if (m_busy.empty() || part.fromNs > m_busy.back().toNs)
            m_busy.push_back(part);
        else
            m_busy.back().toNs = std::max(m_busy.back().toNs, part.toNs);
    }
}

void CaptionReplay::start(observe::TimeNs fromNs, observe::TimeNs toNs, double speed) {
    if (!session()) return;
    findBusyPeriods(fromNs, toNs);
    m_toNs = toNs;
    m_speed = speed;
    m_moving = true;
    Player* player = session()->player();
    player->pause();
    player->seek(m_busy.empty() ? fromNs : std::clamp(m_busy.front().fromNs, fromNs, toNs));
    m_moving = false;
    m_reading.start();
    emit changed();
}

void CaptionReplay::play() {
    if (!running() || !session()) return;
    if (session()->player()->mode() == Player::Paused) session()->player()->togglePlay();
    followPlayhead();
}

// A task's period includes the student's thinking. An election timeout is short enough to be shown in full.
bool CaptionReplay::skipLongWait(observe::TimeNs atNs) {
    constexpr observe::TimeNs kMaxWaitNs = 7'000'000'000, kLeadNs = 1'000'000'000;
    const auto next = std::ranges::upper_bound(m_busy, atNs, {}, &Period::toNs);
    const observe::TimeNs nextNs = next == m_busy.end() ? m_toNs : next->fromNs;
    if (m_moving || nextNs - atNs <= kMaxWaitNs) return false;
    m_moving = true;
    session()->player()->seek(nextNs - kLeadNs);
    m_moving = false;
    return true;
}

void CaptionReplay::followPlayhead() {
    if (!running() || m_reading.isActive()) return;
    Player* player = session()->player();
    const observe::TimeNs at = player->atNs();
    if (at < m_toNs) {
        if (skipLongWait(at)) return;
        const bool busy = std::any_of(m_busy.begin(), m_busy.end(),
                                      [at](const Period& part) { return part.fromNs <= at && at < part.toNs; });
        const double speed = busy ? m_speed : 1;
        if (player->mode() == Player::Playing && !qFuzzyCompare(player->speed(), speed)) player->setSpeed(speed);
        return;
    }
    const observe::TimeNs end = m_toNs;
    stop();
    player->pause();
    player->seek(end);
}

void CaptionReplay::stop() {
    if (!running()) return;
    m_toNs = 0;
    m_reading.stop();
    if (session() && session()->player()->mode() != Player::Following) session()->player()->setSpeed(1);
    emit changed();
}

}  // namespace raftarium::gui

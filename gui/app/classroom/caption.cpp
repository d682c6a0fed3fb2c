// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/classroom/caption.h"

#include "cluster/observe/availability.h"
#include "gui/app/classroom/state_caption.h"
#include "gui/app/header/leadership.h"
#include "gui/session/models/quorum.h"

#include <algorithm>

namespace raftarium::gui {

namespace {

constexpr double kSlowly = 0.1;

// Voters that run, of all voters. A joint configuration counts by its new half.
struct Voters {
    int running = 0, unreachable = 0, all = 0;
};

Voters votersOf(const observe::ClusterState& view) {
    Voters voters;
    for (const observe::NodeId id : view.configuration.voters) {
        ++voters.all;
        const observe::NodeState* node = view.node(id);
        if (node && node->process == observe::ProcessState::running) ++voters.running;
        if (node && node->process == observe::ProcessState::unreachable) ++voters.unreachable;
    }
    return voters;
}

QString standingOf(const Session& session) {
    const observe::ClusterState& view = session.view();
    const Voters voters = votersOf(view);
    const Leadership who = leadershipOf(view);
    if (lacksMemberList(view))
        return Caption::tr("There may be more members: the list is not available through this proxy or to this user.");
    if (voters.all == 0) return {};
    if (!who.known)
        return voters.unreachable > 0 ? Caption::tr("The leader is unknown because no member is reachable from here.")
                                      : Caption::tr("The leader is unknown because no node has reported its role.");
    const QString leader = session.roster()->nameOf(who.leader);
    if (observe::areFaultsKnown(view)) return stateCaption(view);
    const QString text =
        leader.isEmpty()
            ? Caption::tr("No leader is known in term %1. Voters reachable from here: %2 of %3.").arg(who.term)
            : Caption::tr("%1 is the leader in term %2. Voters reachable from here: %3 of %4.")
                  .arg(leader, QString::number(who.term));
    return text.arg(voters.running).arg(voters.all);
}

}  // namespace

void Caption::followSession() {
    m_seen = 0;
    m_replay.setSession(session());
    if (session()) {
        connect(session(), &Session::frameAdvanced, this, &Caption::refresh);
        connect(session(), &Session::phaseChanged, this, &Caption::refresh);
    }
    refresh();
}

observe::TimeNs Caption::here() const {
    return m_replay.running() && m_toldNs != 0 ? m_toldNs : session()->player()->atNs();
}

// -1: none is shown, its moment is over.
int Caption::shownRow() const {
    const int row = session()->feed()->rowAt(here(), true);
    if (row < 0) return -1;
    const observe::TimeNs atNs = session()->feed()->timeOf(row);
    return atNs >= session()->player()->beginNs() && here() - atNs <= kMomentNs ? row : -1;
}

int Caption::rowBefore() const {
    const int row = shownRow();
    return session()->feed()->rowAt(row < 0 ? here() : session()->feed()->timeOf(row) - 1, true);
}

void Caption::tellRow(int row, double speed) {
    constexpr observe::TimeNs kStoryNs = 2'500'000'000;
    const FeedModel* feed = session()->feed();
    const observe::TimeNs end = feed->timeOf(row), before = feed->timeOf(feed->rowAt(end - 1, true));
    m_toldNs = end;
    m_replay.start(std::max(before + 1, end - kStoryNs), end, speed);
    refresh();
}

void Caption::tell(double fromNs, double toNs) {
    m_toldNs = 0;
    m_replay.start(static_cast<observe::TimeNs>(fromNs), static_cast<observe::TimeNs>(toNs), kSlowly);
}

// The first row after `time` that is worth a sentence here; -1: there is none.
int Caption::rowAfter(observe::TimeNs time) const {
    const FeedModel* feed = session()->feed();
    for (int row = feed->rowAt(time) + 1; row < feed->count(); ++row)
        if (feed->rowAt(feed->timeOf(row), true) >= row) return row;
    return -1;
}

void Caption::goBack() {
    const int row = session() ? rowBefore() : -1;
    if (row < 0) return;
    session()->player()->pause();
    session()->player()->seek(session()->feed()->timeOf(row));
}

void Caption::goOn() {
    if (!session()) return;
    if (const int row = rowAfter(here()); row >= 0 && !session()->player()->following())
        tellRow(row, 1);
    else
        session()->player()->follow();
}

void Caption::again() {
    if (!session()) return;
    const int shown = shownRow(), row = shown < 0 ? rowBefore() : shown;
    if (row >= 0) tellRow(row, kSlowly);
}

void Caption::refresh() {
    if (!session()) return;
    const bool shown = session()->phase() == Session::Live || session()->phase() == Session::Replay;
    const int row = shown ? shownRow() : -1;
    const QString event = row < 0                                  ? QString()
                          : row == session()->feed()->currentRow() ? session()->feed()->caption()
                                                                   : session()->feed()->textOf(row);
    QString standing = m_standing, leader = m_leader;
    std::uint64_t term = m_term;
    bool leaderKnown = m_leaderKnown;
    if (!shown) {
        standing.clear();
        leader.clear();
        term = 0;
        m_seen = 0;
    } else if (m_seen != session()->viewCount()) {
        m_seen = session()->viewCount();
        standing = standingOf(*session());
        const Leadership who = leadershipOf(session()->view());
        leader = session()->roster()->nameOf(who.leader);
        term = who.term;
        leaderKnown = who.known;
    }
    const Player* player = session()->player();
    const bool canGoBack = shown && rowBefore() >= 0;
    const bool canGoOn = shown && (player->past() || rowAfter(here()) >= 0);
    if (event == m_event && standing == m_standing && leader == m_leader && term == m_term &&
        leaderKnown == m_leaderKnown && canGoBack == m_canGoBack && canGoOn == m_canGoOn)
        return;
    m_event = event;
    m_standing = standing;
    m_leader = leader;
    m_term = term;
    m_leaderKnown = leaderKnown;
    m_canGoBack = canGoBack;
    m_canGoOn = canGoOn;
    emit changed();
}

}  // namespace raftarium::gui

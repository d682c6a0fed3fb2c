// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/content/session_slot.h"

#include "gui/session/models/text/say.h"

namespace raftarium::gui {

SessionSlot::SessionSlot(Session& of, const Session::Clock& clock, const std::string& historyFolder)
    : session(of), link(&of), second(of, clock, historyFolder) {
    constexpr int kPollMs = 250, kHistoryCheckMs = 2000;
    if (!historyFolder.empty()) session.setHistoryFolder(historyFolder);
    connect(session.actions(), &Actions::copied, &second, &SecondCluster::open);
    connect(session.actions(), &Actions::started, this, [this] { m_modified = true; });
    // The Console acts through raftariumctl. The first events are those of a saved run.
    connect(&session, &Session::eventsArriving, this, [this](const std::vector<observe::Event>& events) {
        if (m_modified || session.history().size() == 0) return;
        m_modified = std::ranges::any_of(events, [](const observe::Event& event) {
            const auto* const taken = std::get_if<observe::ActionTaken>(&event.kind);
            return taken != nullptr && taken->by == "raftariumctl";
        });
    });
    connect(session.rewind(), &RewindControl::saved, this, [this] { m_modified = false; });
    connect(&second, &SecondCluster::changed, &session,
            [this] { session.time()->setViewOnly(second.session() != nullptr); });
    connect(&session, &Session::phaseChanged, this, [this] {
        m_beginNs = 0;
        m_reportedHistoryStart = false;
    });
    m_poll.setInterval(kPollMs);
    m_poll.callOnTimeout(this, &SessionSlot::poll);
    m_historyCheck.callOnTimeout(this, &SessionSlot::checkHistoryStart);
    m_historyCheck.start(kHistoryCheckMs);
}

void SessionSlot::close() {
    runClusters();  // an action that waits for the clock would keep them open
    m_modified = false;
    target.reset();
    second.close();
    link.close();
    if (session.phase() != Session::Empty) session.close();
}

void SessionSlot::suspend() {
    if (session.phase() == Session::Empty || session.phase() == Session::Failed) return close();
    m_toPause = {&session, second.session()};
    m_poll.start();
    poll();
}

// No window advances a hidden session, but its events must not pile up. A cluster is paused once it has started or
// finished rewinding, unless it belongs to another program.
void SessionSlot::poll() {
    for (Session* const one : {&session, second.session()}) {
        if (one == nullptr) continue;
        one->advance(0);
        if (!one->controllable() || one->rewind()->busy()) continue;
        if (!m_toPause.contains(one)) continue;
        if (!one->actions()->busy()) m_toPause.removeOne(one);  // Fork and Power off run the clock when they finish
        if (one->time()->clusterPaused() || !one->actions()->cluster()->status().ownedHere) continue;
        one->time()->pause();
        m_paused.append(one);
    }
}

void SessionSlot::resume() {
    m_poll.stop();
    runClusters();
    session.keepMoving(0);
}

void SessionSlot::runClusters() {
    m_toPause.clear();
    for (Session* const one : std::exchange(m_paused, {}))
        if (one != nullptr) one->time()->resume();
}

bool SessionSlot::hasLocalCluster() const {
    return session.controllable() && !link.request().remote && !link.visiting();
}

bool SessionSlot::hasUnsavedSetup() const {
    if (!m_modified || !hasLocalCluster()) return false;
    const control::ClusterStatus status = session.actions()->cluster()->status();
    return status.ownedHere && (hasFaults(status) || !session.history().live().clients.empty());
}

// The history drops its oldest events if the session is very long or the disk is full. Notify the user once.
void SessionSlot::checkHistoryStart() {
    const observe::History& history = session.history();
    if (m_reportedHistoryStart || history.size() == 0) return;
    const observe::TimeNs begin = history.beginNs();
    const bool shorter = m_beginNs != 0 && begin > m_beginNs;
    if (m_beginNs == 0 || begin < m_beginNs) m_beginNs = begin;
    if (history.fileStatus() && !shorter) return;
    m_reportedHistoryStart = true;
    const QString why = history.fileStatus() ? QString() : say(history.fileStatus().error());
    session.actions()->say(
        why.isEmpty() ? tr("This session is too long to keep in full, so the earliest events are no longer available.")
                      : tr("The earliest events are no longer available: %1").arg(why),
        {}, true);
}

}  // namespace raftarium::gui

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/content/window_content.h"

#include "cluster/common/base/check.h"

namespace raftarium::gui {

WindowContent::WindowContent(Session& freeSession, const Session::Clock& clock, OpenRequest home,
                             const std::string& historyFolder)
    : m_home(std::move(home)),
      m_visitSession(clock, freeSession.settings()),
      m_copySession(clock, freeSession.settings()),
      m_freePlay(freeSession, clock, historyFolder),
      m_visit(m_visitSession, clock, historyFolder),
      m_copy(m_copySession, clock, historyFolder) {
    connect(&m_freePlay.link, &ClusterLink::supervisorExited, this, [this] {
        m_freePlay.second.close();
        m_freePlay.link.close();
        m_freePlay.session.loseCluster();
        // The other program may have deleted the cluster, and an empty one must not pass for it.
        if (auto* const request = m_freePlay.target ? std::get_if<OpenRequest>(&*m_freePlay.target) : nullptr)
            request->mustExist = true;
    });
}

void WindowContent::enter(Mode next, std::optional<OpenTarget> target) {
    RAFTARIUM_CHECK(next != LessonCopy);
    emit aboutToChange();
    if (m_mode == FreePlay && next != FreePlay) m_freePlay.suspend();
    if (next == FreePlay) m_freePlay.resume();
    m_mode = next;
    emit changed();
    m_visit.link.close();  // first, so that the session does not see its nodes being killed
    emit visitEnded();
    m_visit.close();
    RAFTARIUM_CHECK(m_mode == next && m_copySession.phase() == Session::Empty);
    m_visit.target = std::move(target);
    m_visitSession.time()->setFreePlay(!hasTask());
    m_visitSession.invariants()->setExpected(inLesson() && m_lessons->violationExpected());
    emit entered();
}

void WindowContent::leave() {
    if (m_freePlay.session.phase() == Session::Empty) return openCluster(withRecording(m_home));
    enter(FreePlay);
}

void WindowContent::showCopy(bool shown) {
    RAFTARIUM_CHECK(m_mode == (shown ? Lesson : LessonCopy));
    emit aboutToChange();
    m_mode = shown ? LessonCopy : Lesson;
    m_copySession.invariants()->setExpected(m_lessons->violationExpected());
    emit changed();
    emit entered();
}

void WindowContent::openCluster(OpenRequest request, std::shared_ptr<control::Cluster> connected) {
    close();
    request.rewindable = true;
    m_freePlay.link.open(request, std::move(connected));
    request.wipes = false;
    m_freePlay.target = std::move(request);
}

void WindowContent::close() {
    m_freePlay.close();
    enter(FreePlay);
}

QString WindowContent::lossOnClosing(bool includesFreePlay) const {
    QStringList losses;
    if (m_mode == Exercise && m_exercises->unsaved())
        losses
            << tr("Your attempt at the exercise will end, and you can’t continue it later. Its recording is kept as %1")
                   .arg(m_exercises->task()->recording());
    if (m_copy.hasUnsavedSetup()) losses << tr("Your copy of the lesson’s cluster will be deleted.");
    if (includesFreePlay && m_freePlay.hasUnsavedSetup()) {
        losses << tr("The cluster %1 will close. Its keys are kept, but its faults, clients and timeline are not.")
                      .arg(m_freePlay.session.clusterName());
        if (m_freePlay.session.rewind()->canSave())
            losses << tr("To keep them, cancel and choose “Save situation…” in that cluster’s menu.");
    }
    return losses.join(QLatin1String("\n\n"));
}

OpenRequest WindowContent::withRecording(OpenRequest request) const {
    const bool isFirst = m_freePlay.link.request().name.empty() && m_visit.link.request().name.empty();
    request.recordFile = isFirst ? m_home.recordFile : QString();
    request.recordValues = m_home.recordValues;
    return request;
}

void WindowContent::retranslate() {
    for (SessionSlot* const slot : {&m_freePlay, &m_visit, &m_copy}) {
        slot->session.retranslate();
        slot->second.retranslate();
    }
}

}  // namespace raftarium::gui

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/content/lesson_copy.h"

#include "cluster/control/action/timer_actions.h"
#include "cluster/control/spec/paths.h"
#include "gui/session/models/text/say.h"

#include <utility>

namespace raftarium::gui {

LessonCopy::LessonCopy(LessonPlayer& lessons, WindowContent& content)
    : m_lessons(lessons),
      m_lessonSession(content.visit().session),
      m_lessonLink(content.visit().link),
      m_content(content),
      m_session(content.copy().session),
      m_link(content.copy().link) {
    m_session.time()->allowAutoSpeed();
    // The lesson may have frozen the timers for a discussion, and a rewind can go back into that time.
    const auto releaseTimers = [this] {
        if (!m_exact) return;
        const auto release = [cluster = m_link.cluster()] {
            (void)cluster->apply(control::holdTimers(false));
            return CommandQueue::Command();
        };
        CommandQueue& queue = m_session.actions()->queue();
        queue.addFirst(queue.starting(CommandQueue::JobKind::change, release));
    };
    connect(&m_link, &ClusterLink::opened, this, releaseTimers);
    connect(m_session.rewind(), &RewindControl::aboutToAct, this, releaseTimers);
    connect(&m_link, &ClusterLink::failed, this, &LessonCopy::fail, Qt::QueuedConnection);
    connect(&m_lessons, &LessonPlayer::settled, this, &LessonCopy::copyCluster);
    connect(&m_lessons, &LessonPlayer::lessonChanged, this, [this] {
        if (!m_lessons.active() && !m_lessons.suspended()) deleteCopy();  // something else has been opened
    });
    connect(&m_lessons, &LessonPlayer::stateChanged, this, &LessonCopy::whyNotChanged);
    connect(&m_lessonSession, &Session::phaseChanged, this, &LessonCopy::whyNotChanged);
}

LessonCopy::~LessonCopy() { deleteCopy(); }

QString LessonCopy::whyNot() const {
    const lesson::Run* const run = m_lessons.run();
    if (run == nullptr) return tr("No lesson is open.");
    if (run->lesson().usesEtcd())
        return tr("You can’t try this lesson on a copy, because real etcd can’t be paused until you return.");
    if (m_lessonSession.phase() == Session::Failed) return tr("The lesson’s cluster could not be opened.");
    if (m_lessons.preparing()) return tr("The lesson is still preparing the cluster.");
    return {};
}

void LessonCopy::open() {
    if (m_open) return;
    if (const QString reason = whyNot(); !reason.isEmpty()) return m_lessonSession.actions()->say(reason, {}, true);
    constexpr std::size_t kMaxStemLength = 30;  // a cluster's name has at most 40 characters
    const std::string stem = m_lessonSession.clusterName().toStdString().substr(0, kMaxStemLength);
    m_session.opening(QString::fromStdString(control::unusedClusterName(stem + "-copy")),
                      tr("Copying the lesson’s cluster"));
    m_step = m_lessons.lessonRow().numberOf(static_cast<int>(m_lessons.run()->step()) + 1);
    m_exact = m_lessonLink.cluster()->clock()->isInLockstep();
    const bool past = m_lessonSession.player()->past();
    m_shownNs = past ? std::optional(m_lessonSession.player()->atNs()) : std::nullopt;
    m_showedPast = past && !m_exact;
    if (past && m_exact)
        m_step =
            m_lessons.replayedStep() > 0 ? m_lessons.replayedStep() : m_lessons.lessonRow().numberOf(m_lessons.step());
    m_ruleDisabled = false;
    m_wasPaused = m_lessonSession.time()->clusterPaused();
    m_open = true;
    emit changed();
    m_content.showCopy(true);
    emit m_session.frameAdvanced();  // no frames come while it opens, so this one clears the views
    m_lessons.suspend();
}

void LessonCopy::copyCluster() {
    const lesson::Lesson& lesson = m_lessons.run()->lesson();
    const observe::ClusterState& state = m_lessonSession.history().live();
    control::ScratchCopy::Options options;
    options.name = m_session.clusterName().toStdString();
    options.stampNs = m_shownNs;
    if (state.leader != 0) options.leader = state.nameOf(state.leader);
    if (!lesson.played.empty()) options.paceAfterSchedule = lesson.cluster.pace;
    // deleteCopy() waits for this thread, before the lesson's session releases the cluster.
    m_copying = std::async(std::launch::async, [this, options, closed = m_closed, &from = *m_lessonLink.cluster()] {
        const auto paused = from.apply(control::StopClock{});
        auto copy = paused ? control::ScratchCopy::create(from, options) : paused.error();
        const auto deliver = [this, closed] {
            if (closed == m_closed) startCopy();
        };
        QMetaObject::invokeMethod(this, deliver, Qt::QueuedConnection);
        return copy;
    });
}

void LessonCopy::startCopy() {
    auto copy = m_copying.get();
    if (!copy) return fail(say(copy.error()));
    m_copy = std::move(*copy);
    m_exact = m_copy->isExact();
    m_ruleDisabled = m_lessonLink.cluster()->status().spec.lacksRule();
    emit changed();
    OpenRequest request;
    request.name = m_session.clusterName().toStdString();
    request.mustExist = request.rewindable = true;
    request.start = [this](control::Cluster& cluster, control::LiveFeed& feed) { return m_copy->start(cluster, feed); };
    m_link.open(request);
}

void LessonCopy::fail(const QString& reason) {
    if (!m_open) return;
    close();
    m_lessonSession.actions()->say(tr("The lesson’s cluster could not be copied: %1").arg(reason), {}, true);
}

void LessonCopy::close() {
    if (!m_open) return;
    if (m_copying.valid()) m_copying.wait();
    m_lessonSession.advance(0);  // it has to know that its cluster is paused
    if (!m_wasPaused) m_lessonSession.time()->resume();
    m_lessons.resume();
    deleteCopy();
    m_lessonSession.keepMoving(0);
}

void LessonCopy::deleteCopy() {
    if (!std::exchange(m_open, false)) return;
    ++m_closed;
    if (m_content.mode() == WindowContent::LessonCopy) m_content.showCopy(false);
    m_copying = {};
    m_link.close();
    m_copy.reset();
    m_content.copy().close();
}

}  // namespace raftarium::gui

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/content/lesson_cluster.h"

#include "cluster/control/spec/paths.h"
#include "cluster/control/spec/temporary_marker.h"
#include "cluster/control/temporary_cluster.h"
#include "gui/session/models/text/say.h"

#include <utility>

namespace raftarium::gui {
namespace {

// Another window may have the same lesson open, so the name may get a number.
OpenRequest requestForNewCluster(control::CreateOptions cluster, bool rewindable = false) {
    control::deleteAbandonedClusters();
    cluster.name = control::unusedClusterName(cluster.name);
    OpenRequest request;
    request.name = cluster.name;
    request.create = std::move(cluster);
    request.create.scripted = !rewindable;
    request.rewindable = rewindable;
    request.offersRewind = false;
    request.firstWrites = false;
    request.temporary = true;
    return request;
}

void killNodesOf(Session* session) {
    if (session != nullptr && session->actions()->cluster() != nullptr)
        control::killNodes(*session->actions()->cluster());
}

}  // namespace

LessonCluster::LessonCluster(LessonPlayer& lessons, WindowContent& content)
    : m_lessons(lessons), m_content(content), m_visit(content.visit()) {
    control::deleteAbandonedClusters();
    content.setLessons(lessons);
    connect(&m_lessons, &LessonPlayer::clusterRequested, this, [this](control::CreateOptions cluster) {
        const lesson::Lesson& lesson = m_lessons.run()->lesson();
        m_content.enter(WindowContent::Lesson, LessonTarget{m_lessons.source(), m_lessons.step(), lesson.usesEtcd()});
        open(std::move(cluster), lesson.rewindable);
    });

    connect(&m_visit.link, &ClusterLink::opened, this, &LessonCluster::start);
    connect(&content, &WindowContent::visitEnded, this, &LessonCluster::endVisit);
    connect(&m_lessons, &LessonPlayer::left, &content, &WindowContent::leave);
    connect(&m_visit.second, &SecondCluster::opened, this, [this] {
        if (m_hasBeside) m_lessons.start(m_visit.second.session());
    });
    connect(&m_visit.second, &SecondCluster::failed, this, [this](const QString& message) {
        if (!m_hasBeside) return;
        removeBeside();
        m_visit.session.fail(message);
    });
}

void LessonCluster::start() {
    if (!m_content.inLesson()) return;
    if (auto beside = m_lessons.besideCluster())
        openBeside(std::move(*beside));
    else
        m_lessons.start();
}

void LessonCluster::openBeside(control::CreateOptions cluster) {
    m_hasBeside = true;
    m_visit.second.openRequest(requestForNewCluster(std::move(cluster)));
}

void LessonCluster::removeBeside() {
    if (!std::exchange(m_hasBeside, false)) return;
    killNodesOf(m_visit.second.session());
    m_visit.second.close();
    control::deleteAbandonedClusters();
}

void LessonCluster::endVisit() {
    if (!m_content.inLesson()) m_lessons.drop();
    if (!std::exchange(m_hasCluster, false)) return;
    removeBeside();
    killNodesOf(&m_visit.session);
    const std::string name = m_visit.link.request().name;
    const bool isIdle = m_visit.session.controllable() && !m_visit.session.actions()->busy();
    m_visit.close();  // this releases the cluster and its marker, unless a request is still ending
    if (const auto error = control::deleteAbandonedClusters(name); error && isIdle)
        m_content.session()->actions()->say(say(*error), {}, true);
}

void LessonCluster::open(control::CreateOptions cluster, bool rewindable) {
    m_hasCluster = true;
    m_visit.link.open(m_content.withRecording(requestForNewCluster(std::move(cluster), rewindable)));
}

}  // namespace raftarium::gui

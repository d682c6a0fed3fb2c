// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/lesson_cluster.h"

#include "cluster/control/temporary_cluster.h"
#include "gui/models/text/say.h"

#include <utility>

namespace raftarium::gui {
namespace {

// Also deletes the cluster of the same name that an earlier run left behind if the app was killed.
OpenRequest requestForNewCluster(control::CreateOptions cluster) {
    (void)control::destroyCluster(cluster.name);
    OpenRequest request;
    request.name = cluster.name;
    request.create = std::move(cluster);
    request.firstWrites = false;
    return request;
}

}  // namespace

LessonCluster::LessonCluster(LessonPlayer& lessons, Laboratory& laboratory, ClusterLink& link, Session& session,
                             OpenRequest home, QObject* parent)
    : QObject(parent),
      m_lessons(lessons),
      m_laboratory(laboratory),
      m_link(link),
      m_session(session),
      m_home(std::move(home)) {
    connect(&m_lessons, &LessonPlayer::clusterRequested, this,
            [this](control::CreateOptions cluster) { open(Guest::lesson, std::move(cluster)); });
    connect(&m_laboratory, &Laboratory::clusterAsked, this,
            [this](control::CreateOptions cluster) { open(Guest::laboratory, std::move(cluster)); });
    connect(&m_link, &ClusterLink::opened, this, [this] {
        if (m_name.empty()) return;
        if (m_session.clusterName().toStdString() == m_name) {
            start();
        } else {  // something else was opened in its place
            drop();
            removeBeside();
            destroy();
        }
    });
    connect(&m_lessons, &LessonPlayer::left, this, &LessonCluster::leave);
    connect(&m_laboratory, &Laboratory::left, this, &LessonCluster::leave);
}

void LessonCluster::setSecondCluster(SecondCluster& second) {
    m_second = &second;
    connect(m_second, &SecondCluster::opened, this, [this] {
        if (!m_besideName.empty()) m_lessons.start(m_second->session());
    });
    connect(m_second, &SecondCluster::failed, this, [this](const QString& message) {
        if (m_besideName.empty()) return;
        removeBeside();
        m_session.fail(message);
    });
}

void LessonCluster::leave() {
    m_guest = Guest::none;
    takeAway();
    m_link.open(m_home);
}

void LessonCluster::start() {
    if (m_guest == Guest::laboratory) m_laboratory.start();
    if (m_guest != Guest::lesson) return;
    if (auto beside = m_lessons.besideCluster(); beside && m_second != nullptr)
        openBeside(std::move(*beside));
    else
        m_lessons.start();
}

void LessonCluster::openBeside(control::CreateOptions cluster) {
    m_besideName = cluster.name;
    m_second->openRequest(requestForNewCluster(std::move(cluster)));
}

void LessonCluster::removeBeside() {
    if (m_besideName.empty()) return;
    const std::string name = std::exchange(m_besideName, {});
    if (const auto cluster = control::joinCluster(name)) control::killNodes(**cluster);
    m_second->close();
    (void)control::destroyCluster(name);  // it does not exist if etcd was not found
}

void LessonCluster::drop() {
    const Guest guest = std::exchange(m_guest, Guest::none);
    if (guest == Guest::lesson) m_lessons.drop();
    if (guest == Guest::laboratory) m_laboratory.drop();
}

OpenRequest LessonCluster::end() {
    if (m_name.empty()) return m_link.request();
    drop();
    takeAway();
    return m_home;
}

void LessonCluster::takeAway() {
    removeBeside();
    m_link.close();
    if (const auto cluster = control::joinCluster(m_name)) control::killNodes(**cluster);
    // The session holds it, too. Its nodes end when nobody does any more.
    m_session.opening({}, tr("Shutting down the lesson’s cluster"));
    destroy();
}

void LessonCluster::destroy() {
    if (const base::Status gone = control::destroyCluster(std::exchange(m_name, {})); !gone)
        m_session.actions()->say(say(gone.error()), {}, true);
}

void LessonCluster::open(Guest guest, control::CreateOptions cluster) {
    if (guest != m_guest) drop();
    m_guest = guest;
    QString recordFile;
    if (!m_name.empty()) {
        takeAway();
    } else if (!m_link.request().name.empty()) {
        if (!m_link.visiting()) m_home = m_link.request();  // a joined cluster cannot be reopened
        m_home.recordFile.clear();                          // a second recording would take the place of the first
        m_link.close();
    } else {
        recordFile = std::exchange(m_home.recordFile, {});
    }
    m_name = cluster.name;
    OpenRequest request = requestForNewCluster(std::move(cluster));
    request.recordFile = recordFile;
    request.recordValues = m_home.recordValues;
    m_link.open(request);
}

}  // namespace raftarium::gui

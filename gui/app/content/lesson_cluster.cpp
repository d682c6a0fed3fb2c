// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/app/content/lesson_cluster.h"

#include "cluster/control/temporary_cluster.h"
#include "gui/session/models/text/say.h"

#include <utility>

namespace raftarium::gui {
namespace {

// Also deletes the cluster of the same name that an earlier run left behind if the app was killed.
OpenRequest requestForNewCluster(control::CreateOptions cluster, bool rewindable = false) {
    (void)control::destroyCluster(cluster.name);
    OpenRequest request;
    request.name = cluster.name;
    request.create = std::move(cluster);
    request.create.scripted = !rewindable;
    request.rewindable = rewindable;
    request.offersRewind = false;
    request.firstWrites = false;
    return request;
}

}  // namespace

LessonCluster::LessonCluster(LessonPlayer& lessons, Laboratory& laboratory, WindowContent& content, Session& session,
                             QObject* parent)
    : QObject(parent), m_lessons(lessons), m_laboratory(laboratory), m_content(content), m_session(session) {
    connect(&m_lessons, &LessonPlayer::clusterRequested, this,
            [this](control::CreateOptions cluster) { open(Guest::lesson, std::move(cluster)); });
    connect(&m_laboratory, &Laboratory::clusterAsked, this,
            [this](control::CreateOptions cluster) { open(Guest::laboratory, std::move(cluster)); });
    connect(&content.link(), &ClusterLink::opened, this, &LessonCluster::start);
    connect(&content, &WindowContent::closed, this, [this](WindowContent::Kind previous, WindowContent::Kind next) {
        if (next != WindowContent::Kind::lesson) drop();
        if (previous == WindowContent::Kind::lesson) takeAway();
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
    m_content.returnHome();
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

void LessonCluster::takeAway() {
    removeBeside();
    if (const auto cluster = control::joinCluster(m_name)) control::killNodes(**cluster);
    // The session holds it, too. Its nodes end when nobody does any more.
    m_session.opening({}, tr("Shutting down the lesson’s cluster"));
    if (const base::Status gone = control::destroyCluster(std::exchange(m_name, {})); !gone)
        m_session.actions()->say(say(gone.error()), {}, true);
}

void LessonCluster::open(Guest guest, control::CreateOptions cluster) {
    if (guest != m_guest) drop();
    m_guest = guest;
    m_content.replace(WindowContent::Kind::lesson);
    m_name = cluster.name;
    const bool rewindable = guest == Guest::lesson && m_lessons.run()->lesson().rewindable;
    m_content.link().open(m_content.withRecording(requestForNewCluster(std::move(cluster), rewindable)));
}

}  // namespace raftarium::gui

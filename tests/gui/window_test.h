// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What tests of the whole window stand on: the window on a model cluster ten seconds after its start, with the lessons.
// At the end nothing may have complained. A class made from this has init() and cleanup() among its slots, which call
// open() and close().
#pragma once

#include "cluster/common/base/clock.h"
#include "gui/teaching/lessons/lesson_player.h"
#include "tests/gui/fake_cluster.h"
#include "tests/gui/scene.h"
#include "tests/gui/session_window.h"
#include "tests/observe/synthetic_cluster.h"

#include <QGuiApplication>
#include <QKeySequence>
#include <QTest>

#include <memory>
#include <vector>

namespace raftarium::gui {

inline QString portable(const QVariant& sequence) {
    return (sequence.canConvert<QKeySequence>() && sequence.userType() != QMetaType::QString
                ? sequence.value<QKeySequence>()
                : QKeySequence::fromString(sequence.toString()))
        .toString(QKeySequence::PortableText);
}

// Of a Shortcut, as they are written in QML.
inline QStringList sequencesOf(const QObject* shortcut) {
    QStringList out;
    for (const QVariant& one : shortcut->property("sequences").toList()) out.append(portable(one));
    if (const QVariant one = shortcut->property("sequence"); !one.toString().isEmpty()) out.append(portable(one));
    return out;
}

class WindowTest : public QObject {
protected:
    // `store` keeps the lessons' progress.
    void open(std::unique_ptr<QSettings> store = nullptr, bool withCluster = true) {
        // A window that is still open refers to the session that is about to be replaced.
        m_window.reset();
        m_lessons.reset();
        s_warnings.clear();
        qInstallMessageHandler(keepWarning);
        m_now = m_model.startNs + 10 * base::kSecond;
        m_session = std::make_unique<Session>([this] { return m_now; });
        m_lessons = std::make_unique<LessonPlayer>(
            *m_session, [this] { return m_now; }, std::move(store));
        m_opener = std::make_unique<ClusterOpener>();
        m_cluster = std::make_shared<testing::FakeCluster>();
        if (withCluster) startModelCluster();
        m_window = std::make_unique<SessionWindow>(m_session.get(), m_opener.get(), QSize(1300, 800));
        QVERIFY(window());
        // Lessons open, but get no cluster.
        WindowContent* const content = &m_window->content;
        content->setLessons(*m_lessons);
        connect(m_lessons.get(), &LessonPlayer::clusterRequested, content,
                [content] { content->enter(WindowContent::Lesson); });
        connect(m_lessons.get(), &LessonPlayer::left, content, [content] { content->enter(WindowContent::FreePlay); });
        window()->setProperty("lessons", QVariant::fromValue(m_lessons.get()));
        QVERIFY(QTest::qWaitForWindowExposed(window()));
        frame();
    }
    void close() {
        m_window.reset();
        m_lessons.reset();
        m_session.reset();
        qInstallMessageHandler(nullptr);
        QVERIFY2(s_warnings.isEmpty(), qPrintable(s_warnings.join(QLatin1Char('\n'))));
    }

    QQuickWindow* window() const { return m_window->window(); }
    void frame() {
        m_session->advance(0.016);
        QCoreApplication::processEvents();
    }
    QObject* named(const char* name) const { return window()->findChild<QObject*>(QString::fromLatin1(name)); }

    testing::SyntheticOptions m_model;
    observe::TimeNs m_now = 0;
    std::shared_ptr<testing::FakeCluster> m_cluster;
    std::unique_ptr<Session> m_session;
    std::unique_ptr<LessonPlayer> m_lessons;
    std::unique_ptr<ClusterOpener> m_opener;
    std::unique_ptr<SessionWindow> m_window;

private:
    void startModelCluster() {
        m_session->startLive(QStringLiteral("model"), m_cluster);
        std::vector<observe::Event> events;
        for (observe::Event& event : testing::synthesize(m_model))
            if (event.atNs <= m_now) events.push_back(std::move(event));
        m_session->post(std::move(events));
    }
    static void keepWarning(QtMsgType type, const QMessageLogContext&, const QString& text) {
        if (type != QtDebugMsg && type != QtInfoMsg && text.contains(QLatin1String(".qml"))) s_warnings.append(text);
    }
    inline static QStringList s_warnings;
};

}  // namespace raftarium::gui

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// LessonFixture is the main window with a lesson player that runs real node processes. Test classes inherit from it.
#pragma once

#include "cluster/common/base/clock.h"
#include "gui/app/content/lesson_cluster.h"
#include "gui/app/content/lesson_copy.h"
#include "gui/app/window/window.h"
#include "tests/gui/layout/cheap_frames.h"
#include "tests/gui/layout/window_contents.h"
#include "tests/gui/scene.h"
#include "tests/gui/shown_item.h"

#include <QFile>
#include <QFileInfo>
#include <QGuiApplication>
#include <QSettings>
#include <QTemporaryDir>
#include <QTest>

namespace raftarium::gui {

class LessonFixture {
protected:
    static bool nodeIsBuilt() {
        return QFileInfo::exists(qEnvironmentVariable("RAFTARIUM_BIN") + QStringLiteral("/raftarium-node"));
    }
    void useTemporaryHome() {
        QVERIFY(m_directory.isValid());
        for (const char* name : {"XDG_DATA_HOME", "XDG_RUNTIME_DIR", "HOME"})
            qputenv(name, m_directory.path().toUtf8());
    }
    // Returns the path of the file, or an empty string if it could not be written.
    QString writeLesson(const char* fileName, const char* yaml) const {
        QFile file(m_directory.filePath(QLatin1String(fileName)));
        return file.open(QIODevice::WriteOnly) && file.write(yaml) > 0 ? file.fileName() : QString();
    }
    std::unique_ptr<QSettings> store() const {
        return std::make_unique<QSettings>(m_directory.filePath(QStringLiteral("settings.ini")), QSettings::IniFormat);
    }

    void openWindow() {
        qmlWarnings.clear();
        qInstallMessageHandler([](QtMsgType type, const QMessageLogContext&, const QString& text) {
            if (type != QtDebugMsg && type != QtInfoMsg && text.contains(QLatin1String(".qml")))
                qmlWarnings.append(text);
        });
        const auto clock = [] { return base::SystemClock().monotonicNow(); };
        OpenRequest home;
        home.name = "home";
        home.create.nodes = 1;
        home.create.pace = control::PacePreset::etcd;
        home.firstWrites = false;
        m_freeSession = std::make_unique<Session>(clock);
        m_content = std::make_unique<WindowContent>(*m_freeSession, clock, home);
        m_session = &m_content->visit().session;
        m_opener = std::make_unique<ClusterOpener>();
        m_window = std::make_unique<MainWindow>(*m_content, m_opener.get(), QSize(1500, 900));
        QVERIFY(m_window->window());
        test::useCheapFrames(*m_window->window());
        m_lessons = std::make_unique<LessonPlayer>(*m_session, clock, store());
        m_clusters = std::make_unique<LessonCluster>(*m_lessons, *m_content);
        m_copy = std::make_unique<LessonCopy>(*m_lessons, *m_content);
        m_window->window()->setProperty("lessons", QVariant::fromValue(m_lessons.get()));
        m_window->window()->setProperty("lessonCopy", QVariant::fromValue(m_copy.get()));
        QVERIFY(QTest::qWaitForWindowExposed(m_window->window()));
    }
    void closeWindow() {
        if (!m_content) return;
        m_content->close();
        m_window.reset();
        m_copy.reset();
        m_clusters.reset();
        m_lessons.reset();
        m_content.reset();
        m_freeSession.reset();
        qInstallMessageHandler(nullptr);
        QVERIFY2(qmlWarnings.isEmpty(), qPrintable(qmlWarnings.join(QLatin1Char('\n'))));
    }

    // `yaml` is a lesson file without its title and description.
    void openLesson(const QByteArray& yaml, int step = 1) {
        const QByteArray whole = "title: Test\nabout: About\n" + yaml;
        const base::Status opened = m_lessons->tryOpen(writeLesson("test.yaml", whole.constData()), step);
        if (!opened) QFAIL(opened.error().text.c_str());
    }
    // Turns presenter mode on, and returns the audience window.
    QQuickWindow* audience() const {
        m_window->window()->setProperty("presenting", true);
        for (QWindow* one : QGuiApplication::topLevelWindows())
            if (one != m_window->window() && one->isVisible() && QTest::qWaitForWindowExposed(one))
                return qobject_cast<QQuickWindow*>(one);
        return nullptr;
    }

    void press(Qt::Key key) { QTest::keyClick(m_window->window(), key); }
    bool reaches(LessonPlayer::State state) {
        return QTest::qWaitFor([&] { return m_lessons->state() == state; }, kWithinMs);
    }
    // Returns the visible item with this name, or null.
    QQuickItem* item(const char* name) const { return shownItem(m_window->window()->contentItem(), name); }
    QString shown(const char* name) const {
        const QQuickItem* found = item(name);
        return found == nullptr ? QString() : found->property("text").toString();
    }
    void click(const char* name) {
        const QQuickItem* found = item(name);
        QVERIFY2(found, name);
        QVERIFY(!m_window->window()->grabWindow().isNull());  // this finishes the layout
        QTRY_VERIFY(!pane("lessonLayoutMoving"));
        const QPointF center = found->mapToScene(QPointF(found->width() / 2, found->height() / 2));
        QTest::mouseClick(m_window->window(), Qt::LeftButton, {}, center.toPoint());
    }
    bool pane(const char* name) const { return m_window->window()->property(name).toBool(); }

    static inline QStringList qmlWarnings;
    QTemporaryDir m_directory;
    std::unique_ptr<Session> m_freeSession;
    std::unique_ptr<WindowContent> m_content;
    Session* m_session = nullptr;  // of the lesson
    std::unique_ptr<ClusterOpener> m_opener;
    std::unique_ptr<MainWindow> m_window;
    std::unique_ptr<LessonPlayer> m_lessons;
    std::unique_ptr<LessonCluster> m_clusters;
    std::unique_ptr<LessonCopy> m_copy;
};

}  // namespace raftarium::gui

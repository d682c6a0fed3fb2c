// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This program plays a lesson in the real window, without a display, and takes a screenshot of every caption, question
// and task, at two sizes and in both languages. It prints the storage views' layout faults and fails if there are any.
// Usage: show_lesson FOLDER --lesson NAME [other options of raftarium]
#include "gui/app/application.h"
#include "gui/theme/shape_item.h"
#include "tests/gui/views/drawn_view.h"

#include <QDir>
#include <QGuiApplication>
#include <QTemporaryDir>
#include <QTest>

#include <csignal>
#include <cstdio>

namespace {

using namespace raftarium;
using gui::LessonPlayer;

constexpr int kTimeoutMs = 300'000;

class LessonCamera {
public:
    LessonCamera(QQuickWindow& window, gui::Language& language, QString folder)
        : m_window(window),
          m_lessons(*window.property("lessons").value<LessonPlayer*>()),
          m_session(*window.property("session").value<gui::Session*>()),
          m_language(language),
          m_folder(std::move(folder)) {}

    // Returns true if the lesson reached its end without a layout fault.
    bool run() {
        const auto stopped = [this] {
            return m_lessons.standing() != LessonPlayer::Working && m_lessons.standing() != LessonPlayer::Returning;
        };
        while (QTest::qWaitFor(stopped, kTimeoutMs)) {
            const LessonPlayer::Standing standing = m_lessons.standing();
            if (standing == LessonPlayer::Ended) return m_faults == 0;
            capture();
            if (standing == LessonPlayer::Failed) return false;
            advance(standing);
            if (!QTest::qWaitFor([&] { return m_lessons.standing() != standing || m_lessons.step() != m_step; },
                                 kTimeoutMs))
                break;
        }
        std::printf("The lesson is stuck at step %d.\n", m_lessons.step());
        return false;
    }

private:
    void advance(LessonPlayer::Standing standing) {
        m_step = m_lessons.step();
        if (standing == LessonPlayer::Asking) {
            m_lessons.answer(0);
            m_lessons.reveal();
        } else if (standing == LessonPlayer::Doing) {
            m_lessons.showSolution();
        } else {
            m_lessons.goOn();
        }
    }

    void capture() {
        const QString stop = QStringLiteral("%1-%2").arg(m_lessons.name()).arg(++m_stops, 2, 10, QLatin1Char('0'));
        const bool asking = m_lessons.standing() == LessonPlayer::Asking;
        std::printf("%s, step %d: %s\n", qPrintable(stop), m_lessons.step(),
                    qPrintable(asking ? m_lessons.question() : m_lessons.caption()));
        // The playhead trails the events that ended the step, unless the step has paused it.
        gui::Player& player = *m_session.player();
        const observe::TimeNs lastEventNs = m_session.history().endNs();
        waitFor(stop + ": the last event", [&] { return !player.following() || player.atNs() >= lastEventNs; });
        player.setExportSpeed(0);  // a still picture shows every animation finished
        for (const QString language : {"zh_CN", "en"}) {
            m_language.use(language);
            m_lessons.setLanguage(language);
            for (const QSize size : {QSize(1920, 1080), QSize(1280, 720)}) {
                m_window.resize(size);
                const QString name = QStringLiteral("%1-%2-%3").arg(stop, language).arg(size.height());
                waitFor(name + ": the new size", [&] { return m_window.contentItem()->size() == QSizeF(size); });
                QCoreApplication::processEvents();  // runs the updates that the resize has queued
                m_window.grabWindow().save(m_folder + '/' + name + ".png", nullptr, 80);
                reportFaults(name, m_window.contentItem());
            }
        }
        player.setExportSpeed(std::nullopt);
        std::fflush(stdout);
    }

    template <typename Condition>
    void waitFor(const QString& subject, Condition condition) {
        if (QTest::qWaitFor(condition, kTimeoutMs)) return;
        std::printf("  %s did not arrive\n", qPrintable(subject));
        ++m_faults;
    }

    void reportFaults(const QString& name, const QQuickItem* item) {
        if (!item->isVisible()) return;
        if (item->inherits("raftarium::gui::ViewItem")) {
            gui::ViewInput input;
            input.size = item->size();
            for (const QString& fault :
                 test::layoutFaultsOf(qobject_cast<const gui::ShapeItem*>(item)->shapes(), input)) {
                std::printf("  %s: %s\n", qPrintable(name), qPrintable(fault));
                ++m_faults;
            }
        }
        for (const QQuickItem* child : item->childItems()) reportFaults(name, child);
    }

    QQuickWindow& m_window;
    LessonPlayer& m_lessons;
    gui::Session& m_session;
    gui::Language& m_language;
    QString m_folder;
    int m_stops = 0, m_step = 0, m_faults = 0;
};

}  // namespace

int main(int argc, char** argv) {
    const QTemporaryDir home;
    for (const char* name : {"XDG_DATA_HOME", "XDG_CONFIG_HOME", "XDG_CACHE_HOME", "XDG_RUNTIME_DIR"})
        qputenv(name, home.path().toUtf8());
    std::signal(SIGPIPE, SIG_IGN);
    qunsetenv("DISPLAY");
    qunsetenv("WAYLAND_DISPLAY");
    qputenv("QT_QPA_PLATFORM", "offscreen");
    gui::chooseRenderer();
    const QGuiApplication app(argc, argv);
    QGuiApplication::setOrganizationName(QStringLiteral("raftarium"));
    QStringList arguments = QGuiApplication::arguments();
    const QString folder = arguments.size() > 1 ? arguments.takeAt(1) : QString();
    auto options = gui::parseOptions(arguments);
    if (!options.ok()) return gui::complain(options.error());
    if (options->lesson.isEmpty() || !QDir().mkpath(folder)) {
        std::fputs("Usage: show_lesson FOLDER --lesson NAME [other options of raftarium]\n", stderr);
        return 2;
    }
    options->size = QSize(1280, 720);  // otherwise the window is maximized and cannot be resized
    gui::Language language;
    gui::Application application(*options, language);
    if (application.window() == nullptr) return 1;
    if (const base::Status opened = application.open(); !opened) return gui::complain(opened.error());
    const bool passed = LessonCamera(*application.window(), language, folder).run();
    return application.close() && passed ? 0 : 1;
}

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This program plays lessons in the real window, without a display. At every announcement, caption, question and task,
// it checks the window's layout at two sizes and in both languages. It prints the faults and fails if there are any,
// or if the correct answer to a question is not the expected one. It solves every task that says "click" with the
// mouse.
#include "cluster/control/etcd_program.h"
#include "cluster/teaching/lesson/library.h"
#include "gui/app/startup/application.h"
#include "gui/kit/theme/theme.h"
#include "tests/gui/layout/cheap_frames.h"
#include "tests/gui/layout/lesson_driver.h"
#include "tests/gui/layout/task_clicker.h"
#include "tests/gui/layout/window_contents.h"
#include "tests/gui/layout/window_faults.h"
#include "tests/runner/claims.h"

#include <QDeadlineTimer>
#include <QDir>
#include <QEventLoop>
#include <QGuiApplication>
#include <QQuickItem>
#include <QTemporaryDir>
#include <QTest>

#include <csignal>
#include <cstdio>

namespace {

using namespace raftarium;

constexpr const char* kUsage =
    R"(Usage: show_lesson [FOLDER] --lesson NAME... [options of raftarium]
  FOLDER            save a screenshot of every stop here
  --lesson NAME     play this lesson; may be repeated
  --only TEXT       save only the screenshots that show a fault or whose names contain TEXT, such as en-720
  --rest MS         stay this long at each caption before checking it, as a class would
  --language CODE   check only this language
)";

// Only the stops need frames.
class FrameBlocker : public QObject {
public:
    bool eventFilter(QObject*, QEvent* event) override {
        return event->type() == QEvent::UpdateRequest || event->type() == QEvent::Expose;
    }
};

struct Screenshots {
    QString folder, only;
    int restMs = 0;
};

class LessonChecker {
public:
    LessonChecker(QQuickWindow& window, gui::Language& language, Screenshots screenshots, const gui::Options& options)
        : m_window(window), m_driver(window), m_language(language), m_screenshots(std::move(screenshots)) {
        if (!options.language.isEmpty())
            m_variants = {{options.language, {1280, 720}}, {options.language, {1920, 1080}}};
        m_driver.setRestMs(m_screenshots.restMs);
        if (m_screenshots.folder.isEmpty()) m_driver.setSpeed(4);
        window.installEventFilter(&m_blocker);
        gui::Theme::instance()->setReducedMotion(true);
        window.property("session").value<gui::Session*>()->player()->setExportSpeed(0);  // finishes all animations
    }

    // Returns true if the lesson reached its end without a layout fault.
    bool run(const QString& lesson, int firstStep) {
        m_stops = 0;
        m_faults = 0;
        const QString failure = m_driver.play(lesson, firstStep, [this](const auto& stop) { checkStop(stop); });
        if (!failure.isEmpty()) std::printf("FAIL %s: %s\n", qPrintable(lesson), qPrintable(failure));
        return failure.isEmpty() && m_faults == 0;
    }

private:
    struct Variant {
        QString language;
        QSize size;
    };

    void checkStop(const test::LessonDriver::Stop& stop) {
        const QString name = QStringLiteral("%1-%2").arg(m_driver.name()).arg(++m_stops, 2, 10, QLatin1Char('0'));
        std::printf("%s, step %d: %s\n", qPrintable(name), stop.step, qPrintable(stop.text));
        for (const Variant& variant : m_variants)
            check(QStringLiteral("%1-%2-%3").arg(name, variant.language).arg(variant.size.height()), variant);
        std::reverse(m_variants.begin(), m_variants.end());  // the next stop starts with the current variant
        if (m_driver.isAtTask()) {
            show({"en", {1280, 720}});
            if (!test::TaskClicker(m_window, m_driver).solve()) {
                std::printf("FAIL %s: clicking as the task says does not solve it\n", qPrintable(name));
                ++m_faults;
            }
        }
        std::fflush(stdout);
    }

    // A step's condition can hold a moment before its picture is complete: a node becomes a candidate, and then sends.
    QStringList faultsAtRest() {
        constexpr int kMaxRestMs = 3000, kPollMs = 200;
        const QDeadlineTimer deadline(kMaxRestMs);
        QStringList faults = test::windowFaults(m_window);
        while (!faults.isEmpty() && !test::contentsOf(*m_window.contentItem()).missingTargets.isEmpty() &&
               !deadline.hasExpired() && m_driver.rest(kPollMs))
            faults = test::windowFaults(m_window);
        return faults;
    }

    // Timers do not fire meanwhile. On a busy machine, the lesson would otherwise leave an announcement between checks.
    bool resize(const QSize& size) {
        constexpr int kTimeoutMs = 60'000;
        const QDeadlineTimer deadline(kTimeoutMs);
        m_window.resize(size);
        while (m_window.contentItem()->size() != QSizeF(size)) {
            if (deadline.hasExpired()) return false;
            QCoreApplication::processEvents(QEventLoop::X11ExcludeTimers);
        }
        return true;
    }

    bool show(const Variant& variant) {
        if (std::exchange(m_shownLanguage, variant.language) != variant.language) {
            m_language.use(variant.language);
            m_driver.setLanguage(variant.language);
        }
        return resize(variant.size);
    }

    void check(const QString& name, const Variant& variant) {
        const QStringList faults = show(variant) ? faultsAtRest() : QStringList("the window was not resized");
        for (const QString& fault : faults) std::printf("FAIL %s: %s\n", qPrintable(name), qPrintable(fault));
        m_faults += faults.size();
        const bool showsNewFault = !faults.isEmpty() && faults != std::exchange(m_lastPictured, faults);
        if (!m_screenshots.folder.isEmpty() && (name.contains(m_screenshots.only) || showsNewFault))
            m_window.grabWindow().save(m_screenshots.folder + '/' + name + ".png", nullptr, 89);
    }

    QQuickWindow& m_window;
    FrameBlocker m_blocker;
    test::LessonDriver m_driver;
    gui::Language& m_language;
    Screenshots m_screenshots;
    // Neighbors differ in one respect, because every change costs a new layout.
    std::vector<Variant> m_variants{
        {"en", {1280, 720}}, {"en", {1920, 1080}}, {"zh_CN", {1920, 1080}}, {"zh_CN", {1280, 720}}};
    QString m_shownLanguage;
    QStringList m_lastPictured;
    int m_stops = 0;
    qsizetype m_faults = 0;
};

QString takeOption(QStringList& arguments, const char* name) {
    const qsizetype at = arguments.indexOf(QLatin1String(name));
    if (at < 0 || at + 1 == arguments.size()) return {};
    arguments.removeAt(at);
    return arguments.takeAt(at);
}

}  // namespace

int main(int argc, char** argv) {
    const QTemporaryDir home;
    for (const char* name : {"XDG_DATA_HOME", "XDG_CONFIG_HOME", "XDG_CACHE_HOME", "XDG_RUNTIME_DIR"})
        qputenv(name, home.path().toUtf8());
    test::claimPortsForClusters();
    std::signal(SIGPIPE, SIG_IGN);
    qunsetenv("DISPLAY");
    qunsetenv("WAYLAND_DISPLAY");
    qputenv("QT_QPA_PLATFORM", "offscreen");
    gui::chooseRenderer();
    const QGuiApplication app(argc, argv);
    QGuiApplication::setOrganizationName(QStringLiteral("raftarium"));
    QStringList arguments = QGuiApplication::arguments();
    QStringList lessons;
    while (arguments.count("--lesson") > 1) lessons.append(takeOption(arguments, "--lesson"));
    Screenshots screenshots{{}, takeOption(arguments, "--only"), takeOption(arguments, "--rest").toInt()};
    if (arguments.size() > 1 && !arguments[1].startsWith('-')) screenshots.folder = arguments.takeAt(1);
    auto options = gui::parseOptions(arguments);
    if (!options.ok()) return gui::complain(options.error());
    if (!options->lesson.isEmpty()) lessons.append(options->lesson);
    if (lessons.isEmpty() || (!screenshots.folder.isEmpty() && !QDir().mkpath(screenshots.folder))) {
        std::fputs(kUsage, stderr);
        return 2;
    }
    options->size = QSize(1280, 720);  // otherwise the window is maximized and cannot be resized
    options->plainStart = false;       // otherwise the welcome screen covers the lessons
    if (options->theme.isEmpty()) options->theme = "projector";  // it has the larger text
    gui::Language language;
    gui::Application application(*options, language);
    if (application.window() == nullptr) return 1;
    if (screenshots.folder.isEmpty()) test::useCheapFrames(*application.window());
    if (!QTest::qWaitForWindowExposed(application.window(), 60'000)) return 1;
    LessonChecker checker(*application.window(), language, screenshots, *options);
    bool passed = true;
    for (const QString& name : lessons) {
        const auto found = lesson::findLesson(name.toStdString());
        if (found && found->usesEtcd() && !control::etcdVersion(options->etcdProgram.toStdString())) {
            std::printf("SKIP   : the layout of the lesson %s needs etcd\n", qPrintable(name));
            passed &= qgetenv("CI") != "true";
            continue;
        }
        passed &= checker.run(name, options->lessonStep);
    }
    return application.close() && passed ? 0 : 1;
}

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests use the welcome screen, the lesson browser and the palette's topic search with the keyboard.
#include "cluster/teaching/course/thumbnail.h"
#include "gui/app/startup/options.h"
#include "gui/session/models/text/language.h"
#include "gui/teaching/browser/browser_state.h"
#include "gui/teaching/browser/course_catalog.h"
#include "gui/teaching/browser/thumbnail_icons.h"
#include "tests/gui/window_test.h"
#include "tests/runner/test_class.h"

#include <QSignalSpy>
#include <QTemporaryDir>

namespace raftarium::gui {

class TestBrowser : public WindowTest {
    Q_OBJECT

private slots:
    void init() { m_folder.emplace(); }
    void cleanup() {
        close();
        m_state.reset();
    }

    void onlyAPlainStartIsWelcomed() {
        const auto isPlain = [](const QString& line) {
            return parseOptions(("raftarium " + line).split(u' ', Qt::SkipEmptyParts))->plainStart;
        };
        for (const char* line : {"", "--lang zh_CN --theme projector --size 900x600 --scale 1.2"})
            QVERIFY2(isPlain(line), line);
        for (const char* line : {"--lesson 1", "--lessons", "--screenshot a.png", "--workspace keys", "--nodes 3", "/"})
            QVERIFY2(!isPlain(line), line);
    }

    void everyIconIsDrawn() {
        for (const std::string_view name : course::iconNames()) {
            ShapeList shapes;
            drawThumbnailIcon(shapes, name, {20, 20}, 10, Palette::night());
            QVERIFY2(!shapes.empty(), std::string(name).c_str());
        }
    }

    void welcomeStartsTheOpener() {
        startWith(BrowserState::Welcome);
        const QSignalSpy clusterRequests(m_state.get(), &BrowserState::clusterRequested);
        QVERIFY(isOpen("welcomeScreen") && m_lessons->catalog()->offering());
        press(Qt::Key_Return);
        QCOMPARE(m_lessons->name(), "opener");
        QVERIFY(!isOpen("welcomeScreen") && !m_lessons->catalog()->offering());
        QCOMPARE(clusterRequests.size(), 0);
    }

    void welcomeStaysWhenTheLanguageChanges() {
        startWith(BrowserState::Welcome);
        Language language;
        language.use("zh_CN");
        QTRY_COMPARE(named("welcomeGuide")->property("text").toString(), "指南");
        QVERIFY(isOpen("welcomeScreen") && m_lessons->catalog()->offering());
        QVERIFY(QMetaObject::invokeMethod(named("welcomeGuide"), "clicked"));
        QTRY_VERIFY(isOpen("guide"));
        press(Qt::Key_Escape);
        QTRY_VERIFY(!isOpen("guide"));
        QVERIFY(isOpen("welcomeScreen"));
    }

    void clusterStartsOnlyAfterBrowsing() {
        startWith(BrowserState::Welcome);
        const QSignalSpy clusterRequests(m_state.get(), &BrowserState::clusterRequested);
        for (const Qt::Key key : {Qt::Key_Right, Qt::Key_Right, Qt::Key_Return}) press(key);
        QVERIFY(isOpen("lessonBrowser") && !isOpen("welcomeScreen") && !m_lessons->catalog()->offering());
        QCOMPARE(clusterRequests.size(), 0);
        press(Qt::Key_Escape);
        QTRY_COMPARE(clusterRequests.size(), 1);
    }

    void tourWaitsForTheCluster() {
        startWith(BrowserState::Welcome);
        for (const Qt::Key key : {Qt::Key_Tab, Qt::Key_Tab, Qt::Key_Tab, Qt::Key_Tab, Qt::Key_Return}) press(key);
        frame();
        QVERIFY(!isOpen("welcomeScreen") && !isOpen("tour"));
        m_session->startLive(QStringLiteral("model"), m_cluster);
        QTRY_VERIFY(isOpen("tour"));
    }

    void welcomeStaysUntilFilesOpen() {
        startWith(BrowserState::Welcome);
        const QSignalSpy clusterRequests(m_state.get(), &BrowserState::clusterRequested);
        constexpr int kFilePage = 2, kAddressPage = 3;
        for (const auto& [button, page] : {std::pair("welcomeConnect", kAddressPage), {"welcomeFiles", kFilePage}}) {
            QVERIFY(QMetaObject::invokeMethod(named(button), "clicked"));
            QTRY_VERIFY(named("openDialog")->property("opened").toBool());
            QCOMPARE(named("openDialog")->property("page").toInt(), page);
            press(Qt::Key_Escape);
            QTRY_VERIFY(!isOpen("openDialog"));
            QVERIFY(isOpen("welcomeScreen"));
        }
        QCOMPARE(firstMenuEntry(), "Open…");
        m_session->startOffline("files", {m_folder->path()});
        QVERIFY(!isOpen("welcomeScreen"));
        QCOMPARE(clusterRequests.size(), 0);
        QCOMPARE(firstMenuEntry(), "Open…");
    }

    void keysMoveThroughTheCourse() {
        startWith(BrowserState::Lessons);
        const std::pair<Qt::Key, const char*> moves[] = {
            {Qt::Key_Left, "lesson/opener"},          {Qt::Key_Right, "lesson/why-agree"},
            {Qt::Key_PageDown, "lesson/replication"}, {Qt::Key_PageDown, "lesson/write-ahead-log"},
            {Qt::Key_Right, "exercise/read-the-wal"}, {Qt::Key_Home, "lesson/opener"}};
        for (const auto& [key, expected] : moves) {
            press(key);
            QCOMPARE(currentKey(), expected);
        }
        press(Qt::Key_End);
        QVERIFY(named("courseGrid")->property("contentY").toReal() > 1000);
        press(Qt::Key_Return);
        QCOMPARE("schedule/" + std::get<ScheduleTarget>(m_requested).source, currentKey());
    }

    void searchFindsAndStartsALesson() {
        startWith(BrowserState::Lessons);
        type("zzzz");
        QVERIFY(named("noResults")->property("visible").toBool());
        press(Qt::Key_Return);
        press(Qt::Key_Escape);  // clears the search first
        QVERIFY(isOpen("lessonBrowser") && !m_lessons->active());
        press(Qt::Key_Down);  // typing continues the search from the grid
        type("mvcc");
        press(Qt::Key_Return);
        QCOMPARE(m_lessons->name(), "revisions");
        QVERIFY(!isOpen("lessonBrowser"));
    }

    void progressIsShownAndResumed() {
        settings()->setValue("lessons/at/why-agree", QByteArray(R"({"done": true})"));
        settings()->setValue("lessons/at/partition", QByteArray(R"({"step": 4})"));
        BrowserState(BrowserState::Stage, settings()).markCompleted("schedule/figure-8");
        startWith(BrowserState::Lessons);
        named("guidedLists")->setProperty("completedExercises", QStringList{"restore"});
        const QStringList done =
            named("guidedLists")->property("progress").value<QObject*>()->property("doneKeys").toStringList();
        for (const char* key : {"lesson/why-agree", "lesson/figure-8-broken", "exercise/restore"})
            QVERIFY2(done.contains(key), key);
        QCOMPARE(currentKey(), "lesson/partition");
        QCOMPARE(named("courseResume")->property("text").toString(), "Resume at step 3");  // after one setup step
        press(Qt::Key_Return);
        QCOMPARE(m_lessons->step(), 4);
    }

    void aStartOffersToContinue() {
        settings()->setValue("browser/lastOpened", "lesson/replication");
        settings()->setValue("lessons/at/replication", QByteArray(R"({"done": true})"));
        startWith(BrowserState::Continue);
        QVERIFY(isOpen("courseContinue"));
        QVERIFY(QMetaObject::invokeMethod(named("courseContinue"), "clicked"));
        QCOMPARE(m_lessons->name(), "leader-dies");  // the next core lesson
        QVERIFY(!isOpen("courseContinue"));
        QCOMPARE(settings()->value("browser/lastOpened").toString(), "lesson/leader-dies");
    }

    void everyEndingLeadsToTheNextItem() {
        const CourseCatalog catalog;
        const QStringList keys = catalog.keys();
        for (qsizetype i = 1; i < keys.size(); ++i)
            QVERIFY2(catalog.keysAfter(keys[i - 1]).contains(keys[i]), qPrintable(keys[i]));
        QVERIFY(catalog.keysAfter(keys.last()).isEmpty() && catalog.keysAfter("lesson/mine").isEmpty());
    }

    void anInvalidLessonFileIsExplained() {
        startWith(BrowserState::Lessons);
        QFile file(m_folder->filePath("mine.yaml"));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write("title: [\n") > 0 && file.flush());
        QVERIFY(QMetaObject::invokeMethod(named("browserFooter"), "openLessonFile", Q_ARG(QString, file.fileName())));
        QVERIFY(isOpen("lessonFileProblems") && isOpen("lessonBrowser") && !m_lessons->active());
        press(Qt::Key_Escape);
        QTRY_VERIFY(named("lessonBrowser")->property("activeFocus").toBool());
        type("tls");
        QCOMPARE(currentKey(), "lesson/https");
    }

    void paletteFindsTopics() {
        startWith(BrowserState::Stage);
        const auto run = [this](const char* query) {
            QTest::keyClick(window(), Qt::Key_K, Qt::ControlModifier);
            QTRY_VERIFY(isOpen("palette"));
            named("commandSearch")->setProperty("text", QString::fromUtf8(query));
            press(Qt::Key_Return);
        };
        for (const auto& [query, name] : {std::pair{"预写日志", "write-ahead-log"},
                                          {"租约", "leases"},
                                          {"ｌｅａｄｅｒ－ｄｉｅｓ", "leader-dies"}}) {
            run(query);
            QCOMPARE(m_lessons->name(), name);
            m_lessons->leave();
        }
        run("disruptive server");
        QCOMPARE(std::get<ScheduleTarget>(m_requested).source, "pre-vote");
        run("WAL");  // an exact match comes first
        QCOMPARE(m_window->shown()["tab"].toString(), "wal");
        run("谜题 6");
        QCOMPARE(std::get<ExerciseTarget>(m_requested).source, "make-a-tie");
        run("ｃｏｕｒｓｅ");
        QVERIFY(isOpen("lessonBrowser"));
    }

private:
    std::unique_ptr<QSettings> settings() const {
        return std::make_unique<QSettings>(m_folder->filePath("settings.ini"), QSettings::IniFormat);
    }
    // Opens the window without a cluster, as the application does behind a start screen.
    void startWith(BrowserState::StartScreen screen) {
        open(settings(), false);
        connect(m_opener.get(), &ClusterOpener::requested, this, [this](const OpenTarget& target) {
            m_requested = target;
            if (const auto* lesson = std::get_if<LessonTarget>(&target)) m_lessons->open(lesson->source, lesson->step);
        });
        m_state = std::make_unique<BrowserState>(screen, settings());
        window()->setProperty("browserState", QVariant::fromValue(m_state.get()));
    }
    void press(Qt::Key key) { QTest::keyClick(window(), key); }
    void type(const char* text) {
        for (const char letter : std::string_view(text)) QTest::keyClick(window(), letter);
    }
    bool isOpen(const char* name) const { return named(name) && named(name)->property("visible").toBool(); }
    QString firstMenuEntry() const {
        if (named("mainMenu") == nullptr) createLazyParts(*window());
        for (int i = 0;; ++i) {
            QQuickItem* entry = nullptr;
            QMetaObject::invokeMethod(named("mainMenu"), "itemAt", Q_RETURN_ARG(QQuickItem*, entry), Q_ARG(int, i));
            if (entry == nullptr) return {};
            if (entry->property("offered").toBool()) return entry->property("text").toString();
        }
    }
    QString currentKey() const { return named("courseGrid")->property("currentKey").toString(); }

    OpenTarget m_requested;
    std::optional<QTemporaryDir> m_folder;
    std::unique_ptr<BrowserState> m_state;
};

}  // namespace raftarium::gui

using raftarium::gui::TestBrowser;
RAFTARIUM_TEST_CLASS(TestBrowser)
#include "test_browser.moc"

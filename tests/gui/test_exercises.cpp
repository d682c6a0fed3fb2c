// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests take a student through an exercise on real nodes, and a teacher through a folder of submissions, in the
// real window.
#include "cluster/common/base/clock.h"
#include "cluster/teaching/exercise/attempt.h"
#include "gui/app/content/exercise_host.h"
#include "gui/app/content/lesson_cluster.h"
#include "gui/app/opening/opening.h"
#include "gui/app/window/window.h"
#include "tests/gui/scene.h"
#include "tests/runner/test_class.h"
#include "tests/teaching/exercise/released_recordings.h"

#include <QDir>
#include <QScopeGuard>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

#include <thread>

namespace raftarium::gui::exercise_test {

constexpr const char* kExercise = R"yaml(title: Two writes
task: Write x and y.
hints: ["Run `etcdctl put x 1`.", "Now y."]
cluster: {nodes: 1, pace: etcd}
prepare: [{do: [put prepared 1], wait: calm}]
goals:
  - {say: x is written., when: "logs_with('put x = 1') == 1", points: 2}
  - {say: y is written., when: "logs_with('put y = 1') == 1"}
never: [{say: z was written., when: "logs_with('put z = 1') == 1"}]
)yaml";

// This is the part of Application that exercises need.
struct App {
    static observe::TimeNs now() { return base::SystemClock().monotonicNow(); }
    static OpenRequest home() {
        OpenRequest request;
        request.name = "home";
        request.create.nodes = 1;
        request.firstWrites = false;
        return request;
    }
    explicit App(const QString& settings) : host(content, std::make_unique<QSettings>(settings, QSettings::IniFormat)) {
        window.window()->setProperty("exercises", QVariant::fromValue(&runner));
        window.window()->setProperty("grades", QVariant::fromValue(&book));
    }
    ~App() {
        content.visit().link.close();
        runner.shutDown();
    }
    QObject* named(const char* name) const { return window.window()->findChild<QObject*>(QLatin1String(name)); }
    bool shows(const char* name) const { return named(name) != nullptr && named(name)->property("visible").toBool(); }
    bool isHome() const {
        return content.mode() == WindowContent::FreePlay && freeSession.phase() == Session::Live &&
               freeSession.clusterName() == u"home";
    }
    bool isWorking() const { return runner.state() == ExerciseRunner::Working && session.controllable(); }

    Session freeSession{now};
    WindowContent content{freeSession, now, home()};
    Session& session = content.visit().session;
    ClusterOpener opener;
    LessonPlayer lessons{session, now};
    LessonCluster lessonCluster{lessons, content};
    ClusterVisit visit;
    ExerciseHost host;
    Opening opening{{opener, content, visit, lessons, host}, home(), nullptr};
    MainWindow window{content, &opener, QSize(1280, 720)};
    ExerciseRunner& runner = host.runner();
    GradeBook& book = host.grades();
};

class TestExercises : public QObject {
    Q_OBJECT

private slots:
    void init();
    void cleanup();
    void aStudentSolvesAndSubmits();
    void aBrokenRuleEndsTheAttempt();
    void anAttemptFromATerminalIsFollowed();
    void aClassIsGradedAndExported();
    void aGoalIsReplayed();
    void gradingCanFailOrBeCanceled();
    void cancelingReturnsToTheBrowser();

private:
    static void keepWarning(QtMsgType, const QMessageLogContext&, const QString& text) {
        if (text.contains(QLatin1String(".qml"))) s_warnings.append(text);
    }
    QString path(const QString& name) const { return m_folder->filePath(name); }
    exercise::Grade gradeOf(const QString& file) const {
        const auto assigned = exercise::findExercise(path("writes.yaml").toStdString());
        return exercise::gradeRecording({file.toStdString(), {}}, {&*assigned, {}, false});
    }
    bool writeClass() const;

    inline static QStringList s_warnings;
    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<App> m_app;
};

void TestExercises::init() {
    m_folder = std::make_unique<QTemporaryDir>();
    for (const char* name : {"XDG_DATA_HOME", "XDG_RUNTIME_DIR", "HOME"}) qputenv(name, m_folder->path().toUtf8());
    QVERIFY(exercise::fixtures::save(path("writes.yaml").toStdString(), kExercise));
    s_warnings.clear();
    qInstallMessageHandler(keepWarning);
    m_app = std::make_unique<App>(path("settings.ini"));
    QVERIFY(QTest::qWaitForWindowExposed(m_app->window.window()));
}

void TestExercises::cleanup() {
    m_app.reset();
    qInstallMessageHandler(nullptr);
    QVERIFY2(s_warnings.isEmpty(), qPrintable(s_warnings.join(u'\n')));
}

void TestExercises::aStudentSolvesAndSubmits() {
    ExerciseRunner& runner = m_app->runner;
    FileSaver& saver = *runner.submission();
    runner.open(path("writes.yaml"));
    QVERIFY(runner.needsName() && !runner.active());
    runner.setStudent(" Ada ");
    QTRY_VERIFY_WITH_TIMEOUT(m_app->isWorking(), kWithinMs);
    QVERIFY(m_app->shows("taskPanel"));
    QVERIFY(runner.task()->connection().contains("RAFTARIUM_CLUSTER=" + m_app->session.clusterName()));
    QVERIFY(runner.task()->hints().isEmpty());
    QMetaObject::invokeMethod(m_app->named("exerciseHint"), "clicked");
    QCOMPARE(runner.task()->hints(), QStringList{"Run `etcdctl put x 1`."});

    m_app->session.actions()->put("x", "1");
    QTRY_COMPARE_WITH_TIMEOUT(runner.task()->points(), 2, kWithinMs);
    saver.save(path("missing/ada.raftrace"), false);
    QTRY_VERIFY(!saver.error().isEmpty());
    QVERIFY(runner.unsaved());
    const QString file = path("ada.raftrace");
    saver.save(file, false);
    QTRY_VERIFY_WITH_TIMEOUT(saver.saved(), kWithinMs);
    QVERIFY(!runner.unsaved());
    QCOMPARE(gradeOf(file).points(), 2);

    m_app->session.actions()->put("y", "1");
    QTRY_COMPARE_WITH_TIMEOUT(runner.state(), ExerciseRunner::Passed, kWithinMs);
    QVERIFY(runner.unsaved() && m_app->shows("exerciseResult"));
    QVERIFY(!m_app->window.window()->close());  // the saved submission lacks the new points
    QVERIFY(m_app->shows("lossDialog"));
    QMetaObject::invokeMethod(m_app->named("lossDialog"), "close");
    saver.save(file, false);
    QTRY_VERIFY(m_app->shows("replaceFile"));
    QCOMPARE(gradeOf(file).points(), 2);
    QMetaObject::invokeMethod(m_app->named("replaceFile"), "accept");
    QTRY_VERIFY_WITH_TIMEOUT(saver.saved(), kWithinMs);
    QVERIFY(gradeOf(file).passed());
    QCOMPARE(gradeOf(file).seal.student, "Ada");
    QCOMPARE(m_app->session.actions()->cluster()->status().nodes.at(0).process, observe::ProcessState::running);

    QMetaObject::invokeMethod(m_app->named("exerciseLeave"), "clicked");
    QTRY_VERIFY_WITH_TIMEOUT(m_app->isHome(), kWithinMs);
    QTRY_COMPARE_WITH_TIMEOUT(control::listClusters()->size(), std::size_t{1}, kWithinMs);
    const ExerciseRunner nextRun(std::make_unique<QSettings>(path("settings.ini"), QSettings::IniFormat));
    QCOMPARE(nextRun.student(), "Ada");
    QCOMPARE(nextRun.completed(), QStringList{"writes"});
}

void TestExercises::aBrokenRuleEndsTheAttempt() {
    ExerciseRunner& runner = m_app->runner;
    runner.setStudent("Ada");
    runner.open(path("writes.yaml"));
    QTRY_VERIFY_WITH_TIMEOUT(m_app->isWorking(), kWithinMs);
    m_app->session.actions()->put("z", "1");
    QTRY_COMPARE_WITH_TIMEOUT(runner.state(), ExerciseRunner::Violated, kWithinMs);
    QCOMPARE(runner.task()->violation(), "z was written.");
    QVERIFY(runner.completed().isEmpty());

    runner.startOver();
    QTRY_VERIFY_WITH_TIMEOUT(m_app->isWorking(), kWithinMs);
    m_app->session.actions()->put("x", "1");
    QTRY_COMPARE_WITH_TIMEOUT(runner.task()->points(), 2, kWithinMs);
    QMetaObject::invokeMethod(m_app->named("exerciseLeave"), "clicked");
    QVERIFY(runner.active() && m_app->shows("exerciseConfirmation"));

    // Quitting keeps the unsaved attempt, and the next run says where it is.
    m_app.reset();
    ExerciseRunner nextRun(std::make_unique<QSettings>(path("settings.ini"), QSettings::IniFormat));
    QSignalSpy found(&nextRun, &ExerciseRunner::unsavedAttemptFound);
    nextRun.findUnsavedAttempt();
    QVERIFY(found.wait(kWithinMs));
    QCOMPARE(gradeOf(found.front().front().toString()).points(), 2);
}

void TestExercises::anAttemptFromATerminalIsFollowed() {
    std::atomic<bool> stop = false;
    exercise::AttemptOptions options;
    options.recording = path("terminal.raftrace").toStdString();
    options.stopRequested = [&] { return stop.load(); };
    options.onStarted = [this](const control::ClusterSpec& spec, const exercise::Grader&) {
        QMetaObject::invokeMethod(&m_app->opener, "openSaved", Q_ARG(QString, QString::fromStdString(spec.name)));
    };
    const auto assigned = exercise::findExercise(path("writes.yaml").toStdString());
    std::thread terminal([&] { (void)exercise::attempt(*assigned, options); });
    const auto joinTerminal = qScopeGuard([&] {
        stop = true;
        terminal.join();
    });
    QTRY_VERIFY_WITH_TIMEOUT(m_app->isWorking(), kWithinMs);
    QVERIFY(m_app->runner.external());
    QCOMPARE(m_app->runner.task()->text(), "Write x and y.");
    QVERIFY(m_app->session.settings()->cluster() != m_app->session.clusterName());

    m_app->session.actions()->put("x", "1");
    m_app->session.actions()->put("y", "1");
    QTRY_COMPARE_WITH_TIMEOUT(m_app->session.phase(), Session::Replay, kWithinMs);
    QCOMPARE(m_app->runner.state(), ExerciseRunner::Passed);
    QTRY_VERIFY(m_app->session.view().nodes.size() == 1 && m_app->session.player()->mode() == Player::Paused);
    QCOMPARE(m_app->session.view().nodes.begin()->second.process, observe::ProcessState::running);
}

bool TestExercises::writeClass() const {
    namespace fixtures = exercise::fixtures;
    const std::string folder = path("class").toStdString(), original = fixtures::pathOf("restore");
    auto renamed = *exercise::readSeal({original, {}});
    renamed.student = "=1+1\n<b>Eve</b>";
    return QDir().mkpath(path("class")) && fixtures::save(folder + "/a.raftrace", fixtures::load(original)) &&
           fixtures::reseal("restore", folder + "/b.raftrace", renamed) &&
           fixtures::save(folder + "/c.raftrace", fixtures::load(fixtures::pathOf("split-vote"))) &&
           fixtures::save(folder + "/d.raftrace", "junk") && fixtures::save(folder + "/notes.txt", "junk");
}

void TestExercises::aClassIsGradedAndExported() {
    GradeBook& book = m_app->book;
    const GradeTable& table = *book.table();
    QVERIFY(writeClass());
    book.grade(path("class"), {});
    QTRY_COMPARE_WITH_TIMEOUT(book.state(), GradeBook::Graded, kWithinMs);
    QVERIFY(m_app->shows("gradeBook") && table.summary().mixed);
    QCOMPARE(table.summary().passed, 2);
    QCOMPARE(table.summary().incomplete, 1);

    book.grade(path("class"), "restore");
    QTRY_COMPARE_WITH_TIMEOUT(book.state(), GradeBook::Graded, kWithinMs);
    const ClassSummary expected{
        .submissions = 4, .passed = 2, .rejected = 2, .copies = 2, .averagePercent = 50, .goalsMax = 3};
    QVERIFY(table.summary() == expected);
    book.table()->sortBy(GradeTable::CopyOf);
    QCOMPARE(table.sortedRows().front().student, "=1+1 <b>Eve</b>");
    QCOMPARE(table.sortedRows().front().copyOf, "a.raftrace");
    book.table()->sortBy(GradeTable::Points);
    QVERIFY(table.sortedRows().front().result.contains("split-vote"));
    book.table()->sortBy(GradeTable::Points);
    QCOMPARE(table.sortedRows().front().points, 4);
    QCOMPARE(table.sortedRows().back().file, "notes.txt");

    book.csv()->save(path("class/a.raftrace"), true);
    QTRY_VERIFY(!book.csv()->error().isEmpty());
    book.csv()->save(path("grades.csv"), false);
    QTRY_VERIFY(book.csv()->saved());
    QVERIFY(exercise::fixtures::load(path("grades.csv").toStdString()).find("\"'=1+1") != std::string::npos);
}

void TestExercises::aGoalIsReplayed() {
    GradeBook& book = m_app->book;
    const Player& player = *m_app->session.player();
    QVERIFY(writeClass());
    book.grade(path("class"), {});
    QTRY_COMPARE_WITH_TIMEOUT(book.state(), GradeBook::Graded, kWithinMs);
    const auto goals = book.table()->grades()->at(0).goals;
    QVERIFY(goals.at(0).reachedNs < goals.at(1).reachedNs);
    for (const int goal : {0, 1}) {
        book.replay(0, goal);
        QTRY_VERIFY(player.atNs() == goals.at(std::size_t(goal)).reachedNs && player.mode() == Player::Paused);
        QVERIFY(m_app->shows("submissionPanel") && !m_app->shows("gradeBook"));
        QCOMPARE(book.replayedGoal(), goal);
    }
    book.showTable();
    QVERIFY(m_app->shows("gradeBook"));
    QCOMPARE(book.table()->rows()->count(), 5);

    QVERIFY(QFile::remove(path("class/b.raftrace")));
    book.replay(1, 0);
    QTRY_VERIFY(!book.error().isEmpty());
    book.close();
    QTRY_VERIFY_WITH_TIMEOUT(m_app->isHome(), kWithinMs);
}

void TestExercises::gradingCanFailOrBeCanceled() {
    GradeBook& book = m_app->book;
    book.grade(path("missing"), {});
    QVERIFY(book.error().contains(path("missing")));
    QVERIFY(QDir().mkpath(path("empty")));
    book.grade(path("empty"), "no-such-exercise");
    QVERIFY(book.error().contains("no-such-exercise"));
    QVERIFY(writeClass());
    book.grade(path("class"), {});
    book.cancel();
    QCOMPARE(book.state(), GradeBook::Canceled);
    book.grade(path("empty"), {});
    QTRY_COMPARE(book.state(), GradeBook::NoSubmissions);
    QCOMPARE(book.table()->rows()->count(), 0);
}

void TestExercises::cancelingReturnsToTheBrowser() {
    QObject* const lists = m_app->named("guidedLists");
    QVERIFY(QMetaObject::invokeMethod(lists, "run", Q_ARG(QString, "lessons")));
    QVERIFY(QMetaObject::invokeMethod(m_app->named("lessonBrowser"), "openAt", Q_ARG(QString, "exercise/split-vote")));
    const auto browserHasFocus = [this] { return m_app->named("lessonBrowser")->property("activeFocus").toBool(); };
    const auto press = [this](Qt::Key key) { QTest::keyClick(m_app->window.window(), key); };
    const auto cancelUntilBack = [&](int dialogs) {
        QTRY_VERIFY(!browserHasFocus());
        for (; dialogs > 0; --dialogs) {
            QCoreApplication::processEvents();
            press(Qt::Key_Escape);
        }
        QTRY_VERIFY(browserHasFocus());
    };
    QVERIFY(QMetaObject::invokeMethod(m_app->named("lessonBrowser"), "exerciseFileRequested"));
    cancelUntilBack(1);
    QVERIFY(QMetaObject::invokeMethod(m_app->named("lessonBrowser"), "submissionsRequested"));
    cancelUntilBack(2);  // the file dialog and the empty grade book
    press(Qt::Key_Return);
    QVERIFY(m_app->runner.needsName());
    cancelUntilBack(1);
    QVERIFY(!m_app->runner.needsName());

    m_app->runner.setStudent("Ada");
    m_app->runner.open(path("writes.yaml"));
    QVERIFY(!m_app->shows("lessonBrowser"));
    QTRY_VERIFY_WITH_TIMEOUT(m_app->isWorking(), kWithinMs);
}

}  // namespace raftarium::gui::exercise_test

using raftarium::gui::exercise_test::TestExercises;
RAFTARIUM_TEST_CLASS(TestExercises)
#include "test_exercises.moc"

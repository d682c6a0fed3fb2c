// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests follow attempts on real processes as the app does, both from inside and from another process.
#include "cluster/teaching/exercise/attempt.h"
#include "cluster/teaching/exercise/exercise_file.h"
#include "tests/runner/test_class.h"
#include "tests/teaching/exercise/released_recordings.h"

#include <QDeadlineTimer>
#include <QTemporaryDir>
#include <QTest>

using namespace raftarium;

class TestProgress : public QObject {
    Q_OBJECT
    using Phase = exercise::Progress::Phase;

private slots:
    void initTestCase() {
        qputenv("XDG_DATA_HOME", m_directory.path().toUtf8());
        const auto task = exercise::parseExercise(R"(
title: T
task: "{leader} leads."
cluster: {nodes: 1, pace: etcd}
goals: [{say: One., when: "value(n1, 'x') == '1'"}, {say: Two., when: "value(n1, 'x') == '2'"}]
never: [{say: Wrong., when: "value(n1, 'x') == '9'"}]
)",
                                                  "t.yaml", "t");
        QVERIFY2(task.ok(), task ? "" : task.error().text.c_str());
        m_task = *task;
    }

    void partialWorkCanBeSavedAndTheClusterOutlivesSuccess() {
        const auto reports = attemptWith([&](const exercise::Progress& progress) {
            const auto published = exercise::readProgress(progress.cluster);
            QVERIFY(published.ok() && published->phase == progress.phase && published->task == progress.task);
            if (progress.phase != Phase::working || progress.passed()) return;
            if (!progress.goals[0].reached) return put(progress, "1");
            QVERIFY(exercise::saveSubmission(*published, pathOf("half")).ok());
            put(progress, "2");
        });
        QVERIFY(!reports.empty() && reports.front().phase == Phase::preparing);
        const exercise::Progress& last = reports.back();
        QVERIFY(last.passed() && last.violation.empty() && m_ranAfterFinishing);
        QCOMPARE(last.task.en, std::string("n1 leads."));
        QVERIFY(last.seal.startNs < last.goals[0].reachedNs && last.goals[0].reachedNs < last.goals[1].reachedNs);
        QCOMPARE(gradeOf(pathOf("half")).points(), 1);
        QCOMPARE(gradeOf(last.recording).goals.at(1).reachedNs, last.goals[1].reachedNs);
        QVERIFY(exercise::readProgress(last.cluster)->passed() && control::listClusters()->empty());
    }

    void aViolationEndsTheAttempt() {
        const auto reports = attemptWith([&](const exercise::Progress& progress) {
            if (progress.phase == Phase::working) put(progress, "9");
        });
        QVERIFY(!reports.empty() && !reports.back().passed());
        QCOMPARE(reports.back().violation.en, std::string("Wrong."));
    }

    void aCrashedAttemptIsSealedLater() {
        const std::string original = exercise::fixtures::pathOf("week1-students");
        const std::string bytes = exercise::fixtures::load(original);
        exercise::Progress progress;
        progress.phase = Phase::working;
        progress.recording = pathOf("crashed");
        progress.seal = *exercise::readSeal({original, {}});
        QVERIFY(
            exercise::fixtures::save(progress.recording, bytes.substr(0, bytes.size() - 5)));  // ends inside a frame
        {
            const auto file = exercise::ProgressFile::create("crashed");
            QVERIFY(file.ok() && file->write(progress).ok());
            QVERIFY(exercise::recoverAttempts().empty());
        }
        QVERIFY(exercise::readProgress("crashed")->phase == Phase::finished);
        QCOMPARE(exercise::recoverAttempts().size(), 1U);
        const auto week1 = exercise::parseExercise(exercise::fixtures::kWeek1, "week1.yaml", "week1");
        QVERIFY(exercise::gradeRecording({progress.recording, {}}, {&*week1, {}}).passed());
        QVERIFY(exercise::recoverAttempts().empty());
        QCOMPARE(exercise::readProgress("demo").error().code, base::Errc::notFound);
    }

private:
    std::string pathOf(const char* name) const { return m_directory.filePath(name).toStdString(); }
    exercise::Grade gradeOf(const std::string& path) const {
        return exercise::gradeRecording({path, {}}, {&m_task, {}});
    }

    static void put(const exercise::Progress& progress, const char* value) {
        const auto cluster = control::joinCluster(progress.cluster);
        QVERIFY(cluster.ok() && (*cluster)->apply(control::Put{"x", value}).ok());
    }

    std::vector<exercise::Progress> attemptWith(const std::function<void(const exercise::Progress&)>& student) {
        std::vector<exercise::Progress> reports;
        exercise::AttemptOptions options;
        options.recording = pathOf("attempt");
        options.keepCluster = true;
        options.onProgress = [&](const exercise::Progress& progress) { student(reports.emplace_back(progress)); };
        options.stopRequested = [&, deadline = QDeadlineTimer(120'000)] {
            if (reports.back().phase != Phase::finished) return deadline.hasExpired();
            const auto cluster = control::joinCluster(reports.back().cluster);
            m_ranAfterFinishing = cluster && (*cluster)->status().nodes.at(0).process == observe::ProcessState::running;
            return true;
        };
        if (!exercise::attempt(m_task, options)) return {};
        return reports;
    }

    QTemporaryDir m_directory;
    exercise::Exercise m_task;
    bool m_ranAfterFinishing = false;
};

RAFTARIUM_TEST_CLASS(TestProgress)
#include "test_progress.moc"

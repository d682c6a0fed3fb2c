// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check which recordings count for which exercise, including recordings from an earlier release.
#include "cluster/teaching/exercise/grade.h"
#include "tests/runner/test_class.h"
#include "tests/teaching/exercise/released_recordings.h"

#include <QFile>
#include <QTemporaryDir>
#include <QTest>

using namespace raftarium;
using namespace raftarium::exercise;

class TestExerciseIdentity : public QObject {
    Q_OBJECT
private slots:
    void releasedRecordingsOfBuiltInExercisesAreGraded() {
        for (const std::string name : {"catch-up", "restore", "split-vote", "unsynced-write"}) {
            const Grade grade = gradeRecording({fixtures::pathOf(name), {}}, {});
            QVERIFY2(grade.rejection.empty(), grade.rejection.en.c_str());
            QCOMPARE(grade.points(), name == "restore" ? 4 : 0);
        }
    }

    void aReleasedRecordingCountsUnderAnotherFileName() {
        const Exercise teachers = edited("week1", {{"One write", "Week 1"}});
        const Grade grade = gradeRecording({fixtures::pathOf("week1-students"), {}}, {&teachers, {}});
        QVERIFY2(grade.passed(), grade.reason().en.c_str());
        QCOMPARE(grade.exercise, "week1");
    }

    void anExerciseSurvivesEdits() {
        const Edit title{"One write", "Week 1"}, goal{"revision > was", "revision >= was + 1"};
        const Edit solutions{"goals:", "solutions: [[{do: [put x 1]}]]  # new\ngoals:"}, spacing{" > ", ">"};
        QVERIFY(gradeAgainst(edited("week1 (1)", {title, solutions, spacing, {"A key", "One key"}})).passed());
        QVERIFY(gradeAgainst(edited("week1", {goal})).passed());
        QVERIFY(gradeAgainst(edited("week1-students", {title, goal})).passed());
        QVERIFY(gradeAgainst(edited("week2", {title, goal})).rejection.en.find("belongs to") != std::string::npos);
        QVERIFY(!gradeAgainst(edited("week1", {{"nodes: 1", "nodes: 3"}})).rejection.empty());
    }

    void aRenamedCopyOfABuiltInExerciseIsRecognized() {
        Seal seal = *readSeal({fixtures::pathOf("restore"), {}});
        seal.exercise = "restore (1)";
        seal.goalsDigest = builtInExercise("restore")->goalsDigest;
        QVERIFY(fixtures::reseal("restore", m_path, seal));
        QVERIFY(gradeRecording({m_path, {}}, {}).passed());
    }

    void zeroPaddingAfterTheSealIsHarmless() {
        QFile original(QString::fromStdString(fixtures::pathOf("restore"))), padded(QString::fromStdString(m_path));
        QVERIFY(original.open(QIODevice::ReadOnly) && padded.open(QIODevice::WriteOnly));
        QVERIFY(padded.write(original.readAll() + QByteArray(4096, 0)) > 0 && padded.flush());
        const Grade grade = gradeRecording({m_path, {}}, {});
        QVERIFY2(grade.passed(), grade.reason().en.c_str());
    }

    void feedbackDoesNotShowConditions() {
        const Grade grade = gradeRecording({fixtures::pathOf("split-vote"), {}}, {});
        QCOMPARE(grade.goals.front().reason.en, "This did not happen during the attempt.");
        QVERIFY(grade.reason().in("zh_CN").find("votes_are_split") == std::string::npos);
        QCOMPARE(
            grade.goals.front().diagnostics.c_str(),
            "votes_are_split = 0, vote_responses = 4, timing_actions = 0, supported_candidates(term) = 1, term = 2");
    }

private:
    using Edit = std::pair<QString, QString>;
    static Exercise edited(const std::string& name, const std::vector<Edit>& edits) {
        QString text = fixtures::kWeek1;
        for (const auto& [from, to] : edits) text.replace(from, to);
        return *parseExercise(text.toStdString(), name + ".yaml", name);
    }
    // Grades the solution as the current version would have sealed it.
    Grade gradeAgainst(const Exercise& teachers) const {
        Seal seal = *readSeal({fixtures::pathOf("week1-students"), {}});
        seal.goalsDigest = edited("week1-students", {}).goalsDigest;
        if (!fixtures::reseal("week1-students", m_path, seal)) return {};
        return gradeRecording({m_path, {}}, {&teachers, {}});
    }

    QTemporaryDir m_directory;
    const std::string m_path = m_directory.filePath("a.raftrace").toStdString();
};

RAFTARIUM_TEST_CLASS(TestExerciseIdentity)
#include "test_exercise_identity.moc"

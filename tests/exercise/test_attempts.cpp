// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This test plays the solutions and mistakes of every built-in exercise on real processes and checks their grades.
// RAFTARIUM_LONG=1 plays each one 20 times.
#include "cluster/exercise/attempt.h"
#include "cluster/exercise/exercise_file.h"
#include "tests/runner/test_class.h"

#include <QTemporaryDir>
#include <QTest>

using namespace raftarium;

class TestAttempts : public QObject {
    Q_OBJECT
private slots:
    void initTestCase() { qputenv("XDG_DATA_HOME", m_directory.path().toUtf8()); }

    void solutionsPassAndMistakesFail_data() {
        QTest::addColumn<QString>("name");
        for (const yaml::EmbeddedFile& file : exercise::embeddedFiles()) QTest::newRow(file.name) << file.name;
    }
    void solutionsPassAndMistakesFail() {
        QFETCH(QString, name);
        const auto task = exercise::builtInExercise(name.toStdString());
        QVERIFY2(task.ok(), task ? "" : task.error().text.c_str());
        QVERIFY(!task->solutions.empty() && !task->mistakes.empty());
        for (int time = qEnvironmentVariableIsSet("RAFTARIUM_LONG") ? 20 : 1; time > 0; --time) {
            for (const exercise::Steps& script : task->solutions) play(*task, script, true);
            for (const exercise::Steps& script : task->mistakes) play(*task, script, false);
        }
        QVERIFY(control::listClusters()->empty());
    }

private:
    void play(const exercise::Exercise& task, const exercise::Steps& script, bool passes) {
        exercise::AttemptOptions options;
        options.recording = m_directory.filePath("attempt.raftrace").toStdString();
        options.script = &script;
        const auto grade = exercise::attempt(task, options);
        QVERIFY2(grade.ok(), grade ? "" : grade.error().text.c_str());
        QVERIFY2(grade->rejection.empty() && grade->passed() == passes, grade->reason().en.c_str());
        QVERIFY2(exercise::gradeRecording({options.recording, {}}, {}).points() == 0, "a student cannot submit it");
    }
    QTemporaryDir m_directory;
};

RAFTARIUM_TEST_CLASS(TestAttempts)
#include "test_attempts.moc"

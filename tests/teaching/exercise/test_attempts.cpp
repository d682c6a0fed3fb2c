// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This test plays the solutions and mistakes of every built-in exercise on real processes and checks their grades.
// RAFTARIUM_EXERCISE=FILE tests only the exercise that is built from that file. RAFTARIUM_LONG=1 plays each attempt 20
// times.
#include "cluster/teaching/exercise/attempt.h"
#include "cluster/teaching/exercise/exercise_file.h"
#include "tests/runner/test_class.h"

#include <QFileInfo>
#include <QTemporaryDir>
#include <QTest>

#include <future>
#include <utility>

using namespace raftarium;

class TestAttempts : public QObject {
    Q_OBJECT
private slots:
    void initTestCase() { qputenv("XDG_DATA_HOME", m_directory.path().toUtf8()); }

    void solutionsPassAndMistakesFail_data() {
        QTest::addColumn<QString>("name");
        QStringList names;
        for (const yaml::EmbeddedFile& file : exercise::embeddedFiles()) names.append(QString::fromUtf8(file.name));
        if (qEnvironmentVariableIsSet("RAFTARIUM_EXERCISE"))
            names = QStringList(QFileInfo(qEnvironmentVariable("RAFTARIUM_EXERCISE")).baseName());
        for (const QString& name : std::as_const(names)) QTest::newRow(qPrintable(name)) << name;
    }
    void solutionsPassAndMistakesFail() {
        QFETCH(QString, name);
        const auto task = exercise::builtInExercise(name.toStdString());
        QVERIFY2(task.ok(), task ? "" : task.error().text.c_str());
        QVERIFY(!task->solutions.empty() && !task->mistakes.empty());
        for (int time = qEnvironmentVariableIsSet("RAFTARIUM_LONG") ? 20 : 1; time > 0; --time) {
            // An attempt mostly waits for its cluster, so two run at once.
            auto odd = std::async(std::launch::async, [&] { return playEverySecond(*task, 1); });
            const QStringList problems = playEverySecond(*task, 0) + odd.get();
            QVERIFY2(problems.isEmpty(), qPrintable(problems.join('\n')));
        }
        QVERIFY(control::listClusters()->empty());
    }

private:
    QStringList playEverySecond(const exercise::Exercise& task, std::size_t first) const {
        QStringList problems;
        const std::size_t solutions = task.solutions.size();
        for (std::size_t i = first; i < solutions + task.mistakes.size(); i += 2) {
            const bool passes = i < solutions;
            const std::size_t index = passes ? i : i - solutions;
            const QString label = QString(passes ? "solution-%1" : "mistake-%1").arg(index + 1);
            const std::string problem = play(task, (passes ? task.solutions : task.mistakes)[index], passes, label);
            if (!problem.empty()) problems.append(label + ": " + problem.c_str());
        }
        return problems;
    }
    // Returns what went wrong, or an empty string.
    std::string play(const exercise::Exercise& task, const exercise::Steps& script, bool passes,
                     const QString& label) const {
        exercise::AttemptOptions options;
        options.recording = m_directory.filePath(label + ".raftrace").toStdString();
        options.script = &script;
        const auto grade = exercise::attempt(task, options);
        if (!grade) return grade.error().text;
        if (!grade->rejection.empty() || grade->passed() != passes) return grade->reason().en;
        if (exercise::gradeRecording({options.recording, {}}, {}).points() != 0) return "a student can submit it";
        QFile ordinary(m_directory.filePath(label + ".txt"));
        if (!ordinary.open(QIODevice::WriteOnly) ||
            QFile::permissions(options.recording.c_str()) != ordinary.permissions())
            return "the submission does not follow the umask";
        return {};
    }
    QTemporaryDir m_directory;
};

RAFTARIUM_TEST_CLASS(TestAttempts)
#include "test_attempts.moc"

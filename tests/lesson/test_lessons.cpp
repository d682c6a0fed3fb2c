// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Each lesson to its end on real processes, every second one with wrong answers, by somebody who goes on at once; some
// also with people who talk at each step for longer than a cluster that is not held would stay as it is. Captions must
// be true as long as they stand. RAFTARIUM_LESSONS=a.yaml,b.yaml takes these files instead, and prints what they say;
// RAFTARIUM_LESSONS_TALK=MS lets people talk so long at each step of all lessons.
#include "cluster/lesson/library.h"
#include "cluster/lesson/rehearsal.h"
#include "tests/runner/test_class.h"

#include <QTemporaryDir>
#include <QTest>

#include <algorithm>

using namespace raftarium;

class TestLessons : public QObject {
    Q_OBJECT
private slots:
    void initTestCase() {
        QVERIFY(m_directory.isValid());
        qputenv("XDG_DATA_HOME", m_directory.path().toUtf8());
        qputenv("XDG_RUNTIME_DIR", m_directory.path().toUtf8());
    }

    void reachesItsEnd_data() {
        QTest::addColumn<QString>("name");
        for (const QString& file : qEnvironmentVariable("RAFTARIUM_LESSONS").split(',', Qt::SkipEmptyParts))
            QTest::newRow(qPrintable(file)) << file;
        if (qEnvironmentVariableIsSet("RAFTARIUM_LESSONS")) return;
        const auto all = lesson::allLessons();
        QVERIFY2(all.ok(), all ? "" : all.error().text.c_str());
        for (const lesson::Lesson& one : *all) QTest::newRow(one.name.c_str()) << QString::fromStdString(one.name);
    }
    void reachesItsEnd() {
        QFETCH(QString, name);
        const auto found = lesson::findLesson(name.toStdString());
        QVERIFY2(found.ok(), found ? "" : found.error().text.c_str());
        lesson::RehearsalOptions options;
        if (qEnvironmentVariableIsSet("RAFTARIUM_LESSONS")) {
            options.onDeed = [](const std::string& line) { qInfo("    $ %s", line.c_str()); };
            options.onTold = [](const lesson::Run& run) { qInfo("%zu %s", run.step() + 1, run.text().en.c_str()); };
        }
        options.nodeProgram = qEnvironmentVariable("RAFTARIUM_BIN").toStdString() + "/raftarium-node";
        options.wrongAnswers = found->number % 2 == 0;
        options.talksForMs = qEnvironmentVariableIntValue("RAFTARIUM_LESSONS_TALK");
        if (options.talksForMs == 0 && (name == "opener" || name == "split-vote")) {
            options.pace = {50, 500, 0};
            options.talksForMs = 1100;
        }
        const auto marks = lesson::rehearse(*found, options);
        QVERIFY2(marks.ok(), marks ? "" : marks.error().text.c_str());
        QCOMPARE(marks->size(), found->questions());
        QVERIFY(std::all_of(marks->begin(), marks->end(),
                            [](const lesson::Mark& mark) { return mark.chosen && mark.actual; }));
    }

private:
    QTemporaryDir m_directory;
};

RAFTARIUM_TEST_CLASS(TestLessons)
#include "test_lessons.moc"

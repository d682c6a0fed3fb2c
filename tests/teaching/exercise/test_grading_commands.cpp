// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests use raftariumctl as a student and as a teacher would, with intact, modified and mismatched recordings.
#include "cluster/observe/trace/trace_format.h"
#include "cluster/observe/trace/trace_records.h"
#include "cluster/teaching/exercise/exercise_file.h"
#include "cluster/teaching/exercise/grade.h"
#include "tests/runner/test_class.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>
#include <QXmlStreamReader>

using namespace raftarium;

class TestGradingCommands : public QObject {
    Q_OBJECT
private slots:
    void initTestCase() {
        qputenv("XDG_DATA_HOME", m_directory.path().toUtf8());
        QVERIFY(QDir::setCurrent(m_directory.path()) && QDir().mkdir("class"));
        save(m_exercise,
             "title: Twice\ntask: Write twice.\ncluster: {nodes: 1, pace: etcd}\nprepare: [{do: [put x 0]}]\n"
             "remember: {was: revision}\nforbidden: [compact]\ngoals:\n  - {say: Once., when: revision > was}\n"
             "  - {say: Twice., when: revision > was + 1, points: 2}\n");
        runAttempt("class/a.raftrace", {{"put", "x", "1"}, {"put", "x", "2"}}, "3/3");
    }

    void givingUpKeepsReachedGoals() { runAttempt("half.raftrace", {{"put", "x", "1"}}, "1/3", "✓ Once."); }
    void aForbiddenCommandEndsTheAttempt() {
        runAttempt("forbidden.raftrace", {{"cluster", "compact"}}, "does not allow");
    }
    void anAttemptIsNotOverwritten() { QCOMPARE(ctl({"exercise", "run", m_exercise, "-o", "class/a.raftrace"}), 2); }

    // The frames get valid checksums, as they would from someone who has read the file format.
    void everyChangeOfRecordsIsNoticed() {
        std::vector<std::string> records;
        const auto file = observe::TraceRecords::open("class/a.raftrace");
        for (std::string_view record; *(*file)->next(record);) records.emplace_back(record);
        QVERIFY(passes(records));
        for (std::size_t at = 0; at < records.size(); ++at) {
            auto fewer = records, more = records, other = records;
            fewer.erase(fewer.begin() + static_cast<std::ptrdiff_t>(at));
            more.insert(more.begin() + static_cast<std::ptrdiff_t>(at), records[at]);
            other[at].back() ^= 1;
            QVERIFY2(!passes(fewer) && !passes(more) && !passes(other), QByteArray::number(qulonglong(at)));
        }
        records.back().replace(records.back().find("Ada"), 3, "Bob");
        QVERIFY(!passes(records));
    }

    void mismatchedRecordingsAreRejected() {
        auto task = *exercise::findExercise(m_exercise.toStdString());
        const auto other = *exercise::builtInExercise("restore");
        QVERIFY(rejection({&other, {}}).contains("belongs to the exercise"));
        QVERIFY(rejection({}).contains("Specify its file with --exercise"));
        QVERIFY(rejection({&task, {"Bob"}}).contains("not by \"Bob\""));
        task.fingerprint = other.fingerprint;
        QVERIFY(rejection({&task, {}}).contains("did not start from the cluster and setup"));
    }

    void anUnrelatedFileDoesNotFailASubmission() {
        QVERIFY(QDir().mkdir("one") && QFile::copy("class/a.raftrace", "one/z.txt"));
        save("one/notes.txt", "text");
        QCOMPARE(ctl({"exercise", "grade", "one", "--exercise", m_exercise}), 0);
        QCOMPARE(ctl({"exercise", "grade", "one", "--exercise", m_exercise, "--csv", "one/z.txt"}), 2);
        save("metadata.json", R"({"users":[{"email":"bob@example.com"}]})");
        QCOMPARE(ctl({"exercise", "grade", "one", "--exercise", m_exercise, "--gradescope-metadata=metadata.json",
                      "--gradescope=one.json"}),
                 1);
        QVERIFY(load("one.json").contains("bob@example.com"));
    }

    void resultsOfAClass() {
        save("class/b.raftrace", load("class/a.raftrace"));
        save("class/c.raftrace", load("class/a.raftrace").chopped(5));
        save("class/._a.raftrace", "of a Mac");
        QCOMPARE(ctl({"exercise", "grade", "class", "--exercise", m_exercise, "--gradescope=r.json", "--junit=r.xml",
                      "--csv=r.csv"}),
                 1);
        const QJsonObject json = QJsonDocument::fromJson(load("r.json")).object();
        QCOMPARE(json["score"].toInt(), 3);
        QCOMPARE(json["tests"][1]["max_score"].toInt(), 2);
        QCOMPARE(json["extra_data"]["student"].toString(), m_student);

        QXmlStreamReader xml(load("r.xml"));
        QStringList suites;
        while (!xml.atEnd())
            if (xml.readNext() == QXmlStreamReader::StartElement && xml.name() == u"testsuite")
                suites << xml.attributes().value("name").toString() + " " +
                              xml.attributes().value("failures").toString();
        QVERIFY(!xml.hasError());
        QCOMPARE(suites, (QStringList{m_student + " 0", m_student + " 0", "class/c.raftrace 2"}));

        const QStringList rows = QString::fromUtf8(load("r.csv")).split("\r\n");
        QCOMPARE(rows[2],
                 "\"'=Ada <李> & \"\"Co\"\", 1\",\"第 1 周\",3,3,\"All goals were "
                 "reached.\",\"class/b.raftrace\",\"class/a.raftrace\"");
        QVERIFY(rows[3].contains(",0,3,\"The recording has no seal"));
    }

private:
    static QString program() { return qEnvironmentVariable("RAFTARIUM_BIN") + "/raftariumctl"; }
    static int ctl(const QStringList& arguments) { return QProcess::execute(program(), arguments); }
    static void save(const QString& path, const QByteArray& bytes) {
        QFile file(path);
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size());
    }
    static QByteArray load(const QString& path) {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }
    static QString rejection(const exercise::GradeOptions& options) {
        return QString::fromStdString(exercise::gradeRecording({"class/a.raftrace", {}}, options).rejection.en);
    }
    bool passes(const std::vector<std::string>& records) const {
        std::string bytes(observe::kTraceMagic);
        for (const std::string& record : records) observe::putFrame(bytes, record);
        save("changed.raftrace", QByteArray::fromStdString(bytes));
        const auto task = exercise::findExercise(m_exercise.toStdString());
        return exercise::gradeRecording({"changed.raftrace", {}}, {&*task, {}}).passed();
    }
    void runAttempt(const QString& file, const QList<QStringList>& commands, const char* result,
                    const char* givesUpAt = nullptr) {
        QProcess run;
        run.setProcessChannelMode(QProcess::MergedChannels);
        run.start(program(), {"exercise", "run", m_exercise, "--student", m_student, "-o", file});
        QByteArray output;
        QTRY_VERIFY2_WITH_TIMEOUT((output += run.readAll()).contains("Your cluster runs"), output, 60'000);
        for (const QStringList& command : commands) QCOMPARE(ctl(command), 0);
        if (givesUpAt != nullptr) {
            QTRY_VERIFY_WITH_TIMEOUT((output += run.readAll()).contains(givesUpAt), 60'000);
            run.terminate();
        }
        QVERIFY(run.waitForFinished(60'000));
        QVERIFY2((output += run.readAll()).contains(result), output);
    }

    QTemporaryDir m_directory;
    const QString m_exercise = "第 1 周.yaml", m_student = "=Ada <李> & \"Co\", 1";
};

RAFTARIUM_TEST_CLASS(TestGradingCommands)
#include "test_grading_commands.moc"

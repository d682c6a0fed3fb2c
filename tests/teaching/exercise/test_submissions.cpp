// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests grade downloads from a course platform, with everything that students put in them.
#include "cluster/teaching/exercise/results.h"
#include "cluster/teaching/exercise/submissions.h"
#include "tests/runner/test_class.h"
#include "tests/runner/zip_writer.h"
#include "tests/teaching/exercise/released_recordings.h"

#include <QTemporaryDir>
#include <QTest>

#include <filesystem>
#include <sys/stat.h>
#include <unistd.h>
#include <utility>

using namespace raftarium;
using namespace raftarium::exercise;

class TestSubmissions : public QObject {
    Q_OBJECT
private slots:
    void initTestCase() { QVERIFY(QDir::setCurrent(m_directory.path())); }
    void init() { std::filesystem::create_directory("in"); }
    void cleanup() { std::filesystem::remove_all("in"); }

    void everyStudentFolderGetsARow() {
        add("in/a/deep/er/task.txt", m_good);
        add("in/b/task.raftrace", m_good);
        add("in/b/report.pdf", "text");
        add("in/c/report.pdf", "text");
        add("in/d/.DS_Store", "junk");
        add("in/e/task.raftrace", "");
        add("in/e/notes.txt", "text");
        add("in/f/task.rar", "Rar!\x1A\x07");
        add("in/g/report.docx", zip({{"[Content_Types].xml", "<a/>"}, {"word/document.xml", "<a/>"}}));
        expectRows({"in/a/deep/er/task.txt: All goals", "in/b/task.raftrace: All goals",
                    "in/c: This folder or archive contains no", "in/d: This folder or archive is empty",
                    "in/e/task.raftrace: This file is not", "in/f/task.rar: Only zip",
                    "in/g: This folder or archive contains no"});
        QCOMPARE(grades()[1].attachments, std::vector<std::string>{"in/b/report.pdf"});
    }

    void smallZip64EntriesAreGraded() {
        add("in/a.zip", test::writeZip({{"task", m_good}}, {.zip64 = true}));
        expectRows({"in/a.zip/task: All goals"});
    }

    void namesAreUtf8OrGb18030() {
        add("in/a.zip", zip({{"\xD5\xC5\xC8\xFD", m_good}, {"José", m_good}}));
        add("in/b.zip", zip({{"\x81\x5C\\task", m_good}, {"\x95\x32\x82\x36", m_good}}));  // 乗 ends with a backslash
        add("in/c.zip", test::writeZip({{"Иван", m_good}}, {.utf8Flag = true}));
        add("in/d.zip", test::writeZip({{"Иван", m_good}}, {.fromUnix = true}));
        add("in/e", m_good);
        std::filesystem::rename("in/e", "in/e\xD5\xC5");
        expectRows({"in/a.zip/José: All goals", "in/a.zip/张三: All goals", "in/b.zip/乗/task: All goals",
                    "in/b.zip/𠀀: All goals", "in/c.zip/Иван: All goals", "in/d.zip/Иван: All goals",
                    "in/e张: All goals"});
    }

    void namesInOtherEncodingsAreEscaped() {
        add("in/a.zip", zip({{"Jos\x82", m_good}, {"b\xFF\\task", m_good}}));
        add("in/b", m_good);
        std::filesystem::rename("in/b", "in/b\xFF");
        expectRows({R"(in/a.zip/Jos\x82: All goals)", R"(in/a.zip/b\xff/task: All goals)", R"(in/b\xff: All goals)"});
        QVERIFY(copySubmission({"in"}, R"(in/a.zip/Jos\x82)", "escaped").ok());
    }

    void aWrongUtf8FlagDoesNotStopGrading() {
        const auto flagged = [this](bool zip64) {
            return test::writeZip({{"good", m_good}, {"x\xFF", m_good}, {"\xD5\xC5\xC8\xFD", m_good}},
                                  {.zip64 = zip64, .utf8Flag = true});
        };
        add("in/a.zip", flagged(false));
        add("in/b.zip", zip({{"c.zip", flagged(true)}}));
        expectRows({"in/a.zip/good: All goals", R"(in/a.zip/x\xff: All goals)", "in/a.zip/张三: All goals",
                    "in/b.zip/c.zip/good: All goals", R"(in/b.zip/c.zip/x\xff: All goals)",
                    "in/b.zip/c.zip/张三: All goals"});
        QVERIFY2(fixtures::load("in/a.zip") == flagged(false), "the student's file must not change");
    }

    void linksAndPipesDoNotStopTheWalk() {
        std::filesystem::create_directory_symlink(".", "in/a");
        std::filesystem::create_symlink("b", "in/b");
        QCOMPARE(::mkfifo("in/c", 0600), 0);
        add("in/d", m_good);
        expectRows({"in/a: Symbolic links to folders", "in/b: This file or folder cannot",
                    "in/c: This file or folder cannot", "in/d: All goals"});
    }

    void anUnreadableFolderIsReported() {
        for (const std::string student : {"a", "b", "c"}) add("in/" + student + "/task", m_good);
        // Root may read any folder, so the test gives up its privileges for a moment.
        constexpr uid_t kNobody = 65534;
        const bool isRoot = ::geteuid() == 0;
        QVERIFY(::chmod(".", 0755) == 0 && ::chmod("in/b", 0) == 0 && (!isRoot || ::seteuid(kNobody) == 0));
        expectRows({"in/a/task: All goals", "in/b: This file or folder cannot be read", "in/c/task: All goals"});
        QVERIFY((!isRoot || ::seteuid(0) == 0) && ::chmod("in/b", 0755) == 0);
    }

    void aRecordingCanBeCopiedOutOfNestedArchives() {
        add("in/all.zip", zip({{"a", "text"}, {"\xD5\xC5\xC8\xFD.zip", zip({{"task", m_good}})}}));
        QVERIFY(copySubmission({"in"}, "in/all.zip/张三.zip/task", "copy").ok());
        QVERIFY(fixtures::load("copy") == m_good);
        QCOMPARE(copySubmission({"in"}, "in/all.zip/a", "copy").error().code, base::Errc::notFound);
    }

    void gradingReportsProgressAndCanBeCanceled() {
        add("in/a", m_good);
        add("in/b.zip", zip({{"one", m_good}, {"notes.txt", "text"}, {"two", m_good}}));
        std::string reports;
        GradeOptions options;
        options.onProgress = [&](std::size_t done, std::size_t total) {
            reports += std::to_string(done) + "/" + std::to_string(total) + " ";
        };
        QCOMPARE(gradeSubmissions({"in"}, options).size(), 3U);
        QCOMPARE(std::exchange(reports, {}), std::string("0/3 1/3 2/3 3/3 "));
        options.stopRequested = [&] { return !reports.empty(); };
        QVERIFY(gradeSubmissions({"in"}, options).empty());
        QCOMPARE(reports, std::string("0/3 "));
    }

    void aZipOfTheWholeClass() {
        add("in/all.zip", zip({{"\xD5\xC5\xC8\xFD\\task.raftrace", m_good},  // 张三 in GBK, with a Windows separator
                               {"a.zip", zip({{"task", m_good}, {"__MACOSX/._task", "junk"}, {"notes.txt", "text"}})},
                               {"b/", ""},
                               {"c.pdf", "text"},
                               {"d.zip", zip({})}}));
        expectRows({"in/all.zip/a.zip/task: All goals", "in/all.zip/b: This folder or archive is empty",
                    "in/all.zip/c.pdf: This file is not", "in/all.zip/d.zip: This folder or archive is empty",
                    "in/all.zip/张三/task.raftrace: All goals"});
        QVERIFY(grades()[2].skipped && !grades()[1].skipped);
    }

    void badZipsGetAReason() {
        const std::string good = zip({{"task", m_good}});
        std::string nested = good;
        for (int depth = 0; depth < 4; ++depth) nested = zip({{"z", nested}});
        add("in/a.zip", good.substr(0, good.size() - 30));
        add("in/b.zip", patched(good, 6, 8, 1));       // the flag for encryption
        add("in/c.zip", patched(good, 8, 10, 6));      // the compression method becomes LZMA
        add("in/d.zip", patched(good, 14, 16, 1));     // the checksum
        add("in/e.zip", patched(good, 25, 27, 0x70));  // the uncompressed size
        add("in/f.zip", nested);
        add("in/g.zip", good);
        expectRows({"in/a.zip: The zip archive is damaged", "in/b.zip/task: The zip archive is encrypted",
                    "in/c.zip/task: The zip archive uses an unsupported", "in/d.zip/task: The zip archive is damaged",
                    "in/e.zip/task: The zip archive exceeds a limit (512 MiB",
                    "in/f.zip/z/z/z/z: The zip archive exceeds a limit (4 nested", "in/g.zip/task: All goals"});
    }

    void aCopyIsFoundUnderAnyName() {
        Seal seal = *readSeal({fixtures::pathOf("week1-students"), {}});
        seal.student = "＝Bob";
        add("in/a", m_good);
        QVERIFY(fixtures::reseal("week1-students", "in/b", seal));
        add("in/c", fixtures::load(fixtures::pathOf("restore")));
        const std::vector<Grade> rows = grades();
        QVERIFY(rows[1].passed() && rows[2].copyOf.empty());
        QCOMPARE(rows[0].copyOf, "in/b");
        QCOMPARE(rows[1].copyOf, "in/a");
        QVERIFY(resultsCsv(rows, "en").find("\"'＝Bob\"") != std::string::npos);
    }

    void gradescopeAcceptsOnlyTheSubmitter() {
        add("in/a", m_good);
        const auto passesFor = [&](const std::string& users) {
            add("metadata.json", R"({"users":)" + users + "}");
            return gradeSubmissions({"in"}, {&m_exercise, *readGradescopeSubmitters("metadata.json")})[0].passed();
        };
        QVERIFY(passesFor(R"([{"email":"a@example.com"},{"email":"b@example.com","sid":"1001"}])"));
        QVERIFY(!passesFor(R"([{"email":"a@example.com","sid":null,"name":"1001"}])"));
        for (const char* text : {"", "[1]", R"({"users":[{"email":""},1]})"}) {
            add("metadata.json", text);
            QVERIFY(!readGradescopeSubmitters("metadata.json"));
        }
    }

private:
    static void add(const std::string& path, const std::string& bytes) {
        std::filesystem::create_directories(std::filesystem::absolute(path).parent_path());
        QVERIFY(fixtures::save(path, bytes));
    }
    static std::string zip(const std::vector<std::pair<std::string, std::string>>& entries) {
        return test::writeZip(entries);
    }
    // Flips bits in the local header and the central directory of an archive with one entry.
    static std::string patched(std::string archive, std::size_t localOffset, std::size_t centralOffset, char bits) {
        for (const std::size_t at : {localOffset, archive.rfind("PK\x01\x02") + centralOffset})
            archive[at] = static_cast<char>(archive[at] ^ bits);
        return archive;
    }
    std::vector<Grade> grades() const { return gradeSubmissions({"in"}, {&m_exercise, {}}); }
    void expectRows(const QStringList& beginnings) const {
        QStringList rows;
        for (const Grade& grade : grades()) {
            const QString row = QString::fromStdString(grade.file + ": " + grade.reason().en);
            const QString expected = beginnings.value(rows.size(), "?");
            rows << (row.startsWith(expected) ? expected : row);
        }
        QCOMPARE(rows, beginnings);
    }

    QTemporaryDir m_directory;
    const Exercise m_exercise = *parseExercise(fixtures::kWeek1, "week1.yaml", "week1");
    const std::string m_good = fixtures::load(fixtures::pathOf("week1-students"));
};

RAFTARIUM_TEST_CLASS(TestSubmissions)
#include "test_submissions.moc"

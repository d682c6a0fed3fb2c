// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests cover cluster/common/os.
#include "cluster/common/os/atomic_write.h"
#include "cluster/common/os/process_stat.h"
#include "cluster/common/os/rename_all.h"
#include "tests/runner/test_class.h"

#include <QTemporaryDir>
#include <QTest>

#include <csignal>
#include <filesystem>
#include <fstream>
#include <optional>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

namespace raftarium::os {

class TestOs : public QObject {
    Q_OBJECT

    std::optional<QTemporaryDir> m_folder;

    std::string path(const std::string& name) const { return m_folder->path().toStdString() + "/" + name; }
    std::string firstLineOf(const std::string& name) const {
        std::ifstream file(path(name));
        std::string line;
        std::getline(file, line);
        return line;
    }

private slots:
    void init() { m_folder.emplace(); }

    void twoWritersDoNotShareAFile() {
        for (const std::string& name : {std::string("out"), std::string(255, 'n')}) {
            QVERIFY(writeAtomically(path(name), [&](const std::string& partial) {
                std::ofstream(partial) << "first";
                return writeTextAtomically(path(name), "second");
            }));
            QCOMPARE(firstLineOf(name), "first");
        }
    }

    void renamesAreUndoneWhereverOneFails() {
        for (const char* name : {"a", "a.new", "b", "b.new"}) QVERIFY(writeTextAtomically(path(name), name));
        const std::vector<Rename> renames{{path("a"), path("a.old")},
                                          {path("a.new"), path("a")},
                                          {path("b"), path("b.old")},
                                          {path("b.new"), path("b")}};
        for (std::size_t failing = 0; failing <= renames.size(); ++failing) {
            std::vector<Rename> broken = renames;
            if (failing < broken.size()) broken[failing].to = path("no/such/folder");
            QVERIFY(!renameAll(broken, [] { return base::Error{base::Errc::noSpace, "full"}; }));
            for (const char* name : {"a", "a.new", "b", "b.new"}) QCOMPARE(firstLineOf(name), name);
        }
        QVERIFY(renameAll(renames, [] { return base::Status(); }));
        QCOMPARE(firstLineOf("a") + firstLineOf("b") + firstLineOf("b.old"), "a.newb.newb");
    }

    void aFailedWriteLeavesNoFile() {
        const auto failHalfway = [&](const std::string& partial) -> base::Status {
            std::ofstream(partial) << "half";
            return base::Error{std::filesystem::exists(path("out")) ? base::Errc::exists : base::Errc::aborted, {}};
        };
        QCOMPARE(writeAtomically(path("out"), failHalfway).error().code, base::Errc::aborted);
        QVERIFY(std::filesystem::is_empty(path("")));
    }

    void ctrlCLeavesNoFile() {
        const pid_t child = ::fork();
        QVERIFY(child >= 0);
        if (child == 0) {
            std::signal(SIGINT, SIG_DFL);  // Qt Test has a handler
            deletePartialFileOnSignals();
            (void)writeAtomically(path("out"), [](const std::string& partial) {
                if ((std::ofstream(partial) << "half").flush()) std::raise(SIGINT);
                return base::Status();
            });
            ::_exit(0);
        }
        int result = 0;
        QCOMPARE(::waitpid(child, &result, 0), child);
        QVERIFY(WIFSIGNALED(result) && WTERMSIG(result) == SIGINT);
        QVERIFY(std::filesystem::is_empty(path("")));
    }

    void aSymbolicLinkIsFollowed() {
        QVERIFY(writeTextAtomically(path("out"), "old").ok());
        std::filesystem::create_symlink(path("out"), path("link"));
        QVERIFY(writeTextAtomically(path("link"), "new").ok());
        QCOMPARE(firstLineOf("out"), std::string("new"));
    }

    void onlyAPrivateFileDropsTheOldPermissions() {
        using std::filesystem::perms;
        const perms own = perms::owner_read | perms::owner_write;
        QVERIFY(writeTextAtomically(path("out"), "old").ok());
        std::filesystem::permissions(path("out"), own | perms::others_read);
        QVERIFY(writeTextAtomically(path("out"), "public").ok());
        QVERIFY(std::filesystem::status(path("out")).permissions() == (own | perms::others_read));
        QVERIFY(writeTextAtomically(path("out"), "secret", {.durable = true, .isPrivate = true}).ok());
        QVERIFY(std::filesystem::status(path("out")).permissions() == own);
        QCOMPARE(firstLineOf("out"), std::string("secret"));
    }

    void aDurableWriteNeedsARegularFile() {
        QCOMPARE(::mkfifo(path("pipe").c_str(), 0600), 0);
        int writes = 0;
        const auto count = [&writes](const std::string&) {
            ++writes;
            return base::Status();
        };
        QVERIFY(writeAtomically(path("pipe"), count).ok());
        QVERIFY(!writeAtomically(path("pipe"), count, {.durable = true}).ok());
        QCOMPARE(writes, 1);
        QVERIFY(std::filesystem::is_fifo(path("pipe")));
    }

    void aProcessNameMayLookLikeFields() {
        const auto process =
            parseProcessStat("1 (a) R (b) T 4 5 6 7 8 9 10 11 12 13 14 15 16 17 -18 19 20 21 22 23 24 25\n");
        QVERIFY(process.has_value());
        QCOMPARE(process->state, 'T');
        QVERIFY(process->userTicks == 14 && process->systemTicks == 15 && process->startTicks == 22);
        QVERIFY(process->virtualBytes == 23 && process->residentPages == 24);
        QVERIFY(!parseProcessStat("1 (a) R 4 5") && !parseProcessStat("") && !readProcessStat(-1));
        QVERIFY(readProcessStat(::getpid()).has_value() && readOwnProcessStat().has_value());
    }
};

}  // namespace raftarium::os

using raftarium::os::TestOs;
RAFTARIUM_TEST_CLASS(TestOs)
#include "test_os.moc"

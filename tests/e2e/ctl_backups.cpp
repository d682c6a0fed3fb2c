// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests read files that etcd 3.6 and 3.7 wrote, plain and compressed. Each member in the test data was killed
// after: put a 1, put a 2, put gone x, del gone, put leased v (with a lease), compact 3, snapshot save, put a 3, put
// last w. keys.txt is etcdctl's list of all keys at that moment.
#include "cluster/inspect/database/backup_file.h"
#include "cluster/inspect/database/member_files.h"
#include "cluster/inspect/outcomes/offline_store.h"
#include "cluster/inspect/postmortem/postmortem.h"
#include "tests/e2e/node_cluster.h"
#include "tests/runner/paths.h"
#include "tests/runner/test_class.h"
#include "tests/runner/zip_writer.h"

#include <QTest>

namespace raftarium::e2e {

class TestCtlBackups : public QObject {
    Q_OBJECT

    static Output ctl(const QStringList& arguments) { return runProgram("raftariumctl", arguments); }
    static QByteArray zip(const std::vector<std::pair<std::string, std::string>>& entries) {
        return QByteArray::fromStdString(test::writeZip(entries));
    }
    QString save(const QString& name, const QByteArray& content) const {
        writeFile(m_folder.filePath(name), content);
        return m_folder.filePath(name);
    }
    QString snapshot() const { return m_folder.filePath("3.6.14/snapshot.db"); }

    const QString m_archive = test::sourcePath("tests/e2e/testdata/written_by_etcd.tar.gz");
    QTemporaryDir m_folder;

private slots:
    void initTestCase() { QCOMPARE(runProgram("tar", {"-xzf", m_archive, "-C", m_folder.path()}).exitCode, 0); }

    void newerDataDirectoriesAreReadWhole() {
        for (const QString release : {"3.6.14", "3.7.1"}) {
            const QString member = m_folder.filePath(release + "/m1");
            QCOMPARE(ctl({"db", "get", member, "", "--prefix"}).out, contentOf(member + "/../keys.txt"));
            const auto store = inspect::OfflineStore::load(member.toStdString());
            QVERIFY(store.ok() && (*store)->info().warnings.empty());
            QVERIFY((*store)->info().databaseRevision < 8 && (*store)->info().revision == 8);
            QCOMPARE((*store)->history("gone")->versions.size(), 2U);
            QCOMPARE((*store)->lease((*store)->history("leased")->versions.at(0).lease).value().grantedTtlSeconds,
                     86400);
            const auto report = inspect::examineCluster({member.toStdString()});
            QVERIFY(report.ok() && !report->options.empty());
            QCOMPARE(report->members.at(0).name, "m1");
            QCOMPARE(report->clusterVersion, release.left(3).toStdString() + ".0");
        }
    }

    void compressedSnapshotsGiveTheSameResults() {
        const std::string bytes = contentOf(snapshot()).toStdString();
        for (const QString& file :
             {save("a.gz", runProgram("gzip", {"-c", snapshot()}).out),
              save("a.zip", zip({{"backup/", ""}, {"state.json", "{}"}, {"backup/on-demand", bytes}}))}) {
            QCOMPARE(ctl({"snapshot", "status", file}).out, ctl({"snapshot", "status", snapshot()}).out);
            const Output read = ctl({"db", "get", file, "a"});
            QCOMPARE(read.out + read.err, "a\n2\n");
            QCOMPARE(ctl({"db", "dump", file}).exitCode, 0);
            QCOMPARE(ctl({"snapshot", "restore", file, "--data-dir", file + ".etcd"}).exitCode, 0);
            QCOMPARE(ctl({"db", "get", file + ".etcd", "a"}).out, "a\n2\n");
            QVERIFY(inspect::BackupFile::open(file.toStdString(), archive::FileUse::snapshot, bytes.size()).ok());
            QCOMPARE(inspect::BackupFile::open(file.toStdString(), archive::FileUse::snapshot, bytes.size() - 1)
                         .error()
                         .code,
                     base::Errc::outOfRange);
        }
    }

    void badArchivesAreExplained() {
        const std::string bytes = contentOf(snapshot()).toStdString();
        const QString wrongHash = save("hash.zip", zip({{"a", bytes.substr(0, bytes.size() - 4) + "oops"}}));
        for (const auto& [file, reason] :
             {std::pair(save("cut.gz", runProgram("gzip", {"-c", snapshot()}).out.chopped(6)), "truncated"),
              {save("cut.zip", zip({{"a", bytes}}).chopped(30)), "truncated"},
              {save("two.zip", zip({{"a", bytes}, {"b", bytes}})), "several databases"},
              {save("member.zip", zip({{"member/snap/db", bytes}})), "contains a member's data directory"},
              {m_archive, "contains a member's data directory"},
              {wrongHash, "sha256"}}) {
            const Output restored = ctl({"snapshot", "restore", file, "--data-dir", m_folder.filePath("bad")});
            QVERIFY2(restored.exitCode != 0 && restored.err.contains(reason) && !restored.err.contains("/proc/"),
                     restored.err);
        }
        QVERIFY(ctl({"db", "get", wrongHash, "a"}).err.contains("Warning"));
    }

    void backupsAreRecognizedByTheirContent() {
        const auto recognized = [](const QString& path) {
            return archive::detectFile(path.toStdString()).isDatabase();
        };
        const QString copy = save("recognized", contentOf(snapshot()));
        QVERIFY(recognized(copy) && runProgram("gzip", {copy}).exitCode == 0 && recognized(copy + ".gz"));
        QVERIFY(recognized(save("zipped", zip({{"notes", "x"}, {"s", contentOf(snapshot()).toStdString()}}))));
        QVERIFY(!recognized(save("other.zip", zip({{"notes", "x"}}))) && !recognized(m_archive));
    }

    void aHostNamedDbHidesNoOtherHost() {
        for (const QString host : {"db", "web"}) {
            QVERIFY(QDir(m_folder.path()).mkpath("hosts/" + host + "/etcd/member/snap"));
            save("hosts/" + host + "/etcd/member/snap/db", "any");
        }
        QCOMPARE(inspect::findDataDirectories(m_folder.filePath("hosts").toStdString()).size(), 2U);
    }

    void membersAreFoundInK3sTrees() {
        for (const QString member :
             {"n1/server/db/etcd", "n1/server/db/etcd-old-1", "n2/var/lib/rancher/rke2/server/db/etcd"}) {
            QVERIFY(QDir(m_folder.path()).mkpath("k3s/" + member + "/member/snap"));
            save("k3s/" + member + "/member/snap/db", "any");
        }
        const auto found = inspect::findDataDirectories(m_folder.filePath("k3s").toStdString());
        QVERIFY(found.size() == 2 && found[0].ends_with("n1/server/db/etcd"));
    }
};

RAFTARIUM_TEST_CLASS(TestCtlBackups)

}  // namespace raftarium::e2e

#include "ctl_backups.moc"

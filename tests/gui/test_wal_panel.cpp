// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The models of the WAL and Log tabs, on logs that are written here.
#include "cluster/common/base/clock.h"
#include "cluster/common/telemetry/old_summaries.h"
#include "cluster/server/storage/files/posix_file_system.h"
#include "cluster/server/storage/wal/wal.h"
#include "gui/panels/log/log_model.h"
#include "gui/workspaces/wal/disk_moment.h"
#include "gui/workspaces/wal/record_bytes.h"
#include "gui/workspaces/wal/state_plot.h"
#include "gui/workspaces/wal/wal_model.h"
#include "gui/workspaces/wal/workspace/record_list.h"
#include "tests/gui/session_window.h"
#include "tests/runner/test_class.h"

#include <QAbstractItemModelTester>
#include <QDir>
#include <QFile>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

using namespace raftarium;
using namespace raftarium::gui;
using inspect::WalMark;
using inspect::WalRecordKind;

namespace {

constexpr int kPatienceMs = 30'000;

// A log of puts under `folder`, each entry committed at once; the term grows at `electedAt`.
class WrittenLog {
public:
    explicit WrittenLog(const QString& folder) {
        QDir().mkpath(folder + QStringLiteral("/member"));
        m_wal = std::move(storage::Wal::create(storage::posixFileSystem(), (folder + "/member/wal").toStdString(),
                                               {0xabc, 0xdef}, {1 << 20, false}))
                    .value();
    }
    void put(int count, std::uint64_t term) {
        for (int i = 0; i < count; ++i) append("k", term);
        if (!m_wal->flush(true)) qFatal("cannot write the log");
    }
    void write(const std::string& key, const std::string& value = "v") {
        append(key, 1, value);
        if (!m_wal->flush(true)) qFatal("cannot write the log");
    }

private:
    // InternalRaftRequest{put{key, value}}
    void append(const std::string& key, std::uint64_t term, const std::string& value = "v") {
        ++m_index;
        const std::string put = "\x0a" + std::string(1, static_cast<char>(key.size())) + key + "\x12" +
                                static_cast<char>(value.size()) + value;
        m_wal->append({{term, m_index, raft::EntryType::normal,
                        base::Bytes("\x22" + std::string(1, static_cast<char>(put.size())) + put)}},
                      {term, 0xabc, m_index});
    }
    std::unique_ptr<storage::Wal> m_wal;
    std::uint64_t m_index = 0;
};

QString textOfRows(const RecordBytes& bytes, QList<WalByteLabel> WalByteRow::*labels) {
    QString text;
    for (int at = 0; at < bytes.rowCount(); ++at) {
        const auto row = bytes.index(at).data(RecordBytes::kRowRole).value<WalByteRow>();
        for (const WalByteLabel& label : row.*labels) text += label.text;
    }
    return text.remove(' ');
}

}  // namespace

class TestWalPanel : public QObject {
    Q_OBJECT

private slots:
    void aLogIsFollowed() {
        const QTemporaryDir folder;
        WrittenLog log(folder.path());
        log.put(300, 1);
        WalModel model;
        RecordList list;
        list.setHideHardStates(false);
        list.setLog(&model);
        model.setFolder(folder.path());
        QTRY_COMPARE_WITH_TIMEOUT(model.total(), 603.0, kPatienceMs);
        log.put(5, 2);
        QTRY_COMPARE_WITH_TIMEOUT(model.total(), 613.0, kPatienceMs);
        model.choose(250);
        list.window()->setSize(3);
        QVERIFY(list.window()->first() <= 250 && 250 < list.window()->end());
        list.step(1);
        QCOMPARE(model.chosen(), 251.0);
        // A second model of the folder has the records at once, because it shares them with the first.
        WalModel second;
        second.setFolder(folder.path());
        QCOMPARE(second.total(), 613.0);
        QCOMPARE(&second.log(), &model.log());
        StatePlot plot;
        plot.setLog(&model);
        QCOMPARE(plot.summary(), QString("commit 305, term 2, vote abc"));
    }

    void bytesOfTheChosenRecord() {
        const QTemporaryDir folder;
        WrittenLog(folder.path()).put(2, 1);
        WalModel model;
        model.setFolder(folder.path());
        QTRY_COMPARE_WITH_TIMEOUT(model.total(), 7.0, kPatienceMs);
        RecordBytes bytes;
        QAbstractItemModelTester tester(&bytes, QAbstractItemModelTester::FailureReportingMode::QtTest);
        bytes.setLog(&model);
        model.chooseEntry();
        QTRY_COMPARE_WITH_TIMEOUT(bytes.number(), 5.0, kPatienceMs);
        QCOMPARE(bytes.rowCount(), bytes.size() / 8);
        const QString hex = textOfRows(bytes, &WalByteRow::runs);
        QCOMPARE(QByteArray::fromHex(hex.toLatin1()).toStdString(), bytes.record()->raw);
        QVERIFY(bytes.record()->crcOk);
        const int key = static_cast<int>(hex.indexOf("0a016b") / 2);
        bytes.point(key + 2);
        QCOMPARE(bytes.fieldBegin(), key);
        QCOMPARE(bytes.fieldEnd(), key + 3);
        QCOMPARE(bytes.bits(), QString("0110 1011"));
        QVERIFY2(bytes.bitsText().contains('k'), qPrintable(bytes.bitsText()));
        model.choose(-1);
        QVERIFY(!bytes.any());
    }

    void aSecretStaysHiddenUntilItIsRevealed() {
        const QTemporaryDir folder;
        WrittenLog(folder.path()).write("s", R"({"kind":"Secret","apiVersion":"v1","data":{"pw":"ZZZZZZZZZZZZZZZZ"}})");
        WalModel model;
        model.setFolder(folder.path());
        QTRY_COMPARE_WITH_TIMEOUT(model.total(), 5.0, kPatienceMs);
        RecordBytes bytes;
        bytes.setLog(&model);
        model.chooseEntry();
        QTRY_VERIFY_WITH_TIMEOUT(bytes.hasSecrets(), kPatienceMs);
        const auto secret = static_cast<int>(bytes.record()->raw.find("ZZZZ"));
        const auto leaks = [&] {
            bytes.point(secret);
            return QList<bool>{textOfRows(bytes, &WalByteRow::runs).contains("5a5a5a"),
                               textOfRows(bytes, &WalByteRow::meanings).contains("ZZZ"), bytes.bits() == "0101 1010",
                               bytes.bitsText().contains('Z'), !bytes.bitsAt(secret).isEmpty()};
        };
        QCOMPARE(leaks(), QList<bool>(5, false));
        bytes.setRevealed(true);
        QTRY_VERIFY_WITH_TIMEOUT(bytes.revealed(), kPatienceMs);
        QCOMPARE(leaks(), QList<bool>(5, true));
    }

    void damageIsSaidWithItsPlace() {
        const QTemporaryDir folder;
        WrittenLog(folder.path()).put(9, 1);
        const QString name = folder.path() + "/member/wal/0000000000000000-0000000000000000.wal";
        WalModel model;
        model.setFolder(folder.path());
        QTRY_COMPARE_WITH_TIMEOUT(model.total(), 21.0, kPatienceMs);
        const WalMark hurt = model.log().marks()[8];
        QFile file(name);
        QVERIFY(file.open(QIODevice::ReadWrite));
        QVERIFY(file.seek(static_cast<qint64>(hurt.end()) - 9) && file.putChar('?') && file.flush());
        model.setFolder({});
        model.setFolder(folder.path());
        QTRY_COMPARE_WITH_TIMEOUT(model.total(), 21.0, kPatienceMs);
        QCOMPARE(model.problems().size(), 1);
        const WalProblemRow problem = model.problemAt(0);
        QVERIFY(!problem.torn);
        QCOMPARE(problem.record, 8.0);
        QVERIFY(problem.text.contains(QString("offset 0x%1: CRC mismatch").arg(hurt.offset, 4, 16, QChar('0'))));
        // What a cut leaves is an unfinished write.
        QVERIFY(file.resize(static_cast<qint64>(hurt.offset) + 12));
        QTRY_VERIFY_WITH_TIMEOUT(model.total() == 8 && model.problems().size() == 1, kPatienceMs);
        QVERIFY(model.problemAt(0).torn);
    }

    void recordsAreFound() {
        const QTemporaryDir folder;
        WrittenLog log(folder.path());
        log.put(6, 1);
        log.write("needle", "10.0.0.1");
        log.put(6, 1);
        WalModel model;
        model.setFolder(folder.path());
        QTRY_VERIFY_WITH_TIMEOUT(model.total() > 13 && !model.reading(), kPatienceMs);
        RecordList list;
        list.setLog(&model);
        const auto chosen = [&] { return model.log().marks()[static_cast<std::size_t>(model.chosen())].index; };
        QCOMPARE(list.goToIndex("1,0"), QString());
        QCOMPARE(chosen(), std::uint64_t{10});
        QVERIFY(list.goToIndex("99").contains("13"));
        for (const char* text : {"Needle", "10.0.0.1"}) {
            list.setFilter(text);
            QTRY_COMPARE_WITH_TIMEOUT(list.window()->count(), 1, kPatienceMs);
            list.step(1);
            QCOMPARE(chosen(), std::uint64_t{7});
        }
    }

    void foldersWithoutALog() {
        const QTemporaryDir folder;
        WalModel model;
        model.setFolder(folder.path());
        QTRY_VERIFY_WITH_TIMEOUT(!model.error().isEmpty(), kPatienceMs);
        QCOMPARE(model.total(), 0.0);
        QVERIFY(!model.reading());
    }

    // raftarium --wal DIR: the window shows the log of a folder, and no cluster.
    void aFolderInTheWindow() {
        const QTemporaryDir folder;
        WrittenLog(folder.path()).put(3, 1);
        Session session([] { return observe::TimeNs(0); });
        ClusterOpener opener;
        const SessionWindow window(&session, &opener, QSize(1600, 1000));
        QVERIFY(window.window());
        session.startOffline(QStringLiteral("member"), {folder.path()});
        QCOMPARE(window.shown()[QLatin1String("workspace")].toString(), QStringLiteral("wal"));
        const auto* workspace = window.window()->property("workspaceItem").value<QQuickItem*>();
        QVERIFY(workspace);
        const auto rows = [workspace] {
            const auto* records = workspace->findChild<QQuickItem*>(QStringLiteral("records"));
            return records ? records->property("count").toInt() : 0;
        };
        QTRY_VERIFY_WITH_TIMEOUT(rows() >= 3, kPatienceMs);
    }

    void entriesAndWhoHasThem();
    void whatOnlyMemoryHad();
};

namespace {

// Three members: n1 leads in term 2 with three entries, of which n2 has two; n3 has another one from term 1.
std::vector<observe::Event> threeMembers() {
    using namespace observe;
    const auto state = [](std::string name, std::vector<LogEntry> entries, std::uint64_t commit, std::uint64_t term) {
        FullState full;
        full.name = std::move(name);
        full.term = term;
        full.configuration.voters = {1, 2, 3};
        full.tail = std::move(entries);
        full.firstIndex = 1;
        full.lastIndex = full.durableIndex = full.tail.back().index;
        full.commitIndex = full.appliedIndex = commit;
        return full;
    };
    const LogEntry first{1, 1, 0, telemetry::parseOldSummary("put a = 1"), 9, 0},
        old{2, 1, 0, telemetry::parseOldSummary("put old = 1"), 9, 0},
        second{2, 2, 0, telemetry::parseOldSummary("put b = 2"), 9, 0},
        third{3, 2, 0, telemetry::parseOldSummary("put c = 3"), 9, 0};
    auto leader = state("n1", {first, second, third}, 2, 2);
    leader.role = Role::leader;
    return {{base::kSecond, 1, 1, std::move(leader)},
            {base::kSecond, 2, 1, state("n2", {first, second}, 1, 2)},
            {base::kSecond, 3, 1, state("n3", {first, old}, 1, 1)}};
}

}  // namespace

void TestWalPanel::entriesAndWhoHasThem() {
    Session session([] { return observe::TimeNs(0); });
    session.startReplay("three members", threeMembers());
    session.player()->pause();
    session.player()->seek(base::kSecond);
    LogModel model;
    QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::QtTest);
    model.setSession(&session);
    session.roster()->select("n1");
    const auto column = [&model](int role) {
        QStringList out;
        for (int row = 0; row < model.rowCount(); ++row) out << model.index(row).data(role).toString();
        return out;
    };
    QCOMPARE(model.members(), (QStringList{"n1", "n2", "n3"}));
    QCOMPARE(column(LogModel::TextRole), (QStringList{"put a = 1", "put b = 2", "put c = 3"}));
    QCOMPARE(column(LogModel::HoldersRole), (QStringList{"aaa", "adx", "d.."}));
    session.roster()->select("n3");
    QCOMPARE(column(LogModel::ConflictRole), (QStringList{"false", "true"}));
    model.setSearch("old");
    QCOMPARE(column(LogModel::IndexRole), QStringList{"2"});
    model.setSearch("2");
    QCOMPARE(column(LogModel::TextRole), QStringList{"put old = 1"});
    model.choose(0);
    QCOMPARE(model.chosenRow(), 0);
    QVERIFY(session.selection()->subject() == observe::Subject(observe::EntryRef{2, 1}));
    session.selection()->selectEntry(2, 2);  // not the one that n3 has
    QCOMPARE(model.chosenRow(), -1);
}

void TestWalPanel::whatOnlyMemoryHad() {
    using namespace observe;
    std::vector<Event> events = threeMembers();
    events.push_back({2 * base::kSecond, 1, 2, WalSynced{3, 2, 80, 1, 1000, 0, 640}});
    LogAppended appended;
    appended.entries = {{4, 2, 0, telemetry::parseOldSummary("put d = 4"), 9, 0}};
    appended.firstIndex = 4;
    appended.lastIndex = 4;
    appended.lastTerm = 2;
    events.push_back({3 * base::kSecond, 1, 3, std::move(appended)});
    events.push_back({4 * base::kSecond, 1, 0, ProcessChanged{ProcessState::stopped, "n1", 0, 9, "killed"}});
    Session session([] { return TimeNs(0); });
    session.startReplay("killed", std::move(events));
    session.player()->pause();
    session.player()->seek(4 * base::kSecond);
    session.roster()->select("n1");
    WalModel model;
    model.setSession(&session);
    DiskMoment moment;
    moment.setLog(&model);
    QVERIFY(moment.any() && moment.ended());
    QCOMPARE(moment.offset(), 640.0);
    QVERIFY2(moment.text().startsWith("on disk when killed"), qPrintable(moment.text()));
    QCOMPARE(moment.memory().value(0), QString("entry 4 (put d = 4): in memory only"));
    QCOMPARE(moment.commit(), 2.0);  // no file is there to say more
}

RAFTARIUM_TEST_CLASS(TestWalPanel)
#include "test_wal_panel.moc"

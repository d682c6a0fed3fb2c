// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// How often the window is drawn: not at all while nothing changes, seldom while nothing can be followed by eye, and
// with every refresh of the screen while messages glide. Counted in frames, which a slow machine has fewer of.
#include "cluster/common/base/clock.h"
#include "cluster/server/storage/files/posix_file_system.h"
#include "cluster/server/storage/wal/wal.h"
#include "gui/app/window/frame_stats.h"
#include "gui/session/models/on_pool.h"
#include "gui/session/models/time/frame_pacing.h"
#include "tests/gui/session_window.h"
#include "tests/observe/synthetic_cluster.h"
#include "tests/runner/test_class.h"

#include <QDir>
#include <QElapsedTimer>
#include <QJsonDocument>
#include <QJsonObject>
#include <QQuickItem>
#include <QSemaphore>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <QTimer>

using namespace raftarium;
using namespace raftarium::gui;
using base::kSecond;
using observe::TimeNs;

class TestFrames : public QObject {
    Q_OBJECT

private slots:
    void asOftenAsNeeded();
    void aLargeLogStopsNoFrame();

private:
    static int framesIn(SessionWindow& window, double seconds) {
        const FrameStats stats(window.window());
        QTest::qWait(static_cast<int>(seconds * 1000));
        return QJsonDocument::fromJson(stats.toJson()).object()[QLatin1String("frames")].toInt();
    }
};

void TestFrames::asOftenAsNeeded() {
    testing::SyntheticOptions model;
    model.nodes = 3;
    model.putsPerSecond = 0;
    model.durationNs = 60 * kSecond;
    model.killLeaderNs = model.restartNs = model.partitionNs = model.healNs = 0;
    const std::vector<observe::Event> events = testing::synthesize(model);
    QElapsedTimer wall;
    wall.start();
    const auto now = [&] { return model.startNs + 5 * kSecond + wall.nsecsElapsed(); };
    Session session(now);
    ClusterOpener opener;
    session.startLive(QStringLiteral("model"), nullptr);
    std::size_t given = 0;
    QTimer feed;
    connect(&feed, &QTimer::timeout, &session, [&] {
        std::vector<observe::Event> part;
        while (given < events.size() && events[given].atNs <= now()) part.push_back(events[given++]);
        session.post(std::move(part));
    });
    feed.start(5);
    SessionWindow window(&session, &opener, QSize(1000, 700));
    QVERIFY(window.window());
    QVERIFY(QTest::qWaitForWindowExposed(window.window()));
    QTRY_VERIFY_WITH_TIMEOUT(!session.summary()->leaderName().isEmpty(), 60'000);

    // Heartbeats every 100 ms that take 2 ms: nobody can follow them, so frames come at the slowest pace.
    QTRY_COMPARE_WITH_TIMEOUT(session.frameWaitMs(), currentFramePacing().calmMs, 60'000);
    QSignalSpy frames(window.window(), &QQuickWindow::frameSwapped);
    QTRY_VERIFY_WITH_TIMEOUT(frames.count() >= 3, 60'000);

    session.player()->pause();
    QTest::qWait(500);
    const std::size_t before = session.history().size();
    QCOMPARE(framesIn(window, 3), 0);
    QVERIFY2(session.history().size() > before, "what happens is taken in all the same");

    // A hundred times slower they glide. From one heartbeat to the next it would take ten seconds: begin
    // while one is on its way.
    session.player()->setSpeed(0.01);
    session.player()->pause();
    for (int i = 0; i < 3; ++i) session.player()->step(-1, true);
    session.player()->togglePlay();
    QTRY_COMPARE_WITH_TIMEOUT(session.frameWaitMs(), currentFramePacing().flightMs, 60'000);
    session.player()->pause();
    session.keepMoving(0.2);
    QCOMPARE(session.frameWaitMs(), 0);
    QTRY_VERIFY_WITH_TIMEOUT(session.frameWaitMs() > 0, 60'000);
}

// A 60 MB write-ahead log is read on the pool. While the pool is occupied, the window draws, and lists no record.
void TestFrames::aLargeLogStopsNoFrame() {
    const QTemporaryDir folder;
    QVERIFY(folder.isValid());
    QVERIFY(QDir(folder.path()).mkpath(QStringLiteral("member")));
    auto log =
        storage::Wal::create(storage::posixFileSystem(), folder.filePath(QStringLiteral("member/wal")).toStdString(),
                             {0xabc, 0xdef}, {64 << 20, false});
    QVERIFY(log.ok());
    // InternalRaftRequest{put{key "k", value of 1000 bytes}}
    // A new term now and then: long stretches of one term are folded into a row.
    const std::string put = "\x22\xee\x07\x0a\x01k\x12\xe8\x07" + std::string(1000, 'v');
    for (std::uint64_t index = 1; index <= 60'000; ++index)
        (*log)->append({{index / 1'000 + 1, index, raft::EntryType::normal, base::Bytes(put)}},
                       {index / 1'000 + 1, 0xabc, index});
    QVERIFY((*log)->flush(true).ok());

    Session session([] { return base::SystemClock().monotonicNow(); });
    ClusterOpener opener;
    SessionWindow window(&session, &opener, QSize(1400, 900));
    QVERIFY(window.window());
    QVERIFY(QTest::qWaitForWindowExposed(window.window()));
    window.window()->setProperty("workspace", "wal");
    const auto gate = std::make_shared<QSemaphore>();
    QSemaphoreReleaser occupied(*gate, backgroundPool()->maxThreadCount());
    for (int thread = 0; thread < backgroundPool()->maxThreadCount(); ++thread)
        backgroundPool()->start([gate] { gate->acquire(); });
    session.startOffline(QStringLiteral("member"), {folder.path()});
    session.selection()->openWorkspace(QStringLiteral("wal"));  // instead of the post-mortem of the missing database
    const auto recordCount = [&window] {
        const auto* const records = window.window()->findChild<QQuickItem*>(QStringLiteral("records"));
        return records == nullptr ? 0 : records->property("count").toInt();
    };
    const QSignalSpy frames(window.window(), &QQuickWindow::frameSwapped);
    QTRY_VERIFY_WITH_TIMEOUT(frames.count() > 0, 60'000);
    QCOMPARE(recordCount(), 0);
    occupied = {};
    QTRY_VERIFY_WITH_TIMEOUT(recordCount() > 60, 60'000);
}

RAFTARIUM_TEST_CLASS(TestFrames)
#include "test_gui_frames.moc"

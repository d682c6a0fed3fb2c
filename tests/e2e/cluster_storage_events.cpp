// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check the storage telemetry of a real node against its files, and the three stalls.
#include "cluster/common/telemetry/hanging_disk.h"
#include "cluster/control/feed/event_order.h"
#include "cluster/control/feed/live_feed.h"
#include "cluster/observe/cluster_state.h"
#include "cluster/observe/storage/store_model.h"
#include "cluster/server/storage/files/posix_file_system.h"
#include "cluster/server/storage/wal/wal_reader.h"
#include "tests/e2e/cluster_fixture.h"
#include "tests/runner/test_class.h"

#include <future>

using namespace raftarium;

class ClusterStorageEvents : public QObject {
    Q_OBJECT
private slots:
    void init() {
        m_fixture = std::make_unique<e2e::ClusterFixture>();
        VERIFY_EMPTY(m_fixture->start(
            {.name = "demo", .nodes = 1, .pace = control::PacePreset::etcd, .quotaBytes = kQuotaBytes}));
        auto joined = control::joinCluster("demo");
        VERIFY_OK(joined);
        m_order.emplace();
        control::LiveFeed::Observer observer = m_order->observer();
        m_feed = std::make_unique<control::LiveFeed>(std::move(*joined), std::move(observer));
        m_id = m_fixture->nodeOf("n1").id;
        QVERIFY(seen([&] { return node().known && node().ready; }));
        m_client = m_fixture->clientOf("n1", 60'000);
        VERIFY_OK(m_client->put("x", "a"));
        VERIFY_OK(m_client->put("x", "b"));
        QVERIFY(seen([&] { return node().revision == 3 && node().log.appliedIndex == node().log.lastIndex; }));
    }
    void cleanup() {
        if (QTest::currentTestFailed()) m_fixture->showLogs();
        m_client.reset();
        m_feed.reset();
        m_fixture.reset();
        m_order.reset();
        m_state = {};
        m_events.clear();
    }

    void aWriteIsReportedBeforeItsFsync() {
        VERIFY_OK(apply(control::SlowDisk{"n1", telemetry::kHangingNs / base::kMillisecond}));
        const std::uint64_t durable = node().log.durableIndex;
        auto first = std::async(std::launch::async, [&] { return m_client->put("y", "in the page cache").ok(); });
        QVERIFY(seen([&] { return last<observe::WalWritten>().lastIndex > durable; }));
        const auto written = last<observe::WalWritten>();
        auto second = std::async(std::launch::async, [&] { return m_client->put("z", "in the process").ok(); });
        QVERIFY(seen([&] { return node().log.lastIndex > written.lastIndex; }));
        const std::string file = walFile();
        const observe::WalSynced synced = node().lastSync;
        VERIFY_OK(apply(control::HealDisk{"n1"}));
        QVERIFY(first.get() && second.get());

        QCOMPARE(synced.offset, written.records.front().offset);
        QCOMPARE(file.find_first_not_of('\0', written.offset), std::string::npos);
        QCOMPARE(file.find("in the process"), std::string::npos);
        for (const auto& record : written.records)
            QCOMPARE(record.head.view(),
                     file.substr(record.offset, std::min<std::size_t>(record.size, telemetry::kWalHeadBytes)));
        QVERIFY(seen([&] { return node().lastSync.index > written.lastIndex; }));
        QCOMPARE(node().lastSync.offset, last<observe::WalWritten>().offset);
    }

    void unsavedEntriesAreReplayedAfterAKill() {
        VERIFY_OK(apply(control::StallBackend{"n1"}));
        QVERIFY(seen([&] { return node().storage.holds.backendCommit && node().storage.backend->revision == 3; }));
        const std::uint64_t saved = node().storage.backend->consistentIndex;
        // Each put takes longer than the backend's commit interval.
        VERIFY_OK(apply(control::SlowDisk{"n1", 150}));
        for (const char* value : {"c", "d", "e"}) VERIFY_OK(m_client->put("x", value));
        VERIFY_OK(apply(control::KillNode{"n1"}));
        VERIFY_OK(apply(control::StartNode{"n1"}));
        QVERIFY(seen([&] { return fullState().wal && fullState().wal->replay; }));

        const observe::FullState state = fullState();
        QCOMPARE(state.wal->replay->consistentIndex, saved);
        QVERIFY(state.wal->replay->commitIndex >= saved + 2 && state.wal->replay->lastIndex >= saved + 3);
        QVERIFY(!state.holds.any() && state.wal->snapshot);
        QCOMPARE(state.recentChanges->changes.at(1).value.view(), std::string_view("b"));
        const std::string file = walFile();
        std::uint64_t offset = 0;
        for (const auto& record : state.wal->written.records) {
            QCOMPARE(record.offset, std::exchange(offset, offset + record.size));
            QCOMPARE(record.head.view(), file.substr(record.offset, record.head.size()));
        }
        QCOMPARE(offset, state.wal->written.offset);
        QVERIFY(seen([&] { return node().storage.backend->revision == 6; }));
    }

    void aStalledWatcherCatchesUpOnRequest() {
        VERIFY_OK(apply(control::StallCatchUp{"n1"}));
        client::WatchOptions options;
        options.startRevision = 2;
        auto watch = m_client->watch("x", options, [](const client::WatchUpdate&) {}, [](const base::Error&) {});
        QVERIFY(seen([&] { return last<observe::WatcherMoved>().watcher.startRevision == 2; }));
        QVERIFY(backgroundWorkHasRun());
        QVERIFY(last<observe::WatcherMoved>().watcher.group == observe::WatcherGroup::unsynced);
        QVERIFY(!apply(control::CatchUp{"n1", 101}).ok());
        VERIFY_OK(apply(control::CatchUp{"n1"}));
        QVERIFY(seen([&] { return last<observe::WatchQueue>().sentRevision == 3; }));
        QCOMPARE(last<observe::WatcherAdvanced>().nextRevision, node().revision + 1);
        VERIFY_OK(apply(control::HealAll{}));
        watch.reset();
        QVERIFY(seen([&] { return !node().storage.holds.any() && node().watchers.empty(); }));
    }

    void defragmentationOverridesStalls() {
        VERIFY_OK(apply(control::StallCompaction{"n1"}));
        VERIFY_OK(m_client->compact(3, false));
        QVERIFY(backgroundWorkHasRun());
        QVERIFY(last<observe::Compacted>().revision == 3 && !last<observe::Compacted>().finished);
        VERIFY_OK(apply(control::StallBackend{"n1"}));
        const auto put = m_client->put("x", "c");
        VERIFY_OK(put);
        VERIFY_OK(apply(control::Defragment{"n1"}));
        QVERIFY(seen([&] {
            return last<observe::Compacted>().finished && node().storage.backend->revision == put->header.revision;
        }));
        VERIFY_OK(apply(control::Unstall{"*"}));
        QVERIFY(seen([&] { return !node().storage.holds.any(); }));
    }

    void readsAreReportedUnlessTheAppMakesThem() {
        client::ClientOptions options{{m_fixture->nodeOf("n1").clientUrl()}};
        options.background = true;
        VERIFY_OK(client::EtcdClient::create(options)->range("panel"));
        const auto read = [&](const char* key, std::int64_t revision) {
            client::RangeOptions at;
            at.revision = revision;
            at.serializable = true;
            (void)m_client->range(key, at);
            seen([&] {
                return last<observe::KeyRead>().key.view() == key &&
                       last<observe::KeyRead>().requestedRevision == revision;
            });
            return last<observe::KeyRead>();
        };
        const observe::KeyRead old = read("x", 2);
        QVERIFY(old.outcome == observe::ReadOutcome::found && old.serializable && old.main == 2 && old.revision == 3);
        QCOMPARE(old.value.view(), std::string_view("a"));
        QVERIFY(read("y", 0).outcome == observe::ReadOutcome::absent);
        VERIFY_OK(m_client->compact(3, false));
        QVERIFY(read("x", 1).outcome == observe::ReadOutcome::compacted);
        QVERIFY(read("x", 99).outcome == observe::ReadOutcome::future);
        const auto isRead = [](const observe::Event& event) {
            return std::holds_alternative<observe::KeyRead>(event.kind);
        };
        QCOMPARE(std::ranges::count_if(m_events, isRead), 4);
    }

    void aWriteThatExceedsTheQuotaIsReported() {
        const auto put = m_client->put("large", std::string(kQuotaBytes, 'v'));
        QVERIFY(!put.ok());
        const auto rejected = [&]() -> const auto& { return node().storage.store->rejectedWrite; };
        QVERIFY(seen([&] { return rejected().has_value(); }));
        QCOMPARE(std::string(rejected()->operation->key), std::string("large"));
        QCOMPARE(rejected()->error, put.error().text);
    }

private:
    static constexpr std::int64_t kQuotaBytes = 1 << 20;

    base::Result<control::ActionOutcome> apply(const control::Action& action) {
        return m_fixture->cluster->apply(action);
    }
    const observe::NodeState& node() { return m_state.nodes[m_id]; }
    bool seen(const std::function<bool()>& condition) {
        return e2e::waitUntil([&] {
            for (observe::Event& event : m_order->take(std::chrono::milliseconds(10))) {
                observe::reduce(m_state, m_events.emplace_back(std::move(event)));
            }
            return condition();
        });
    }
    template <typename Kind>
    Kind last() const {
        for (auto event = m_events.rbegin(); event != m_events.rend(); ++event)
            if (const auto* kind = std::get_if<Kind>(&event->kind)) return *kind;
        return {};
    }
    observe::FullState fullState() const { return *last<observe::Shared<observe::FullState>>(); }
    // Backend commits and the store's background steps have the same interval, so three commits span a step.
    bool backgroundWorkHasRun() {
        for (int i = 0; i < 3; ++i) {
            const auto put = m_client->put("other", "v");
            if (!put || !seen([&] { return node().storage.backend->revision == put->header.revision; })) return false;
        }
        return true;
    }
    // Returns the start of the first segment, which has all the records of these tests.
    std::string walFile() {
        base::FileSystem& fs = storage::posixFileSystem();
        const auto segments = storage::listWalSegments(fs, m_fixture->nodeOf("n1").dataDir + "/member/wal");
        std::string bytes;
        if (!segments) return bytes;
        if (const auto file = fs.open(segments->at(0).path, base::OpenMode::read))
            (void)(*file)->readInto(0, 1 << 16, bytes);
        return bytes;
    }

    std::unique_ptr<e2e::ClusterFixture> m_fixture;
    std::optional<control::EventOrder> m_order;
    std::unique_ptr<control::LiveFeed> m_feed;
    std::unique_ptr<client::EtcdClient> m_client;
    observe::NodeId m_id = 0;
    observe::ClusterState m_state;
    std::vector<observe::Event> m_events;
};

RAFTARIUM_TEST_CLASS(ClusterStorageEvents)
#include "cluster_storage_events.moc"

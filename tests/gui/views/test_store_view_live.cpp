// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This test compares the Store view and its model with `get --rev` on a real node.
#include "cluster/control/client/etcd_client.h"
#include "cluster/control/client/txn.h"
#include "cluster/teaching/lesson/observed_cluster.h"
#include "gui/views/store/store_content.h"
#include "gui/views/store/store_view.h"
#include "tests/control/patience.h"
#include "tests/gui/views/drawn_view.h"
#include "tests/runner/test_class.h"

#include <QTemporaryDir>
#include <QTest>

#include <random>

using namespace raftarium;

class TestStoreViewLive : public QObject {
    Q_OBJECT
private slots:
    void initTestCase() {
        qputenv("XDG_DATA_HOME", m_directory.path().toUtf8());
        qputenv("XDG_RUNTIME_DIR", m_directory.path().toUtf8());
        lesson::ObservedCluster::Options options;
        options.cluster.name = "store";
        options.cluster.nodes = 1;
        options.nodeProgram = qEnvironmentVariable("RAFTARIUM_BIN").toStdString() + "/raftarium-node";
        auto started = lesson::ObservedCluster::start(options);
        QVERIFY2(started.ok(), started.ok() ? "" : started.error().text.c_str());
        m_cluster = std::move(*started);
        QVERIFY(
            waitFor([](const observe::NodeState& node) { return node.known && node.role == observe::Role::leader; }));
        client::ClientOptions endpoints;
        endpoints.endpoints = {m_cluster->spec().nodes.front().clientUrl()};
        endpoints.requestTimeoutMs = control::kWithinMs;
        m_client = client::EtcdClient::create(endpoints);
        m_transactions = client::TxnClient::create(endpoints);
    }
    void cleanupTestCase() { m_cluster.reset(); }

    void agreesWithTheNodeAtRandomInstants() {
        for (int round = 0; round < 6; ++round) {
            const observe::TimeNs roundStart = m_history.endNs();
            for (int step = 0; step < 25; ++step) QVERIFY(runRandomOperation());
            const auto current = m_client->range("a");
            QVERIFY(current.ok());
            m_revision = current->header.revision;
            QVERIFY(waitFor([this](const observe::NodeState& node) { return node.revision == m_revision; }));
            for (int instant = 0; instant < 4; ++instant) {
                const auto span = static_cast<std::uint64_t>(m_history.endNs() - roundStart);
                checkAt(m_history.endNs() - static_cast<observe::TimeNs>(instant == 0 ? 0 : m_random() % span));
                if (QTest::currentTestFailed()) return;
            }
            m_compacted = std::max(m_compacted + 1, m_revision - static_cast<std::int64_t>(m_random() % 12));
            QVERIFY(m_client->compact(m_compacted, true).ok());
            QVERIFY(waitFor([this](const observe::NodeState& node) {
                return node.storage.store->compaction.finished == m_compacted;
            }));
            QVERIFY(!m_client->range("a", {.rangeEnd = {}, .revision = m_compacted - 1}).ok());
        }
        qInfo("%d claims known, %d not recorded, %d drawn values checked", m_known, m_unknown, m_drawn);
        QVERIFY(m_known > 500 && m_known > 9 * m_unknown && m_drawn > 30);
    }

private:
    static constexpr std::array kKeys{"a", "b", "c", "dir/1", "dir/2", "dir/3"};

    bool waitFor(const std::function<bool(const observe::NodeState&)>& condition) {
        return QTest::qWaitFor(
            [&] {
                const observe::ClusterState& state =
                    m_cluster->poll([this](const observe::Event& event) { m_history.append({event}); });
                return !state.nodes.empty() && condition(state.nodes.begin()->second);
            },
            control::kWithinMs);
    }

    bool runRandomOperation() {
        const std::size_t chosen = m_random() % kKeys.size();
        const std::string key = kKeys[chosen], other = kKeys[(chosen + 1) % kKeys.size()],
                          value = std::to_string(m_random() % 1000);
        switch (m_random() % 10) {
            case 0:
                return m_client->remove(key).ok();
            case 1:
                return m_client->remove("dir/", client::prefixEnd("dir/")).ok();
            case 2:
            case 3: {
                client::TxnCompare exists;
                exists.key = key;
                exists.result = client::TxnCompare::Result::greater;
                return m_transactions
                    ->run({{exists},
                           {client::TxnPut{key, value, {}}, client::TxnPut{other, value, {}}},
                           {client::TxnDelete{other, {}}}})
                    .ok();
            }
            case 4: {
                if (m_lease != 0) return m_client->leaseRevoke(std::exchange(m_lease, 0)).ok();
                const auto granted = m_client->leaseGrant(3600);
                if (granted) m_lease = granted->id;
                return granted.ok();
            }
            default:
                return m_client->put(key, value, {.lease = m_random() % 2 == 0 ? m_lease : 0}).ok();
        }
    }

    static std::string describe(const observe::StoreRow* row) {
        if (!row || row->deleted) return "absent";
        return std::string(row->value.view()) + " at " + std::to_string(row->revision.main);
    }

    // One read returns every key at a revision. Revisions don't change, so each is read once.
    const client::KeyValue* stored(std::string_view key, std::int64_t revision) {
        if (!m_stored.contains(revision)) {
            const auto all = m_client->range("a", {.rangeEnd = "z", .revision = revision});
            if (!all) qFatal("%s", all.error().text.c_str());
            m_stored[revision] = all->kvs;
        }
        for (const client::KeyValue& each : m_stored[revision])
            if (each.key == key) return &each;
        return nullptr;
    }

    void checkClaim(std::string_view key, std::int64_t revision, const observe::StoreRow* row) {
        const client::KeyValue* truth = stored(key, revision);
        QCOMPARE(describe(row), truth ? truth->value + " at " + std::to_string(truth->modRevision) : "absent");
        if (!truth || row->version == 0) return;
        QCOMPARE(row->version, truth->version);
        QCOMPARE(row->createRevision, truth->createRevision);
        QCOMPARE(row->lease, truth->lease);
    }

    void checkAt(observe::TimeNs instant) {
        gui::ViewInput input = test::viewInputAtEnd(m_history, test::kProjectorStage);
        input.now = instant;
        input.state = &m_history.show(instant);
        input.options.layers = {"chart"};
        if (input.state->nodes.empty()) return;
        const gui::storeview::Scene scene = gui::storeview::sceneOf(input, input.state->nodes.begin()->second);
        const observe::StoreRows& store = scene.model.store;
        const std::int64_t oldest = std::max<std::int64_t>(m_compacted, 2);
        // The changes of one revision are reported one by one, so the newest revision can still be incomplete.
        const std::int64_t newest = scene.revision - 1;
        for (const char* key : kKeys) {
            for (std::int64_t revision = oldest; revision <= newest; ++revision) {
                const auto found = store.lookUp(key, revision);
                ++(found.known ? m_known : m_unknown);
                if (found.known) checkClaim(key, revision, found.row);
            }
            for (const gui::storeview::Cell& cell : gui::storeview::keyRowOf(scene, key).cells)
                for (auto revision = std::max(cell.first, oldest); revision <= std::min(cell.last, newest); ++revision)
                    if (cell.kind != gui::storeview::Cell::Kind::unknown) checkClaim(key, revision, cell.row);
        }
        checkDrawnValues(test::DrawnView(*m_view, input), oldest);
    }

    // Each "key = value" on screen must be what the node returns at the revision that a click on it selects.
    void checkDrawnValues(const test::DrawnView& drawn, std::int64_t oldest) {
        for (const gui::LetteredText& text : drawn.shapes().texts()) {
            const QStringList parts = text.text.split(" = ");
            if (parts.size() != 2) continue;
            const gui::HitArea* area = drawn.output().hitAt(text.box.center());
            QVERIFY(area && std::holds_alternative<observe::RevisionRef>(area->subject));
            const std::int64_t revision = std::get<observe::RevisionRef>(area->subject).main;
            if (revision < oldest) continue;
            const client::KeyValue* truth = stored(parts[0].toStdString(), revision);
            QVERIFY(truth && truth->modRevision == revision);
            QCOMPARE(parts[1].toStdString(), truth->value);
            ++m_drawn;
        }
    }

    QTemporaryDir m_directory;
    std::unique_ptr<lesson::ObservedCluster> m_cluster;
    std::unique_ptr<client::EtcdClient> m_client;
    std::unique_ptr<client::TxnClient> m_transactions;
    std::unique_ptr<gui::StageView> m_view = gui::makeStoreView();
    observe::History m_history;
    std::mt19937_64 m_random{42};
    std::map<std::int64_t, std::vector<client::KeyValue>> m_stored;
    std::int64_t m_revision = 1, m_compacted = 0, m_lease = 0;
    int m_known = 0, m_unknown = 0, m_drawn = 0;
};

RAFTARIUM_TEST_CLASS(TestStoreViewLive)
#include "test_store_view_live.moc"

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check that the app never presents a partial, stale or rejected result as exact or successful.
#include "cluster/common/base/clock.h"
#include "cluster/common/telemetry/compare_failed.h"
#include "cluster/control/client/txn.h"
#include "gui/app/content/cluster_link.h"
#include "gui/panels/storage/storage_view.h"
#include "gui/workspaces/keys/history/key_axis.h"
#include "gui/workspaces/keys/tree/key_tree.h"
#include "tests/gui/scene.h"
#include "tests/runner/test_class.h"

#include <QTemporaryDir>
#include <QTest>
#include <QTimer>

#include <algorithm>
#include <memory>
#include <optional>

using namespace raftarium;
using namespace raftarium::gui;

namespace {

// Adds a generation with one put at every revision from `created` on.
void addVersions(client::KeyPast& past, std::int64_t created, std::int64_t versions) {
    for (std::int64_t version = 1; version <= versions; ++version) {
        client::KeyValue put;
        put.createRevision = created;
        put.modRevision = created + version - 1;
        put.version = version;
        past.changes.insert(past.changes.begin(), put);
    }
}

StorePoll surveyPoll(std::uint64_t examined, std::int64_t revision, std::int64_t compactRevision) {
    StorePoll poll;
    poll.whole = true;
    poll.figures = {1 << 20, 1 << 20, 0, revision, compactRevision, 100, examined, {}};
    if (examined == 100) poll.figures.parts = {{"/app/pods/", 97, 9000, 1, 50}, {"/app/", 3, 300, 0, 0}};
    return poll;
}

QStringList listedKeys(const KeyTree& tree) {
    QStringList keys;
    for (int row = 0; row < tree.rowCount(); ++row) keys << QString::fromStdString(tree.item(row)->key);
    return keys;
}

}  // namespace

class TestShownNumbers : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() {
        QVERIFY(m_directory.emplace().isValid());
        qputenv("XDG_DATA_HOME", m_directory->path().toUtf8());
        qputenv("XDG_RUNTIME_DIR", m_directory->path().toUtf8());
        QVERIFY(control::createCluster({.name = "numbers", .nodes = 1, .pace = control::PacePreset::etcd}).ok());
        m_session = std::make_unique<Session>([] { return base::SystemClock().monotonicNow(); });
        m_link = std::make_unique<ClusterLink>(m_session.get());
        auto* frames = new QTimer(m_session.get());
        connect(frames, &QTimer::timeout, m_session.get(), [this] { m_session->advance(0.016); });
        frames->start(16);
        OpenRequest request;
        request.name = "numbers";
        m_link->open(request);
        QTRY_VERIFY_WITH_TIMEOUT(!m_session->summary()->leaderName().isEmpty(), kWithinMs);
        QTRY_VERIFY_WITH_TIMEOUT(!m_session->roster()->endpoints().empty(), kWithinMs);
        m_options.endpoints = {m_session->roster()->endpoints().front().address.toStdString()};
        m_options.requestTimeoutMs = kWithinMs;
        m_client = client::EtcdClient::create(m_options);
    }
    void cleanupTestCase() {
        m_client.reset();
        m_link.reset();
        m_session.reset();
        m_directory.reset();
    }

    void anExistingEmptyClusterGetsNoSampleKeys() { QVERIFY(!m_link->request().firstWrites); }

    void aGenerationKeepsItsRevisionsWhileScrolling() {
        client::KeyPast past;
        addVersions(past, 230, 150);
        QCOMPARE(layOutKeyAxis(past, 379, 800, 42).generations.at(0).first, std::int64_t{230});
        client::KeyValue deletion;
        deletion.modRevision = 400;
        past.changes.insert(past.changes.begin(), deletion);
        addVersions(past, 410, 30);
        for (std::size_t shift = 0; shift < past.changes.size(); ++shift) {
            for (const KeyAxis::Generation& generation : layOutKeyAxis(past, 439, 800, 42, shift).generations) {
                QCOMPARE(generation.first, std::int64_t{generation.number == 1 ? 230 : 410});
                QCOMPARE(generation.last, std::int64_t{generation.number == 1 ? 400 : 0});
            }
        }
    }

    void aTruncatedHistoryIsNotCalledCompacted() {
        client::KeyPast past;
        addVersions(past, 230, 150);
        past.changes.resize(5);
        past.whole = false;
        const KeyAxis axis = layOutKeyAxis(past, 379, 800, 42);
        QCOMPARE(axis.marks.front().kind, KeyAxis::Mark::Kind::put);
        QCOMPARE(axis.generations.at(0).first, std::int64_t{230});
        QCOMPARE(axis.generations.at(0).number, 0);
    }

    void storageShowsProgressUntilTheCountIsExact() {
        StorageView view;
        view.take(surveyPoll(25, 7, 0));
        QCOMPARE(view.progress(), 0.25);
        QVERIFY(!view.counted() && view.bar().newest == 0);
        view.take(surveyPoll(100, 7, 0));
        QVERIFY(view.counted() && view.progress() < 0);
        const StoreUsage counted = view.bar();
        QCOMPARE(std::round(counted.newest / counted.old), 9300.0 / 50);
        view.take(surveyPoll(50, 9, 0));
        QVERIFY(view.counted() && view.bar() == counted);
        view.take(surveyPoll(10, 9, 9));
        QVERIFY(!view.counted() && view.bar().newest == 0);
    }

    void searchResultsFollowTheStore() {
        QVERIFY(m_client->put("a", "needle").ok() && m_client->put("b", "needle").ok());
        QVERIFY(m_client->put("c", "hay").ok());
        KeySource source;
        source.setSession(m_session.get());
        KeyTree tree;
        tree.setSource(&source);
        tree.setWhere(KeyTree::Values);
        tree.setTyped("needle");
        tree.setActive(true);
        QTRY_COMPARE_WITH_TIMEOUT(listedKeys(tree), QStringList({"a", "b"}), kWithinMs);
        QVERIFY(m_client->put("a", "hay").ok() && m_client->put("needle", "hay").ok());
        QVERIFY(m_client->put("c", std::string(100'000, 'x') + "needle").ok());
        QTRY_COMPARE_WITH_TIMEOUT(listedKeys(tree), QStringList({"b", "c"}), kWithinMs);
        QVERIFY(removeKey("b"));
        QTRY_COMPARE_WITH_TIMEOUT(listedKeys(tree), QStringList({"c"}), kWithinMs);

        tree.setTyped({});
        tree.setWhere(KeyTree::Deleted);
        QTRY_COMPARE_WITH_TIMEOUT(listedKeys(tree), QStringList({"b"}), kWithinMs);
        QVERIFY(removeKey("a") && m_client->put("b", "back").ok());
        QTRY_COMPARE_WITH_TIMEOUT(listedKeys(tree), QStringList({"a"}), kWithinMs);
    }

    void aFailedCompareIsReported() {
        client::Txn txn;
        txn.compares.push_back({.key = "absent", .number = 5, .value = {}});
        txn.success.emplace_back(client::TxnPut{"absent", "1", {}});
        const auto result = client::TxnClient::create(m_options)->run(txn);
        QVERIFY(result.ok() && !result->succeeded);
        const auto rejectedCalls = [this] {
            const auto& calls = m_session->history().live().calls;
            return std::count_if(calls.begin(), calls.end(),
                                 [](const auto& call) { return call.second.error == telemetry::kCompareFailed; });
        };
        QTRY_VERIFY_WITH_TIMEOUT(rejectedCalls() == 1, kWithinMs);
    }

private:
    bool removeKey(const std::string& key) {
        client::Txn txn;
        txn.success.emplace_back(client::TxnDelete{key, {}, false});
        return client::TxnClient::create(m_options)->run(txn).ok();
    }

    std::optional<QTemporaryDir> m_directory;
    std::unique_ptr<Session> m_session;
    std::unique_ptr<ClusterLink> m_link;
    client::ClientOptions m_options;
    std::unique_ptr<client::EtcdClient> m_client;
};

RAFTARIUM_TEST_CLASS(TestShownNumbers)
#include "test_shown_numbers.moc"

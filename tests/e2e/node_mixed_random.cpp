// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A random mix of operations, each at another member of a cluster of ours and real etcd's, while leadership moves: all
// members have the same hashes throughout, and tell their watchers the same. RAFTARIUM_MIX_COUNT and RAFTARIUM_MIX_SEED
// choose how many operations, and which (800, or 2000 with RAFTARIUM_LONG; 1).

#include "tests/e2e/asked_server.h"
#include "tests/e2e/mixed_cluster.h"
#include "tests/e2e/peers.h"
#include "tests/e2e/random_requests.h"
#include "tests/runner/test_class.h"

#include <QTest>

#include <algorithm>
#include <memory>
#include <string>
#include <vector>

using namespace raftarium::e2e;

namespace {

// A transaction that reads at a revision. Where that is compacted or in the future, the member of etcd 3.4 and 3.5.16
// that was asked refuses it, and the other members of etcd, which leave its reads out, apply its writes: their stores
// differ from then on, with or without one of ours (etcd#18667).
bool readsAtRevision(const etcdserverpb::TxnRequest& txn) {
    const auto reads = [](const etcdserverpb::RequestOp& operation) {
        return operation.request_range().revision() != 0 || readsAtRevision(operation.request_txn());
    };
    return std::any_of(txn.success().begin(), txn.success().end(), reads) ||
           std::any_of(txn.failure().begin(), txn.failure().end(), reads);
}

Request nextForAll(RandomRequests& mix) {
    while (true) {
        Request next = mix.next();
        // etcd 3.5 would keep this compaction's hash under revision 0, and return it when asked for the latest one.
        const auto* compaction = std::get_if<etcdserverpb::CompactionRequest>(&next);
        if (compaction != nullptr && compaction->revision() == 0) continue;
        const auto* txn = std::get_if<etcdserverpb::TxnRequest>(&next);
        if (txn == nullptr || !readsAtRevision(*txn)) return next;
    }
}

}  // namespace

class TestNodeMixedRandom : public QObject {
    Q_OBJECT
    using Servers = std::vector<std::unique_ptr<AskedServer>>;

private slots:
    void membersAgree_data() {
        QTest::addColumn<QString>("members");
        for (const char* members : {"oef", "ooe"}) QTest::newRow(members) << QString::fromLatin1(members);
    }
    void membersAgree() {
        QFETCH(QString, members);
        RAFTARIUM_SKIP_WITHOUT(enginesAreThere(members), "this version of etcd is not there");
        int count = qEnvironmentVariableIntValue("RAFTARIUM_MIX_COUNT");
        if (count <= 0) count = isLongRun() ? 2000 : 800;
        const int perLeader = std::clamp(count / 4, 1, 500);
        const int seed = std::max(qEnvironmentVariableIntValue("RAFTARIUM_MIX_SEED"), 1);
        RandomRequests mix(static_cast<std::uint64_t>(seed));
        const auto cluster = startMixed(members, {QStringLiteral("--unsafe-no-fsync")});
        QVERIFY2(cluster->waitHealthy(), logsOf(*cluster));
        Servers servers;
        for (const QString& endpoint : cluster->endpoints()) servers.push_back(std::make_unique<AskedServer>(endpoint));
        etcdserverpb::WatchCreateRequest all;
        all.set_key(std::string(1, '\0'));
        all.set_range_end(std::string(1, '\0'));
        for (const auto& server : servers) QVERIFY(server->watch(all).ok);

        for (int i = 0; i < count; ++i) {
            step(mix, *servers[mix.below(servers.size())]);
            if (i % 50 == 49) compareHashes(mix, servers, i);
            if ((i + 1) % perLeader == 0)
                QVERIFY2(moveLeaderTo(*cluster, i / perLeader % cluster->size()), logsOf(*cluster));
            if (QTest::currentTestFailed()) return;
        }
        compareEvents(mix, servers, all);
    }

private:
    static bool step(RandomRequests& mix, AskedServer& server) { return step(mix, server, nextForAll(mix)); }
    static bool step(RandomRequests& mix, AskedServer& server, const Request& request) {
        server.ask(request);
        const Answer answer = server.answer();
        if (!answer.ok) return false;
        mix.reached(answer.revision);
        if (const auto* compaction = std::get_if<etcdserverpb::CompactionRequest>(&request))
            mix.compacted(compaction->revision());
        return true;
    }

    // The others follow soon. What a compaction has yet to delete counts in etcd's hashes at old revisions.
    static void compareHashes(RandomRequests& mix, const Servers& servers, int number) {
        const std::int64_t low = std::max<std::int64_t>(mix.compacted() + 1, 1);
        const auto span = static_cast<std::uint64_t>(std::max<std::int64_t>(mix.revision() - low, 0) + 1);
        for (const std::int64_t revision : {std::int64_t{0}, low + static_cast<std::int64_t>(mix.below(span))}) {
            std::string texts;
            const bool same = waitUntil([&] {
                texts.clear();
                const std::string first = servers[0]->hash(revision);
                return std::all_of(servers.begin(), servers.end(), [&](const auto& server) {
                    const std::string hash = server->hash(revision);
                    texts += hash + "; ";
                    return hash == first;
                });
            });
            QVERIFY2(same, qPrintable(QStringLiteral("after operation %1, hashkv at %2: %3")
                                          .arg(number)
                                          .arg(revision)
                                          .arg(QString::fromStdString(texts))));
        }
        const auto leases = servers[0]->leases();
        for (const auto& server : servers) QVERIFY(waitUntil([&] { return server->leases() == leases; }));
    }

    static void compareEvents(RandomRequests& mix, const Servers& servers,
                              const etcdserverpb::WatchCreateRequest& all) {
        // An operation whose answer was lost may have been done: the last revision is known after one more.
        etcdserverpb::PutRequest last;
        last.set_key("last");
        QVERIFY(waitUntil([&] { return step(mix, *servers[0], last); }));
        const std::size_t count = servers[0]->expectedEvents(all, 0, mix.revision());
        const auto events = servers[0]->eventsOf(0, count);
        QVERIFY(events.size() > 100);
        for (const auto& server : servers) {
            const auto others = server->eventsOf(0, count);
            QCOMPARE(others.size(), events.size());
            for (std::size_t i = 0; i < events.size(); ++i) QCOMPARE(others[i], events[i]);
        }
        qInfo("revision %lld, %zu events", static_cast<long long>(mix.revision()), events.size());
    }
};

RAFTARIUM_TEST_CLASS(TestNodeMixedRandom)
#include "node_mixed_random.moc"

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The store of real processes: per-key version bounds, automatic compaction, compaction over a crash, defragmentation
// while serving.
#include "tests/e2e/mixed_cluster.h"
#include "tests/e2e/node_api.h"
#include "tests/e2e/node_cluster.h"
#include "tests/runner/test_class.h"

#include <QElapsedTimer>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryDir>
#include <QTest>
#include <grpcpp/grpcpp.h>

using namespace raftarium::e2e;

namespace {

std::int64_t put(const QString& endpoint, const std::string& key, const std::string& value, std::int64_t keep = 0) {
    grpc::ClientContext context;
    etcdserverpb::PutRequest request;
    request.set_key(key);
    request.set_value(value);
    request.set_keep_versions(keep);
    etcdserverpb::PutResponse response;
    const grpc::Status status = etcdserverpb::KV::NewStub(openChannel(endpoint))->Put(&context, request, &response);
    return status.ok() ? response.header().revision() : -1;
}

// The value at a revision, or the error.
std::string read(const QString& endpoint, const std::string& key, std::int64_t revision) {
    grpc::ClientContext context;
    etcdserverpb::RangeRequest request;
    request.set_key(key);
    request.set_revision(revision);
    request.set_serializable(true);
    etcdserverpb::RangeResponse response;
    const grpc::Status status = etcdserverpb::KV::NewStub(openChannel(endpoint))->Range(&context, request, &response);
    if (!status.ok()) return status.error_message();
    return response.kvs().empty() ? "none" : response.kvs(0).value();
}

// What a watch of the key from a revision begins with: "compacted at N", or "event at N".
std::string watch(const QString& endpoint, const std::string& key, std::int64_t start) {
    grpc::ClientContext context;
    context.set_deadline(std::chrono::system_clock::now() + std::chrono::seconds(30));
    const auto stub = etcdserverpb::Watch::NewStub(openChannel(endpoint));
    const auto stream = stub->Watch(&context);
    etcdserverpb::WatchRequest request;
    request.mutable_create_request()->set_key(key);
    request.mutable_create_request()->set_start_revision(start);
    stream->Write(request);
    etcdserverpb::WatchResponse response;
    std::string out = "ended";
    while (stream->Read(&response)) {
        if (response.canceled()) out = "compacted at " + std::to_string(response.compact_revision());
        if (response.events_size() > 0) out = "event at " + std::to_string(response.events(0).kv().mod_revision());
        if (out != "ended") break;
    }
    context.TryCancel();
    return out;
}

// Everything from a revision up to another: "+k6" for a put, "-k5" for a delete.
std::string events(const QString& endpoint, std::int64_t start, std::int64_t last) {
    grpc::ClientContext context;
    context.set_deadline(std::chrono::system_clock::now() + std::chrono::seconds(60));
    const auto stub = etcdserverpb::Watch::NewStub(openChannel(endpoint));
    const auto stream = stub->Watch(&context);
    etcdserverpb::WatchRequest request;
    request.mutable_create_request()->set_key(std::string(1, '\0'));
    request.mutable_create_request()->set_range_end(std::string(1, '\0'));
    request.mutable_create_request()->set_start_revision(start);
    stream->Write(request);
    etcdserverpb::WatchResponse response;
    std::string out;
    for (std::int64_t reached = 0; reached < last && stream->Read(&response);) {
        if (response.canceled()) return out + "canceled";
        for (const auto& event : response.events()) {
            reached = event.kv().mod_revision();
            out +=
                (event.type() == mvccpb::Event::DELETE ? "-" : "+") + event.kv().key() + std::to_string(reached) + " ";
        }
    }
    context.TryCancel();
    return out;
}

// The hash up to a revision, or the error.
std::string hashAt(const QString& endpoint, std::int64_t revision) {
    grpc::ClientContext context;
    etcdserverpb::HashKVRequest request;
    request.set_revision(revision);
    etcdserverpb::HashKVResponse response;
    const grpc::Status status =
        etcdserverpb::Maintenance::NewStub(openChannel(endpoint))->HashKV(&context, request, &response);
    if (!status.ok()) return status.error_message();
    return std::to_string(response.hash()) + " compacted at " + std::to_string(response.compact_revision());
}

const std::string kCompacted = "etcdserver: mvcc: required revision has been compacted";

}  // namespace

class TestNodeStore : public QObject {
    Q_OBJECT
private slots:
    // A bound stays with the key; it is the same on every member, after a restart and in a snapshot of the store.
    void boundedVersions() {
        NodeCluster cluster(Engine::raftarium, findPorts(3),
                            {"--heartbeat-interval=50", "--election-timeout=600", "--snapshot-count=20",
                             "--snapshot-catchup-entries=5"});
        cluster.startAll();
        QVERIFY(cluster.waitHealthy());
        const QString at = cluster.endpoint(0);
        QCOMPARE(put(at, "k", "1", 2), 2);
        QCOMPARE(put(at, "k", "2"), 3);
        QCOMPARE(put(at, "free", "1"), 4);
        cluster.kill(2);
        QVERIFY(waitUntil([&] { return put(at, "free", "2") > 0; }));
        const std::int64_t third = put(at, "k", "3");
        const std::int64_t fourth = put(at, "k", "4");
        QVERIFY(third > 0 && fourth == third + 1);
        for (int i = 0; i < 60; ++i) QVERIFY(put(at, "filler", std::to_string(i)) > 0);
        // The third member is so far behind that it gets the store itself.
        cluster.start(2);
        QVERIFY(cluster.waitHealthy());
        QVERIFY(waitUntil([&] { return sameStore(cluster.endpoints()); }));
        for (int round = 0; round < 2; ++round) {
            for (int i = 0; i < 3; ++i) {
                const QString member = cluster.endpoint(i);
                QCOMPARE(read(member, "k", 0), std::string("4"));
                QCOMPARE(read(member, "k", fourth), std::string("4"));
                QCOMPARE(read(member, "k", third), std::string("3"));
                QCOMPARE(read(member, "k", 3), kCompacted);
                QCOMPARE(read(member, "k", 2), kCompacted);
                QCOMPARE(read(member, "free", 4), std::string("1"));
                QCOMPARE(watch(member, "k", 2), "compacted at 4");
                QCOMPARE(watch(member, "k", third), "event at " + std::to_string(third));
            }
            if (round == 1) break;
            for (int i = 0; i < 3; ++i) cluster.kill(i);
            cluster.startAll();
            QVERIFY(cluster.waitHealthy());
        }
        // Removed: from here on all stay.
        const std::int64_t fifth = put(at, "k", "5", -1);
        for (int i = 6; i < 10; ++i) QVERIFY(put(at, "k", std::to_string(i)) > 0);
        QCOMPARE(read(at, "k", fifth), std::string("5"));
        QVERIFY(waitUntil([&] { return sameStore(cluster.endpoints()); }));
    }

    void automaticCompaction_data() {
        QTest::addColumn<bool>("etcd");
        QTest::newRow("raftarium") << false;
        QTest::newRow("etcd") << true;
    }
    void automaticCompaction() {
        QFETCH(bool, etcd);
        RAFTARIUM_SKIP_WITHOUT(!etcd || etcdIsInstalled(), "etcd is not installed");
        NodeCluster cluster(etcd ? Engine::etcd : Engine::raftarium, findPorts(1),
                            {"--auto-compaction-mode=periodic", "--auto-compaction-retention=2s"});
        cluster.startAll();
        QVERIFY2(cluster.waitHealthy(), cluster.log(0));
        const QString at = cluster.endpoint(0);
        QElapsedTimer age;
        age.start();
        for (int i = 0; i < 20; ++i) QVERIFY(put(at, "k", std::to_string(i)) > 0);
        QVERIFY(waitUntil([&] { return put(at, "other", "1") > 0 && read(at, "k", 5) == kCompacted; }));
        QCOMPARE_GE(age.elapsed(), 2'000);  // the retention, which a slow machine can only exceed
        QCOMPARE(read(at, "k", 0), std::string("19"));
    }

    // The rows of an unfinished compaction go after the restart.
    void compactionGoesOnAfterACrash() {
        RAFTARIUM_SKIP_WITHOUT(etcdIsInstalled(), "needs etcd and etcdctl");
        NodeCluster cluster(Engine::raftarium, findPorts(1), {"--experimental-compaction-batch-limit=10"});
        cluster.startAll();
        QVERIFY(cluster.waitHealthy());
        const QString at = cluster.endpoint(0);
        const auto channel = openChannel(at);
        std::int64_t revision = 0;
        for (int i = 0; i < 50; ++i) {
            etcdserverpb::TxnRequest txn;
            for (int k = 0; k < 100; ++k) {
                auto& one = *txn.add_success()->mutable_request_put();
                one.set_key("k" + std::to_string(k));
                one.set_value(std::to_string(i));
            }
            grpc::ClientContext context;
            etcdserverpb::TxnResponse response;
            QVERIFY(etcdserverpb::KV::NewStub(channel)->Txn(&context, txn, &response).ok());
            revision = response.header().revision();
        }
        const auto rows = [&] {
            const QTemporaryDir directory;
            const QString file = directory.filePath("db");
            if (cluster.ctl(0, {"snapshot", "save", file}).exitCode != 0) return -1;
            const Output status = cluster.ctl(0, {"snapshot", "status", file, "-w", "json"});
            return QJsonDocument::fromJson(status.out).object()["totalKey"].toInt(-1);
        };
        QVERIFY(rows() > 5000);
        QCOMPARE(cluster.ctl(0, {"compact", QString::number(revision)}).exitCode, 0);
        cluster.kill(0);
        cluster.start(0);
        QVERIFY(cluster.waitHealthy());
        QCOMPARE(read(at, "k7", revision), std::string("49"));
        QCOMPARE(read(at, "k7", revision - 1), kCompacted);
        int left = 0;
        QVERIFY2(waitUntil([&] { return (left = rows()) >= 0 && left < 130; }), qPrintable(QString::number(left)));
        QCOMPARE(read(at, "k7", 0), std::string("49"));
    }

    // etcd#18089, #19179: the compacted revision is a delete. Killed while the rows go, and again when they are gone.
    // The hashes are those of etcd; that of the compacted revision itself depends on who has been killed since (see
    // node_beside_35).
    void aDeleteAtTheCompactedRevision() {
        RAFTARIUM_SKIP_WITHOUT(etcdIsInstalled(), "needs etcd and etcdctl");
        NodeCluster cluster(Engine::raftarium, findPorts(1), {"--experimental-compaction-batch-limit=10"});
        NodeCluster reference(Engine::etcd35, findPorts(1));
        std::vector<NodeCluster*> all{&cluster};
        if (enginesAreThere("f")) all.push_back(&reference);
        std::int64_t deleted = 0;
        for (NodeCluster* each : all) {
            each->startAll();
            QVERIFY2(each->waitHealthy(), each->log(0));
            const QString at = each->endpoint(0);
            const auto channel = openChannel(at);
            for (int i = 0; i < 40; ++i) {
                etcdserverpb::TxnRequest txn;
                for (int k = 0; k < 100; ++k)
                    txn.add_success()->mutable_request_put()->set_key("f" + std::to_string(k));
                grpc::ClientContext context;
                etcdserverpb::TxnResponse response;
                QVERIFY(etcdserverpb::KV::NewStub(channel)->Txn(&context, txn, &response).ok());
            }
            for (const char* key : {"k", "k", "kk"}) QVERIFY(put(at, key, "v") > 0);
            QCOMPARE(each->ctl(0, {"del", "k", "l"}).out, "2\n");  // both in one revision
            deleted = put(at, "k", "again") - 1;
            QVERIFY(put(at, "z", "v") > 0);
            QCOMPARE(each->ctl(0, {"compact", QString::number(deleted)}).exitCode, 0);
        }
        cluster.kill(0);
        cluster.start(0);
        QVERIFY(cluster.waitHealthy());
        const QString at = cluster.endpoint(0);
        const std::string r = std::to_string(deleted), next = std::to_string(deleted + 1);
        const std::string wanted = "-k" + r + " -kk" + r + " +k" + next + " +z" + std::to_string(deleted + 2) + " ";
        QCOMPARE(events(at, deleted, deleted + 2), wanted);
        const auto sameHashes = [&] {
            for (const std::int64_t revision : {std::int64_t{0}, deleted + 1, deleted - 1})
                QCOMPARE(hashAt(at, revision), hashAt(all.back()->endpoint(0), revision));
        };
        sameHashes();
        // Once more, with nothing behind the delete.
        for (NodeCluster* each : all) {
            QCOMPARE(put(each->endpoint(0), "z", "v"), deleted + 3);
            QCOMPARE(each->ctl(0, {"del", "z"}).exitCode, 0);
            QCOMPARE(each->ctl(0, {"compact", QString::number(deleted + 4), "--physical"}).exitCode, 0);
        }
        deleted += 4;
        sameHashes();
        cluster.kill(0);
        cluster.start(0);
        QVERIFY(cluster.waitHealthy());
        QCOMPARE(events(at, deleted, deleted), "-z" + std::to_string(deleted) + " ");
        sameHashes();
    }

    // A member whose own store is over its quota raises the alarm at its apply, whichever member was asked.
    void quotaOfOneMember_data() {
        QTest::addColumn<bool>("etcd");
        QTest::newRow("raftarium") << false;
        QTest::newRow("etcd") << true;
    }
    void quotaOfOneMember() {
        QFETCH(bool, etcd);
        RAFTARIUM_SKIP_WITHOUT(etcdIsInstalled(), "needs etcd and etcdctl");
        NodeCluster cluster(etcd ? Engine::etcd : Engine::raftarium, findPorts(3));
        cluster.setEnvironment("ETCD_QUOTA_BACKEND_BYTES", "400000");
        cluster.start(0);
        cluster.setEnvironment("ETCD_QUOTA_BACKEND_BYTES", "0");
        cluster.start(1);
        cluster.start(2);
        QVERIFY(cluster.waitHealthy());
        const auto small = memberStatus(cluster.endpoint(0));
        QVERIFY(small.has_value());
        Output put;
        int puts = 0;
        for (; puts < 2'000 && put.exitCode <= 0; ++puts)
            put = cluster.ctl(1, {"put", QString("k%1").arg(puts), QString(10'000, 'x')});
        QVERIFY2(put.err.contains("etcdserver: mvcc: database space exceeded"), put.err);
        QVERIFY(puts > 10);
        const QByteArray alarm =
            "memberID:" + QByteArray::number(static_cast<qulonglong>(small->header().member_id())) +
            " alarm:NOSPACE \n";
        for (int i = 0; i < 3; ++i) {
            Output list;
            QVERIFY2(waitUntil([&] {
                         return (list = cluster.ctl(i, {"alarm", "list"})).out == alarm;
                     }),
                     list.out + list.err);
        }
        QVERIFY(cluster.ctl(2, {"put", "k", "v"}).exitCode != 0);
        QCOMPARE(cluster.ctl(2, {"get", "k0", "--print-value-only"}).out, QByteArray(10'000, 'x') + '\n');
    }

    void defragmentWhileServing_data() {
        QTest::addColumn<bool>("etcd");
        QTest::newRow("raftarium") << false;
        QTest::newRow("etcd") << true;
    }
    void defragmentWhileServing() {
        QFETCH(bool, etcd);
        RAFTARIUM_SKIP_WITHOUT(etcdIsInstalled(), "needs etcd and etcdctl");
        NodeCluster cluster(etcd ? Engine::etcd : Engine::raftarium, findPorts(1));
        cluster.startAll();
        QVERIFY2(cluster.waitHealthy(), cluster.log(0));
        const QString at = cluster.endpoint(0);
        const auto channel = openChannel(at);
        std::int64_t revision = 0;
        for (int i = 0; i < 300; ++i) revision = put(at, "k" + std::to_string(i % 10), std::string(50'000, 'x'));
        QVERIFY(revision > 0);
        // Used: what the file spans. In use: that less what compaction freed in it.
        const auto size = [&] {
            const auto status = memberStatus(at);
            return status ? std::pair(status->dbsize(), status->dbsizeinuse())
                          : std::pair<std::int64_t, std::int64_t>();
        };
        QVERIFY(waitUntil([&] { return size().first > 12'000'000 && size().second > 12'000'000; }));
        QCOMPARE(cluster.ctl(0, {"compact", QString::number(revision), "--physical"}).exitCode, 0);
        // etcd counts the pages that a commit freed with the next one: there must be something to commit.
        QVERIFY(waitUntil([&] { return put(at, "k0", "x") > 0 && size().second < 4'000'000; }));
        QVERIFY(size().first > 12'000'000);
        Writer writer(at, "w", 4);
        QVERIFY(waitUntil([&] { return writer.count() > 100; }));
        const Output defragmented = cluster.ctl(0, {"defrag"});
        QVERIFY2(defragmented.exitCode == 0, defragmented.err);
        const std::size_t then = writer.count();
        QVERIFY(waitUntil([&] { return writer.count() > then + 100; }));
        writer.stop();
        QVERIFY2(waitUntil([&] { return size().first > 0 && size().first < 8'000'000; }),
                 qPrintable(QString::number(size().first)));
        QVERIFY(size().second <= size().first);
        const auto keys = keysWithPrefix(channel, "w");
        QVERIFY(keys.has_value());
        for (const std::string& key : writer.acknowledged()) QVERIFY(keys->contains(key));
        // And it is all there for the next start.
        const auto before = hashKv(at);
        cluster.kill(0);
        cluster.start(0);
        QVERIFY(cluster.waitHealthy());
        const auto after = hashKv(at);
        QVERIFY(before && after);
        QCOMPARE(after->hash(), before->hash());
    }
};

RAFTARIUM_TEST_CLASS(TestNodeStore)
#include "node_store.moc"

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests run the etcd client against fake servers, which fail in ways that etcd does not on demand.
#include "cluster/control/client/etcd_client.h"
#include "cluster/control/client/key_past.h"
#include "cluster/control/client/store_reader.h"
#include "proto/etcd/rpc.grpc.pb.h"
#include "tests/control/client/watched.h"
#include "tests/ports/free_ports.h"
#include "tests/ports/slow_relay.h"
#include "tests/runner/test_class.h"

#include <QtTest>
#include <climits>
#include <grpcpp/server.h>
#include <grpcpp/server_builder.h>

#include <mutex>
#include <thread>

using namespace raftarium;
using namespace raftarium::client;

namespace {

using test::freePort;
using test::Watched;

std::string addressOf(int port) { return "127.0.0.1:" + std::to_string(port); }

// A server whose reads and writes fail as told.
class FakeEtcd final : public etcdserverpb::KV::Service, public etcdserverpb::Watch::Service {
public:
    explicit FakeEtcd(grpc::Status answer) : m_answer(std::move(answer)) {
        grpc::ServerBuilder builder;
        builder.AddListeningPort("127.0.0.1:0", grpc::InsecureServerCredentials(), &port);
        builder.RegisterService(static_cast<etcdserverpb::KV::Service*>(this));
        builder.RegisterService(static_cast<etcdserverpb::Watch::Service*>(this));
        m_server = builder.BuildAndStart();
    }
    ~FakeEtcd() override { m_server->Shutdown(std::chrono::system_clock::now()); }
    grpc::Status Range(grpc::ServerContext* context, const etcdserverpb::RangeRequest* in,
                       etcdserverpb::RangeResponse* out) override {
        ++ranges;
        if (in->key() == "leased") {
            mvccpb::KeyValue& kv = *out->add_kvs();
            kv.set_version(1);
            if (!in->keys_only()) {  // as etcd 3.7 does
                kv.set_value("v");
                kv.set_lease(77);
            }
        }
        out->set_count(42);
        return answer(*context);
    }
    grpc::Status Put(grpc::ServerContext* context, const etcdserverpb::PutRequest*,
                     etcdserverpb::PutResponse*) override {
        ++puts;
        return answer(*context);
    }
    // One event per stream, of the revision after the one asked for, then the stream breaks; the fourth is canceled.
    grpc::Status Watch(
        grpc::ServerContext*,
        grpc::ServerReaderWriter<etcdserverpb::WatchResponse, etcdserverpb::WatchRequest>* stream) override {
        etcdserverpb::WatchRequest request;
        if (!stream->Read(&request)) return grpc::Status::OK;
        const std::int64_t start = request.create_request().start_revision();
        starts.push_back(start);
        etcdserverpb::WatchResponse response;
        response.mutable_header()->set_revision(100);
        response.set_created(true);
        stream->Write(response);
        response.set_created(false);
        if (starts.size() == 4) {
            response.set_canceled(true);
            response.set_cancel_reason("enough");
        } else {
            response.add_events()->mutable_kv()->set_mod_revision(start == 0 ? 101 : start);
        }
        stream->Write(response);
        return {grpc::StatusCode::UNAVAILABLE, "going away"};
    }

    int port = 0;
    std::atomic<int> ranges = 0, puts = 0;
    std::atomic<int> refusals = INT_MAX;  // then it answers
    std::atomic<bool> leaderRequired = false;
    std::vector<std::int64_t> starts;

private:
    grpc::Status answer(const grpc::ServerContext& context) {
        leaderRequired = context.client_metadata().count("hasleader") > 0;
        return refusals-- > 0 ? m_answer : grpc::Status::OK;
    }

    grpc::Status m_answer;
    std::unique_ptr<grpc::Server> m_server;
};

// A server whose streams are answered as `serve` says, on a port that may be given.
class FakeStreams final : public etcdserverpb::Watch::Service, public etcdserverpb::Lease::Service {
public:
    using WatchStream = grpc::ServerReaderWriter<etcdserverpb::WatchResponse, etcdserverpb::WatchRequest>;
    using LeaseStream =
        grpc::ServerReaderWriter<etcdserverpb::LeaseKeepAliveResponse, etcdserverpb::LeaseKeepAliveRequest>;

    explicit FakeStreams(std::function<void(WatchStream&, std::int64_t start)> serve, int wanted = 0)
        : m_serve(std::move(serve)) {
        grpc::ServerBuilder builder;
        builder.AddListeningPort(addressOf(wanted), grpc::InsecureServerCredentials(), &port);
        builder.RegisterService(static_cast<etcdserverpb::Watch::Service*>(this));
        builder.RegisterService(static_cast<etcdserverpb::Lease::Service*>(this));
        m_server = builder.BuildAndStart();
    }
    ~FakeStreams() override { m_server->Shutdown(std::chrono::system_clock::now()); }
    grpc::Status Watch(grpc::ServerContext* context, WatchStream* stream) override {
        requireLeader = context->client_metadata().count("hasleader") > 0;
        etcdserverpb::WatchRequest request;
        if (!stream->Read(&request)) return grpc::Status::OK;
        etcdserverpb::WatchResponse created;
        created.mutable_header()->set_revision(100);
        created.set_created(true);
        stream->Write(created);
        m_serve(*stream, request.create_request().start_revision());
        while (stream->Read(&request)) {
        }
        return {grpc::StatusCode::UNAVAILABLE, "going away"};
    }
    // Like a frozen member: it takes the request and says nothing.
    grpc::Status LeaseKeepAlive(grpc::ServerContext*, LeaseStream* stream) override {
        etcdserverpb::LeaseKeepAliveRequest request;
        while (stream->Read(&request)) {
            ++renewals;
            if (frozen) continue;
            etcdserverpb::LeaseKeepAliveResponse response;
            response.set_id(request.id());
            response.set_ttl(60);
            stream->Write(response);
        }
        return grpc::Status::OK;
    }

    int port = 0;
    std::atomic<int> renewals = 0;
    std::atomic<bool> requireLeader = false, frozen = false;

private:
    std::function<void(WatchStream&, std::int64_t)> m_serve;
    std::unique_ptr<grpc::Server> m_server;
};

void writeEvent(FakeStreams::WatchStream& stream, std::int64_t revision) {
    etcdserverpb::WatchResponse response;
    response.mutable_header()->set_revision(revision);
    response.add_events()->mutable_kv()->set_mod_revision(revision);
    stream.Write(response);
}

}  // namespace

class TestEtcdClient : public QObject {
    Q_OBJECT
private slots:
    void aHistoryWithoutValuesHasLeases() {
        FakeEtcd server(grpc::Status::OK);
        const auto reader = client::EtcdClient::create({{addressOf(server.port)}});
        const auto past = client::readKeyPast(*reader, "leased", 1, false);
        QVERIFY(past.ok());
        QCOMPARE(past->changes.at(0).lease, 77);
        QCOMPARE(past->changes.at(0).value, "");
    }

    void prefixEnds_data();
    void prefixEnds();
    void deadEndpointIsPassedOver();
    void nobodyThere();
    void badEndpoints();
    void readsGoToTheNextWritesDoNot();
    void writesLeaveWhoRefusesThem_data();
    void writesLeaveWhoRefusesThem();
    void anElectionIsWaitedFor();
    void aDistantServerIsReached();
    void watchGoesOnAfterABreak();

    void watchOutlivesItsServer();
    void compactedWatchHasAReason();
    void progressIsWhereAWatchGoesOn();
    void renewalsLeaveAFrozenServer();
    void aPausedWatchReadsNothing();
    void thePastFromRowsOfTheBackend();
};

void TestEtcdClient::prefixEnds_data() {
    QTest::addColumn<QByteArray>("prefix");
    QTest::addColumn<QByteArray>("end");
    QTest::newRow("plain") << QByteArray("abc") << QByteArray("abd");
    QTest::newRow("ff at the end") << QByteArray("a\xff\xff") << QByteArray("b");
    QTest::newRow("only ff") << QByteArray("\xff\xff") << QByteArray("\0", 1);
    QTest::newRow("empty") << QByteArray() << QByteArray("\0", 1);
    QTest::newRow("high") << QByteArray("\x7f") << QByteArray("\x80");
}
void TestEtcdClient::prefixEnds() {
    QFETCH(QByteArray, prefix);
    QFETCH(QByteArray, end);
    QCOMPARE(QByteArray::fromStdString(prefixEnd(prefix.toStdString())), end);
}

void TestEtcdClient::deadEndpointIsPassedOver() {
    FakeEtcd alive(grpc::Status::OK);
    const auto client = EtcdClient::create({{addressOf(freePort()), "http://" + addressOf(alive.port)}});
    for (int i = 0; i < 3; ++i) {
        const auto got = client->range("k");
        QVERIFY2(got.ok(), got.ok() ? "" : got.error().text.c_str());
        QCOMPARE(got->count, 42);
    }
    QVERIFY(client->put("k", "v").ok());
}

void TestEtcdClient::nobodyThere() {
    const std::string address = addressOf(freePort());
    const auto client = EtcdClient::create({{address}, 200, 1000});
    const auto got = client->range("k");
    QVERIFY(!got.ok());
    QCOMPARE(got.error().code, base::Errc::unavailable);
    QVERIFY(got.error().text.find(address) != std::string::npos);
    QVERIFY2(got.error().text.find("onnection refused") != std::string::npos, got.error().text.c_str());
}

void TestEtcdClient::badEndpoints() {
    for (const std::vector<std::string>& endpoints :
         {std::vector<std::string>{}, {""}, {"http://"}, {"https://"}, {"unix:"}, {"ftp://127.0.0.1:2379"}}) {
        const auto got = EtcdClient::create({endpoints, 100, 100})->range("k");
        QVERIFY(!got.ok());
        QCOMPARE(got.error().code, base::Errc::invalidArgument);
    }
}

void TestEtcdClient::readsGoToTheNextWritesDoNot() {
    FakeEtcd sick({grpc::StatusCode::UNAVAILABLE, "etcdserver: request timed out"}), well(grpc::Status::OK);
    const auto client = EtcdClient::create({{addressOf(sick.port), addressOf(well.port)}});
    const auto put = client->put("k", "v");
    QVERIFY(!put.ok());
    QCOMPARE(put.error().code, base::Errc::unavailable);
    QCOMPARE(put.error().text, std::string("etcdserver: request timed out"));
    QCOMPARE(sick.puts + well.puts, 1);
    QVERIFY(client->range("k").ok());
    QCOMPARE(well.ranges.load(), 1);
    QVERIFY(client->put("k", "v").ok());  // the one that answered is asked first from now on
}

// What was refused at the door is not done, and may be asked for elsewhere, also a write.
void TestEtcdClient::writesLeaveWhoRefusesThem_data() {
    QTest::addColumn<QString>("refusal");
    QTest::newRow("the smaller side of a partition") << "etcdserver: no leader";
    QTest::newRow("a learner") << "etcdserver: rpc not supported for learner";
}
void TestEtcdClient::writesLeaveWhoRefusesThem() {
    QFETCH(QString, refusal);
    FakeEtcd sick({grpc::StatusCode::UNAVAILABLE, refusal.toStdString()}), well(grpc::Status::OK);
    const auto client = EtcdClient::create({{addressOf(sick.port), addressOf(well.port)}});
    const auto put = client->put("k", "v");
    QVERIFY2(put.ok(), put.ok() ? "" : put.error().text.c_str());
    QCOMPARE(sick.puts.load(), 1);
    QCOMPARE(well.puts.load(), 1);
    QVERIFY(sick.leaderRequired.load());
    // A read of what one member has needs no leader; nor is one asked for where there is nobody else.
    RangeOptions local;
    local.serializable = true;
    QVERIFY(client->range("k", local).ok());
    QVERIFY(!well.leaderRequired.load());
    QVERIFY(EtcdClient::create({{addressOf(well.port)}})->put("k", "v").ok());
    QVERIFY(!well.leaderRequired.load());
}

// While nobody leads, all refuse.
void TestEtcdClient::anElectionIsWaitedFor() {
    const grpc::Status none(grpc::StatusCode::UNAVAILABLE, "etcdserver: no leader");
    FakeEtcd one(none), other(none);
    other.refusals = 3;
    const auto client = EtcdClient::create({{addressOf(one.port), addressOf(other.port)}, 2000, 60'000});
    QVERIFY(client->put("k", "v").ok());
    QCOMPARE(other.puts.load(), 4);
    other.refusals = INT_MAX;
    const auto never = EtcdClient::create({{addressOf(one.port), addressOf(other.port)}, 2000, 300})->put("k", "v");
    QVERIFY(!never.ok());
    QCOMPARE(never.error().text, std::string("etcdserver: no leader"));
}

// Three tenths of a second each way: longer than the pause between two attempts to connect.
void TestEtcdClient::aDistantServerIsReached() {
    FakeEtcd server(grpc::Status::OK);
    const test::SlowRelay relay(server.port, std::chrono::milliseconds(300));
    const std::string dead = addressOf(freePort());
    for (const std::vector<std::string>& endpoints :
         {std::vector<std::string>{addressOf(relay.port())}, {dead, addressOf(relay.port())}}) {
        const auto got = EtcdClient::create({endpoints, 60'000, 60'000})->range("k");
        QVERIFY2(got.ok(), got.ok() ? "" : got.error().text.c_str());
    }
}

void TestEtcdClient::watchGoesOnAfterABreak() {
    FakeEtcd server(grpc::Status::OK);
    const auto client = EtcdClient::create({{addressOf(server.port)}});
    Watched got;
    const auto handle = client->watch("k", {}, got.onUpdate(), got.onEnd());
    QVERIFY(got.wait([&] { return got.end.has_value(); }));
    QCOMPARE(got.end->text, std::string("enough"));
    QVERIFY((server.starts == std::vector<std::int64_t>{0, 102, 103, 104}));
    QCOMPARE(got.events.size(), 3U);
    QCOMPARE(std::count_if(got.updates.begin(), got.updates.end(), [](const WatchUpdate& u) { return u.created; }), 1);
}

// With one endpoint, longer away than the client gives any of its calls to connect.
void TestEtcdClient::watchOutlivesItsServer() {
    auto server = std::make_unique<FakeStreams>([](auto& stream, std::int64_t) { writeEvent(stream, 101); });
    const int port = server->port;
    const auto client = EtcdClient::create({{addressOf(port)}, 100, 1000});
    Watched got;
    WatchOptions options;
    options.requireLeader = true;
    const auto handle = client->watch("k", options, got.onUpdate(), got.onEnd());
    QVERIFY(got.wait([&] { return got.events.size() == 1; }));
    QVERIFY(server->requireLeader);
    server.reset();
    // While this one gives up, the one with the watch has had its time to connect several times over.
    const auto twin = EtcdClient::create({{addressOf(port)}, 1000, 1000});
    QCOMPARE(twin->range("k").error().code, base::Errc::unavailable);
    QVERIFY(!got.wait([&] { return got.end.has_value(); }, std::chrono::milliseconds(1)));
    std::atomic<std::int64_t> resumedAt = 0;
    server = std::make_unique<FakeStreams>(
        [&](auto& stream, std::int64_t start) {
            resumedAt = start;
            writeEvent(stream, start);
        },
        port);
    QCOMPARE(server->port, port);
    QVERIFY(got.wait([&] { return got.events.size() == 2; }));
    QCOMPARE(resumedAt.load(), 102);
    QCOMPARE(got.events[1].kv.modRevision, 102);
    QVERIFY(!got.end);
}

// etcd's servers tell the revision, not the reason (seen with 3.4.23).
void TestEtcdClient::compactedWatchHasAReason() {
    const FakeStreams server([](auto& stream, std::int64_t) {
        etcdserverpb::WatchResponse response;
        response.set_canceled(true);
        response.set_compact_revision(17);
        stream.Write(response);
    });
    const auto client = EtcdClient::create({{addressOf(server.port)}});
    Watched got;
    const auto handle = client->watch("k", {}, got.onUpdate(), got.onEnd());
    QVERIFY(got.wait([&] { return got.end.has_value(); }));
    QCOMPARE(got.end->text, std::string("etcdserver: mvcc: required revision has been compacted"));
    QCOMPARE(got.updates.back().cancelReason, got.end->text);
    QCOMPARE(got.updates.back().compactRevision, 17);
}

// A quiet watch that heard of progress does not ask for revisions that may be compacted by now.
void TestEtcdClient::progressIsWhereAWatchGoesOn() {
    std::mutex mutex;
    std::vector<std::int64_t> starts;
    const auto serve = [&](auto& stream, std::int64_t start) {
        {
            const std::lock_guard lock(mutex);
            starts.push_back(start);
        }
        etcdserverpb::WatchResponse progress;
        progress.mutable_header()->set_revision(500);
        stream.Write(progress);
    };
    auto server = std::make_unique<FakeStreams>(serve);
    const int port = server->port;
    const auto client = EtcdClient::create({{addressOf(port)}});
    Watched got;
    const auto handle = client->watch("k", {}, got.onUpdate(), got.onEnd());
    const auto heard = [&] {
        return std::count_if(got.updates.begin(), got.updates.end(), [](const auto& u) { return u.isProgress(); });
    };
    QVERIFY(got.wait([&] { return heard() == 1; }));
    server.reset();
    server = std::make_unique<FakeStreams>(serve, port);
    QVERIFY(got.wait([&] { return heard() == 2; }));
    const std::lock_guard lock(mutex);
    QVERIFY((starts == std::vector<std::int64_t>{0, 501}));
}

void TestEtcdClient::renewalsLeaveAFrozenServer() {
    FakeStreams frozen({}), well({});
    frozen.frozen = true;
    const auto client = EtcdClient::create({{addressOf(frozen.port), addressOf(well.port)}, 20'000, 20'000});
    const auto first = client->leaseKeepAliveOnce(7);
    QVERIFY2(first.ok(), first.ok() ? "" : first.error().text.c_str());
    QCOMPARE(first->ttl, 60);
    QVERIFY(client->leaseKeepAliveOnce(7).ok());
    QCOMPARE(frozen.renewals.load(), 1);  // the one that answered is asked first from now on
    QCOMPARE(well.renewals.load(), 2);
}

void TestEtcdClient::aPausedWatchReadsNothing() {
    std::atomic<bool> goOn = false;
    FakeStreams server([&](auto& stream, std::int64_t) {
        writeEvent(stream, 101);
        while (!goOn) std::this_thread::sleep_for(std::chrono::milliseconds(1));
        for (int revision = 102; revision < 110; ++revision) writeEvent(stream, revision);
    });
    const auto client = EtcdClient::create({{addressOf(server.port)}});
    Watched got;
    const auto handle = client->watch("k", {}, got.onUpdate(), got.onEnd());
    QVERIFY(got.wait([&] { return got.events.size() == 1; }));
    handle->setPaused(true);
    goOn = true;
    // The read that was under way when it was paused may bring one more.
    QVERIFY(!got.wait([&] { return got.events.size() > 2; }, std::chrono::milliseconds(300)));
    handle->setPaused(false);
    QVERIFY(got.wait([&] { return got.events.size() == 9; }));
    QCOMPARE(got.events.back().kv.modRevision, 109);
    handle->setPaused(true);  // and a paused one can end
}

void TestEtcdClient::thePastFromRowsOfTheBackend() {
    const auto rowKey = [](char main, bool deleted) {
        return std::string(7, '\0') + main + '_' + std::string(8, '\0') + (deleted ? "t" : "");
    };
    const auto record = [](std::int64_t created, std::int64_t modified, std::int64_t version, std::size_t bytes) {
        mvccpb::KeyValue kv;
        kv.set_key("k");
        kv.set_create_revision(created);
        kv.set_mod_revision(modified);
        kv.set_version(version);
        kv.set_value(std::string(bytes, 'v'));
        kv.set_lease(77);
        return kv.SerializeAsString();
    };
    KeyRows rows;
    for (const auto& [key, value] : std::vector<std::pair<std::string, std::string>>{
             {rowKey(5, false), record(4, 5, 2, 3)}, {rowKey(7, true), ""}, {rowKey(9, false), record(9, 9, 1, 1000)}})
        rows.rows.push_back({key, value.substr(0, 256), value.size()});
    const auto nobody = EtcdClient::create({{"127.0.0.1:1"}, 100, 100});
    const KeyPast past = pastOfRows(*nobody, "k", rows, 10);
    QVERIFY(past.whole);
    QCOMPARE(past.changes.size(), std::size_t{3});
    QCOMPARE(past.changes[0].modRevision, std::int64_t{9});
    QCOMPARE(past.changes[0].version, std::int64_t{1});
    QCOMPARE(past.changes[1].version, std::int64_t{0});  // the deletion
    QCOMPARE(past.changes[1].modRevision, std::int64_t{7});
    QCOMPARE(past.changes[2].createRevision, std::int64_t{4});
    QCOMPARE(past.changes[2].version, std::int64_t{2});
    QCOMPARE(past.changes[2].lease, std::int64_t{77});
    QVERIFY(!pastOfRows(*nobody, "k", rows, 3).whole);
    rows.rows = {{"short", "", 0}, {rowKey(3, false), "\xff\xff", 9}};  // what no node says
    QCOMPARE(pastOfRows(*nobody, "k", rows, 10).changes.size(), std::size_t{1});
}

RAFTARIUM_TEST_CLASS(TestEtcdClient)
#include "test_etcd_client.moc"

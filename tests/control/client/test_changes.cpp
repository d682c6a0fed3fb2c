// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests search a key's history on a server that is slow to catch up, and reports progress as each release does.
#include "cluster/control/client/changes.h"
#include "cluster/control/client/etcd_client.h"
#include "cluster/control/client/key_past.h"
#include "proto/etcd/rpc.grpc.pb.h"
#include "tests/runner/test_class.h"

#include <QTest>
#include <grpcpp/server_builder.h>

#include <thread>

namespace raftarium::client {

// The store is at revision 20,000. The key "k" was written at revision 19,000 and deleted at 19,001.
class SlowHistoryServer final : public etcdserverpb::KV::Service,
                                public etcdserverpb::Watch::Service,
                                public etcdserverpb::Maintenance::Service {
public:
    static constexpr std::int64_t kRevision = 20'000;
    struct Behavior {
        std::string version;
        bool isProxy = false, deniesAllKeys = false;
        std::chrono::milliseconds scanTime{700};
    };

    explicit SlowHistoryServer(Behavior behavior) : m_behavior(std::move(behavior)) {
        grpc::ServerBuilder builder;
        int port = 0;
        builder.AddListeningPort("127.0.0.1:0", grpc::InsecureServerCredentials(), &port);
        builder.RegisterService(static_cast<etcdserverpb::KV::Service*>(this));
        builder.RegisterService(static_cast<etcdserverpb::Watch::Service*>(this));
        builder.RegisterService(static_cast<etcdserverpb::Maintenance::Service*>(this));
        m_server = builder.BuildAndStart();
        client = EtcdClient::create({{"127.0.0.1:" + std::to_string(port)}});
    }
    ~SlowHistoryServer() override { m_server->Shutdown(std::chrono::system_clock::now()); }

    grpc::Status Status(grpc::ServerContext*, const etcdserverpb::StatusRequest*,
                        etcdserverpb::StatusResponse* response) override {
        if (m_behavior.version.empty()) return {grpc::StatusCode::PERMISSION_DENIED, "etcdserver: permission denied"};
        response->set_version(m_behavior.version);
        response->set_dbsizequota(1 << 30);
        return grpc::Status::OK;
    }
    grpc::Status Range(grpc::ServerContext*, const etcdserverpb::RangeRequest*,
                       etcdserverpb::RangeResponse* response) override {
        response->mutable_header()->set_revision(kRevision);
        return grpc::Status::OK;
    }
    grpc::Status Watch(
        grpc::ServerContext* context,
        grpc::ServerReaderWriter<etcdserverpb::WatchResponse, etcdserverpb::WatchRequest>* stream) override {
        etcdserverpb::WatchRequest request;
        stream->Read(&request);
        const bool allKeys = !request.create_request().range_end().empty();
        oldestStart = std::min<std::int64_t>(oldestStart, request.create_request().start_revision());
        etcdserverpb::WatchResponse progress;
        progress.mutable_header()->set_revision(kRevision);
        auto created = progress, events = progress;
        created.set_created(true);
        created.set_watch_id(m_behavior.isProxy ? 0 : request.create_request().watch_id());
        created.set_canceled(allKeys && m_behavior.deniesAllKeys);
        created.set_cancel_reason(created.canceled() ? "etcdserver: permission denied" : "");
        stream->Write(created);
        if (m_behavior.version == "3.4.23") stream->Write(progress);  // ahead of the events
        for (const QDeadlineTimer scan(m_behavior.scanTime); !scan.hasExpired() && !context->IsCancelled();)
            std::this_thread::sleep_for(std::chrono::milliseconds(10));
        addEvent(events, "k", 19'000, 1);
        addEvent(events, "k", 19'001, 0);
        if (allKeys) addEvent(events, "other", kRevision, 1);
        stream->Write(events);
        while (stream->Read(&request)) {
            ++progressRequests;
            stream->Write(progress);
        }
        return grpc::Status::OK;
    }

    std::unique_ptr<EtcdClient> client;
    std::atomic<std::int64_t> oldestStart = kRevision, progressRequests = 0;

private:
    static void addEvent(etcdserverpb::WatchResponse& response, const char* key, std::int64_t revision, int version) {
        mvccpb::Event& event = *response.add_events();
        event.set_type(version == 0 ? mvccpb::Event::DELETE : mvccpb::Event::PUT);
        event.mutable_kv()->set_key(key);
        event.mutable_kv()->set_mod_revision(revision);
        event.mutable_kv()->set_version(version);
    }

    const Behavior m_behavior;
    std::unique_ptr<grpc::Server> m_server;
};

class TestChanges : public QObject {
    Q_OBJECT

private slots:
    void silenceIsNotTheEnd_data() {
        QTest::addColumn<QString>("version");
        QTest::addColumn<bool>("isProxy");
        QTest::addColumn<bool>("usesProgress");
        QTest::newRow("3.4.23") << "3.4.23" << false << false;
        QTest::newRow("3.5.12") << "3.5.12" << false << false;
        QTest::newRow("3.7.1") << "3.7.1" << false << true;
        QTest::newRow("Status needs root") << "" << false << true;
        QTest::newRow("proxy") << "3.7.1" << true << false;
    }
    void silenceIsNotTheEnd() {
        QFETCH(QString, version);
        QFETCH(bool, isProxy);
        const SlowHistoryServer server({version.toStdString(), isProxy});
        const KeyPast past = readKeyPast(*server.client, "k", 10, false, nullptr, 15'001).value();
        QCOMPARE(past.changes.size(), 2U);
        QVERIFY(past.confirmed && !past.whole);
        QCOMPARE(server.oldestStart.load(), 15'001);
        QTEST(server.progressRequests > 0, "usesProgress");
    }

    void aTimeoutIsUnconfirmed() {
        const SlowHistoryServer server({.version = "3.6.14", .scanTime = std::chrono::hours(1)});
        const auto found =
            readChanges(*server.client, {.key = "k", .to = 20'000, .timeout = std::chrono::milliseconds(200)});
        QVERIFY(found.ok() && found->changes.empty() && !found->confirmed);
    }

    void withoutAnEndMarkerTheHistoryIsIncomplete() {
        const SlowHistoryServer server({.version = "3.4.23", .deniesAllKeys = true, .scanTime = {}});
        for (const std::int64_t from : {15'001, 1}) {
            const KeyPast past = readKeyPast(*server.client, "k", 10, false, nullptr, from).value();
            QVERIFY(!past.confirmed && !past.whole);
        }
    }

    void statusHasTheQuota() { QCOMPARE(SlowHistoryServer({"3.6.14"}).client->status()->dbSizeQuota, 1 << 30); }
};

RAFTARIUM_TEST_CLASS(TestChanges)

}  // namespace raftarium::client

#include "test_changes.moc"

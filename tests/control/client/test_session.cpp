// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Clients of a cluster that checks users: when they say who they are, and what they do when the server does not know
// them any more.
#include "cluster/common/base/api_error.h"
#include "cluster/control/client/etcd_client.h"
#include "cluster/control/client/key_writer.h"
#include "cluster/control/client/users_client.h"
#include "proto/etcd/rpc.grpc.pb.h"
#include "tests/runner/test_class.h"

#include <QtTest>
#include <grpcpp/server.h>
#include <grpcpp/server_builder.h>

#include <atomic>
#include <condition_variable>
#include <mutex>
#include <thread>

using namespace raftarium;
using namespace raftarium::client;

namespace {

const grpc::Status kNobody(grpc::StatusCode::INVALID_ARGUMENT, "etcdserver: user name is empty");
const grpc::Status kBadToken(grpc::StatusCode::UNAUTHENTICATED, "etcdserver: invalid auth token");
const grpc::Status kOldRevision(grpc::StatusCode::INVALID_ARGUMENT, "etcdserver: revision of auth store is old");
const grpc::Status kWrongPassword(grpc::StatusCode::INVALID_ARGUMENT,
                                  "etcdserver: authentication failed, invalid user ID or password");

// Checks its only user, ada with the password love, as etcd does.
class CheckingServer final : public etcdserverpb::KV::Service,
                             public etcdserverpb::Watch::Service,
                             public etcdserverpb::Lease::Service,
                             public etcdserverpb::Maintenance::Service,
                             public etcdserverpb::Auth::Service {
public:
    CheckingServer() {
        grpc::ServerBuilder builder;
        builder.AddListeningPort("127.0.0.1:0", grpc::InsecureServerCredentials(), &port);
        builder.RegisterService(static_cast<etcdserverpb::KV::Service*>(this));
        builder.RegisterService(static_cast<etcdserverpb::Watch::Service*>(this));
        builder.RegisterService(static_cast<etcdserverpb::Lease::Service*>(this));
        builder.RegisterService(static_cast<etcdserverpb::Maintenance::Service*>(this));
        builder.RegisterService(static_cast<etcdserverpb::Auth::Service*>(this));
        m_server = builder.BuildAndStart();
    }
    ~CheckingServer() override { m_server->Shutdown(std::chrono::system_clock::now()); }

    grpc::Status Authenticate(grpc::ServerContext*, const etcdserverpb::AuthenticateRequest* in,
                              etcdserverpb::AuthenticateResponse* out) override {
        ++asked;
        if (!checks) return {grpc::StatusCode::FAILED_PRECONDITION, "etcdserver: authentication is not enabled"};
        if (in->name() != "ada" || in->password() != "love") return kWrongPassword;
        out->set_token("token" + std::to_string(++m_token));
        return grpc::Status::OK;
    }
    grpc::Status UserGet(grpc::ServerContext* context, const etcdserverpb::AuthUserGetRequest* in,
                         etcdserverpb::AuthUserGetResponse* out) override {
        if (grpc::Status known = check(*context); !known.ok()) return known;
        out->add_roles("of " + in->name());
        return grpc::Status::OK;
    }
    grpc::Status Range(grpc::ServerContext* context, const etcdserverpb::RangeRequest*,
                       etcdserverpb::RangeResponse*) override {
        return check(*context);
    }
    grpc::Status Put(grpc::ServerContext* context, const etcdserverpb::PutRequest*,
                     etcdserverpb::PutResponse*) override {
        const grpc::Status known = check(*context);
        if (known.ok()) ++puts;
        return known;
    }
    grpc::Status Txn(grpc::ServerContext* context, const etcdserverpb::TxnRequest* in,
                     etcdserverpb::TxnResponse* out) override {
        out->set_succeeded(true);
        for (int i = 0; i < in->success_size(); ++i) out->add_responses();
        return check(*context);
    }
    grpc::Status Status(grpc::ServerContext*, const etcdserverpb::StatusRequest*,
                        etcdserverpb::StatusResponse*) override {
        return grpc::Status::OK;  // anybody may ask
    }
    grpc::Status Snapshot(grpc::ServerContext* context, const etcdserverpb::SnapshotRequest*,
                          grpc::ServerWriter<etcdserverpb::SnapshotResponse>* stream) override {
        if (grpc::Status known = check(*context); !known.ok()) return known;
        etcdserverpb::SnapshotResponse piece;
        piece.set_blob("store");
        stream->Write(piece);
        return grpc::Status::OK;
    }
    grpc::Status LeaseKeepAlive(grpc::ServerContext* context,
                                grpc::ServerReaderWriter<etcdserverpb::LeaseKeepAliveResponse,
                                                         etcdserverpb::LeaseKeepAliveRequest>* stream) override {
        if (grpc::Status known = check(*context); !known.ok()) return known;
        etcdserverpb::LeaseKeepAliveRequest request;
        while (stream->Read(&request)) {
            etcdserverpb::LeaseKeepAliveResponse response;
            response.set_ttl(60);
            stream->Write(response);
        }
        return grpc::Status::OK;
    }
    // A refused watcher is canceled; an accepted one gets an event, and then the stream breaks.
    grpc::Status Watch(
        grpc::ServerContext* context,
        grpc::ServerReaderWriter<etcdserverpb::WatchResponse, etcdserverpb::WatchRequest>* stream) override {
        etcdserverpb::WatchRequest request;
        if (!stream->Read(&request)) return grpc::Status::OK;
        const grpc::Status known = check(*context);
        etcdserverpb::WatchResponse response;
        response.mutable_header()->set_revision(1);
        response.set_created(true);
        response.set_canceled(!known.ok());
        if (!known.ok()) response.set_cancel_reason("rpc error: code = X desc = " + known.error_message());
        stream->Write(response);
        if (!known.ok()) {
            while (stream->Read(&request)) {
            }
            return grpc::Status::OK;
        }
        response.set_created(false);
        response.add_events()->mutable_kv()->set_mod_revision(request.create_request().start_revision() + 2);
        stream->Write(response);
        return {grpc::StatusCode::UNAVAILABLE, "going away"};
    }

    // As after a restart: no token is known any more.
    void forgetTokens() { m_oldest = m_token + 1; }

    int port = 0;
    std::atomic<bool> checks = true;
    std::atomic<int> asked = 0, puts = 0, calls = 0, oldRevisions = 0;

private:
    grpc::Status check(const grpc::ServerContext& context) {
        ++calls;
        if (!checks) return grpc::Status::OK;
        const auto& metadata = context.client_metadata();
        const auto given = metadata.find("token");
        if (given == metadata.end()) return kNobody;
        const std::string token(given->second.begin(), given->second.end());
        if (token.rfind("token", 0) != 0 || std::stoi(token.substr(5)) < m_oldest) return kBadToken;
        if (oldRevisions > 0) {
            --oldRevisions;
            return kOldRevision;
        }
        return grpc::Status::OK;
    }

    std::atomic<int> m_token = 0, m_oldest = 1;
    std::unique_ptr<grpc::Server> m_server;
};

ClientOptions optionsFor(const CheckingServer& server, const char* user, const char* password) {
    ClientOptions options;
    options.endpoints = {"127.0.0.1:" + std::to_string(server.port)};
    options.credentials.user = user;
    options.credentials.password = password;
    return options;
}

}  // namespace

class TestSession : public QObject {
    Q_OBJECT

private slots:
    // Whoever is asked for nothing says nothing.
    void aTokenIsAskedForWhenACallNeedsOne() {
        CheckingServer server;
        const auto client = EtcdClient::create(optionsFor(server, "ada", "love"));
        QVERIFY(client->status().ok());
        QCOMPARE(server.asked.load(), 0);
        QVERIFY(client->put("k", "v").ok());
        QVERIFY(client->range("k").ok());
        QCOMPARE(server.asked.load(), 1);
        QCOMPARE(server.puts.load(), 1);
    }

    // The app says a refusal in words of its own, and still knows which one it was.
    void aRefusalKeepsItsCode() {
        CheckingServer server;
        const auto refused = EtcdClient::create(optionsFor(server, "", ""))->range("k");
        QVERIFY(!refused);
        QVERIFY(isApiError(refused.error(), base::ApiError::userEmpty));
        QVERIFY(refused.error().said != nullptr);
    }

    // Nobody is asked again and again where users are not checked, nor is it missed when they come to be.
    void usersMayComeToBeChecked() {
        CheckingServer server;
        server.checks = false;
        const auto client = EtcdClient::create(optionsFor(server, "ada", "love"));
        QVERIFY(client->put("k", "v").ok());
        QVERIFY(client->put("k", "v").ok());
        QCOMPARE(server.asked.load(), 1);
        server.checks = true;
        QVERIFY(client->put("k", "v").ok());
        QCOMPARE(server.asked.load(), 2);
        QCOMPARE(server.puts.load(), 3);
    }

    void aNewTokenWhenTheOldOneIsUnknown() {
        CheckingServer server;
        const auto client = EtcdClient::create(optionsFor(server, "ada", "love"));
        QVERIFY(client->put("k", "v").ok());
        server.forgetTokens();
        QVERIFY(client->put("k", "v").ok());
        QCOMPARE(server.asked.load(), 2);
        QCOMPARE(server.puts.load(), 2);
        server.oldRevisions = 1;
        QVERIFY(client->put("k", "v").ok());
        QCOMPARE(server.asked.load(), 3);
        QCOMPARE(server.puts.load(), 3);
        server.oldRevisions = 1'000'000;
        const int before = server.calls;
        QCOMPARE(client->put("k", "v").error().text, kOldRevision.error_message());
        QCOMPARE(server.calls - before, 2);
    }

    void whoIsNotKnown_data() {
        QTest::addColumn<QString>("user");
        QTest::addColumn<QString>("password");
        QTest::addColumn<QString>("text");
        QTest::addColumn<int>("asked");
        const QString nobody = QString::fromStdString(kNobody.error_message()),
                      wrong = QString::fromStdString(kWrongPassword.error_message());
        QTest::newRow("nobody") << ""
                                << "" << nobody << 0;
        QTest::newRow("a password alone") << ""
                                          << "love" << nobody << 0;
        QTest::newRow("no password") << "ada"
                                     << "" << nobody << 0;
        QTest::newRow("a wrong password") << "ada"
                                          << "hate" << wrong << 1;
        QTest::newRow("another name") << "eve"
                                      << "love" << wrong << 1;
    }
    void whoIsNotKnown() {
        QFETCH(QString, user);
        QFETCH(QString, password);
        CheckingServer server;
        const auto client =
            EtcdClient::create(optionsFor(server, user.toUtf8().constData(), password.toUtf8().constData()));
        const auto put = client->put("k", "v");
        QVERIFY(!put.ok());
        QTEST(QString::fromStdString(put.error().text), "text");
        QTEST(server.asked.load(), "asked");
        QCOMPARE(server.calls.load(), server.asked > 0 ? 0 : 1);
        QCOMPARE(server.puts.load(), 0);
        QVERIFY(client->status().ok());
    }

    void streamsHaveTheTokenToo() {
        CheckingServer server;
        const auto client = EtcdClient::create(optionsFor(server, "ada", "love"));
        QCOMPARE(client->leaseKeepAliveOnce(1)->ttl, std::int64_t{60});
        std::string store;
        const auto take = [&](std::string_view piece, std::uint64_t) {
            store += piece;
            return base::Status();
        };
        server.forgetTokens();
        QVERIFY(client->snapshot(take).ok());
        QCOMPARE(store, std::string("store"));
        server.forgetTokens();
        QVERIFY(client->leaseKeepAliveOnce(1).ok());
        QCOMPARE(server.asked.load(), 3);
    }

    // Its stream breaks after each event, and each time the server has forgotten who watches.
    void aWatchGoesOnWithANewToken() {
        CheckingServer server;
        const auto client = EtcdClient::create(optionsFor(server, "ada", "love"));
        std::mutex mutex;
        std::condition_variable changed;
        std::size_t events = 0;
        bool canceled = false;
        const auto handle = client->watch(
            "k", {},
            [&](const WatchUpdate& update) {
                server.forgetTokens();
                const std::lock_guard lock(mutex);
                events += update.events.size();
                canceled = canceled || update.canceled;
                changed.notify_all();
            },
            nullptr);
        std::unique_lock lock(mutex);
        QVERIFY(changed.wait_for(lock, std::chrono::seconds(60), [&] { return events >= 3; }));
        QVERIFY(!canceled);
        QVERIFY(server.asked >= 3);
    }

    void aWatchOfNobodySaysWhy() {
        CheckingServer server;
        for (const char* password : {"", "hate"}) {
            const auto client = EtcdClient::create(optionsFor(server, "ada", password));
            std::mutex mutex;
            std::condition_variable changed;
            std::string reason;
            const auto handle = client->watch("k", {}, nullptr, [&](const base::Error& error) {
                const std::lock_guard lock(mutex);
                reason = error.text;
                changed.notify_all();
            });
            std::unique_lock lock(mutex);
            QVERIFY(changed.wait_for(lock, std::chrono::seconds(60), [&] { return !reason.empty(); }));
            const grpc::Status& expected = *password == '\0' ? kNobody : kWrongPassword;
            QVERIFY2(reason.find(expected.error_message()) != std::string::npos, reason.c_str());
        }
    }

    void manyCallsShareAToken() {
        CheckingServer server;
        const auto client = EtcdClient::create(optionsFor(server, "ada", "love"));
        std::atomic<int> refused = 0;
        std::vector<std::thread> callers;
        for (int i = 0; i < 16; ++i)
            callers.emplace_back([&] {
                if (!client->put("k", "v")) ++refused;
            });
        for (std::thread& caller : callers) caller.join();
        QCOMPARE(refused.load(), 0);
        QCOMPARE(server.puts.load(), 16);
        QCOMPARE(server.asked.load(), 1);
    }

    void otherClientsSayWhoTheyAre() {
        CheckingServer server;
        const ClientOptions options = optionsFor(server, "ada", "love");
        QVERIFY(writeKeys(options, {{"k", "v", std::nullopt}}).ok());
        QVERIFY(deleteSpans(options, {{"k", ""}}, 0).ok());
        const auto roles = UsersClient::create(options)->rolesOf("ada");
        QVERIFY(roles.ok());
        QCOMPARE(roles->names, std::vector<std::string>{"of ada"});
    }
};

RAFTARIUM_TEST_CLASS(TestSession)
#include "test_session.moc"

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check which requests of a read-only connection reach the server.
#include "cluster/control/client/channels_internal.h"
#include "cluster/control/client/etcd_client.h"
#include "proto/etcd/rpc.grpc.pb.h"
#include "tests/runner/test_class.h"

#include <QtTest>
#include <google/protobuf/descriptor.h>
#include <grpcpp/generic/async_generic_service.h>
#include <grpcpp/generic/generic_stub.h>
#include <grpcpp/server.h>
#include <grpcpp/server_builder.h>

#include <atomic>
#include <future>

using namespace raftarium;
using namespace raftarium::client;

namespace {

// Counts the calls that arrive, and fails each one with UNIMPLEMENTED.
class CallCounter final : public grpc::CallbackGenericService {
public:
    grpc::ServerGenericBidiReactor* CreateReactor(grpc::GenericCallbackServerContext* context) override {
        ++calls;
        return grpc::CallbackGenericService::CreateReactor(context);
    }
    std::atomic<int> calls = 0;
};

}  // namespace

class TestReadOnly : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() {
        grpc::ServerBuilder builder;
        int port = 0;
        builder.AddListeningPort("127.0.0.1:0", grpc::InsecureServerCredentials(), &port);
        builder.RegisterCallbackGenericService(&m_counter);
        m_server = builder.BuildAndStart();
        m_options.endpoints = {"127.0.0.1:" + std::to_string(port)};
        m_options.credentials.readOnly = true;
        m_options.dialTimeoutMs = m_options.requestTimeoutMs = 60'000;
        m_channel = Dialer::create(m_options.credentials)->dial(m_options.endpoints.front())->channel;
    }
    void cleanupTestCase() { m_server->Shutdown(); }

    void onlyReadsReachTheServer() {
        QStringList sent;
        const auto* file = etcdserverpb::RangeRequest::descriptor()->file();
        for (int s = 0; s < file->service_count(); ++s) {
            for (int m = 0; m < file->service(s)->method_count(); ++m) {
                const std::string name(file->service(s)->method(m)->name());
                if (arrives("/" + std::string(file->service(s)->full_name()) + "/" + name))
                    sent << QString::fromStdString(name);
            }
        }
        sent.sort();
        // An empty Txn has no operations, and an empty Alarm request lists the alarms.
        QCOMPARE(sent.join(u' '),
                 QString("Alarm AuthStatus Authenticate Hash HashKV LeaseLeases LeaseTimeToLive "
                         "MemberList Range RangeStream RoleGet RoleList Snapshot Status Txn UserGet UserList Watch"));
        for (const char* method :
             {"/v3lockpb.Lock/Lock", "/v3lockpb.Lock/Unlock", "/v3electionpb.Election/Campaign",
              "/v3electionpb.Election/Proclaim", "/v3electionpb.Election/Resign", "/new.Service/Method"})
            QVERIFY2(!arrives(method), method);
    }

    void transactionsAreCheckedInEveryBranch() {
        const std::string method = "/etcdserverpb.KV/Txn";
        etcdserverpb::TxnRequest reads;
        reads.add_success()->mutable_request_range();
        reads.add_failure()->mutable_request_txn()->add_success()->mutable_request_range();
        QVERIFY(arrives(method, reads.SerializeAsString()));
        auto puts = reads, deletes = reads, nested = reads;
        puts.add_success()->mutable_request_put();
        deletes.add_failure()->mutable_request_delete_range();
        nested.mutable_failure(0)->mutable_request_txn()->add_failure()->mutable_request_put();
        for (const auto* txn : {&puts, &deletes, &nested}) QVERIFY(!arrives(method, txn->SerializeAsString()));
        QVERIFY(!arrives(method, "\xff\xff"));
    }

    void alarmsCannotBeChanged() {
        for (const auto action : {etcdserverpb::AlarmRequest::ACTIVATE, etcdserverpb::AlarmRequest::DEACTIVATE}) {
            etcdserverpb::AlarmRequest request;
            request.set_action(action);
            QVERIFY(!arrives("/etcdserverpb.Maintenance/Alarm", request.SerializeAsString()));
        }
    }

    void theClientSaysWhy() {
        const int before = m_counter.calls;
        const auto client = EtcdClient::create(m_options);
        for (const base::Error& error : {client->put("k", "v").error(), client->removeIf("k", 1).error(),
                                         client->compact(1, false).error(), client->leaseKeepAliveOnce(1).error()})
            QVERIFY2(error.text.find("is read-only") != std::string::npos, error.text.c_str());
        QCOMPARE(m_counter.calls.load(), before);
    }

private:
    bool arrives(const std::string& method, const std::string& bytes = {}) {
        const int before = m_counter.calls;
        const grpc::Slice slice(bytes);
        const grpc::ByteBuffer request(&slice, 1);
        grpc::ByteBuffer response;
        grpc::ClientContext context;
        std::promise<void> finished;
        grpc::GenericStub stub(m_channel);
        stub.UnaryCall(&context, method, {}, &request, &response, [&](const grpc::Status&) { finished.set_value(); });
        finished.get_future().wait();
        return m_counter.calls > before;
    }

    CallCounter m_counter;
    std::unique_ptr<grpc::Server> m_server;
    ClientOptions m_options;
    std::shared_ptr<grpc::Channel> m_channel;
};

RAFTARIUM_TEST_CLASS(TestReadOnly)
#include "test_read_only.moc"

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// All services of the client port over a fake node, driven by fake calls (fake_call.h).
#pragma once

#include "cluster/server/rpc/api/auth_service.h"
#include "cluster/server/rpc/api/cluster_service.h"
#include "cluster/server/rpc/api/election_service.h"
#include "cluster/server/rpc/api/health_service.h"
#include "cluster/server/rpc/api/kv_service.h"
#include "cluster/server/rpc/api/leader_watch.h"
#include "cluster/server/rpc/api/lease_service.h"
#include "cluster/server/rpc/api/lock_service.h"
#include "cluster/server/rpc/api/maintenance_service.h"
#include "cluster/server/rpc/api/reflection_service.h"
#include "cluster/server/rpc/api/watch_service.h"
#include "tests/server/rpc/fake_call.h"
#include "tests/server/rpc/fake_node.h"

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

namespace raftarium::test {

// Keeps the calls that are forwarded. Edge thread.
class FakeForwarder final : public rpc::Forwarder {
public:
    struct Call {
        std::uint64_t member = 0;
        std::string method, request;
        rpc::Caller caller;
        rpc::ForwardDone done;
    };
    std::vector<Call> calls;
    // Answers at once, in place of keeping the call.
    std::function<rpc::CallStatus(std::uint64_t member)> answer;

    void forward(std::uint64_t member, const std::string& method, const std::string& request, rpc::Caller caller,
                 rpc::ForwardDone done) override {
        if (answer) return done(answer(member), {});
        calls.push_back({member, method, request, std::move(caller), std::move(done)});
    }
};

struct FakeApi {
    explicit FakeApi(const mvcc::StoreOptions& options = {}, node::Config given = {})
        : node(options),
          config(std::move(given)),
          context(node, config),
          leaderCalls(context, forwarder, served.edge),
          kv(context, served.edge),
          watch(context),
          lease(context, leaderCalls),
          cluster(context, leaderCalls),
          maintenance(context),
          auth(context) {
        served.table.setGate(
            [this](const rpc::Method& method, const rpc::CallInfo& info) { return context.admit(method, info); });
        served.table.setRunner([this](rpc::UnaryCall& call) { context.run(call); });
        kv.registerMethods(served.table);
        watch.registerMethods(served.table);
        lease.registerMethods(served.table);
        cluster.registerMethods(served.table);
        maintenance.registerMethods(served.table);
        auth.registerMethods(served.table);
        rpc::registerLockMethods(served.table, served.edge);
        rpc::registerElectionMethods(served.table, served.edge);
        rpc::registerHealthMethods(served.table);
        rpc::registerReflectionMethods(served.table);
        node.afterSteps([this] { leaderCalls.stepEnded(); });
    }
    ~FakeApi() {
        served.edge.runAndWait([this] {
            watch.finishAll();
            lease.finishAll();
            leaderCalls.stop();
        });
        kv.stop();
        maintenance.stop();
        auth.stop();
        node.stop();
        // A watch stream that was canceled while opening needs two more turns, one to close and one to be deleted.
        // Both use the services, which are destroyed before the edge.
        served.edge.runAndWait([] {});
        served.edge.runAndWait([] {});
    }

    Outcome call(const std::string& path, std::string request, rpc::CallInfo info = {}) {
        return served.call(path, std::move(request), std::move(info));
    }

    FakeEdge served;
    FakeForwarder forwarder;
    FakeNode node;
    node::Config config;
    rpc::ApiContext context;
    rpc::LeaderCalls leaderCalls;
    rpc::KvService kv;
    rpc::WatchService watch;
    rpc::LeaseService lease;
    rpc::ClusterService cluster;
    rpc::MaintenanceService maintenance;
    rpc::AuthService auth;
};

}  // namespace raftarium::test

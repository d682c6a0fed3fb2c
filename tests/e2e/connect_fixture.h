// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These helpers observe a remote cluster as the app does, and stand in for servers that are hard to set up.
#pragma once

#include "cluster/control/feed/live_feed.h"
#include "cluster/observe/cluster_state.h"
#include "proto/etcd/rpc.grpc.pb.h"
#include "tests/e2e/node_cluster.h"

#include <grpcpp/generic/async_generic_service.h>
#include <grpcpp/server.h>
#include <grpcpp/server_builder.h>

#include <algorithm>
#include <atomic>
#include <functional>
#include <memory>
#include <mutex>
#include <vector>

namespace raftarium::e2e {

// Reduces the events of a cluster's feed to a ClusterState.
class RemoteObserver {
public:
    explicit RemoteObserver(std::shared_ptr<control::Cluster> cluster,
                            std::shared_ptr<control::Recording> recording = nullptr)
        : m_feed(std::move(cluster), {[this](const std::vector<observe::Event>& events) { take(events); }, {}, {}},
                 std::move(recording)) {}

    observe::ClusterState state() {
        const std::lock_guard lock(m_mutex);
        return m_state;
    }
    std::vector<observe::Event> events() {
        const std::lock_guard lock(m_mutex);
        return m_events;
    }
    // Waits until exactly `count` nodes meet the condition.
    bool awaitNodes(std::ptrdiff_t count, const std::function<bool(const observe::NodeState&)>& condition) {
        return waitUntil([&] {
            const observe::ClusterState now = state();
            return std::ranges::count_if(now.nodes, [&](const auto& node) { return condition(node.second); }) == count;
        });
    }
    bool awaitKey(std::ptrdiff_t nodes, const std::string& key) {
        return waitUntil([&] { return countChangesOf(key) >= nodes; });
    }
    std::ptrdiff_t countChangesOf(const std::string& key) {
        return std::ranges::count_if(events(), [&](const observe::Event& event) {
            const auto* change = std::get_if<observe::KeyChanged>(&event.kind);
            return change != nullptr && change->key.view() == key && event.source == observe::Source::watched;
        });
    }

private:
    void take(const std::vector<observe::Event>& events) {
        const std::lock_guard lock(m_mutex);
        for (const observe::Event& event : events) observe::reduce(m_state, m_events.emplace_back(event));
    }

    std::mutex m_mutex;
    observe::ClusterState m_state;
    std::vector<observe::Event> m_events;
    control::LiveFeed m_feed;  // declared last, because it calls take()
};

// Responds to Status as a member of another cluster, or with an error, and counts the secrets that it is sent.
class OtherServer final : public etcdserverpb::Maintenance::Service, public grpc::CallbackGenericService {
public:
    OtherServer(int port, std::uint64_t memberId, grpc::Status status = grpc::Status::OK)
        : m_memberId(memberId), m_status(std::move(status)) {
        grpc::ServerBuilder builder;
        builder.AddListeningPort("127.0.0.1:" + std::to_string(port), grpc::InsecureServerCredentials());
        builder.RegisterService(this);
        builder.RegisterCallbackGenericService(this);
        m_server = builder.BuildAndStart();
    }
    ~OtherServer() override { m_server->Shutdown(std::chrono::system_clock::now()); }

    grpc::Status Status(grpc::ServerContext* context, const etcdserverpb::StatusRequest*,
                        etcdserverpb::StatusResponse* response) override {
        if (context->client_metadata().contains("token")) ++secrets;
        ++statusRequests;
        response->mutable_header()->set_cluster_id(1);
        response->mutable_header()->set_member_id(m_memberId);
        return m_status;
    }
    grpc::ServerGenericBidiReactor* CreateReactor(grpc::GenericCallbackServerContext* context) override {
        if (context->client_metadata().contains("token") || context->method().ends_with("/Authenticate")) ++secrets;
        return grpc::CallbackGenericService::CreateReactor(context);
    }

    std::atomic<int> statusRequests = 0, secrets = 0;

private:
    const std::uint64_t m_memberId;
    const grpc::Status m_status;
    std::unique_ptr<grpc::Server> m_server;
};

// Responds as a single member does in the releases of etcd that allow only root to request Status.
class RootOnlyMember final : public etcdserverpb::Maintenance::Service,
                             public etcdserverpb::Cluster::Service,
                             public etcdserverpb::Watch::Service {
public:
    RootOnlyMember() {
        grpc::ServerBuilder builder;
        builder.AddListeningPort("127.0.0.1:0", grpc::InsecureServerCredentials(), &port);
        builder.RegisterService(static_cast<etcdserverpb::Maintenance::Service*>(this));
        builder.RegisterService(static_cast<etcdserverpb::Cluster::Service*>(this));
        builder.RegisterService(static_cast<etcdserverpb::Watch::Service*>(this));
        m_header.set_cluster_id(1);
        m_header.set_member_id(2);
        m_server = builder.BuildAndStart();
    }
    ~RootOnlyMember() override { m_server->Shutdown(std::chrono::system_clock::now()); }

    grpc::Status Status(grpc::ServerContext*, const etcdserverpb::StatusRequest*,
                        etcdserverpb::StatusResponse*) override {
        return {grpc::StatusCode::PERMISSION_DENIED, "etcdserver: permission denied"};
    }
    grpc::Status MemberList(grpc::ServerContext*, const etcdserverpb::MemberListRequest*,
                            etcdserverpb::MemberListResponse* response) override {
        if (deniesMemberList) return {grpc::StatusCode::PERMISSION_DENIED, "etcdserver: permission denied"};
        *response->mutable_header() = m_header;
        response->add_members()->set_id(m_header.member_id());
        return grpc::Status::OK;
    }
    grpc::Status Watch(
        grpc::ServerContext*,
        grpc::ServerReaderWriter<etcdserverpb::WatchResponse, etcdserverpb::WatchRequest>* stream) override {
        etcdserverpb::WatchRequest request;
        etcdserverpb::WatchResponse response;
        *response.mutable_header() = m_header;
        response.set_created(true);
        response.set_canceled(true);
        response.set_cancel_reason("etcdserver: permission denied");
        if (stream->Read(&request)) stream->Write(response);
        return grpc::Status::OK;
    }

    int port = 0;
    std::atomic<bool> deniesMemberList = false;  // as etcd 3.5.28 and 3.6.9 do

private:
    etcdserverpb::ResponseHeader m_header;
    std::unique_ptr<grpc::Server> m_server;
};

}  // namespace raftarium::e2e

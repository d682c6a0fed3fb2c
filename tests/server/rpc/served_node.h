// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A fake node with all its servers on free ports and a private admin socket, and channels to them.
#pragma once

#include "cluster/server/rpc/node_servers.h"
#include "tests/server/rpc/fake_node.h"

#include <QTemporaryDir>
#include <grpcpp/grpcpp.h>

#include <functional>
#include <memory>
#include <string>

namespace raftarium::test {

class ServedNode {
public:
    explicit ServedNode(const mvcc::StoreOptions& options = {}, std::uint64_t maxRequestBytes = 1'572'864);
    // `adjust` changes the configuration before the servers start; its directory is config.dataDir.
    explicit ServedNode(const std::function<void(node::Config&)>& adjust);
    ~ServedNode();

    FakeNode& node() { return *m_node; }
    const node::Config& config() const { return m_config; }
    std::shared_ptr<grpc::Channel> client() const { return m_client; }
    rpc::PeerTransport& transport() { return *m_transport; }
    // As the raft loop does it.
    void send(const raft::Message& message, std::uint64_t counter);
    const std::string& peerUrl() const { return m_config.listenPeerUrls.front(); }
    std::shared_ptr<grpc::Channel> admin() const { return m_admin; }
    // Calls that are open at the end of `grace` are cut off: whoever asserts how they end gives one.
    void stop(base::Nanoseconds grace = 0);

private:
    void start();

    QTemporaryDir m_directory;
    node::Config m_config;
    std::unique_ptr<rpc::PeerTransport> m_transport;
    std::unique_ptr<FakeNode> m_node;
    std::unique_ptr<rpc::NodeServers> m_servers;
    std::shared_ptr<grpc::Channel> m_client, m_admin;
};

}  // namespace raftarium::test

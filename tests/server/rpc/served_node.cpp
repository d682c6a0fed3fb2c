// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "tests/server/rpc/served_node.h"

#include "cluster/common/base/url.h"
#include "cluster/server/rpc/edge/edge_thread.h"
#include "tests/ports/free_ports.h"

namespace raftarium::test {
namespace {

std::shared_ptr<grpc::Channel> connect(const std::string& address) {
    grpc::ChannelArguments arguments;
    arguments.SetInt(GRPC_ARG_ENABLE_HTTP_PROXY, 0);
    arguments.SetInt(GRPC_ARG_USE_LOCAL_SUBCHANNEL_POOL, 1);
    arguments.SetMaxReceiveMessageSize(-1);
    return grpc::CreateCustomChannel(address, grpc::InsecureChannelCredentials(), arguments);
}

}  // namespace

ServedNode::ServedNode(const mvcc::StoreOptions& options, std::uint64_t maxRequestBytes)
    : m_directory(QStringLiteral("/tmp/rft-XXXXXX")), m_node(std::make_unique<FakeNode>(options)) {
    m_config.maxRequestBytes = maxRequestBytes;
    m_config.listenClientUrls = {"http://127.0.0.1:" + std::to_string(freePort())};
    start();
}

ServedNode::ServedNode(const std::function<void(node::Config&)>& adjust)
    : m_directory(QStringLiteral("/tmp/rft-XXXXXX")), m_node(std::make_unique<FakeNode>(mvcc::StoreOptions())) {
    m_config.dataDir = m_directory.path().toStdString();
    adjust(m_config);
    start();
}

void ServedNode::start() {
    m_config.name = "n1";
    m_config.listenPeerUrls = {(m_config.peerTls.given() ? "https://127.0.0.1:" : "http://127.0.0.1:") +
                               std::to_string(freePort())};
    m_config.adminSocket = m_directory.path().toStdString() + "/n1.sock";
    m_transport = std::make_unique<rpc::PeerTransport>(rpc::PeerAccess(m_config));
    m_servers = std::make_unique<rpc::NodeServers>(*m_node, *m_transport, m_config);
    const base::Status started = m_servers->start();
    RAFTARIUM_CHECK_MSG(started.ok(), started.error().text);
    m_client = connect(base::Url::parse(m_config.listenClientUrls.front())->address());
    m_admin = connect("unix:" + m_config.adminSocket);
}

ServedNode::~ServedNode() { stop(); }

void ServedNode::send(const raft::Message& message, std::uint64_t counter) {
    auto& edge = dynamic_cast<rpc::EdgeThread&>(m_servers->loopThread());
    edge.runAndWait([&] {
        std::vector<node::Outgoing> messages = {{message, counter}};
        m_transport->send(messages);
    });
}

void ServedNode::stop(base::Nanoseconds grace) {
    if (m_servers == nullptr) return;
    m_servers->stopClients(grace);
    m_node->stop();
    RAFTARIUM_CHECK(m_servers->end(60 * base::kSecond));
    m_servers.reset();
}

}  // namespace raftarium::test

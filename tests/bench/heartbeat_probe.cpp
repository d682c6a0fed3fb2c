// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "tests/bench/heartbeat_probe.h"

#include "cluster/common/base/clock.h"
#include "cluster/common/base/coding.h"
#include "cluster/control/client/etcd_client.h"
#include "tests/ports/free_ports.h"

#include <algorithm>
#include <arpa/inet.h>
#include <array>
#include <sys/socket.h>
#include <unistd.h>

namespace raftarium::bench {

HeartbeatProbe::~HeartbeatProbe() {
    if (m_socket < 0) return;
    shutdown(m_socket, SHUT_RDWR);
    if (m_thread.joinable()) m_thread.join();
    close(m_socket);
}

std::string HeartbeatProbe::start(const ServerGroup& group) {
    client::ClientOptions options;
    options.endpoints = group.endpoints();
    const auto client = client::EtcdClient::create(options);
    const auto before = client->members();
    if (!before) return before.error().text;
    const client::MemberInfo& leader = before->second.front();
    const auto after = client->memberAdd({"http://127.0.0.1:" + std::to_string(test::freePorts(1).front())}, true);
    if (!after) return after.error().text;
    const std::string learner = base::hexId(after->front().id == leader.id ? after->back().id : after->front().id);

    const std::string& url = leader.peerUrls.front();
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    address.sin_port = htons(static_cast<std::uint16_t>(std::stoi(url.substr(url.rfind(':') + 1))));
    m_socket = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (m_socket < 0 || connect(m_socket, reinterpret_cast<sockaddr*>(&address), sizeof address) != 0)
        return "cannot connect to " + url;
    const std::string request = "GET /raft/stream/message/" + learner + " HTTP/1.1\r\nHost: 127.0.0.1" +
                                "\r\nX-Server-From: " + learner + "\r\nX-Raft-To: " + base::hexId(leader.id) +
                                "\r\nX-Etcd-Cluster-ID: " + base::hexId(before->first.clusterId) +
                                "\r\nX-Server-Version: 3.5.0\r\nX-Min-Cluster-Version: 3.0.0\r\n\r\n";
    std::string status(12, ' ');
    if (send(m_socket, request.data(), request.size(), MSG_NOSIGNAL) < 0 ||
        recv(m_socket, status.data(), status.size(), MSG_WAITALL) < 0 || status != "HTTP/1.1 200")
        return url + " rejected the message stream: " + status;
    m_lastNs = base::SystemClock().monotonicNow();
    m_thread = std::thread([this] { receive(); });
    return {};
}

// The leader sends nothing but heartbeats to a learner that does not respond, so the bytes need no decoding.
void HeartbeatProbe::receive() {
    std::array<char, 4096> bytes{};
    while (recv(m_socket, bytes.data(), bytes.size(), 0) > 0) {
        const std::int64_t now = base::SystemClock().monotonicNow();
        const std::int64_t gap = now - m_lastNs.exchange(now);
        if (gap > m_longestGapNs) m_longestGapNs = gap;
    }
}

double HeartbeatProbe::takeLongestStallMs() {
    const std::int64_t open = base::SystemClock().monotonicNow() - m_lastNs;
    const std::int64_t gap = std::max(open, m_longestGapNs.exchange(0));
    return std::max(0.0, static_cast<double>(gap) / 1e6 - kIntervalMs);
}

}  // namespace raftarium::bench

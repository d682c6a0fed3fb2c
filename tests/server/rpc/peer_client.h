// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Another member as the peer port sees it: a socket that blocks, requests and what comes back as text.
#pragma once

#include "cluster/common/base/coding.h"
#include "cluster/common/base/url.h"
#include "tests/server/rpc/fake_node.h"

#include <arpa/inet.h>
#include <string>
#include <string_view>
#include <sys/socket.h>
#include <unistd.h>

namespace raftarium::test {

class PeerClient {
public:
    explicit PeerClient(const std::string& url) {
        const auto parsed = base::Url::parse(url);
        sockaddr_in address = {};
        address.sin_family = AF_INET;
        address.sin_port = htons(static_cast<std::uint16_t>(parsed->port));
        inet_pton(AF_INET, parsed->host.c_str(), &address.sin_addr);
        m_socket = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
        const timeval limit = {60, 0};
        setsockopt(m_socket, SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof limit);
        if (connect(m_socket, reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0) qFatal("connect");
    }
    ~PeerClient() { close(m_socket); }

    void send(std::string_view bytes) const {
        while (!bytes.empty()) {
            const ssize_t count = ::send(m_socket, bytes.data(), bytes.size(), MSG_NOSIGNAL);
            if (count <= 0) return;
            bytes.remove_prefix(static_cast<std::size_t>(count));
        }
    }
    void sendNoMore() const { shutdown(m_socket, SHUT_WR); }
    // All that comes until `text` has come, or the other side has ended.
    const std::string& readUntil(std::string_view text) {
        char buffer[4096];
        while (m_read.find(text) == std::string::npos) {
            const ssize_t count = recv(m_socket, buffer, sizeof buffer, 0);
            if (count <= 0) break;
            m_read.append(buffer, static_cast<std::size_t>(count));
        }
        return m_read;
    }
    std::string readToEnd() { return readUntil("no such text"); }

    // One request on a connection of its own; the whole response.
    static std::string ask(const std::string& url, const std::string& request) {
        PeerClient client(url);
        client.send(request);
        client.sendNoMore();
        return client.readToEnd();
    }

private:
    int m_socket = -1;
    std::string m_read;
};

// The headers by which member 2 of the served cluster introduces itself, as etcd 3.5 does.
inline std::string introduction(const std::string& cluster = base::hexId(FakeNode::kClusterId),
                                const std::string& to = base::hexId(FakeNode::kId),
                                const std::string& version = "3.5.16") {
    return "Host: peer\r\nX-Server-From: 2\r\nX-Server-Version: " + version +
           "\r\nX-Min-Cluster-Version: 3.0.0\r\nX-Etcd-Cluster-ID: " + cluster + "\r\nX-Raft-To: " + to + "\r\n";
}

}  // namespace raftarium::test

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A FakeMember speaks etcd's peer protocol without running Raft. A test decides what it sends and how.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/common/tls/settings.h"
#include "cluster/server/raft/message.h"

#include <memory>
#include <string>
#include <vector>

namespace raftarium::test {

class FakeMember {
public:
    static constexpr raft::NodeId kRemovedMember = 0xdead;  // its streams are refused with 410
    struct Response {
        int status = 0;  // 0 if the connection failed
        std::string body;
        std::string serverVersion;
    };

    // The member uses `tls` on both sides if it has a certificate.
    FakeMember(raft::NodeId id, const std::string& listenUrl, const tls::Settings& tls);
    ~FakeMember();

    // Our nodes accept requests only if they name their cluster. Call this before any request.
    void setClusterId(std::uint64_t clusterId);
    // Dials both streams of the peer at `url`.
    void follow(raft::NodeId peer, const std::string& url);
    // Writes to the streams that the receivers have opened.
    void send(const std::vector<raft::Message>& messages);
    // From now on, each heartbeat is answered at once, with the same index.
    void replyToHeartbeats();
    // Sends one request as this member and waits for the response.
    Response request(const std::string& url, const std::string& method, const std::string& path,
                     const std::string& body = {});
    Response post(const std::string& url, const raft::Message& message);

    std::vector<raft::Message> received() const;
    std::vector<std::string> snapshots() const;  // whole request bodies
    std::size_t streamBytesReceived() const;
    int openReaders() const;

private:
    class Impl;
    std::unique_ptr<Impl> m_impl;
};

}  // namespace raftarium::test

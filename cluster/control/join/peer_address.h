// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Where the members of a cluster elsewhere find a new member on this machine, and whether they do.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/fd.h"

#include <chrono>
#include <cstdint>
#include <string>
#include <vector>

namespace raftarium::control {

struct PeerAddress {
    std::string url;        // that the others are told
    std::string listenUrl;  // with an IP address of this machine, or 0.0.0.0 where the host in `url` is none
    std::uint16_t port = 0;
};

// `given` is what a person wants the others to be told: HOST, HOST:PORT or a URL. Empty: the address from which this
// machine reaches the first of `peerUrls`, those of the members. `tls`: they use it. `port`: where none is given.
base::Result<PeerAddress> choosePeerAddress(const std::string& given, const std::vector<std::string>& peerUrls,
                                            bool tls, std::uint16_t port);

// Listens in a new member's place, before it does: members connect to a new one as soon as they know it.
class Doorstep {
public:
    static base::Result<Doorstep> listen(const PeerAddress& address);
    // Whether anybody connects within the time. Blocks.
    bool isFound(std::chrono::milliseconds within) const;

private:
    explicit Doorstep(Fd socket) : m_socket(std::move(socket)) {}
    Fd m_socket;
};

}  // namespace raftarium::control

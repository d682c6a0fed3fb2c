// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function finds out what kind of server listens on a port at which gRPC has failed to connect.
#pragma once

#include <cstdint>
#include <string>

namespace raftarium::client {

enum class PortProtocol : std::uint8_t {
    none,  // nothing responds, as at a tunnel whose far end is down
    tls,
    plainText,
};

// `address` has the form "127.0.0.1:2379". This sends no credentials, and blocks for a few seconds at most.
PortProtocol protocolAt(const std::string& address);

}  // namespace raftarium::client

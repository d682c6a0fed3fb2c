// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These benchmarks measure, on one member, the services that the load generator does not support. Each returns an error
// message, or an empty string.
#pragma once

#include <string>

namespace raftarium::bench {

struct ServiceRate {
    double perSecond = 0, serverCpuUs = 0;
};
// Runs 20 clients, each with its own connection and `perClient` sequential operations.
std::string measureGateway(const std::string& program, const std::string& directory, int perClient,
                           ServiceRate& out);  // measures puts
// Measures Lock followed by Unlock, with four clients competing for each lock.
std::string measureLocks(const std::string& program, const std::string& directory, int perClient, ServiceRate& out);

}  // namespace raftarium::bench

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Services that the load generator does not speak, on one member. The results are an error text or nothing.
#pragma once

#include <string>

namespace raftarium::bench {

struct ServiceRate {
    double perSecond = 0, serverCpuUs = 0;
};
// 20 clients, each with a connection of its own, and `perClient` operations one after the other.
std::string measureGateway(const std::string& program, const std::string& directory, int perClient,
                           ServiceRate& out);  // puts
// Lock, then Unlock; four clients want each lock.
std::string measureLocks(const std::string& program, const std::string& directory, int perClient, ServiceRate& out);

}  // namespace raftarium::bench

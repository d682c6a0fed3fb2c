// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Ports on 127.0.0.1 for the servers that a test starts: free now, and outside the range that the kernel draws the
// ports of outgoing connections from, so that nobody's connection takes them before the server listens, or while it is
// down between a kill and a restart. Each is claimed, so that no other test draws it meanwhile. They lie below those of
// clusters.
#pragma once

#include <vector>

namespace raftarium::test {

std::vector<int> freePorts(int count);
inline int freePort() { return freePorts(1).front(); }

// Whether one can listen on ::1 here.
bool hasIpv6();

}  // namespace raftarium::test

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions reserve resources that parallel tests must not share. A claim is a socket in Linux's abstract
// namespace, so it is visible to all users of the machine and is released when its process exits.
#pragma once

#include <string>

namespace raftarium::test {

// Returns the descriptor that holds the claim, or -1 if another process holds it.
int claim(const std::string& name);

// Sets RAFTARIUM_PORTS, unless it is already set, to ports that no other test uses. Waits until some are free.
void claimPortsForClusters();

}  // namespace raftarium::test

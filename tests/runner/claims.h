// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What tests that run beside each other must not share. A claim is a socket of Linux's abstract namespace, so all
// users of the machine see it, and it ends with its process.
#pragma once

#include <string>

namespace raftarium::test {

// The descriptor that holds the claim, or -1 if somebody else has it.
int claim(const std::string& name);

// Sets RAFTARIUM_PORTS, unless it is set, to ports that no other test gives to its clusters. Waits until there are
// some.
void claimPortsForClusters();

}  // namespace raftarium::test

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function reads the files and settings that a caption points at. The facts are in no particular language:
//
//     file          the size in bytes, the number of keys, and the first few keys
//     stored        "KEY = VALUE", or an empty string if the node's database file does not have the key
//     flags         each flag with its value; a flag that the node does not have is left out
//     certificate   the subject and the issuer
//     private-key   the file's name and its permissions, as ls prints them
//     user          the roles, and then one "read notes/*" for each permission
//     auth          "on" or "off"
//     connection    "none" without TLS; otherwise the protocol, and in hex, the start of a sample that it encrypted
//     checks        "passed", "failed" or "unknown" for each observe::Property; Run fills these in
#pragma once

#include "cluster/control/cluster_status.h"
#include "cluster/observe/target.h"

namespace raftarium::lesson {

// Blocks. Returns nothing if the target cannot be read. `rootPassword` is used if authentication is enabled.
std::vector<std::string> readTargetFacts(const observe::Target& target, const control::ClusterStatus& cluster,
                                         const std::string& rootPassword);

}  // namespace raftarium::lesson

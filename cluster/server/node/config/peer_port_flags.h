// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The flags of TLS between members. They are those of the client port with other names.
#pragma once

#include "cluster/server/node/config/flag.h"

#include <string>
#include <vector>

namespace raftarium::node {

std::vector<Flag> peerPortFlags();

// Whether the peer URLs and certificates fit together. TLS 1.2's cipher suites and the versions are those of the client
// port. The files are not read: rpc::checkListeners() does that.
base::Status checkPeerPort(Config& config, std::vector<std::string>& warnings);
// This member has a certificate for its peers, or makes one.
bool usesPeerTls(const Config& config);

// The texts of tls name the flags of the client port. These name those of the peer port.
std::string withPeerFlags(const std::string& text);
base::Error withPeerFlags(const base::Error& error);

}  // namespace raftarium::node

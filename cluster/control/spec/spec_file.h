// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// cluster.json: one cluster as it is kept between runs. Directories are not written into it, so a cluster can be moved.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/spec/cluster_spec.h"

#include <string>

namespace raftarium::control {

// Version 2 has the field "tls", version 3 those of a copied cluster, version 4 TLS between the members and clusters of
// others that one of ours has joined, version 5 clusters that lack a rule, and version 6 given logs.
inline constexpr std::uint32_t kSpecFormatVersion = 6;

// What a person can write in a command line without quotes, and what is no option: so are members of others called
// here.
bool isPlainName(const std::string& name, std::size_t longest);

// The id that a member of the first configuration gets (base/member_id.h).
std::uint64_t memberId(const std::string& peerUrl, const std::string& token);

const char* clientTlsName(ClientTls tls);  // "off", "server", "mutual"

std::string encodeSpec(const ClusterSpec& spec);
// `directory` fills what is not in the text. Every field is checked; the error names the file and the field.
base::Result<ClusterSpec> decodeSpec(const std::string& text, const std::string& directory);

base::Result<ClusterSpec> readSpec(const std::string& directory);  // Errc::notFound if there is no cluster.json
base::Status writeSpec(const ClusterSpec& spec);                   // atomically: all of it or nothing, also in a crash

}  // namespace raftarium::control

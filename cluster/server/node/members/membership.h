// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Who is in the cluster, and its version.
#pragma once

#include "cluster/common/base/member_id.h"
#include "cluster/common/base/result.h"
#include "cluster/common/base/version.h"
#include "cluster/server/wire/members/member.h"

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace raftarium::node {

using base::clusterId;
using base::memberId;
using wire::Member;
using wire::Membership;

// Why a member that others know must not start without its data.
std::string alreadyBootstrapped(std::uint64_t id);

// The member with exactly these peer URLs, in any order; null if there is none.
const Member* memberWithPeerUrls(const Membership& membership, std::vector<std::string> peerUrls);

// Replaces the client URLs that members have published with those of --member-client-urls.
void replaceClientUrls(Membership& membership, const std::map<std::string, std::string>& urlsByName);

// The newest cluster version whose log this member understands.
inline constexpr base::MinorVersion kNewestClusterVersion{3, 7};
// Errc::unimplemented for a cluster of a later version (major and minor count), as in etcd: its log may hold requests
// that this member does not understand. `where` names the directory or the cluster. An empty version is not decided
// yet, and is accepted.
base::Status refuseNewerCluster(std::string_view clusterVersion, std::string_view where);

}  // namespace raftarium::node

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This header makes the JSON forms of members, which the wire layer defines, available in the node's namespace.
#pragma once

#include "cluster/server/node/members/membership.h"
#include "cluster/server/wire/members/membership_json.h"
#include "cluster/server/wire/members/snapshot_membership.h"

namespace raftarium::node {

using wire::attributesFromJson;
using wire::attributesPath;
using wire::attributesPathMember;
using wire::attributesToJson;
using wire::ConfChangeContext;
using wire::confChangeContextFromJson;
using wire::confChangeContextToJson;
using wire::confStateToJson;
using wire::downgradeFromJson;
using wire::downgradeToJson;
using wire::kClusterVersionPath;
using wire::MemberAttributes;
using wire::memberFromJson;
using wire::membersFromJson;
using wire::membershipFromV2Json;
using wire::membershipToV2Json;
using wire::membersToJson;
using wire::memberToJson;

}  // namespace raftarium::node

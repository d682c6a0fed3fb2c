// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions make one-off cluster requests that EtcdClient does not cover.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/client/etcd_types.h"

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

namespace raftarium::client {

// Lists the members from the server's local state, so it works without a quorum.
base::Result<std::pair<Header, std::vector<MemberInfo>>> listMembersSerializable(const ClientOptions& options);

// Validates, starts or cancels a downgrade to the previous cluster version. Requires etcd 3.5 or later.
enum class DowngradeStep : std::uint8_t { validate, enable, cancel };  // values match the API
struct DowngradeResult {
    Header header;
    std::string version;  // the current cluster version
};
base::Result<DowngradeResult> downgrade(const ClientOptions& options, DowngradeStep step, const std::string& version);

}  // namespace raftarium::client

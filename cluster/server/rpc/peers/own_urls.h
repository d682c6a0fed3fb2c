// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Before its first start, a member finds itself in --initial-cluster and among the members of a cluster that it joins.
// Its URLs may be written in another way there: with a name for an address, or with another spelling of the address. As
// in etcd, names are looked up only if the texts differ.
#pragma once

#include "cluster/common/base/clock.h"
#include "cluster/common/base/result.h"
#include "cluster/server/node/config/config.h"
#include "cluster/server/node/members/membership.h"

#include <functional>
#include <string>
#include <vector>

namespace raftarium::rpc {

using UrlList = std::vector<std::string>;

// Whether both lists name the same places, in any order. Blocks while a name cannot be resolved, up to `within`; `warn`
// is told then.
bool samePlaces(const UrlList& one, const UrlList& other, base::Nanoseconds within,
                const std::function<void(const std::string&)>& warn);

// Replaces --initial-advertise-peer-urls by what --initial-cluster has of this member, if they are the same places. A
// member that joins takes them in any case: the cluster was told its URLs before. What does not fit stays as it is, for
// node::checkInitialCluster(). Blocks for up to 30 s.
void takeUrlsOfInitialCluster(node::Config& config, const std::function<void(const std::string&)>& warn);
// The same for the URLs by which the members of the cluster to join know this one.
void takeUrlsOfCluster(node::Config& config, const node::Membership& existing,
                       const std::function<void(const std::string&)>& warn);

}  // namespace raftarium::rpc

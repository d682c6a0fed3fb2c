// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions encode responses as etcd API messages (-w protobuf). Like etcdctl 3.5, they write only the header of
// lease responses.
#pragma once

#include "cluster/control/client/cluster_calls.h"
#include "cluster/control/client/etcd_types.h"
#include "cluster/control/client/txn.h"
#include "cluster/control/client/users_client.h"
#include "cluster/tools/ctl/ctl_exit.h"

#include <string>
#include <vector>

namespace raftarium::tools::protobuf {

inline base::Error unsupported() {
    return exitingWith({base::Errc::invalidArgument, "protobuf not supported as output format"}, Exit::unsupported);
}

std::string of(const client::Header& header);  // the header by itself
std::string of(const client::RangeResult& result);
std::string of(const client::PutResult& result);
std::string of(const client::DeleteResult& result);
std::string of(const client::TxnResult& result);
std::string of(const client::WatchUpdate& update);
std::string of(const client::RoleInfo& role);
std::string of(const client::AuthStatus& status);
std::string of(const client::DowngradeResult& result);
std::string ofHeaderOnly(const client::Header& header);  // a response that has only a header
std::string ofNames(const client::NameList& list);       // users or roles, which have the same layout
std::string ofAlarms(const client::Header& header, const std::vector<client::AlarmInfo>& alarms);
std::string ofMembers(const client::Header& header, const std::vector<client::MemberInfo>& members);
// `added` is the new member for `member add`, and null for other changes.
std::string ofMemberChange(const client::Header& header, const client::MemberInfo* added,
                           const std::vector<client::MemberInfo>& members);

}  // namespace raftarium::tools::protobuf

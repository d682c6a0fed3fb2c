// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/client/cluster_calls.h"

#include "cluster/control/client/etcd_calls_internal.h"
#include "cluster/control/client/etcd_connection.h"
#include "proto/etcd/rpc.grpc.pb.h"

namespace raftarium::client {

namespace pb = etcdserverpb;

base::Result<std::pair<Header, std::vector<MemberInfo>>> listMembersSerializable(const ClientOptions& options) {
    Endpoints endpoints({options.endpoints, options.credentials}, Probe::yes, options.dialTimeoutMs);
    const auto answer = callEtcd<pb::Cluster>(endpoints, options, Retry::reads, &pb::Cluster::Stub::MemberList,
                                              pb::MemberListRequest());
    if (!answer.ok()) return answer.error();
    std::vector<MemberInfo> members;
    for (const pb::Member& member : answer->members()) members.push_back(memberOf(member));
    return std::pair{headerOf(answer->header()), std::move(members)};
}

base::Result<DowngradeResult> downgrade(const ClientOptions& options, DowngradeStep step, const std::string& version) {
    pb::DowngradeRequest request;
    request.set_action(static_cast<pb::DowngradeRequest::DowngradeAction>(step));
    request.set_version(version);
    Endpoints endpoints({options.endpoints, options.credentials}, Probe::yes, options.dialTimeoutMs);
    const auto answer =
        callEtcd<pb::Maintenance>(endpoints, options, Retry::never, &pb::Maintenance::Stub::Downgrade, request);
    if (!answer.ok()) return answer.error();
    return DowngradeResult{headerOf(answer->header()), answer->version()};
}

}  // namespace raftarium::client

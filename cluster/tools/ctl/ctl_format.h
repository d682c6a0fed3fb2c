// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Answers in etcdctl's output formats (-w simple|json|table|fields|protobuf), byte for byte as etcdctl 3.5 writes them.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/client/cluster_calls.h"
#include "cluster/control/client/etcd_client.h"
#include "cluster/control/client/txn.h"
#include "cluster/control/client/users_client.h"
#include "cluster/server/storage/snapshot/snapshot_database.h"

#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace raftarium::tools {

enum class Format : std::uint8_t { simple, json, table, fields, protobuf };
std::optional<Format> parseFormat(std::string_view name);

struct EndpointStatus {
    std::string endpoint;
    client::StatusResult status;
};
struct EndpointHash {
    std::string endpoint;
    client::HashKvResult hash;
};
struct EndpointHealth {
    std::string endpoint;
    bool healthy = false;
    std::string took, error;
};

enum class MemberVerb : std::uint8_t { add, remove, update, promote };

// Each gives the whole text, with its last line break; an error where etcdctl has no such format either.
class Formatter {
public:
    Formatter(Format format, bool hex) : m_format(format), m_hex(hex) {}
    using Text = base::Result<std::string>;

    Text range(const client::RangeResult& result, bool keysOnly, bool valuesOnly, bool countOnly) const;
    Text put(const client::PutResult& result) const;
    Text removed(const client::DeleteResult& result) const;
    Text txn(const client::TxnResult& result) const;
    Text watch(const client::WatchUpdate& update) const;
    Text members(const client::Header& header, const std::vector<client::MemberInfo>& members) const;
    // `members`: those there are afterwards; of an added one its entry must be among them.
    Text memberChanged(MemberVerb verb, std::uint64_t id, const client::Header& header,
                       const std::vector<client::MemberInfo>& members) const;
    Text endpointStatus(const std::vector<EndpointStatus>& all) const;
    Text endpointHash(const std::vector<EndpointHash>& all) const;
    Text endpointHealth(const std::vector<EndpointHealth>& all) const;
    Text leaseGranted(const client::LeaseInfo& lease) const;
    Text leaseRevoked(const client::Header& header, std::int64_t id) const;
    Text leaseTimeToLive(const client::LeaseInfo& lease, bool keys) const;
    Text leaseKeptAlive(const client::LeaseInfo& lease) const;
    Text snapshotStatus(const storage::SnapshotStatus& status) const;
    Text leases(const client::Header& header, const std::vector<std::int64_t>& ids) const;
    Text alarms(const client::Header& header, const std::vector<client::AlarmInfo>& alarms) const;
    Text leaderMoved(const client::Header& header, std::uint64_t from, std::uint64_t to) const;
    Text downgraded(const std::string& step, const client::DowngradeResult& result) const;
    // `done`: what the simple format says of a change.
    Text usersChanged(const client::Header& header, const std::string& done) const;
    Text users(const client::NameList& users) const;
    Text userRoles(const std::string& user, const client::NameList& roles) const;
    Text roles(const client::NameList& roles) const;
    Text role(const std::string& name, const client::RoleInfo& role) const;
    Text authStatus(const client::AuthStatus& status) const;

private:
    std::string bytes(const std::string& text) const;
    std::string pair(const client::KeyValue& kv) const;

    Format m_format;
    bool m_hex;
};

}  // namespace raftarium::tools

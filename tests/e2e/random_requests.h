// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RandomRequests generates requests from the grammar of etcd's API: every field, nested transactions, degenerate keys
// and ranges, and invalid combinations. It uses few keys and lease IDs, so that the requests affect each other.
#pragma once

#include "cluster/common/base/rng.h"
#include "proto/etcd/rpc.pb.h"

#include <cstdint>
#include <deque>
#include <map>
#include <set>
#include <string>
#include <variant>
#include <vector>

namespace raftarium::e2e {

using Request =
    std::variant<etcdserverpb::PutRequest, etcdserverpb::DeleteRangeRequest, etcdserverpb::RangeRequest,
                 etcdserverpb::TxnRequest, etcdserverpb::CompactionRequest, etcdserverpb::LeaseGrantRequest,
                 etcdserverpb::LeaseRevokeRequest, etcdserverpb::LeaseTimeToLiveRequest, etcdserverpb::AlarmRequest,
                 etcdserverpb::AuthEnableRequest, etcdserverpb::AuthDisableRequest, etcdserverpb::AuthUserAddRequest,
                 etcdserverpb::AuthUserDeleteRequest, etcdserverpb::AuthUserChangePasswordRequest,
                 etcdserverpb::AuthUserGrantRoleRequest, etcdserverpb::AuthUserRevokeRoleRequest,
                 etcdserverpb::AuthRoleAddRequest, etcdserverpb::AuthRoleDeleteRequest,
                 etcdserverpb::AuthRoleGrantPermissionRequest, etcdserverpb::AuthRoleRevokePermissionRequest>;

struct UserRequest {
    std::string user;  // empty for a client that does not log in
    Request request;
};

inline std::string passwordOf(const std::string& user) { return user + "-password"; }

struct RequestOptions {
    // These are added for each user. With any, etcd's order of keys that tie in a sorted range is not predictable.
    int extraKeys = 0;
    bool leasesExpire = false;
};

class RandomRequests {
public:
    static constexpr int kLeases = 12;  // with the IDs from 1 on

    explicit RandomRequests(std::uint64_t seed, const RequestOptions& options = {}) : m_rng(seed), m_options(options) {}

    Request next();  // on keys and leases, for a server without users
    // These requests come from four users and an anonymous client, and also change users, roles and alarms. The first
    // ones enable authentication. Root always keeps its password and its role.
    UserRequest nextWithUsers();
    // Report each of those that succeeded, with the revision in its response.
    void succeeded(const Request& request, std::int64_t revision);
    // Returns a request with this action for each active alarm.
    std::vector<etcdserverpb::AlarmRequest> activeAlarms(etcdserverpb::AlarmRequest::AlarmAction action) const;

    etcdserverpb::WatchCreateRequest watch();
    std::uint64_t below(std::uint64_t bound) { return m_rng.below(bound); }
    bool chance(double share) { return m_rng.chance(share); }

    // What the servers have come to, for revisions worth asking for.
    void reached(std::int64_t revision) { m_revision = std::max(m_revision, revision); }
    void compacted(std::int64_t revision) { m_compacted = revision; }
    std::int64_t revision() const { return m_revision; }
    std::int64_t compacted() const { return m_compacted; }

private:
    std::string key();
    std::string value() { return "v" + std::to_string(below(50)); }
    std::int64_t lease() { return static_cast<std::int64_t>(1 + below(kLeases)); }
    std::int64_t someRevision();
    template <typename Message>
    void range(Message& out);
    etcdserverpb::PutRequest put();
    etcdserverpb::DeleteRangeRequest erase();
    etcdserverpb::RangeRequest get();
    etcdserverpb::Compare compare();
    void operation(etcdserverpb::RequestOp& out, int depth);
    etcdserverpb::TxnRequest txn(int depth);
    etcdserverpb::TxnRequest swap();
    etcdserverpb::AlarmRequest alarm();
    Request userChange();
    void queueSetup(const std::string& user);

    base::Rng m_rng;
    RequestOptions m_options;
    char m_home = 0;  // the first letter of the keys that the current request prefers; 0 if it prefers none
    std::deque<Request> m_queued;  // root sends these next
    bool m_hasUsers = false, m_authEnabled = false;
    std::set<std::pair<etcdserverpb::AlarmType, std::uint64_t>> m_alarms;
    std::map<std::string, std::int64_t> m_modRevisions;  // as a client would remember them, so some are stale
    std::int64_t m_revision = 1;
    std::int64_t m_compacted = -1;
};

}  // namespace raftarium::e2e

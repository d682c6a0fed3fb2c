// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "tests/e2e/random_requests.h"

#include <algorithm>
#include <utility>

namespace raftarium::e2e {
namespace {

namespace pb = etcdserverpb;

// No more than 12: so few are sorted stably by etcd, so that ties have an order.
const std::string kKeys[] = {"a", "a1", "a2", "ab", "b", "b1", "b\xff", "c", "c0", std::string(1, '\0'), "\xff"};
const std::string kEnd(1, '\0');
// Each of these has a role of the same name, whose permissions start with the keys that begin with its first letter.
const std::string kUsers[] = {"alice", "bob", "carol"};

pb::AuthRoleGrantPermissionRequest permissionGrant(const std::string& role, authpb::Permission::Type type,
                                                   const std::string& key, const std::string& end) {
    pb::AuthRoleGrantPermissionRequest out;
    out.set_name(role);
    out.mutable_perm()->set_permtype(type);
    out.mutable_perm()->set_key(key);
    out.mutable_perm()->set_range_end(end);
    return out;
}

pb::AuthUserGrantRoleRequest roleGrant(const std::string& user, const std::string& role) {
    pb::AuthUserGrantRoleRequest out;
    out.set_user(user);
    out.set_role(role);
    return out;
}

template <typename Message>
Message named(const std::string& name) {
    Message out;
    out.set_name(name);
    if constexpr (requires { out.password(); }) out.set_password(passwordOf(name));
    return out;
}

pb::AlarmRequest alarmRequest(pb::AlarmRequest::AlarmAction action, pb::AlarmType type, std::uint64_t member) {
    pb::AlarmRequest out;
    out.set_action(action);
    out.set_alarm(type);
    out.set_memberid(member);
    return out;
}

}  // namespace

std::string RandomRequests::key() {
    if (chance(0.01)) return {};
    const bool staysHome = m_home != 0 && chance(0.85);
    if (staysHome && m_options.extraKeys > 0 && chance(0.8))
        return m_home + ("/" + std::to_string(below(static_cast<std::uint64_t>(m_options.extraKeys))));
    while (true) {
        const std::string& any = kKeys[below(std::size(kKeys))];
        if (!staysHome || any[0] == m_home) return any;
    }
}

// Now and then out of bounds, on both sides.
std::int64_t RandomRequests::someRevision() {
    if (chance(0.1)) return static_cast<std::int64_t>(below(5)) - 2;
    const std::int64_t low = std::max<std::int64_t>(m_compacted - 3, 0);
    return low + static_cast<std::int64_t>(below(static_cast<std::uint64_t>(m_revision - low + 3)));
}

template <typename Message>
void RandomRequests::range(Message& out) {
    out.set_key(key());
    if (m_home != 0 && chance(0.7)) {
        if (chance(0.15)) out.set_range_end(key());
        return;
    }
    switch (below(6)) {
        case 0:
            out.set_range_end(kEnd);
            break;
        case 1:
            out.set_range_end(key());
            break;
        case 2:
            out.set_key(kEnd);
            out.set_range_end(kEnd);
            break;
        default:
            break;
    }
}

pb::PutRequest RandomRequests::put() {
    pb::PutRequest out;
    out.set_key(key());
    if (chance(0.9)) out.set_value(value());
    if (chance(0.2)) out.set_lease(lease());
    out.set_prev_kv(chance(0.2));
    if (chance(0.1)) {
        out.set_ignore_value(true);
        if (chance(0.8)) out.clear_value();
    }
    if (chance(0.1)) {
        out.set_ignore_lease(true);
        if (chance(0.8)) out.clear_lease();
    }
    return out;
}

pb::DeleteRangeRequest RandomRequests::erase() {
    pb::DeleteRangeRequest out;
    range(out);
    out.set_prev_kv(chance(0.3));
    return out;
}

pb::RangeRequest RandomRequests::get() {
    pb::RangeRequest out;
    range(out);
    if (chance(0.3)) out.set_limit(static_cast<std::int64_t>(below(6)) - 1);
    if (chance(0.4)) out.set_revision(someRevision());
    if (chance(0.5)) {
        out.set_sort_order(static_cast<pb::RangeRequest::SortOrder>(below(3)));
        out.set_sort_target(static_cast<pb::RangeRequest::SortTarget>(below(5)));
    }
    out.set_keys_only(chance(0.1));
    out.set_count_only(chance(0.1));
    out.set_serializable(chance(0.2));
    if (chance(0.1)) out.set_min_mod_revision(someRevision());
    if (chance(0.1)) out.set_max_mod_revision(someRevision());
    if (chance(0.1)) out.set_min_create_revision(someRevision());
    if (chance(0.1)) out.set_max_create_revision(someRevision());
    return out;
}

pb::Compare RandomRequests::compare() {
    pb::Compare out;
    out.set_key(key());
    if (chance(0.3)) out.set_range_end(chance(0.5) ? kEnd : key());
    out.set_result(static_cast<pb::Compare::CompareResult>(below(4)));
    out.set_target(static_cast<pb::Compare::CompareTarget>(below(5)));
    // etcd accepts numbers that it does not know.
    if (chance(0.02)) out.set_result(static_cast<pb::Compare::CompareResult>(7));
    if (chance(0.02)) out.set_target(static_cast<pb::Compare::CompareTarget>(7));
    if (chance(0.1)) return out;
    switch (out.target()) {
        case pb::Compare::VERSION:
            out.set_version(static_cast<std::int64_t>(below(4)));
            break;
        case pb::Compare::CREATE:
            out.set_create_revision(chance(0.3) ? 0 : someRevision());
            break;
        case pb::Compare::MOD:
            out.set_mod_revision(chance(0.3) ? 0 : someRevision());
            break;
        case pb::Compare::VALUE:
            out.set_value(value());
            break;
        default:
            out.set_lease(chance(0.3) ? 0 : lease());
            break;
    }
    return out;
}

void RandomRequests::operation(pb::RequestOp& out, int depth) {
    const std::uint64_t kind = below(40);
    if (kind == 0) return;  // nothing set
    if (kind < 16) {
        *out.mutable_request_put() = put();
    } else if (kind < 24) {
        *out.mutable_request_delete_range() = erase();
        // A put with an ignore flag after a delete to the end of the key space in the same txn ends etcd 3.4.23.
        if (out.request_delete_range().range_end() == kEnd) out.mutable_request_delete_range()->clear_range_end();
    } else if (kind < 34 || depth == 2) {
        *out.mutable_request_range() = get();
    } else {
        *out.mutable_request_txn() = txn(depth + 1);
    }
}

pb::TxnRequest RandomRequests::txn(int depth) {
    pb::TxnRequest out;
    const std::uint64_t compares = chance(0.005) ? 129 : below(3);
    for (std::uint64_t i = 0; i < compares; ++i) *out.add_compare() = compare();
    for (std::uint64_t i = below(4); i > 0; --i) operation(*out.add_success(), depth);
    for (std::uint64_t i = below(4); i > 0; --i) operation(*out.add_failure(), depth);
    return out;
}

Request RandomRequests::next() {
    const std::uint64_t kind = below(100);
    if (kind < 30) return put();
    if (kind < 38) return erase();
    if (kind < 58) return get();
    if (kind < 88) return txn(0);
    if (kind < 90) {
        pb::CompactionRequest out;
        out.set_revision(someRevision());
        out.set_physical(chance(0.7));
        return out;
    }
    if (kind < 94) {
        pb::LeaseGrantRequest out;
        out.set_id(lease());
        out.set_ttl(chance(0.1) ? 9'000'000'001 : static_cast<std::int64_t>(7200 + below(1000)));
        if (m_options.leasesExpire && chance(0.4)) out.set_ttl(1);
        return out;
    }
    if (kind < 97) {
        pb::LeaseRevokeRequest out;
        out.set_id(lease());
        return out;
    }
    pb::LeaseTimeToLiveRequest out;
    out.set_id(lease());
    out.set_keys(chance(0.8));
    return out;
}

// This is how Kubernetes and most other clients use transactions.
pb::TxnRequest RandomRequests::swap() {
    pb::TxnRequest out;
    pb::Compare& guard = *out.add_compare();
    guard.set_key(key());
    guard.set_target(pb::Compare::MOD);
    guard.set_mod_revision(m_modRevisions[guard.key()]);
    pb::PutRequest& write = *out.add_success()->mutable_request_put();
    write.set_key(guard.key());
    write.set_value(value());
    if (chance(0.5)) out.add_failure()->mutable_request_range()->set_key(guard.key());
    return out;
}

pb::AlarmRequest RandomRequests::alarm() {
    const auto disarming = activeAlarms(pb::AlarmRequest::DEACTIVATE);
    if (!disarming.empty() && chance(0.65)) return disarming[below(disarming.size())];
    const auto action = chance(0.8) ? pb::AlarmRequest::ACTIVATE : static_cast<pb::AlarmRequest::AlarmAction>(below(3));
    const pb::AlarmType type = chance(0.05) ? pb::NONE : chance(0.65) ? pb::NOSPACE : pb::CORRUPT;
    // etcd 3.4 stores an alarm without a type, or crashes on it.
    return alarmRequest(type == pb::NONE ? pb::AlarmRequest::GET : action, type, 1 + below(2));
}

void RandomRequests::queueSetup(const std::string& user) {
    const std::string first(1, user[0]), end(1, static_cast<char>(user[0] + 1));
    m_queued.emplace_back(named<pb::AuthUserAddRequest>(user));
    m_queued.emplace_back(named<pb::AuthRoleAddRequest>(user));
    m_queued.emplace_back(roleGrant(user, user));
    if (user == "root") return;
    // Carol cannot read what she writes.
    m_queued.emplace_back(
        permissionGrant(user, user == "carol" ? authpb::Permission::WRITE : authpb::Permission::READWRITE, first, end));
    if (user == "bob") m_queued.emplace_back(permissionGrant(user, authpb::Permission::READ, kEnd, kEnd));
}

Request RandomRequests::userChange() {
    const std::string& user = kUsers[below(std::size(kUsers))];
    const std::string role = chance(0.1) ? "root" : kUsers[below(std::size(kUsers))];
    pb::AuthRoleRevokePermissionRequest permission;
    permission.set_role(user);
    range(permission);
    const std::uint64_t kind = below(20);
    if (kind < 7)
        return permissionGrant(user, static_cast<authpb::Permission::Type>(below(4)), permission.key(),
                               permission.range_end());
    if (kind < 10) return permission;
    if (kind < 12) return roleGrant(user, role);
    if (kind < 15) {
        auto out = named<pb::AuthUserRevokeRoleRequest>(user);
        out.set_role(role);
        if (role == user) m_queued.emplace_back(roleGrant(user, role));
        return out;
    }
    if (kind == 15) return chance(0.7) ? Request(pb::AuthDisableRequest()) : Request(pb::AuthEnableRequest());
    if (kind == 16) {
        auto out = named<pb::AuthUserChangePasswordRequest>(user);
        if (chance(0.5)) out.set_hashedpassword("aGFzaA==");
        return out;
    }
    if (kind == 17) {
        auto out = named<pb::AuthUserAddRequest>(chance(0.8) ? "dave" : "");
        out.mutable_options()->set_no_password(chance(0.5));
        if (chance(0.5)) out.set_hashedpassword("aGFzaA==");
        return out;
    }
    queueSetup(user);
    if (kind == 18) return named<pb::AuthUserDeleteRequest>(user);
    pb::AuthRoleDeleteRequest out;
    out.set_role(user);
    return out;
}

UserRequest RandomRequests::nextWithUsers() {
    if (!std::exchange(m_hasUsers, true)) {
        queueSetup("root");
        for (const std::string& user : kUsers) queueSetup(user);
        m_queued.emplace_back(pb::AuthEnableRequest());
    }
    // Once users exist, other requests come in between, and find a user or a role missing.
    if (!m_queued.empty() && (!m_authEnabled || chance(0.3))) {
        UserRequest out{"root", std::move(m_queued.front())};
        m_queued.pop_front();
        return out;
    }
    if (!m_authEnabled && chance(0.1)) return {"root", pb::AuthEnableRequest()};

    const std::string& someone = kUsers[below(std::size(kUsers))];
    m_home = someone[0];
    const std::string user = chance(0.3) ? "root" : chance(0.05) ? "" : someone;
    const std::string admin = chance(0.7) ? "root" : user;
    if (chance(m_alarms.empty() ? 0.012 : 0.1)) return {admin, alarm()};
    if (chance(0.03)) return {admin, userChange()};
    if (chance(0.1)) return {user, swap()};
    return {user, next()};
}

void RandomRequests::succeeded(const Request& request, std::int64_t revision) {
    const auto* txn = std::get_if<pb::TxnRequest>(&request);
    const auto* written = txn != nullptr && txn->success_size() == 1 ? &txn->success(0).request_put()
                                                                     : std::get_if<pb::PutRequest>(&request);
    if (written != nullptr && revision > m_revision) m_modRevisions[written->key()] = revision;
    reached(revision);
    if (const auto* compaction = std::get_if<pb::CompactionRequest>(&request)) compacted(compaction->revision());
    if (std::holds_alternative<pb::AuthEnableRequest>(request)) m_authEnabled = true;
    if (std::holds_alternative<pb::AuthDisableRequest>(request)) m_authEnabled = false;
    if (const auto* change = std::get_if<pb::AlarmRequest>(&request); change && change->alarm() != pb::NONE) {
        if (change->action() == pb::AlarmRequest::ACTIVATE) m_alarms.emplace(change->alarm(), change->memberid());
        if (change->action() == pb::AlarmRequest::DEACTIVATE) m_alarms.erase({change->alarm(), change->memberid()});
    }
}

std::vector<pb::AlarmRequest> RandomRequests::activeAlarms(pb::AlarmRequest::AlarmAction action) const {
    std::vector<pb::AlarmRequest> requests;
    requests.reserve(m_alarms.size());
    for (const auto& [type, member] : m_alarms) requests.push_back(alarmRequest(action, type, member));
    return requests;
}

pb::WatchCreateRequest RandomRequests::watch() {
    pb::WatchCreateRequest out;
    range(out);
    if (chance(0.5)) out.set_start_revision(std::max<std::int64_t>(someRevision(), 0));
    out.set_prev_kv(chance(0.5));
    out.set_fragment(chance(0.2));
    if (chance(0.2)) out.add_filters(chance(0.5) ? pb::WatchCreateRequest::NOPUT : pb::WatchCreateRequest::NODELETE);
    return out;
}

}  // namespace raftarium::e2e

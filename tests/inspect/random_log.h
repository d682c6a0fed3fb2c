// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RandomLog writes a seeded log with every kind of request that affects keys, and records what each one did.
#pragma once

#include "tests/inspect/fake_member.h"

#include <random>
#include <set>

namespace raftarium::fixture {

class RandomLog {
public:
    explicit RandomLog(unsigned seed) : m_random(seed) { RAFTARIUM_CHECK(m_store.open().ok()); }

    int below(std::int64_t end) { return static_cast<int>(static_cast<std::int64_t>(m_random()) % end); }
    std::int64_t revision() const { return m_store.store().revision(); }

    void addAnyRequest() {
        if (m_hasUsers && below(25) == 0) changeUsers();
        const int choice = below(100);
        if (choice < 25)
            add(Field::put, put(key()));
        else if (choice < 37)
            add(Field::deleteRange, deletion(key()));
        else if (choice < 60)
            add(Field::txn, txn(true));
        else if (choice < 82)
            addSwap(below(5) == 0);
        else if (choice < 98)
            addLeaseRequest(choice < 92);
        else if (hasAlarms)
            addAlarm();
    }

    // Kubernetes writes only in this way. A client's cache can be stale, and `guesses` uses a revision that the key
    // never had.
    void addSwap(bool guesses) {
        const std::string name = key();
        const auto& past = events[name];
        const auto* seen = past.empty() ? nullptr : &past[past.size() - (past.size() > 1 && below(8) == 0 ? 2 : 1)];
        etcdserverpb::TxnRequest request;
        auto& compare = *request.add_compare();
        compare.set_key(name);
        compare.set_target(etcdserverpb::Compare::MOD);
        compare.set_mod_revision((seen && seen->version > 0 ? seen->modRevision : 0) + (guesses ? below(5) - 2 : 0));
        if (compare.mod_revision() > 0 && below(4) == 0) {
            request.add_success()->mutable_request_delete_range()->set_key(name);
        } else {
            auto& write = *request.add_success()->mutable_request_put();
            write.set_key(name);
            write.set_value(value());
        }
        add(Field::txn, request);
    }

    void compact(std::int64_t upTo) {
        etcdserverpb::CompactionRequest request;
        request.set_revision(upTo);
        add(Field::compaction, request);
    }

    // Afterward, requests come from root, from two users who may write some of the keys, or from nobody.
    void enableAuth() {
        for (const char* name : {"root", "alice", "bob"}) {
            etcdserverpb::AuthUserAddRequest user;
            user.set_name(name);
            user.mutable_options()->set_no_password(true);
            addAsAdmin(Field::userAdd, user);
            etcdserverpb::AuthRoleAddRequest role;
            role.set_name(name);
            addAsAdmin(Field::roleAdd, role);
            etcdserverpb::AuthUserGrantRoleRequest grant;
            grant.set_user(name);
            grant.set_role(name);
            addAsAdmin(Field::userGrantRole, grant);
        }
        grantPermission("alice", "k", "l");
        grantPermission("bob", "k", key());
        addAsAdmin(Field::authEnable, etcdserverpb::AuthEnableRequest());
        m_hasUsers = true;
    }

    const inspect::ReplayedStore& store() const { return m_store; }
    bool hadAlarmAfter(raft::Index index) const { return m_alarmed.contains(index); }

    bool hasAlarms = false;
    FakeLog log{1};
    std::map<std::string, std::vector<inspect::KeyVersion>, std::less<>> events;

private:
    using Field = wire::RequestField;

    std::string key() { return "k" + std::to_string(100 + below(m_keys)); }
    std::string value() { return std::to_string(below(m_values)); }

    etcdserverpb::PutRequest put(const std::string& name) {
        etcdserverpb::PutRequest request;
        request.set_key(name);
        request.set_ignore_value(below(20) == 0);
        request.set_ignore_lease(below(20) == 0);
        if (!request.ignore_value()) request.set_value(value());
        if (!request.ignore_lease() && below(3) == 0) request.set_lease(1 + below(4));
        return request;
    }

    etcdserverpb::DeleteRangeRequest deletion(const std::string& name) {
        etcdserverpb::DeleteRangeRequest request;
        request.set_key(name);
        if (below(4) == 0) request.set_range_end(below(9) == 0 ? std::string(1, '\0') : key());
        return request;
    }

    void addCompare(etcdserverpb::Compare& compare, const std::string& name) {
        compare.set_key(name);
        if (below(15) == 0) compare.set_range_end(key());
        compare.set_result(static_cast<etcdserverpb::Compare::CompareResult>(below(4)));
        compare.set_target(static_cast<etcdserverpb::Compare::CompareTarget>(below(5)));
        const std::int64_t some = below(3) == 0 ? 0 : revision() - below(10);
        if (compare.target() == etcdserverpb::Compare::VERSION) compare.set_version(below(3));
        if (compare.target() == etcdserverpb::Compare::CREATE) compare.set_create_revision(some);
        if (compare.target() == etcdserverpb::Compare::MOD) compare.set_mod_revision(some);
        if (compare.target() == etcdserverpb::Compare::VALUE) compare.set_value(value());
        if (compare.target() == etcdserverpb::Compare::LEASE) compare.set_lease(below(3));
    }

    etcdserverpb::TxnRequest txn(bool mayNest) {
        etcdserverpb::TxnRequest request;
        const std::string main = key();
        for (int i = below(3); i > 0; --i) addCompare(*request.add_compare(), i == 1 ? main : key());
        for (int i = below(4); i >= 0; --i) {
            auto& op = below(3) > 0 ? *request.add_success() : *request.add_failure();
            const std::string name = below(2) == 0 ? main : key();
            if (mayNest && below(10) == 0)
                *op.mutable_request_txn() = txn(false);
            else if (below(3) == 0)
                *op.mutable_request_delete_range() = deletion(name);
            else
                *op.mutable_request_put() = put(name);
        }
        return request;
    }

    void addLeaseRequest(bool grants) {
        etcdserverpb::LeaseGrantRequest grant;
        etcdserverpb::LeaseRevokeRequest revocation;
        grant.set_id(1 + below(4));
        grant.set_ttl(60);
        revocation.set_id(grant.id());
        grants ? add(Field::leaseGrant, grant) : add(Field::leaseRevoke, revocation);
    }

    void addAlarm() {
        etcdserverpb::AlarmRequest request;
        request.set_action(below(3) == 0 ? etcdserverpb::AlarmRequest::ACTIVATE
                                         : etcdserverpb::AlarmRequest::DEACTIVATE);
        request.set_alarm(etcdserverpb::NOSPACE);
        add(Field::alarm, request);
    }

    void add(Field field, const google::protobuf::MessageLite& request) {
        if (!m_store.store().validate(wire::RequestDecoder().decode(wire::wrapRequest(field, request, 1)).store))
            return;
        auth::Caller caller;
        if (m_hasUsers) {
            constexpr std::array kUsers{"root", "root", "root", "alice", "alice", "alice", "bob", "bob", ""};
            caller.user = kUsers[static_cast<std::size_t>(below(kUsers.size()))];
            // A request that was in flight during a change has the revision from before it.
            if (!caller.user.empty())
                caller.revision = m_store.users().revision() - (m_followsChange && below(2) == 0 ? 1 : 0);
        }
        m_followsChange = false;
        apply(log.request(field, request, caller));
    }

    void addAsAdmin(Field field, const google::protobuf::MessageLite& request) {
        const std::uint64_t before = m_store.users().revision();
        apply(log.request(field, request, m_store.users().asRoot()));
        m_followsChange = m_store.users().revision() > before;
    }

    void grantPermission(const char* role, const std::string& first, const std::string& end) {
        etcdserverpb::AuthRoleGrantPermissionRequest grant;
        grant.set_name(role);
        grant.mutable_perm()->set_permtype(authpb::Permission::READWRITE);
        grant.mutable_perm()->set_key(first);
        grant.mutable_perm()->set_range_end(end);
        addAsAdmin(Field::roleGrantPermission, grant);
    }

    // Granting a role twice, or revoking it twice, changes nothing.
    void changeUsers() {
        etcdserverpb::AuthUserGrantRoleRequest grant;
        etcdserverpb::AuthUserRevokeRoleRequest revocation;
        grant.set_user("bob");
        grant.set_role(below(2) == 0 ? "alice" : "bob");
        revocation.set_name("bob");
        revocation.set_role(grant.role());
        const int choice = below(3);
        if (choice == 0) grantPermission("bob", key(), "");
        if (choice == 1) addAsAdmin(Field::userGrantRole, grant);
        if (choice == 2) addAsAdmin(Field::userRevokeRole, revocation);
    }

    void apply(raft::Index index) {
        const mvcc::RowKey next({revision() + 1, 0}, false);
        while (m_store.store().consistentIndex() < index)
            RAFTARIUM_CHECK(m_store.apply(log.entries[m_store.store().consistentIndex()]).ok());
        if (!m_store.alarms().empty()) m_alarmed.insert(index);
        m_store.backend().scan(mvcc::Bucket::key, next.view(), {}, [&](std::string_view, std::string_view record) {
            mvcc::KeyValueView kv;
            RAFTARIUM_CHECK(mvcc::decodeKeyValue(record, kv));
            events[std::string(kv.key)].push_back(
                {{}, std::string(kv.value), kv.createRevision, revision(), kv.version, kv.lease, {}, index});
            return true;
        });
    }

    std::mt19937 m_random;
    const int m_keys = 3 + below(40), m_values = below(2) == 0 ? 2 : 1'000'000;

    inspect::ReplayedStore m_store{nullptr};
    bool m_hasUsers = false, m_followsChange = false;
    std::set<raft::Index> m_alarmed;
};

}  // namespace raftarium::fixture

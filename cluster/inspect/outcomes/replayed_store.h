// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ReplayedStore applies log entries on top of a database, as a node would, and remembers the outcome of each entry.
// It does not remove compacted rows, because reads already ignore them. The class is not thread-safe.
#pragma once

#include "cluster/auth/user_store.h"
#include "cluster/inspect/database/overlay_backend.h"
#include "cluster/inspect/offline_values.h"
#include "cluster/mvcc/store.h"
#include "cluster/raft/types.h"
#include "cluster/wire/requests.h"

#include <deque>
#include <optional>

namespace raftarium::inspect {

class ReplayedStore {
public:
    explicit ReplayedStore(DatabaseFile* database);  // null for an empty database

    base::Status open();
    // The entry must follow store().consistentIndex(). A request that fails is an outcome, not an error.
    // Errc::unimplemented means that the request comes from a later version of etcd.
    base::Status apply(const raft::Entry& entry);

    // This serves repairKeys(). It uses up an index, so no entry may be applied afterward.
    bool applyOutsideLog(const mvcc::Request& request);
    void changeUsers(const wire::DecodedRequest& request) { (void)m_users.apply(request.users, request.caller, {}); }
    base::Status copyUsersFrom(ReplayedStore& other);

    // etcd applies some requests that our node rejects, depending on its release and on the member. These name the two
    // kinds: a transaction whose reads fail (see applyAsEtcd()), and a denied deletion under the NOSPACE alarm.
    static constexpr unsigned kLaxTxn = 1, kLaxNoSpace = 2, kLaxAll = 3;
    void followEtcd(unsigned lax = kLaxAll) { m_lax = lax; }
    // Returns true if some release of etcd applies a request that the caller lacks a permission for.
    bool someEtcdPermits(const auth::Caller& caller, const mvcc::Request& request) const;
    // Returns the last entry whose effect depends on etcd's release or on the member, or 0.
    raft::Index lastAmbiguousEntry() const { return m_lastAmbiguous; }

    bool authEnabled() const { return m_users.enabled(); }

    const auth::UserStore& users() const { return m_users; }
    // These three describe the store before the replay.
    raft::Index startIndex() const { return m_startIndex; }
    std::int64_t startRevision() const { return m_startRevision; }
    std::int64_t startCompactRevision() const { return m_startCompactRevision; }

    const mvcc::Store& store() const { return m_store; }
    OverlayBackend& backend() { return m_backend; }

    std::optional<EntryOutcome> outcome(raft::Index index) const;  // does not set `origin`
    std::int64_t revisionAfter(raft::Index index) const;           // clamps the index to the replayed range
    std::vector<std::string> revokedKeys(raft::Index index);       // that the entry deleted by revoking their lease
    raft::Index entryOfRevision(std::int64_t revision) const;      // 0 if no replayed entry created the revision

private:
    struct StoredOutcome {
        std::uint32_t newRevisions = 0;  // since the start of the replay
        std::uint8_t error = 0;          // a base::ApiError
        TxnBranch branch = TxnBranch::none;
        bool revokes = false, isAmbiguous = false;
    };
    struct Deletion {
        std::uint32_t position = 0;  // in m_outcomes
        std::uint32_t keys = 0;
    };

    base::Result<mvcc::Response> applyRequest(const raft::Entry& entry, const wire::DecodedRequest& request);
    base::Result<mvcc::Response> applyAsEtcd(const raft::Entry& entry, const wire::DecodedRequest& request);

    OverlayBackend m_backend;
    mvcc::Store m_store;
    auth::UserStore m_users;
    wire::RequestDecoder m_decoder;
    unsigned m_lax = 0;
    std::string m_clusterVersion;
    raft::Index m_startIndex = 0, m_lastAmbiguous = 0;
    std::int64_t m_startRevision = 1, m_startCompactRevision = 0;
    std::deque<StoredOutcome> m_outcomes;
    std::deque<Deletion> m_deletions;  // kept apart, because most entries delete nothing
};

}  // namespace raftarium::inspect

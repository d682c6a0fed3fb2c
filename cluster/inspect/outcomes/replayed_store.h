// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ReplayedStore applies log entries on top of a database, as a node would, and remembers the outcome of each entry.
// It does not remove compacted rows, because reads already ignore them. The class is not thread-safe.
#pragma once

#include "cluster/inspect/database/overlay_backend.h"
#include "cluster/inspect/offline_values.h"
#include "cluster/inspect/outcomes/contradiction.h"
#include "cluster/inspect/outcomes/etcd_quirks.h"
#include "cluster/inspect/outcomes/possible_store.h"
#include "cluster/inspect/outcomes/replayed_users.h"
#include "cluster/server/mvcc/alarms.h"
#include "cluster/server/mvcc/store.h"
#include "cluster/server/raft/types.h"
#include "cluster/server/wire/requests.h"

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
    void changeUsers(const wire::DecodedRequest& request) { (void)m_users.apply(request.users, request.caller); }
    base::Status copyUsersFrom(ReplayedStore& other);

    // Applies the next entries as an etcd member with these quirks, instead of as our node. Whatever the quirks, the
    // replay then tracks what else the cluster's etcd can have done.
    void followEtcd(Quirks quirks = quirk::kFirstGuess) { m_etcdQuirks = quirks; }
    // Takes the known changes to the alarms before the replay, which decide whether an active alarm is in effect.
    void noteEarlierAlarms(const std::vector<mvcc::AlarmOp>& changes);
    // Checks the permissions and the alarms for the next entry.
    base::Status admit(const wire::DecodedRequest& request, Quirks quirks) const;
    // Returns the quirks that have decided the outcome of some entry so far.
    Quirks decisiveQuirks() const { return m_decisiveQuirks; }
    const PossibleStore& possible() const { return m_possible; }
    // A replay that stops at a revision may not stop where etcd reached it. Call stopAt() before the replay, and give
    // lookAhead() the entries after it for as long as it returns true. That only adds doubts.
    void stopAt(std::int64_t revision) { m_possible.stopAt(revision); }
    bool lookAhead(const raft::Entry& entry);
    // Returns false if another mix of outcomes may also lead to this revision. It takes at least two doubtful writes.
    bool isOnlyWayTo(std::int64_t revision) const;
    // Drops the doubts about the entries up to `index`, which must not be below the store's.
    void confirmUpTo(raft::Index index);

    bool authEnabled() const { return users().enabled(); }
    const auth::UserStore& users() const { return m_users.store(); }
    const std::vector<mvcc::Alarm>& alarms() const { return m_alarms.all(); }  // store() has none
    // These three describe the store before the replay.
    raft::Index startIndex() const { return m_startIndex; }
    std::int64_t startRevision() const { return m_startRevision; }
    std::int64_t startCompactRevision() const { return m_startCompactRevision; }

    const mvcc::Store& store() const { return m_store; }
    OverlayBackend& backend() { return m_backend; }
    Contradictions& contradictions() { return m_contradictions; }  // see wal_check.h

    // Returns what the entry did in this store. `mayBeRejected` is set if it may have done something else on etcd.
    std::optional<EntryOutcome> outcome(raft::Index index) const;  // does not set `origin`
    // Returns only what is certain about the entry on etcd, as a LogModel would.
    std::optional<EntryOutcome> certainOutcome(raft::Index index) const;
    std::int64_t revisionAfter(raft::Index index) const;       // clamps the index to the replayed range
    std::vector<std::string> revokedKeys(raft::Index index);   // that the entry deleted by revoking their lease
    raft::Index entryOfRevision(std::int64_t revision) const;  // 0 if no replayed entry created the revision

private:
    struct StoredOutcome {
        std::uint32_t newRevisions = 0;  // since the start of the replay
        std::uint8_t error = 0;          // a base::ApiError
        TxnBranch branch = TxnBranch::none;
        bool revokes = false;
        bool isOpen = false;  // not even a database's keys can show whether it was rejected
    };
    struct DoubtfulOutcome {
        raft::Index index = 0;
        PossibleStore::Bounds revision;
        PossibleStore::Effect effect;
    };
    struct Deletion {
        std::uint32_t position = 0;  // in m_outcomes
        std::uint32_t keys = 0;
    };

    base::Result<mvcc::Response> applyRequest(const raft::Entry& entry, const wire::DecodedRequest& request,
                                              StoredOutcome& outcome);
    base::Status applyToUsers(const raft::Entry& entry, const wire::DecodedRequest& request, StoredOutcome& outcome);
    void applyAlarm(const mvcc::AlarmOp& change);
    void trackDoubts(raft::Index index, const wire::DecodedRequest& request, StoredOutcome& outcome);
    const DoubtfulOutcome* doubtAt(raft::Index index) const;
    Quirks quirks() const { return m_etcdQuirks ? *m_etcdQuirks & m_possibleQuirks : quirk::kOurNode; }

    OverlayBackend m_backend;
    mvcc::Store m_store;
    ReplayedUsers m_users;
    // The alarms are kept apart from the store, because admit() decides which of them are in effect.
    mvcc::StoreCore m_alarmCore{m_backend, {}};
    mvcc::Alarms m_alarms{m_alarmCore};
    mvcc::AlarmType m_lastAlarm = mvcc::AlarmType::none;  // this and the next are for quirk::kLastAlarmOnly
    bool m_skipsPermissions = false;
    wire::RequestDecoder m_decoder;
    std::optional<Quirks> m_etcdQuirks;
    Quirks m_possibleQuirks = quirk::kAll, m_decisiveQuirks = 0;
    PossibleStore m_possible{m_store};
    std::int64_t m_revisionsAhead = 0;  // that lookAhead() is certain of
    bool m_admissionChangedAhead = false;
    raft::Index m_startIndex = 0, m_confirmedIndex = 0;
    std::int64_t m_startRevision = 1, m_startCompactRevision = 0;
    std::deque<StoredOutcome> m_outcomes;
    std::deque<Deletion> m_deletions;  // kept apart, because most entries delete nothing
    std::deque<DoubtfulOutcome> m_doubts;
    Contradictions m_contradictions;
};

}  // namespace raftarium::inspect

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RejectionTracker decides which writes in a log were rejected by a permission or an alarm. A member logs a request
// before it checks either, so a rejected write looks like any other.
//
// The changes to users and roles divide the log into periods. Within a period, the auth revision is constant, and each
// request records the revision that its sender saw. That revision shows whether the users in an earlier or a later
// store are those of the period. For example, if a backup has auth revision 9 and the log's first requests carry 9 too,
// then nothing changed in between, and the backup's permissions decide. resources/guide/reference/history.md lists the
// assumptions.
#pragma once

#include "cluster/inspect/outcomes/replayed_store.h"
#include "cluster/inspect/outcomes/write_log.h"
#include "cluster/server/wire/requests.h"

#include <map>
#include <set>

namespace raftarium::inspect {

// LogEvidence is what the other files say about the store around a log.
struct LogEvidence {
    // Returns a store that has only the users, roles, alarms and leases of `rows`, which may be null.
    static std::unique_ptr<ReplayedStore> withoutKeys(mvcc::ReadView* rows);

    std::unique_ptr<ReplayedStore> earlier = withoutKeys(nullptr);  // from any time before the log
    std::unique_ptr<ReplayedStore> later{};  // from between the last write that is judged and the end of the log
    bool startsEmpty = false;                // the log has every entry since the store was created
    bool assumes = true;                     // if false, only what the files prove counts
    std::int64_t maxStartRevision = 0;       // of the store before the log; 0 if it is unknown
};

class RejectionTracker {
public:
    // Check holds what can be found out about a write only while its request is at hand.
    struct Check {
        std::uint32_t authRevision = 0;
        Known deniedEarlier : 2 = Known::maybe, deniedLater : 2 = Known::maybe;
        bool isAdminEarlier : 1 = false, isAdminLater : 1 = false;
        bool grows : 1 = false;        // NOSPACE applies to it
        bool growsNested : 1 = false;  // NOSPACE applies to it in some releases
        bool mayPass : 1 = false;      // even without permission: a nested transaction, or a lease that has no keys
        friend bool operator==(const Check&, const Check&) = default;
    };
    struct Verdict {
        Known rejected = Known::no;
        base::ApiError error = base::ApiError::permissionDenied;  // 0 if it is unknown
        bool isProbable = false;                                  // although `rejected` is only Known::maybe
        bool needsLeaseKeys = false;  // using a lease also takes the permission to write all of its keys
    };

    explicit RejectionTracker(LogEvidence& evidence);
    void note(std::uint32_t entryId, const wire::DecodedRequest& request);  // takes every entry, in order
    Check check(const wire::DecodedRequest& request);                       // of the write that was just noted
    void finish(std::uint32_t lastJudgedId);

    Verdict judge(std::uint32_t entryId, const std::string& user, const Check& check) const;
    Verdict judgeAlarms(std::uint32_t entryId, bool grows) const;
    bool knowsUsers() const { return m_earlierApplies; }  // `earlier` now has the users at the end of the log
    Known authEnabled() const { return m_periods.back().enabled; }

private:
    struct Period {
        enum class Start : std::uint8_t { change, enabling, disabling };
        // A change raises the auth revision by one, or by nothing if it fails. Enabling never raises it.
        std::uint64_t maxRise() const { return start == Start::enabling ? 0U : 1U; }

        std::uint32_t firstId = 0;
        Start start = Start::change;
        bool byRoot = false, byAnonymous = false;  // who sent the request that started the period
        Known enabled = Known::maybe;
        bool enabledEarlier = false;  // this and the next are those of `earlier`, with the log's changes applied
        std::uint64_t earlierRevision = 0;
        std::uint64_t seenRevision = 0, seenCount = 0;  // the highest revision in a request
        bool seenIsFresh = false;
        std::uint64_t minRevision = 1, maxRevision = UINT32_MAX;
    };
    struct AlarmPeriod {
        std::uint32_t firstId = 0;
        Known noSpace = Known::no, corrupt = Known::no;
        bool isProbable = false;
    };
    using AlarmId = std::pair<mvcc::AlarmType, std::uint64_t>;  // the number is the member that raised it
    using AlarmStates = std::map<AlarmId, Known>;               // whether each is active
    using AlarmActions = std::map<AlarmId, mvcc::AlarmAction>;

    void noteChange(std::uint32_t entryId, const wire::DecodedRequest& request);
    std::size_t periodOf(std::uint32_t entryId) const;
    void findEnabled(std::size_t lastJudged);
    Known wasEnabled(std::size_t first, std::size_t end, std::size_t lastJudged) const;
    bool agreesWithEarlier() const;
    void findRevisions(std::size_t lastJudged);
    AlarmStates alarmsBeforeLog(const AlarmActions& firstChanges) const;
    void findAlarms();
    bool changesLater(const std::string& user, std::uint32_t entryId) const;
    Verdict judgePermission(std::uint32_t entryId, const std::string& user, const Check& check) const;

    LogEvidence& m_evidence;
    std::vector<Period> m_periods;
    std::set<std::string, std::less<>> m_authenticated;                              // in the last period
    std::map<std::string, std::uint32_t, std::less<>> m_userChanges, m_roleChanges;  // the last entry for each name
    std::uint32_t m_lastRoleDeletion = 0;
    bool m_earlierApplies = false;
    bool m_mayBeDisabledUnchecked = false;  // see quirk::kAnyoneChangesUsers

    std::vector<std::pair<std::uint32_t, mvcc::AlarmOp>> m_alarmChanges;
    std::size_t m_writesBeforeAlarms = 0;
    std::vector<AlarmPeriod> m_alarms;
};

}  // namespace raftarium::inspect

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/outcomes/replayed_store.h"

#include "cluster/common/base/api_error.h"
#include "cluster/inspect/database/member_database.h"
#include "cluster/server/mvcc/side_work.h"

#include <algorithm>
#include <future>
#include <map>
#include <set>

namespace raftarium::inspect {
namespace {

constexpr auto kInvalidRequestOutcome = static_cast<std::uint8_t>(base::ApiError::count_);

// Lets the store read rows on a second thread while it builds the key index.
class IndexingThread final : public mvcc::SideWork {
public:
    explicit IndexingThread(DatabaseFile& database) : m_database(database) {}
    void begin(std::function<void()> work) override { m_work = std::async(std::move(work)); }
    void wait() override {
        m_work.get();
        m_database.reportProgress();
    }

private:
    DatabaseFile& m_database;
    std::future<void> m_work;
};

mvcc::StoreOptions replayStoreOptions(DatabaseFile* database) {
    mvcc::StoreOptions options;
    if (database != nullptr) options.sideWork = [database] { return std::make_unique<IndexingThread>(*database); };
    options.quotaBytes = -1;  // a quota changes only responses; the NOSPACE alarm in the log is what rejects writes
    return options;
}

bool isAlarmError(const base::Status& status) {
    return !status && (base::apiErrorOf(status.error()) == base::ApiError::noSpace ||
                       base::apiErrorOf(status.error()) == base::ApiError::corrupt);
}

}  // namespace

ReplayedStore::ReplayedStore(DatabaseFile* database)
    : m_backend(database), m_store(m_backend, replayStoreOptions(database)), m_users(m_backend) {}

base::Status ReplayedStore::open() {
    if (auto opened = m_alarms.open(); !opened) return opened;
    const std::vector<mvcc::Alarm> active = alarms();
    for (const mvcc::Alarm& alarm : active) m_alarms.apply({mvcc::AlarmAction::deactivate, alarm.member, alarm.type});
    if (auto opened = m_store.open(); !opened) return opened;
    // The order in which they were raised is unknown. This one ends with NOSPACE, which lets more requests through.
    for (auto alarm = active.rbegin(); alarm != active.rend(); ++alarm)
        applyAlarm({mvcc::AlarmAction::activate, alarm->member, alarm->type});

    m_possibleQuirks =
        possibleQuirks(minorVersionOf(m_backend.get(mvcc::Bucket::cluster, "clusterVersion").value_or("")));
    m_startIndex = m_store.consistentIndex();
    m_startRevision = m_store.revision();
    m_startCompactRevision = m_store.compactRevision();
    return m_users.open();
}

// Only the first alarm of a type and the end of the last one change what etcd checks.
void ReplayedStore::applyAlarm(const mvcc::AlarmOp& change) {
    const bool wasRaised = m_alarms.raised(change.alarm);
    m_alarms.apply(change);
    if (m_alarms.raised(change.alarm) == wasRaised) return;
    m_skipsPermissions = !wasRaised;
    m_lastAlarm = wasRaised ? mvcc::AlarmType::none : change.alarm;
}

// The changes may be incomplete, so disarming an alarm counts even if none of them has raised it.
void ReplayedStore::noteEarlierAlarms(const std::vector<mvcc::AlarmOp>& changes) {
    std::map<mvcc::AlarmType, std::set<std::uint64_t>> raisedBy;
    for (const mvcc::AlarmOp& change : changes) {
        std::set<std::uint64_t>& members = raisedBy[change.alarm];
        const bool isStillActive = m_alarms.raised(change.alarm);
        if (change.action == mvcc::AlarmAction::activate) {
            if (members.empty() && isStillActive) m_lastAlarm = change.alarm;
            members.insert(change.member);
        } else if (change.action == mvcc::AlarmAction::deactivate && change.alarm != mvcc::AlarmType::none) {
            members.erase(change.member);
            if (!isStillActive) m_lastAlarm = mvcc::AlarmType::none;
        }
    }
}

base::Status ReplayedStore::admit(const wire::DecodedRequest& request, Quirks quirks) const {
    base::Status alarm;
    if ((quirks & quirk::kLastAlarmOnly) != 0) {
        alarm = checkAlarm(m_lastAlarm, request.store, quirks);
        if (m_skipsPermissions) return alarm;
    } else {
        for (const mvcc::AlarmType type : {mvcc::AlarmType::corrupt, mvcc::AlarmType::noSpace})
            if (alarm && m_alarms.raised(type)) alarm = checkAlarm(type, request.store, quirks);
    }
    // etcd checks the alarms first, and our node the permissions.
    if (!alarm && m_etcdQuirks) return alarm;
    const base::Status permitted = checkPermissions(users(), request.caller, request.store, m_store, quirks);
    return permitted ? alarm : permitted;
}

void ReplayedStore::trackDoubts(raft::Index index, const wire::DecodedRequest& request, StoredOutcome& outcome) {
    const base::Status strict = admit(request, 0), lax = strict ? strict : admit(request, m_possibleQuirks);
    PossibleStore::Admission admission{.passes = strict ? Known::yes
                                                 : lax  ? Known::maybe
                                                        : Known::no,
                                       .mayDropReads = (m_possibleQuirks & quirk::kDropsReads) != 0};
    if (m_users.mayDifferFor(request.caller) && !isAlarmError(lax)) admission.passes = Known::maybe;
    const bool dependsOnReads = admission.mayDropReads && outermostReadFails(request.store, m_store);
    if (admission.passes != Known::maybe && !dependsOnReads && m_possible.firstIndex() == 0) return;

    if (dependsOnReads) m_decisiveQuirks |= quirk::kDropsReads;
    for (Quirks each = 1; !strict && lax && each <= m_possibleQuirks; each <<= 1U)
        if ((each & m_possibleQuirks) != 0 && (admit(request, each) || !admit(request, m_possibleQuirks & ~each)))
            m_decisiveQuirks |= each;

    admission.needsLeaseKeys = !users().checkAdmin(request.caller.user) && !isAlarmError(lax);
    const PossibleStore::Effect effect = m_possible.add(index, request.store, admission);
    outcome.isOpen = (admission.passes == Known::maybe || dependsOnReads) && effect.applied == Known::maybe &&
                     !effect.wouldChangeKeys;
    m_doubts.push_back({index, m_possible.revision(), effect});
    if (index <= m_confirmedIndex) confirmUpTo(m_confirmedIndex);
}

bool ReplayedStore::lookAhead(const raft::Entry& entry) {
    if (m_possible.firstIndex() == 0 || m_possible.revision().min + m_revisionsAhead >= m_store.revision())
        return false;
    if (entry.type != raft::EntryType::normal) return true;
    const wire::DecodedRequest& request = m_decoder.decode(entry.data.view());
    const bool changesUsers =
        request.kind == wire::DecodedRequest::Kind::users && !std::holds_alternative<auth::Authenticate>(request.users);
    if (changesUsers || std::holds_alternative<mvcc::AlarmOp>(request.store)) m_admissionChangedAhead = true;
    if (request.kind != wire::DecodedRequest::Kind::store) return true;
    const auto* put = std::get_if<mvcc::PutOp>(&request.store);
    if (put != nullptr && put->lease == 0 && !put->ignoreValue && !put->ignoreLease && !m_admissionChangedAhead &&
        !m_users.mayDifferFor(request.caller) && admit(request, 0))
        ++m_revisionsAhead;
    m_possible.add(entry.index, request.store, {.passes = Known::maybe, .mayDropReads = true});
    return true;
}

bool ReplayedStore::isOnlyWayTo(std::int64_t revision) const {
    const DoubtfulOutcome* doubt = doubtAt(entryOfRevision(revision));
    return doubt == nullptr || revision == doubt->revision.min || revision == doubt->revision.max;
}

void ReplayedStore::confirmUpTo(raft::Index index) {
    m_confirmedIndex = index;
    m_possible.clear();
    m_doubts.clear();
}

base::Status ReplayedStore::applyToUsers(const raft::Entry& entry, const wire::DecodedRequest& request,
                                         StoredOutcome& outcome) {
    const bool mayBeUnchecked = m_skipsPermissions && (m_possibleQuirks & quirk::kAnyoneChangesUsers) != 0;
    const bool isUnchecked = mayBeUnchecked && (quirks() & quirk::kAnyoneChangesUsers) != 0;
    base::Status done = m_users.apply(request.users, isUnchecked ? users().asRoot() : request.caller, entry.index);
    if (!m_etcdQuirks) return done;
    // The replay does not run requests that only read users and roles.
    outcome.isOpen = std::holds_alternative<std::monostate>(request.users) ||
                     (!done && m_users.defer(entry, request, mayBeUnchecked && !isUnchecked));
    if (outcome.isOpen && mayBeUnchecked) m_decisiveQuirks |= quirk::kAnyoneChangesUsers;
    return done;
}

base::Result<mvcc::Response> ReplayedStore::applyRequest(const raft::Entry& entry, const wire::DecodedRequest& request,
                                                         StoredOutcome& outcome) {
    using Kind = wire::DecodedRequest::Kind;
    if (request.kind == Kind::unsupported)
        return base::sayError(
            base::Errc::unimplemented,
            {RAFTARIUM_TEXT("Offline", "entry {0} has a request type from a later version of etcd"), {entry.index}});
    if (request.kind == Kind::clusterVersion) m_possibleQuirks = possibleQuirks(minorVersionOf(request.clusterVersion));
    if (auto settled = m_users.settle(request.caller); !settled) return settled.error();
    if (request.kind == Kind::users) {
        if (auto done = applyToUsers(entry, request, outcome); !done) return done.error();
    }
    if (request.kind != Kind::store) return mvcc::Response();
    if (const auto* alarm = std::get_if<mvcc::AlarmOp>(&request.store)) {
        applyAlarm(*alarm);
        return mvcc::Response();
    }

    if (m_etcdQuirks) trackDoubts(entry.index, request, outcome);
    if (auto admitted = admit(request, quirks()); !admitted) return admitted.error();
    if ((quirks() & quirk::kDropsReads) != 0 && outermostReadFails(request.store, m_store))
        return m_store.apply(entry.index, entry.term,
                             withoutOverlooked(std::get<mvcc::TxnOp>(request.store), quirk::kDropsReads));
    return m_store.apply(entry.index, entry.term, request.store);
}

base::Status ReplayedStore::apply(const raft::Entry& entry) {
    if (!m_backend.status()) return m_backend.status();
    StoredOutcome outcome;
    if (entry.type == raft::EntryType::normal) {
        const wire::DecodedRequest& request = m_decoder.decode(entry.data.view());
        const auto response = applyRequest(entry, request, outcome);
        outcome.revokes = std::holds_alternative<mvcc::LeaseRevokeOp>(request.store);
        const auto* const compaction = std::get_if<mvcc::CompactOp>(&request.store);
        if (!response && compaction != nullptr && compaction->revision == m_startCompactRevision &&
            m_store.revision() == m_startRevision) {
            // etcd 3.4 saves a compaction without advancing the consistent index, so this entry may be the one that
            // the database already has.
            outcome.isOpen = true;
        } else if (!response) {
            const base::Error& error = response.error();
            if (error.api == 0 && error.code != base::Errc::invalidArgument) return error;
            outcome.error = error.api != 0 ? static_cast<std::uint8_t>(error.api) : kInvalidRequestOutcome;
        } else if (const auto* txn = std::get_if<mvcc::TxnResult>(&*response)) {
            outcome.branch = txn->succeeded ? TxnBranch::success : TxnBranch::failure;
        } else if (const auto* deletion = std::get_if<mvcc::DeleteResult>(&*response)) {
            m_deletions.push_back(
                {static_cast<std::uint32_t>(m_outcomes.size()), static_cast<std::uint32_t>(deletion->deleted)});
        }
    }
    m_store.setConsistent(entry.index, entry.term);
    outcome.newRevisions = static_cast<std::uint32_t>(m_store.revision() - m_startRevision);
    m_outcomes.push_back(outcome);
    return m_backend.status();
}

bool ReplayedStore::applyOutsideLog(const mvcc::Request& request) {
    return m_store.apply(m_store.consistentIndex() + 1, m_store.consistentTerm(), request).ok();
}

base::Status ReplayedStore::copyUsersFrom(ReplayedStore& other) {
    for (const mvcc::Bucket bucket : {mvcc::Bucket::auth, mvcc::Bucket::authUsers, mvcc::Bucket::authRoles}) {
        std::vector<std::string> names;
        m_backend.scan(bucket, {}, {}, [&](std::string_view name, std::string_view) {
            names.emplace_back(name);
            return true;
        });
        for (const std::string& name : names) m_backend.remove(bucket, name);
        other.m_backend.scan(bucket, {}, {}, [&](std::string_view name, std::string_view row) {
            m_backend.put(bucket, name, row);
            return true;
        });
    }
    return m_users.open();
}

std::vector<std::string> ReplayedStore::revokedKeys(raft::Index index) {
    std::vector<std::string> keys;
    const std::int64_t revision = revisionAfter(index);
    if (revision == revisionAfter(index - 1) || !m_outcomes[index - m_startIndex - 1].revokes) return keys;
    m_backend.scan(mvcc::Bucket::key, mvcc::RowKey({revision, 0}, false).view(),
                   mvcc::RowKey({revision + 1, 0}, false).view(), [&](std::string_view, std::string_view record) {
                       if (mvcc::KeyValueView kv; mvcc::decodeKeyValue(record, kv)) keys.emplace_back(kv.key);
                       return true;
                   });
    return keys;
}

std::int64_t ReplayedStore::revisionAfter(raft::Index index) const {
    if (index <= m_startIndex || m_outcomes.empty()) return m_startRevision;
    return m_startRevision +
           m_outcomes[std::min<std::size_t>(index - m_startIndex, m_outcomes.size()) - 1].newRevisions;
}

std::optional<EntryOutcome> ReplayedStore::outcome(raft::Index index) const {
    if (index <= m_startIndex || index - m_startIndex > m_outcomes.size()) return std::nullopt;
    const std::size_t position = index - m_startIndex - 1;
    const StoredOutcome& stored = m_outcomes[position];
    EntryOutcome outcome;
    outcome.index = index;
    outcome.revision = revisionAfter(index);
    outcome.changedKeys = outcome.revision != revisionAfter(index - 1);
    outcome.branch = stored.branch;
    const DoubtfulOutcome* doubt = doubtAt(index);
    outcome.mayBeRejected = stored.error == 0 && doubt != nullptr && doubt->index == index && !doubt->effect.isExact;
    const auto deletion = std::partition_point(m_deletions.begin(), m_deletions.end(),
                                               [position](const Deletion& each) { return each.position < position; });
    if (deletion != m_deletions.end() && deletion->position == position) outcome.deletedKeys = deletion->keys;
    if (stored.error == kInvalidRequestOutcome) {
        outcome.error = "invalid request";
    } else if (stored.error != 0) {
        outcome.error = base::apiErrorText(static_cast<base::ApiError>(stored.error));
    }
    return outcome;
}

// Returns the last one up to `index`.
const ReplayedStore::DoubtfulOutcome* ReplayedStore::doubtAt(raft::Index index) const {
    const auto next = std::ranges::upper_bound(m_doubts, index, {}, &DoubtfulOutcome::index);
    return next == m_doubts.begin() ? nullptr : &*std::prev(next);
}

std::optional<EntryOutcome> ReplayedStore::certainOutcome(raft::Index index) const {
    std::optional<EntryOutcome> certain = outcome(index);
    if (!certain) return certain;
    certain->mayBeRejected = m_outcomes[index - m_startIndex - 1].isOpen && !certain->changedKeys;
    const DoubtfulOutcome* doubt = doubtAt(index);
    if (doubt != nullptr && doubt->revision.min < doubt->revision.max) {
        certain->revision = doubt->revision.min;
        certain->maxRevision = doubt->revision.max;
    }
    if (doubt != nullptr && doubt->index == index) {
        const PossibleStore::Effect& effect = doubt->effect;
        certain->mayBeRejected = effect.applied == Known::maybe;
        certain->changedKeys = effect.changesKeys == Known::yes;
        certain->mayChangeKeys = effect.changesKeys == Known::maybe;
        if (effect.applied == Known::no) certain->error = "rejected";  // the reason may be in doubt
        if (effect.succeeded == Known::maybe) certain->branch = TxnBranch::none;
        certain->deletedKeys = 0;
    }
    if (certain->mayBeRejected) {
        certain->error.clear();
        certain->branch = TxnBranch::none;
    }
    return certain;
}

raft::Index ReplayedStore::entryOfRevision(std::int64_t revision) const {
    if (revision <= m_startRevision) return 0;
    const auto found = std::partition_point(m_outcomes.begin(), m_outcomes.end(), [&](const StoredOutcome& outcome) {
        return m_startRevision + outcome.newRevisions < revision;
    });
    return found == m_outcomes.end() ? 0 : m_startIndex + 1 + static_cast<raft::Index>(found - m_outcomes.begin());
}

}  // namespace raftarium::inspect

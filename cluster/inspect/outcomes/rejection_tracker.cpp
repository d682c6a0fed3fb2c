// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/outcomes/rejection_tracker.h"

#include "cluster/server/auth/request_access.h"

#include <algorithm>

namespace raftarium::inspect {
namespace rejections {
namespace {

// Authentication needs the user root with the role root, which takes two changes. A request can name a user before
// that, because etcd also records the common name of a client certificate.
constexpr std::uint64_t kMinRevisionWithAuth = 3;
// Requests that were in flight during a change carry the old auth revision. After this many, a rejected client would
// have tried again, so the highest revision among them is the current one.
constexpr std::size_t kRequestsForFreshRevision = 10;
// Only the writes before an alarm let a database refute the assumption that the alarm was not active yet. This many or
// fewer could agree with the database by chance.
constexpr std::size_t kWritesToRefuteAlarm = 100;

// Returns the position of the period that contains the entry. The first period starts at 0, so there always is one.
template <typename Period>
std::size_t positionOfPeriod(const std::vector<Period>& periods, std::uint32_t entryId) {
    const auto next = std::ranges::upper_bound(periods, entryId, {}, &Period::firstId);
    return static_cast<std::size_t>(next - periods.begin()) - 1;
}

Known isDenied(const ReplayedStore& store, const wire::DecodedRequest& request) {
    const auth::Caller caller{request.caller.user, UINT64_MAX};
    if (!store.authEnabled()) return Known::maybe;
    if (auth::checkRequest(store.users(), caller, request.store, store.store())) return Known::no;
    return checkPermissions(store.users(), caller, request.store, store.store(), quirk::kAll) ? Known::maybe
                                                                                              : Known::yes;
}

Known stronger(Known a, Known b) {
    if (a == Known::yes || b == Known::yes) return Known::yes;
    return a == Known::no ? b : a;
}

}  // namespace
}  // namespace rejections

std::unique_ptr<ReplayedStore> LogEvidence::withoutKeys(mvcc::ReadView* rows) {
    using enum mvcc::Bucket;
    auto store = std::make_unique<ReplayedStore>(nullptr);
    for (const mvcc::Bucket bucket : {auth, authUsers, authRoles, alarm, lease})
        if (rows != nullptr)
            rows->scan(bucket, {}, {}, [&](std::string_view key, std::string_view value) {
                store->backend().put(bucket, key, value);
                return true;
            });
    return store->open() || rows == nullptr ? std::move(store) : withoutKeys(nullptr);
}

RejectionTracker::RejectionTracker(LogEvidence& evidence)
    : m_evidence(evidence),
      m_periods{{.enabledEarlier = evidence.earlier->authEnabled(),
                 .earlierRevision = evidence.earlier->users().revision()}} {}

void RejectionTracker::note(std::uint32_t entryId, const wire::DecodedRequest& request) {
    Period& period = m_periods.back();
    if (const auth::Caller& caller = request.caller; caller.revision > 0 && caller.revision >= period.seenRevision) {
        period.seenRevision = caller.revision;
        // A request that follows a login cannot have been in flight during the change.
        period.seenIsFresh = period.seenIsFresh || ++period.seenCount >= rejections::kRequestsForFreshRevision ||
                             m_authenticated.contains(caller.user);
    }
    if (request.kind == wire::DecodedRequest::Kind::users) {
        if (const auto* login = std::get_if<auth::Authenticate>(&request.users)) {
            m_authenticated.emplace(login->user);
            if (period.start != Period::Start::disabling) period.enabled = Known::yes;
        } else if (!std::holds_alternative<std::monostate>(request.users)) {
            noteChange(entryId, request);
        }
    } else if (const auto* alarm = std::get_if<mvcc::AlarmOp>(&request.store)) {
        if (alarm->action != mvcc::AlarmAction::get && alarm->alarm != mvcc::AlarmType::none)
            m_alarmChanges.emplace_back(entryId, *alarm);
    }
}

void RejectionTracker::noteChange(std::uint32_t entryId, const wire::DecodedRequest& request) {
    ReplayedStore& earlier = *m_evidence.earlier;
    earlier.changeUsers(request);
    if (std::holds_alternative<auth::Disable>(request.users) && earlier.authEnabled() &&
        (!m_alarmChanges.empty() || !earlier.alarms().empty() ||
         (m_evidence.later && !m_evidence.later->alarms().empty())))
        m_mayBeDisabledUnchecked = true;
    m_authenticated.clear();
    Period& period = m_periods.emplace_back(Period{.firstId = entryId,
                                                   .byRoot = request.caller.user == auth::kRoot,
                                                   .byAnonymous = request.caller.user.empty(),
                                                   .enabledEarlier = earlier.authEnabled(),
                                                   .earlierRevision = earlier.users().revision()});
    std::visit(
        [&]<typename Change>(const Change& change) {
            if constexpr (std::is_same_v<Change, auth::Enable>) period.start = Period::Start::enabling;
            if constexpr (std::is_same_v<Change, auth::Disable>) period.start = Period::Start::disabling;
            if constexpr (std::is_same_v<Change, auth::DeleteRole>) m_lastRoleDeletion = entryId;
            if constexpr (std::is_same_v<Change, auth::AddUser> || std::is_same_v<Change, auth::DeleteUser>)
                m_userChanges[std::string(change.name)] = entryId;
            if constexpr (requires { change.user; })
                m_userChanges[std::string(change.user)] = entryId;
            else if constexpr (requires { change.role; })
                m_roleChanges[std::string(change.role)] = entryId;
        },
        request.users);
}

RejectionTracker::Check RejectionTracker::check(const wire::DecodedRequest& request) {
    if (m_alarmChanges.empty()) ++m_writesBeforeAlarms;
    Check check{static_cast<std::uint32_t>(std::min<std::uint64_t>(request.caller.revision, UINT32_MAX))};
    if (check.authRevision < rejections::kMinRevisionWithAuth) return check;
    const auto isAdmin = [&](const ReplayedStore& store) {
        return store.authEnabled() && store.users().checkAdmin(request.caller.user);
    };
    check.deniedEarlier = rejections::isDenied(*m_evidence.earlier, request);
    check.isAdminEarlier = isAdmin(*m_evidence.earlier);
    if (!m_evidence.later) return check;
    check.deniedLater = rejections::isDenied(*m_evidence.later, request);
    check.isAdminLater = isAdmin(*m_evidence.later);
    return check;
}

// --- Drawing conclusions from the whole log --------------------------------------------------------------------------

std::size_t RejectionTracker::periodOf(std::uint32_t entryId) const {
    return rejections::positionOfPeriod(m_periods, entryId);
}

void RejectionTracker::finish(std::uint32_t lastJudgedId) {
    const std::size_t lastJudged = periodOf(lastJudgedId);
    findEnabled(lastJudged);
    // etcd accepts some changes that `earlier` has rejected (see ReplayedUsers).
    const bool missedChange = m_mayBeDisabledUnchecked || std::ranges::any_of(m_periods, [](const Period& each) {
                                  return each.seenRevision > each.earlierRevision;
                              });
    m_earlierApplies = !missedChange && (m_evidence.startsEmpty || (m_evidence.assumes && agreesWithEarlier()));
    if (m_earlierApplies) {
        for (Period& period : m_periods) {
            period.enabled = period.enabledEarlier ? Known::yes : Known::no;
            period.minRevision = period.maxRevision = period.earlierRevision;
        }
    } else {
        findRevisions(lastJudged);
    }
    findAlarms();
}

// Only enabling and disabling change the flag, so what is known about one period holds up to the next of those.
void RejectionTracker::findEnabled(std::size_t lastJudged) {
    std::size_t first = 0;
    while (first < m_periods.size()) {
        std::size_t end = first + 1;
        while (end < m_periods.size() && m_periods[end].start == Period::Start::change) ++end;
        const Known enabled = wasEnabled(first, end, lastJudged);
        for (std::size_t i = first; i < end; ++i) m_periods[i].enabled = enabled;
        first = end;
    }
}

// Decides the flag for the periods from `first` to before `end`, which share it. The strongest evidence comes first.
Known RejectionTracker::wasEnabled(std::size_t first, std::size_t end, std::size_t lastJudged) const {
    const bool reachesEndOfLog = end == m_periods.size();
    // The later store is from after the last judged write, so it is from one of these periods.
    if (m_evidence.later && reachesEndOfLog && first <= lastJudged)
        return m_evidence.later->authEnabled() ? Known::yes : Known::no;

    bool hasLogin = false, namesUser = false;
    for (std::size_t i = first; i < end; ++i) {
        if (m_periods[i].enabled == Known::yes) hasLogin = true;
        if (m_periods[i].seenRevision >= rejections::kMinRevisionWithAuth) namesUser = true;
    }
    // A login reaches the log only while authentication is enabled.
    if (hasLogin) return Known::yes;
    // Root is permitted to disable authentication, but another user's request may have been rejected.
    if (m_periods[first].start == Period::Start::disabling && m_periods[first].byRoot) return Known::no;

    // The remaining rules are assumptions about the start of the log.
    if (!m_evidence.assumes || first != 0) return Known::maybe;
    // A client would have had to log in to enable authentication a second time.
    if (!namesUser && !reachesEndOfLog && m_periods[end].start == Period::Start::enabling && m_periods[end].byAnonymous)
        return Known::no;
    // Neither the requests nor the earlier store show any sign of authentication.
    if (!namesUser && !m_periods[first].enabledEarlier) return Known::no;
    return Known::maybe;
}

// Every change raises the auth revision, so an equal revision means equal users. Enabling is the one exception.
bool RejectionTracker::agreesWithEarlier() const {
    const auto firstSeen = std::ranges::find_if(m_periods, [](const Period& each) { return each.seenRevision > 0; });
    if (firstSeen == m_periods.end() || firstSeen->seenRevision != firstSeen->earlierRevision) return false;
    if (m_evidence.later && m_evidence.later->users().revision() > m_periods.back().earlierRevision) return false;
    for (const Period& period : m_periods) {
        // Here, "maybe" fits only an earlier store that has authentication enabled.
        const bool mayBeEnabled = period.enabled != Known::no;
        if (mayBeEnabled != period.enabledEarlier) return false;
    }
    return true;
}

// Bounds the auth revision of each period. The revision never decreases, and rises by at most one between two periods.
void RejectionTracker::findRevisions(std::size_t lastJudged) {
    // The later store is from between the last judged write and the end of the log.
    if (m_evidence.later) {
        m_periods.back().minRevision = m_evidence.later->users().revision();
        m_periods[lastJudged].maxRevision = m_evidence.later->users().revision();
    }
    // A request cannot carry a revision that did not exist yet.
    for (Period& period : m_periods) period.minRevision = std::max(period.minRevision, period.seenRevision);

    // Each period bounds the one before it.
    for (std::size_t i = m_periods.size() - 1; i > 0; --i) {
        const Period& period = m_periods[i];
        Period& previous = m_periods[i - 1];
        previous.minRevision = std::max(previous.minRevision, period.minRevision - period.maxRise());
        previous.maxRevision = std::min(previous.maxRevision, period.maxRevision);
    }

    // Each period bounds the one after it, and so do the assumptions about it.
    bool hasSeenRevision = false;
    for (std::size_t i = 0; i < m_periods.size(); ++i) {
        Period& period = m_periods[i];
        if (i > 0) {
            period.minRevision = std::max(period.minRevision, m_periods[i - 1].minRevision);
            period.maxRevision = std::min(period.maxRevision, m_periods[i - 1].maxRevision + period.maxRise());
        }
        if (period.seenRevision == 0) continue;
        // The revision in the log's first requests is assumed to be current, and so is a fresh one.
        if (m_evidence.assumes && (!hasSeenRevision || period.seenIsFresh)) period.maxRevision = period.minRevision;
        hasSeenRevision = true;
    }
}

// `firstChanges` has the log's first action on each alarm.
RejectionTracker::AlarmStates RejectionTracker::alarmsBeforeLog(const AlarmActions& firstChanges) const {
    AlarmStates states;
    if (m_evidence.startsEmpty) return states;
    // An alarm that the log does not change is as in the later store. The earlier one's may have been disarmed since.
    const ReplayedStore& nearest = m_evidence.later ? *m_evidence.later : *m_evidence.earlier;
    for (const mvcc::Alarm& alarm : nearest.alarms())
        states[{alarm.type, alarm.member}] = m_evidence.later ? Known::yes : Known::maybe;
    // An alarm can be activated twice, or disarmed while it is not active, so its first change proves nothing. It is
    // assumed to start where the log first activates it, unless a database could say so only by chance.
    const bool startsInLog =
        m_evidence.assumes && (!m_evidence.later || m_writesBeforeAlarms > rejections::kWritesToRefuteAlarm);
    for (const auto& [id, action] : firstChanges)
        states[id] = action == mvcc::AlarmAction::activate && startsInLog ? Known::no : Known::maybe;
    return states;
}

// The changes to alarms divide the log into periods too.
void RejectionTracker::findAlarms() {
    AlarmActions firstChanges;
    for (const auto& [entryId, change] : m_alarmChanges)
        firstChanges.try_emplace(AlarmId{change.alarm, change.member}, change.action);
    AlarmStates states = alarmsBeforeLog(firstChanges);
    // People rarely disarm an alarm that is not active, so these alarms probably were active until their first change.
    std::set<AlarmId> probablyActive;
    for (const auto& [id, action] : firstChanges)
        if (action != mvcc::AlarmAction::activate) probablyActive.insert(id);

    // One member's alarm is enough for the whole cluster to reject writes.
    const auto stateOf = [&](mvcc::AlarmType type) {
        Known active = Known::no;
        for (const auto& [id, state] : states)
            if (id.first == type) active = rejections::stronger(active, state);
        return active;
    };
    // With quirk::kLastAlarmOnly, an active alarm is certain to be in effect only until the other type changes.
    std::set<mvcc::AlarmType> mayBeLifted;
    const auto otherThan = [](mvcc::AlarmType type) {
        return type == mvcc::AlarmType::noSpace ? mvcc::AlarmType::corrupt : mvcc::AlarmType::noSpace;
    };
    const auto effectOf = [&](mvcc::AlarmType type) {
        const Known active = stateOf(type);
        return active == Known::yes && mayBeLifted.contains(type) ? Known::maybe : active;
    };
    const auto addPeriod = [&](std::uint32_t firstId) {
        m_alarms.push_back(
            {firstId, effectOf(mvcc::AlarmType::noSpace), effectOf(mvcc::AlarmType::corrupt), !probablyActive.empty()});
    };
    for (const auto& [id, state] : states)
        if (state != Known::no) mayBeLifted.insert(otherThan(id.first));
    addPeriod(0);
    for (const auto& [entryId, change] : m_alarmChanges) {
        const AlarmId id{change.alarm, change.member};
        const Known before = stateOf(change.alarm);
        states[id] = change.action == mvcc::AlarmAction::activate ? Known::yes : Known::no;
        if (before == Known::maybe || before != stateOf(change.alarm)) mayBeLifted.insert(otherThan(change.alarm));
        if (before == Known::no) mayBeLifted.erase(change.alarm);
        probablyActive.erase(id);
        addPeriod(entryId);
    }
}

// --- Judging one write -----------------------------------------------------------------------------------------------

bool RejectionTracker::changesLater(const std::string& user, std::uint32_t entryId) const {
    const auto follows = [entryId](const auto& changes, const std::string& name) {
        const auto found = changes.find(name);
        return found != changes.end() && found->second > entryId;
    };
    const auth::User* known = m_evidence.later->users().user(user);
    return user.empty() || m_lastRoleDeletion > entryId || follows(m_userChanges, user) ||
           (known && std::ranges::any_of(known->roles, [&](const auto& role) { return follows(m_roleChanges, role); }));
}

// This follows the order of etcd's checks: a user, a current auth revision, and then the permission itself.
RejectionTracker::Verdict RejectionTracker::judgePermission(std::uint32_t entryId, const std::string& user,
                                                            const Check& check) const {
    const Period& period = m_periods[periodOf(entryId)];
    if (period.enabled == Known::no || period.maxRevision < rejections::kMinRevisionWithAuth) return {};
    if (check.authRevision == 0) return {Known::yes, base::ApiError::userEmpty, period.seenRevision > 0, true};
    if (check.authRevision < period.minRevision) return {Known::yes, base::ApiError::authOldRevision, true, true};

    Verdict verdict{.rejected = Known::maybe, .needsLeaseKeys = true};
    if (user == auth::kRoot) {
        verdict = {};
    } else if (m_earlierApplies) {
        verdict = {.rejected = check.deniedEarlier, .needsLeaseKeys = !check.isAdminEarlier};
    } else if (m_evidence.later &&
               (period.minRevision >= m_evidence.later->users().revision() || !changesLater(user, entryId))) {
        verdict = {.rejected = check.deniedLater, .needsLeaseKeys = !check.isAdminLater};
    }
    if (check.authRevision < period.maxRevision)
        verdict.rejected = rejections::stronger(verdict.rejected, Known::maybe);
    return verdict;
}

RejectionTracker::Verdict RejectionTracker::judgeAlarms(std::uint32_t entryId, bool grows) const {
    const AlarmPeriod& period = m_alarms[rejections::positionOfPeriod(m_alarms, entryId)];
    const Known rejected = rejections::stronger(period.corrupt, grows ? period.noSpace : Known::no);
    return {rejected, period.corrupt == Known::yes ? base::ApiError::corrupt : base::ApiError::noSpace,
            rejected == Known::maybe && period.isProbable};
}

RejectionTracker::Verdict RejectionTracker::judge(std::uint32_t entryId, const std::string& user,
                                                  const Check& check) const {
    Verdict verdict = judgePermission(entryId, user, check);
    // Up to 3.5, a member checks no permissions from the moment that NOSPACE is raised until it restarts.
    const bool mayLackSpace = m_alarms[rejections::positionOfPeriod(m_alarms, entryId)].noSpace != Known::no;
    const bool mayBeUnchecked = mayLackSpace && !check.grows;
    if (verdict.rejected == Known::yes &&
        (check.mayPass || mayBeUnchecked || m_periods[periodOf(entryId)].enabled == Known::maybe))
        verdict.rejected = Known::maybe;
    Verdict alarms = judgeAlarms(entryId, check.grows);
    if (mayLackSpace && check.growsNested) alarms.rejected = rejections::stronger(alarms.rejected, Known::maybe);
    if (alarms.rejected == Known::no) return verdict;
    // etcd checks alarms first, so an alarm that may have been active hides the reason.
    return {rejections::stronger(alarms.rejected, verdict.rejected),
            alarms.rejected == Known::yes ? alarms.error : base::ApiError(), verdict.isProbable || alarms.isProbable,
            verdict.needsLeaseKeys};
}

}  // namespace raftarium::inspect

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/outcomes/rejection_tracker.h"

#include "cluster/auth/request_access.h"

#include <algorithm>

namespace raftarium::inspect {
namespace rejections {
namespace {

// Authentication needs the user root with the role root, which takes two changes. A request can name a user before
// that, because etcd also records the common name of a client certificate.
constexpr std::uint64_t kMinRevisionWithAuth = 3;
constexpr std::size_t kRequestsForFreshRevision = 10, kWritesToRefuteAlarm = 100;

Known isDenied(const ReplayedStore& store, const wire::DecodedRequest& request) {
    const auth::Caller caller{request.caller.user, UINT64_MAX};
    if (!store.authEnabled()) return Known::maybe;
    if (auth::checkRequest(store.users(), caller, request.store, store.store())) return Known::no;
    return store.someEtcdPermits(caller, request.store) ? Known::maybe : Known::yes;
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
        // A request that was in flight during the change has the old revision, but one that follows a login does not,
        // and after many requests, a rejected client would have tried again.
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
        if (alarm->action != mvcc::AlarmAction::get) m_alarmChanges.emplace_back(entryId, *alarm);
    }
}

void RejectionTracker::noteChange(std::uint32_t entryId, const wire::DecodedRequest& request) {
    ReplayedStore& earlier = *m_evidence.earlier;
    earlier.changeUsers(request);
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
    return static_cast<std::size_t>(std::ranges::upper_bound(m_periods, entryId, {}, &Period::firstId) -
                                    m_periods.begin() - 1);
}

void RejectionTracker::finish(std::uint32_t lastJudgedId) {
    findEnabled(periodOf(lastJudgedId));
    m_earlierApplies = m_evidence.startsEmpty || (m_evidence.assumes && agreesWithEarlier());
    if (!m_earlierApplies) findRevisions(periodOf(lastJudgedId));
    for (Period& period : m_periods) {
        if (!m_earlierApplies) break;
        period.enabled = period.enabledEarlier ? Known::yes : Known::no;
        period.minRevision = period.maxRevision = period.earlierRevision;
    }
    findAlarms();
}

// Only enabling and disabling change the flag, so what is known about one period holds up to the next of those.
void RejectionTracker::findEnabled(std::size_t lastJudged) {
    const auto toggles = [](const Period& period) { return period.start != Period::Start::change; };
    for (auto first = m_periods.begin(); first != m_periods.end();) {
        const auto end = std::find_if(first + 1, m_periods.end(), toggles);
        const bool isFirst = first == m_periods.begin(), isLast = end == m_periods.end();
        const bool hasUsers = std::any_of(
            first, end, [](const Period& each) { return each.seenRevision >= rejections::kMinRevisionWithAuth; });
        const bool endsWithFirstEnabling = !isLast && end->start == Period::Start::enabling && end->byAnonymous;
        Known enabled = Known::maybe;
        if (m_evidence.later && isLast && first - m_periods.begin() <= static_cast<std::ptrdiff_t>(lastJudged))
            enabled = m_evidence.later->authEnabled() ? Known::yes : Known::no;
        else if (std::any_of(first, end, [](const Period& each) { return each.enabled == Known::yes; }))
            enabled = Known::yes;
        else if (first->start == Period::Start::disabling && first->byRoot)
            enabled = Known::no;
        else if (m_evidence.assumes && isFirst && (endsWithFirstEnabling || (!hasUsers && !first->enabledEarlier)))
            enabled = Known::no;
        for (; first != end; ++first) first->enabled = enabled;
    }
}

// Every change raises the auth revision, so an equal revision means equal users. Enabling is the one exception.
bool RejectionTracker::agreesWithEarlier() const {
    const auto firstSeen = std::ranges::find_if(m_periods, [](const Period& each) { return each.seenRevision > 0; });
    if (firstSeen == m_periods.end() || firstSeen->seenRevision != firstSeen->earlierRevision) return false;
    if (m_evidence.later && m_evidence.later->users().revision() > m_periods.back().earlierRevision) return false;
    return std::ranges::all_of(m_periods, [](const Period& each) {
        return each.seenRevision <= each.earlierRevision &&
               (each.enabledEarlier ? each.enabled != Known::no : each.enabled == Known::no);
    });
}

// A change raises the revision by one, or by nothing if it fails.
void RejectionTracker::findRevisions(std::size_t lastJudged) {
    const auto step = [this](std::size_t i) -> std::uint64_t { return m_periods[i].start != Period::Start::enabling; };
    if (m_evidence.later) {
        m_periods.back().minRevision = m_evidence.later->users().revision();
        m_periods[lastJudged].maxRevision = m_evidence.later->users().revision();
    }
    for (std::size_t i = m_periods.size(); i-- > 0;) {
        Period& period = m_periods[i];
        period.minRevision = std::max(period.minRevision, period.seenRevision);
        if (i == 0) break;
        m_periods[i - 1].minRevision = std::max<std::uint64_t>(1, period.minRevision - step(i));
        m_periods[i - 1].maxRevision = std::min(m_periods[i - 1].maxRevision, period.maxRevision);
    }
    bool isFirstSeen = true;
    for (std::size_t i = 0; i < m_periods.size(); ++i) {
        Period& period = m_periods[i];
        if (i > 0) {
            period.minRevision = std::max(period.minRevision, m_periods[i - 1].minRevision);
            period.maxRevision = std::min(period.maxRevision, m_periods[i - 1].maxRevision + step(i));
        }
        if (period.seenRevision == 0) continue;
        if (m_evidence.assumes && (isFirstSeen || period.seenIsFresh)) period.maxRevision = period.minRevision;
        isFirstSeen = false;
    }
}

void RejectionTracker::findAlarms() {
    using Id = std::pair<mvcc::AlarmType, std::uint64_t>;
    std::map<Id, Known> active;
    // An alarm that the log does not change is as in the later store. The earlier one's may have been disarmed since.
    const ReplayedStore& nearest = m_evidence.later ? *m_evidence.later : *m_evidence.earlier;
    for (const mvcc::Alarm& alarm : nearest.store().alarms())
        active[{alarm.type, alarm.member}] = m_evidence.later ? Known::yes : Known::maybe;
    // An alarm is assumed to start where the log first activates it, unless a database could say so only by chance.
    const bool startsInLog =
        m_evidence.assumes && (!m_evidence.later || m_writesBeforeAlarms > rejections::kWritesToRefuteAlarm);
    std::set<Id> disarmedFirst;
    for (auto change = m_alarmChanges.rbegin(); change != m_alarmChanges.rend(); ++change) {
        const Id id{change->second.alarm, change->second.member};
        const bool activates = change->second.action == mvcc::AlarmAction::activate;
        active[id] = activates && startsInLog ? Known::no : Known::maybe;
        activates ? void(disarmedFirst.erase(id)) : void(disarmedFirst.insert(id));
    }
    if (m_evidence.startsEmpty) active.clear();

    const auto addPeriod = [&](std::uint32_t firstId) {
        AlarmPeriod& period =
            m_alarms.emplace_back(AlarmPeriod{.firstId = firstId, .isProbable = !disarmedFirst.empty()});
        for (const auto& [id, state] : active) {
            if (id.first == mvcc::AlarmType::noSpace) period.noSpace = rejections::stronger(period.noSpace, state);
            if (id.first == mvcc::AlarmType::corrupt) period.corrupt = rejections::stronger(period.corrupt, state);
        }
    };
    addPeriod(0);
    for (const auto& [entryId, change] : m_alarmChanges) {
        const Id id{change.alarm, change.member};
        change.action == mvcc::AlarmAction::activate ? void(active[id] = Known::yes) : void(active.erase(id));
        disarmedFirst.erase(id);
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
    const AlarmPeriod& period = std::ranges::upper_bound(m_alarms, entryId, {}, &AlarmPeriod::firstId)[-1];
    const Known rejected = rejections::stronger(period.corrupt, grows ? period.noSpace : Known::no);
    return {rejected, period.corrupt == Known::yes ? base::ApiError::corrupt : base::ApiError::noSpace,
            rejected == Known::maybe && period.isProbable};
}

RejectionTracker::Verdict RejectionTracker::judge(std::uint32_t entryId, const std::string& user,
                                                  const Check& check) const {
    Verdict verdict = judgePermission(entryId, user, check);
    // Up to 3.5, a member checks no permissions from the moment that NOSPACE is raised until it restarts.
    const bool mayBeUnchecked = judgeAlarms(entryId, true).rejected != Known::no && !check.grows;
    if (verdict.rejected == Known::yes &&
        (check.mayPass || mayBeUnchecked || m_periods[periodOf(entryId)].enabled == Known::maybe))
        verdict.rejected = Known::maybe;
    const Verdict alarms = judgeAlarms(entryId, check.grows);
    if (alarms.rejected == Known::no) return verdict;
    // etcd checks alarms first, so an alarm that may have been active hides the reason.
    return {rejections::stronger(alarms.rejected, verdict.rejected),
            alarms.rejected == Known::yes ? alarms.error : base::ApiError(), verdict.isProbable || alarms.isProbable,
            verdict.needsLeaseKeys};
}

}  // namespace raftarium::inspect

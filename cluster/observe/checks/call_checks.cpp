// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/checks/call_checks.h"

#include "cluster/common/base/byte_text.h"
#include "cluster/common/telemetry/operation_text.h"

#include <algorithm>

namespace raftarium::observe {

namespace {

// A read is reported only when it completes, and events can be delayed, so the search waits kLateCallNs for them. An
// event that arrives after that is not checked, and cannot cause a violation.
constexpr TimeNs kLateCallNs = 1'500'000'000, kSearchAgainNs = 250'000'000;
constexpr TimeNs kLookEveryNs = 50'000'000;  // often, so that little is to be searched at a time
constexpr TimeNs kLongestCallNs = 10'000'000'000;
constexpr std::size_t kTextMax = 60;

std::string readText(const ReadServed& read) { return "get " + base::byteTextBegin(read.key.view(), kTextMax); }

}  // namespace

MaybeViolation CallChecks::asked(const Event& event, const ClientRequest& request, const NameOf& nameOf) {
    if (request.phase == RequestPhase::received) {
        const auto [open, first] =
            m_open.try_emplace(request.requestId, Open{event.atNs, summaryOf(*request.operation).substr(0, 120)});
        if (!first) return std::nullopt;
        m_openOrder.push_back(request.requestId);
        if (m_openOrder.size() <= kOpenMax) return std::nullopt;
        m_open.erase(m_openOrder.front());
        m_openOrder.pop_front();
        return std::nullopt;
    }
    if (request.phase != RequestPhase::answered || request.revision == 0) return std::nullopt;
    const auto open = m_open.find(request.requestId);
    if (open == m_open.end()) return std::nullopt;
    const Open asked = std::move(open->second);
    m_open.erase(open);
    return answered(asked.startNs, {event.atNs, request.revision, refOf(event), asked.text}, nameOf);
}

MaybeViolation CallChecks::answered(TimeNs startNs, Answer answer, const NameOf& nameOf) {
    ++m_calls;
    const auto after = std::lower_bound(m_answers.begin(), m_answers.end(), startNs,
                                        [](const Answer& one, TimeNs wanted) { return one.endNs < wanted; });
    if (after != m_answers.begin()) {
        const Answer& before = *std::prev(after);
        if (before.revision > answer.revision) {
            return violationOf(
                Property::linearizability,
                {RAFTARIUM_TEXT(
                     "Checks",
                     "Each response reflects every request that completed before the corresponding request was sent."),
                 {}},
                {before.by,
                 {RAFTARIUM_TEXT("Checks", "{0} responds to “{1}” at revision {2}."),
                  {nameOf(before.by.node), before.text, before.revision}}},
                {answer.by,
                 {RAFTARIUM_TEXT("Checks", "{0} responds to a later request, “{1}”, with an older revision, {2}."),
                  {nameOf(answer.by.node), answer.text, answer.revision}}});
        }
    }
    if (m_answers.empty() || (answer.revision > m_answers.back().revision && answer.endNs >= m_answers.back().endNs)) {
        m_answers.push_back(std::move(answer));
        if (m_answers.size() > kAnswersMax) m_answers.pop_front();
    }
    return std::nullopt;
}

MaybeViolation CallChecks::read(const Event& event, const ReadServed& read, const NameOf& nameOf) {
    const std::string name(read.key.view());
    if (m_keys.size() < kKeysMax || m_keys.contains(name)) {
        Key& key = m_keys[name];
        if (read.startedNs > key.searchedNs)
            add(name, key, {{read.startedNs, event.atNs, false, read.modRevision}, read.revision, 0, refOf(event)});
    }
    return answered(read.startedNs, {event.atNs, read.revision, refOf(event), readText(read)}, nameOf);
}

// The first member that applies the write tells of it; the others repeat it.
void CallChecks::changed(const Event& event, const KeyChanged& change) {
    if (change.main == 0) return;
    if (change.main - 1 > m_lastRevision) m_firstRevision = change.main;
    m_lastRevision = std::max(m_lastRevision, change.main);
    const std::string name(change.key.view());
    if (m_keys.size() >= kKeysMax && !m_keys.contains(name)) return;
    Key& key = m_keys[name];
    if (change.main <= key.newest) return;
    key.newest = change.main;
    const auto open = m_open.find(change.requestId);
    const TimeNs started = open == m_open.end() ? event.atNs - kLongestCallNs : open->second.startNs;
    if (event.atNs <= key.searchedNs) return giveUp(key, event.atNs);
    add(name, key,
        {{std::max(started, key.searchedNs + 1), event.atNs, true, change.deleted ? 0 : change.main, change.main},
         change.main,
         change.requestId,
         refOf(event)});
}

void CallChecks::add(const std::string& name, Key& key, KeyCall call) {
    const TimeNs end = call.call.endNs;
    key.calls.push_back(std::move(call));
    if (key.dueNs == 0)
        searchAt(end + kLateCallNs, name, key);
    else if (key.calls.size() == kCallsOfKeyMax + 1)  // perhaps too many to wait for
        searchAt(end, name, key);
}

void CallChecks::searchAt(TimeNs time, const std::string& name, Key& key) {
    if (key.dueNs != 0) m_due.erase({key.dueNs, name});
    key.dueNs = time;
    m_due.emplace(time, name);
}

void CallChecks::giveUp(Key& key, TimeNs now) {
    if (!key.calls.empty()) ++m_givenUp;
    key.calls.clear();
    key.values = {kAnyValue};
    key.before.reset();
    key.searchedNs = std::max(key.searchedNs, now);
}

MaybeViolation CallChecks::look(TimeNs now, const NameOf& nameOf) {
    if (now - m_lookedNs < kLookEveryNs) return std::nullopt;
    m_lookedNs = now;
    while (!m_due.empty() && m_due.begin()->first <= now) {
        const std::string name = m_due.begin()->second;
        m_due.erase(m_due.begin());
        Key& key = m_keys.at(name);
        key.dueNs = 0;
        if (key.calls.empty()) continue;
        if (auto violation = search(name, key, now - kLateCallNs, nameOf)) return violation;
        if (!key.calls.empty()) searchAt(now + kSearchAgainNs, name, key);
    }
    if (m_keys.size() >= kKeysMax) std::erase_if(m_keys, [](const auto& one) { return one.second.dueNs == 0; });
    return std::nullopt;
}

MaybeViolation CallChecks::search(const std::string& name, Key& key, TimeNs upTo, const NameOf& nameOf) {
    std::vector<KeyCall>& calls = key.calls;
    const auto earlier = [](const KeyCall& a, const KeyCall& b) { return a.call.startNs < b.call.startNs; };
    if (!std::is_sorted(calls.begin(), calls.end(), earlier)) std::stable_sort(calls.begin(), calls.end(), earlier);
    // The longest beginning that is over before the next call starts.
    std::size_t count = 0;
    TimeNs end = 0;
    for (std::size_t i = 0; i < calls.size() && calls[i].call.endNs <= upTo; ++i) {
        end = std::max(end, calls[i].call.endNs);
        if (i + 1 == calls.size() || calls[i + 1].call.startNs > end) count = i + 1;
    }
    if (count == 0) {
        if (calls.size() > kCallsOfKeyMax) giveUp(key, upTo + kLateCallNs);
        return std::nullopt;
    }
    std::vector<RegisterCall> stretch;
    stretch.reserve(count);
    for (std::size_t i = 0; i < count; ++i) {
        stretch.push_back(calls[i].call);
        key.searchedNs = std::max(key.searchedNs, calls[i].call.endNs);
    }
    const RegisterResult result = searchRegister(stretch, key.values);
    if (!result.decided) {
        giveUp(key, upTo + kLateCallNs);
        return std::nullopt;
    }
    if (result.endings.empty()) {
        auto violation = broken(name, key, count, result.stuck, nameOf);
        if (!violation) giveUp(key, upTo + kLateCallNs);
        return violation;
    }
    key.values = result.endings;
    for (std::size_t i = 0; i < count; ++i)
        if (calls[i].call.writes && (!key.before || calls[i].revision > key.before->revision)) key.before = calls[i];
    calls.erase(calls.begin(), calls.begin() + static_cast<std::ptrdiff_t>(count));
    return std::nullopt;
}

Fact CallChecks::factOf(const std::string& name, const KeyCall& one, const NameOf& nameOf) {
    const std::string member = nameOf(one.by.node), key = base::byteTextBegin(name, kTextMax);
    if (one.call.writes)
        return {one.by, {RAFTARIUM_TEXT("Checks", "{0} changes {1} at revision {2}."), {member, key, one.revision}}};
    if (one.call.value == 0)
        return {one.by, {RAFTARIUM_TEXT("Checks", "{0} responds that key {1} does not exist."), {member, key}}};
    return {one.by,
            {RAFTARIUM_TEXT("Checks", "{0} returns the value that was written to {1} at revision {2}."),
             {member, key, one.call.value}}};
}

// No order explains the first `count` calls. The evidence is a read that shows less than a call before it; without one
// a change may have happened that was not told.
MaybeViolation CallChecks::broken(const std::string& name, Key& key, std::size_t count, std::size_t stuck,
                                  const NameOf& nameOf) {
    const base::Text rule{
        RAFTARIUM_TEXT("Checks",
                       "The requests for a key can be put in a single order that is consistent with every response."),
        {}};
    const auto shows = [](const KeyCall& one) { return one.call.writes ? one.revision : one.call.value; };
    const KeyCall* newest = key.before ? &*key.before : nullptr;
    for (std::size_t i = 0; i < count; ++i) {
        const KeyCall& odd = key.calls[i];
        if (odd.call.writes || odd.call.value == 0) continue;
        const KeyCall* before = newest;
        for (std::size_t j = 0; j < count; ++j)
            if (key.calls[j].call.endNs < odd.call.startNs && (!before || shows(key.calls[j]) > shows(*before)))
                before = &key.calls[j];
        if (before && shows(*before) > odd.call.value)
            return violationOf(Property::linearizability, rule, factOf(name, *before, nameOf),
                               factOf(name, odd, nameOf));
    }
    const KeyCall& odd = key.calls[stuck];
    if (m_lostNs != 0 || odd.call.writes || odd.call.value != 0 || !newest) return std::nullopt;
    // The read found no key. That is wrong only if no revision up to the read's own can have deleted the key.
    const bool allRevisionsSeen = m_firstRevision <= newest->revision && odd.revision <= m_lastRevision;
    const bool deletionSeenLate = std::any_of(
        key.calls.begin() + static_cast<std::ptrdiff_t>(count), key.calls.end(),
        [&odd](const KeyCall& one) { return one.call.writes && one.call.value == 0 && one.revision <= odd.revision; });
    if (!allRevisionsSeen || deletionSeenLate) return std::nullopt;
    return violationOf(Property::linearizability, rule, factOf(name, *newest, nameOf), factOf(name, odd, nameOf));
}

}  // namespace raftarium::observe

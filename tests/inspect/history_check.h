// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// HistoryCheck compares what a StoreHistory claims with the events that really happened.
#pragma once

#include "cluster/inspect/history/change_set.h"

#include <QTest>

#include <map>

namespace raftarium::fixture {

struct HistoryCheck {
    // A deletion has version 0. The entry index is 0 if the source of the events does not know it.
    std::map<std::string, std::vector<inspect::KeyVersion>, std::less<>> events;
    bool mayGiveUp = false;              // an alarm from before the log can refute an assumption
    std::size_t exact = 0, inexact = 0;  // of the compacted versions

    void verify(const inspect::SharedHistory& history) {
        for (const base::Text& warning : history->info().warnings)
            QVERIFY2(mayGiveUp || warning.english().find("cannot confirm") != std::string::npos,
                     warning.english().c_str());
        for (const inspect::HistoryVersion& version : history->versions(history->find("", true))) {
            if (version.compacted) ++(version.exact() ? exact : inexact);
            const std::string key(history->key(version.keyId));
            QVERIFY2(version.uncertain ||
                         std::ranges::any_of(events[key],
                                             [&](const auto& event) { return matches(*history, version, event); }),
                     (key + " is invented: " + provenanceOf(*history, version).english()).c_str());
        }
        for (const auto& [key, all] : events)
            if (!QTest::currentTestFailed()) verifyKey(*history, key, all);
    }

private:
    static bool matches(const inspect::StoreHistory& history, const inspect::HistoryVersion& version,
                        const inspect::KeyVersion& event) {
        const inspect::KeyVersion shown = history.describe(version);
        return event.modRevision >= version.revision && event.modRevision <= version.maxRevision() &&
               (shown.version < 0 ? event.version > 0 : shown.version == event.version) &&
               (shown.createRevision == 0 || shown.createRevision == event.createRevision) &&
               (version.keepsLease || shown.lease == event.lease) &&
               (shown.entryIndex == 0 || event.entryIndex == 0 || shown.entryIndex == event.entryIndex) &&
               (!version.hasValue() || history.value(version).value() == event.value);
    }

    static void verifyKey(const inspect::StoreHistory& history, const std::string& key,
                          const std::vector<inspect::KeyVersion>& all) {
        const auto keys = history.find(key, false);
        // A put that its own transaction replaced was never readable.
        const auto replaced = [&](const inspect::KeyVersion& event) {
            return &event != &all.back() && (&event + 1)->modRevision == event.modRevision;
        };
        for (const inspect::KeyVersion& event : all)
            QVERIFY2(event.version == 0 || replaced(event) || event.modRevision <= history.info().completeFrom ||
                         std::ranges::any_of(history.versions(keys),
                                             [&](const auto& version) { return matches(history, version, event); }),
                     (key + " lacks revision " + std::to_string(event.modRevision)).c_str());
        for (std::int64_t revision = history.info().oldestRevision;
             keys.begin < keys.end && revision <= history.info().revision; ++revision) {
            const auto next = std::ranges::upper_bound(all, revision, {}, &inspect::KeyVersion::modRevision);
            const bool exists = next != all.begin() && next[-1].version != 0;
            const auto state = history.stateAt(keys.begin, revision);
            QVERIFY2(!state.certain || (state.put ? exists && matches(history, *state.put, next[-1]) : !exists),
                     (key + " is wrong at revision " + std::to_string(revision)).c_str());
        }
    }
};

}  // namespace raftarium::fixture

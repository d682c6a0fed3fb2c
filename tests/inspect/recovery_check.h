// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RecoveryCheck tests the rule of recovery: every key in a result equals what the cluster had, or it is named as
// doubtful, with its other possible values.
#pragma once

#include "cluster/inspect/outcomes/offline_store.h"

#include <QTest>

#include <algorithm>
#include <map>

namespace raftarium::fixture {

struct RecoveryCheck {
    using Values = std::map<std::string, std::string>;
    using Doubts = std::map<std::string, inspect::KeyDoubt>;
    using Events = std::map<std::string, std::vector<inspect::KeyVersion>, std::less<>>;  // a deletion has version 0

    static Values valuesOf(const inspect::OfflineStore& store) {
        const std::string all(1, '\0');
        Values values;
        const auto page = store.range({all, all}).value();
        for (const inspect::KeyVersion& version : page.versions) values[version.key] = version.value;
        return values;
    }

    // The files have every write after `lostUpTo`, so only an older state may go without being listed.
    void verify(const Values& result, const Doubts& doubts, const Events& events, std::int64_t revision,
                std::int64_t lostUpTo) {
        Events all = events;
        for (const auto& [key, value] : result) all[key];
        for (const auto& [key, history] : all) {
            const auto next = std::ranges::upper_bound(history, revision, {}, &inspect::KeyVersion::modRevision);
            const inspect::KeyVersion last = next == history.begin() ? inspect::KeyVersion() : next[-1];
            const auto real = last.version > 0 ? std::optional(last.value) : std::nullopt;
            const auto shown = result.contains(key) ? std::optional(result.at(key)) : std::nullopt;
            const auto doubt = doubts.find(key);
            // A put with ignore_value keeps a value that the log does not contain.
            auto first = next;
            while (first != history.begin() && first[-1].version > 0 && first[-1].value == real) --first;
            const bool isDoubtful = doubt != doubts.end(),
                       isLost = (first != next ? *first : last).modRevision <= lostUpTo;
            if (!real && !shown) continue;
            ++keys;
            if (shown == real) {
                ++(isDoubtful ? rightButDoubtful : exact);
            } else if (isDoubtful) {
                QVERIFY2(std::ranges::count(doubt->second.others, real, &inspect::KeyDoubt::State::value) > 0 ||
                             (isLost && doubt->second.mayBeUnknown),
                         (key + " lacks its real value " + real.value_or("(absent)")).c_str());
            } else {
                QVERIFY2(!shown && last.modRevision <= lostUpTo,
                         (key + " is wrong, but not doubtful: " + shown.value_or("(absent)")).c_str());
            }
        }
    }

    std::size_t right() const { return exact + rightButDoubtful; }
    void print(const char* name) const {
        qInfo("%s: %zu keys, %zu exact, %zu right but doubtful", name, keys, exact, rightButDoubtful);
    }

    std::size_t keys = 0, exact = 0, rightButDoubtful = 0;
};

}  // namespace raftarium::fixture

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// EffectCheck compares what EntryEffect says about each entry of a WAL with the events that really happened.
#pragma once

#include "cluster/inspect/history/entry_effect.h"
#include "cluster/inspect/outcomes/outcome_replay.h"

#include <QTest>

#include <map>

namespace raftarium::fixture {

class EffectCheck {
public:
    std::size_t complete = 0, incomplete = 0;  // of the entries that changed keys, or may have

    // Takes each key's events in order. A deletion has version 0.
    explicit EffectCheck(const std::map<std::string, std::vector<inspect::KeyVersion>, std::less<>>& events) {
        for (const auto& [key, all] : events) {
            std::optional<std::string> before;
            for (const inspect::KeyVersion& event : all) {
                const auto after = event.version == 0 ? std::nullopt : std::optional(event.value);
                const Kind kind = !after ? Kind::deleted : before ? Kind::changed : Kind::created;
                m_real[event.modRevision].push_back({key, kind, std::exchange(before, after), after});
            }
        }
    }

    std::size_t revisions() const { return m_real.size(); }

    void verify(const std::string& directory, bool infersAll = false) {
        const std::shared_ptr<const inspect::OfflineStore> store = inspect::OfflineStore::load(directory).value();
        const auto table = std::make_shared<inspect::OutcomeTable>();
        inspect::OutcomeReplay replay(directory + "/member/wal", table);
        QVERIFY((infersAll ? replay.infer(*store, {}) : replay.readOnce(store.get(), {})).ok());
        const inspect::SharedHistory history = inspect::readHistory(store, {}).value();
        for (auto index = table->coverage().firstIndex; index <= table->coverage().lastIndex; ++index) {
            const inspect::EntryOutcome outcome = table->outcome(index).value();
            if (!outcome.changedKeys && !outcome.mayChangeKeys) continue;
            verifyEntry(inspect::EntryEffect(history, outcome), outcome);
            QVERIFY2(!QTest::currentTestFailed(), qPrintable(QStringLiteral("entry %1").arg(index)));
        }
    }

private:
    using Kind = inspect::KeyEffect::Kind;

    static bool agrees(const inspect::KeyEffect& claimed, const inspect::KeyEffect& real) {
        return claimed.key == real.key &&
               (claimed.kind == real.kind || (claimed.kind == Kind::written && real.kind != Kind::deleted)) &&
               (!claimed.before || claimed.before == real.before) && (!claimed.after || claimed.after == real.after);
    }

    bool happened(const inspect::KeyEffect& claimed, const inspect::EntryOutcome& outcome) const {
        const auto end = m_real.upper_bound(std::max(outcome.revision, outcome.maxRevision));
        return std::any_of(m_real.lower_bound(outcome.revision), end, [&](const auto& revision) {
            return std::ranges::any_of(revision.second, [&](const auto& real) { return agrees(claimed, real); });
        });
    }

    void verifyEntry(const inspect::EntryEffect& effect, const inspect::EntryOutcome& outcome) {
        std::vector<inspect::KeyEffect> claims;
        for (std::size_t i = 0; i < effect.size(); ++i) claims.push_back(effect.at(i).value());
        for (const inspect::KeyEffect& claimed : claims)
            QVERIFY2(!claimed.isCertain || happened(claimed, outcome), (claimed.key + " is invented").c_str());
        bool isExact = effect.isComplete();
        if (effect.isComplete()) {
            const std::vector<inspect::KeyEffect>& real = m_real.at(outcome.revision);
            std::map<std::string, inspect::KeyEffect> lastEvents;
            for (const inspect::KeyEffect& event : real) lastEvents[event.key] = event;
            for (const auto& [key, event] : lastEvents) {
                const auto lists = [&last = event](const inspect::KeyEffect& claimed) {
                    return claimed.isCertain ? agrees(claimed, last) : claimed.key == last.key;
                };
                QVERIFY2(std::ranges::any_of(claims, lists), (key + " is missing").c_str());
            }
            isExact = std::ranges::equal(claims, real, [](const auto& a, const auto& b) {
                return std::tie(a.key, a.kind, a.before, a.after, a.isCertain) ==
                       std::tie(b.key, b.kind, b.before, b.after, b.isCertain);
            });
        }
        ++(isExact ? complete : incomplete);
    }

    std::map<std::int64_t, std::vector<inspect::KeyEffect>> m_real;  // by revision, in key order
};

}  // namespace raftarium::fixture

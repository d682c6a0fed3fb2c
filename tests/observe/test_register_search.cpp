// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The search for an order of calls, beside one that tries every order.
#include "cluster/common/base/rng.h"
#include "cluster/observe/checks/register_search.h"
#include "tests/runner/test_class.h"

#include <QTest>

#include <algorithm>
#include <numeric>
#include <set>

using namespace raftarium;
using observe::RegisterCall;

namespace {

std::set<std::int64_t> endingsByEveryOrder(const std::vector<RegisterCall>& calls, std::int64_t value) {
    std::vector<std::size_t> order(calls.size());
    std::iota(order.begin(), order.end(), 0);
    std::set<std::int64_t> endings;
    do {
        std::int64_t now = value;
        bool fits = true;
        for (std::size_t i = 0; i < order.size() && fits; ++i) {
            for (std::size_t j = i + 1; j < order.size(); ++j)
                fits = fits && calls[order[j]].endNs >= calls[order[i]].startNs;
            const RegisterCall& call = calls[order[i]];
            if (call.writes)
                now = call.value;
            else
                fits = fits && now == call.value;
        }
        if (fits) endings.insert(now);
    } while (std::next_permutation(order.begin(), order.end()));
    return endings;
}

std::vector<RegisterCall> randomCalls(base::Rng& rng) {
    std::vector<RegisterCall> calls(1 + rng.below(6));
    std::int64_t written = 10;
    for (RegisterCall& call : calls) {
        call.startNs = static_cast<observe::TimeNs>(rng.below(30));
        call.endNs = call.startNs + 1 + static_cast<observe::TimeNs>(rng.below(12));
        call.writes = rng.chance(0.5);
        call.value = call.writes ? ++written : static_cast<std::int64_t>(rng.below(3) == 0 ? 5 : 11 + rng.below(3));
    }
    std::sort(calls.begin(), calls.end(), [](const auto& a, const auto& b) { return a.startNs < b.startNs; });
    return calls;
}

}  // namespace

class TestRegisterSearch : public QObject {
    Q_OBJECT
private slots:
    void asEveryOrder() {
        base::Rng rng(7);
        int explained = 0, broken = 0;
        for (int round = 0; round < 3000; ++round) {
            const std::vector<RegisterCall> calls = randomCalls(rng);
            const auto expected = endingsByEveryOrder(calls, 5);
            const auto found = observe::searchRegister(calls, {5});
            QVERIFY(found.decided);
            QCOMPARE(std::set<std::int64_t>(found.endings.begin(), found.endings.end()), expected);
            ++(expected.empty() ? broken : explained);
        }
        QVERIFY(explained > 300 && broken > 300);
    }

    void anUnknownBeginning() {
        const std::vector<RegisterCall> calls{{1, 2, false, 3}, {4, 5, false, 3}, {6, 7, false, 4}};
        const auto found = observe::searchRegister(calls, {observe::kAnyValue});
        QVERIFY(found.endings.empty());
        QCOMPARE(found.stuck, std::size_t{2});
    }

    void writesOfAKnownOrder() {
        // All three at once: without their order either value could be the last.
        const auto endings = [](std::int64_t first, std::int64_t second) {
            const std::vector<RegisterCall> calls{{1, 9, true, 3, first}, {2, 9, true, 4, second}, {3, 9, false, 4}};
            return observe::searchRegister(calls, {0}).endings;
        };
        QCOMPARE(endings(0, 0).size(), std::size_t{2});
        QCOMPARE(endings(3, 4), std::vector<std::int64_t>{4});
    }

    void givenUpInTime() {
        // Forty writes at once, and a read that fits none of them: every order of the writes would have to be tried.
        std::vector<RegisterCall> calls;
        for (int i = 0; i < 40; ++i) calls.push_back({0, 100, true, i + 1});
        calls.push_back({101, 102, false, 99});
        const auto found = observe::searchRegister(calls, {0}, 1000);
        QVERIFY(!found.decided);
    }
};

RAFTARIUM_TEST_CLASS(TestRegisterSearch)
#include "test_register_search.moc"

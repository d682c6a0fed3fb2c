// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/node/messages/fault_gate.h"
#include "tests/runner/test_class.h"
#include "tests/server/node/member_ids.h"

#include <QTest>

#include <limits>
#include <set>

using namespace raftarium;
using namespace raftarium::node;

namespace {

GatedMessage message(std::uint64_t counter, std::uint64_t from = kSelf, std::uint64_t to = kPeer) {
    GatedMessage out;
    out.message.type = raft::MessageType::app;
    out.message.from = from;
    out.message.to = to;
    out.id = {from, 9, counter};
    return out;
}

LinkFaults link(std::uint64_t from = kSelf, std::uint64_t to = kPeer) {
    LinkFaults out;
    out.from = from;
    out.to = to;
    return out;
}

DropReason reasonOf(const GateEvent& event) { return std::get<telemetry::MessageDropped>(event).reason; }
base::Nanoseconds delayedUntil(const GateEvent& event) { return std::get<telemetry::MessageDelayed>(event).untilNs; }

struct GateFixture {
    FaultGate gate{kSelf, 7};
    std::vector<GatedMessage> through;
    std::vector<GateEvent> events;
    void pass(std::uint64_t counter, base::Nanoseconds now = 0) { gate.filter(message(counter), now, through, events); }
};

}  // namespace

class TestFaultGate : public QObject {
    Q_OBJECT
private slots:
    void noFaultsPass() {
        GateFixture f;
        QVERIFY(!f.gate.active());
        f.pass(1);
        QCOMPARE(f.through.size(), 1U);
        QVERIFY(f.events.empty());
    }
    void aLimitedListLeavesOutHeartbeatsFirst() {
        GateFixture f;
        LinkFaults hold = link();
        hold.hold = true;
        f.gate.set({hold}, 0);
        for (std::uint64_t counter = 1; counter <= 3; ++counter) {
            GatedMessage heartbeat = message(counter);
            heartbeat.message.type = raft::MessageType::heartbeat;
            f.gate.filter(std::move(heartbeat), 0, f.through, f.events);
        }
        f.pass(4);
        const std::vector<MessageInfo> listed = f.gate.heldUpTo(2);
        QCOMPARE(listed.size(), 2U);
        QCOMPARE(listed[0].key.counter, 4U);
        QCOMPARE(listed[1].key.counter, 1U);
        QCOMPARE(f.gate.heldUpTo(10).size(), 4U);
    }
    void cutIsPerDirection() {
        GateFixture f;
        LinkFaults cut = link();
        cut.cut = true;
        f.gate.set({cut}, 0);
        f.pass(1);
        QVERIFY(f.through.empty());
        QCOMPARE(reasonOf(f.events[0]), DropReason::linkCut);
        QVERIFY(!std::get<telemetry::MessageDropped>(f.events[0]).atReceiver);
        f.gate.filter(message(2, kPeer, kSelf), 0, f.through, f.events);
        QCOMPARE(f.through.size(), 1U);
        f.gate.set({link()}, 0);
        QVERIFY(!f.gate.active());
    }
    void aDelayCanWaitAtTheReceiver() {
        GateFixture f{FaultGate(kSelf, 7, true), {}, {}};
        LinkFaults out = link(), in = link(kPeer, kSelf);
        out.delayNs = in.delayNs = 100;
        f.gate.set({out, in}, 0);
        f.pass(1);
        QCOMPARE(f.through.size(), 1U);
        f.gate.filter(message(2, kPeer, kSelf), 0, f.through, f.events);
        QCOMPARE(f.through.size(), 1U);
        QCOMPARE(f.gate.nextDueNs(), 100);
    }
    void noMessageIsInstantDuringAPause() {
        GateFixture f;
        f.gate.setPaused(true);
        QVERIFY(f.gate.active());
        f.pass(1, 5);
        QVERIFY(f.through.empty());
        QCOMPARE(f.gate.nextDueNs(), 5 + FaultGate::kPausedDelayNs);
    }
    void aDelayedMessageIsResolvedOnlyByItsId() {
        GateFixture f;
        LinkFaults slow = link();
        slow.delayNs = 100;
        f.gate.set({slow}, 0);
        f.pass(1);
        f.pass(2);
        QVERIFY(f.gate.resolve({}, HeldAction::drop, 10, f.through, f.events).ok());
        QCOMPARE(f.gate.delayed(9).size(), 2U);
        QVERIFY(f.gate.resolve(message(1).id, HeldAction::drop, 10, f.through, f.events).ok());
        QCOMPARE(reasonOf(f.events.back()), DropReason::byHand);
        QVERIFY(f.gate.resolve(message(2).id, HeldAction::deliver, 10, f.through, f.events).ok());
        QCOMPARE(f.gate.nextDueNs(), 10);
    }
    void delayKeepsOrder() {
        GateFixture f;
        LinkFaults slow = link();
        slow.delayNs = 100;
        f.gate.set({slow}, 0);
        f.pass(1, 0);
        f.pass(2, 10);
        slow.delayNs = 5;
        f.gate.set({slow}, 20);
        f.pass(3, 20);  // would overtake
        QVERIFY(f.through.empty());
        QCOMPARE(f.events.size(), 3U);
        QCOMPARE(delayedUntil(f.events[0]), 100);
        QCOMPARE(f.gate.nextDueNs(), 100);
        f.gate.takeDue(99, f.through, f.events);
        QVERIFY(f.through.empty());
        f.gate.takeDue(110, f.through, f.events);
        QCOMPARE(f.through.size(), 3U);
        for (std::size_t i = 0; i < 3; ++i) QCOMPARE(f.through[i].id.counter, i + 1);
        QCOMPARE(f.gate.nextDueNs(), std::numeric_limits<base::Nanoseconds>::max());
    }
    void jitterStaysInItsBounds() {
        GateFixture f;
        LinkFaults jitter = link();
        jitter.delayNs = 100;
        jitter.jitterNs = 50;
        f.gate.set({jitter}, 0);
        for (std::uint64_t i = 0; i < 200; ++i) f.pass(i);
        std::set<base::Nanoseconds> seen;
        for (const GateEvent& event : f.events) {
            const base::Nanoseconds until = delayedUntil(event);
            QVERIFY(until >= 100 && until <= 150);
            seen.insert(until);
        }
        QVERIFY(seen.size() > 20);
    }
    void sharesAreMet() {
        GateFixture f;
        LinkFaults lossy = link();
        lossy.dropShare = 0.25;
        f.gate.set({lossy}, 0);
        for (std::uint64_t i = 0; i < 4000; ++i) f.pass(i);
        QVERIFY(f.events.size() > 850 && f.events.size() < 1150);
        QCOMPARE(f.through.size() + f.events.size(), 4000U);
        QCOMPARE(reasonOf(f.events[0]), DropReason::loss);
        GateFixture twice;
        LinkFaults doubled = link();
        doubled.duplicateShare = 1;
        twice.gate.set({doubled}, 0);
        twice.pass(5);
        QCOMPARE(twice.through.size(), 2U);
        QVERIFY(twice.through[0].id == twice.through[1].id);
    }
    void holdAndResolve() {
        GateFixture f;
        LinkFaults hold = link();
        hold.hold = true;
        f.gate.set({hold}, 0);
        for (std::uint64_t i = 1; i <= 4; ++i) f.pass(i);
        QCOMPARE(f.gate.held().size(), 4U);
        QCOMPARE(delayedUntil(f.events[0]), 0);
        QVERIFY(!f.gate.resolve({kSelf, 9, 77}, HeldAction::drop, 0, f.through, f.events).ok());
        QVERIFY(f.gate.resolve({kSelf, 9, 2}, HeldAction::deliver, 0, f.through, f.events).ok());
        QCOMPARE(f.through.size(), 1U);
        QCOMPARE(f.through[0].id.counter, 2U);
        QVERIFY(f.gate.resolve({kSelf, 9, 3}, HeldAction::duplicate, 0, f.through, f.events).ok());
        QCOMPARE(f.through.size(), 3U);
        f.events.clear();
        QVERIFY(f.gate.resolve({kSelf, 9, 1}, HeldAction::drop, 0, f.through, f.events).ok());
        QCOMPARE(reasonOf(f.events[0]), DropReason::byHand);
        QCOMPARE(f.gate.held().size(), 1U);
        // No longer held: it continues with the next turn.
        f.gate.set({link()}, 50);
        f.gate.takeDue(50, f.through, f.events);
        QCOMPARE(f.through.size(), 4U);
        QVERIFY(!f.gate.active());
    }
    // On a slow link people see it go on.
    void whatIsLetGoTakesTheLinksTime() {
        GateFixture f;
        LinkFaults slow = link();
        slow.delayNs = 300;
        LinkFaults hold = slow;
        hold.hold = true;
        f.gate.set({hold}, 0);
        for (std::uint64_t i = 1; i <= 3; ++i) f.pass(i);
        QVERIFY(f.gate.resolve({kSelf, 9, 2}, HeldAction::deliver, 1000, f.through, f.events).ok());
        f.gate.set({slow}, 1100);
        f.events.clear();
        f.gate.takeDue(1100, f.through, f.events);
        QVERIFY(f.through.empty() && f.gate.held().empty());
        QCOMPARE(f.events.size(), 3U);
        QCOMPARE(delayedUntil(f.events[0]), 1400);
        QCOMPARE(delayedUntil(f.events[1]), 1300);
        f.gate.takeDue(1300, f.through, f.events);
        QCOMPARE(f.through.size(), 1U);
        QCOMPARE(f.through[0].id.counter, 2U);
        f.gate.takeDue(1400, f.through, f.events);
        QCOMPARE(f.through.size(), 3U);
        QCOMPARE(f.events.size(), 3U);  // each is told of once
    }
    // A second copy would be a second entry of the log.
    void aForwardedWriteGoesOnce() {
        GateFixture f;
        LinkFaults doubled = link();
        doubled.duplicateShare = 1;
        f.gate.set({doubled}, 0);
        GatedMessage write = message(1);
        write.message.type = raft::MessageType::prop;
        f.gate.filter(write, 0, f.through, f.events);
        QCOMPARE(f.through.size(), 1U);
        doubled.hold = true;
        f.gate.set({doubled}, 0);
        f.gate.filter(write, 0, f.through, f.events);
        QCOMPARE(f.gate.held().size(), 1U);
        QVERIFY(f.gate.resolve(write.id, HeldAction::duplicate, 0, f.through, f.events).ok());
        QCOMPARE(f.through.size(), 2U);
        QVERIFY(f.gate.held().empty());
    }
    void cutDropsWhatIsUnderWay() {
        GateFixture f;
        LinkFaults faults = link();
        faults.delayNs = 100;
        f.gate.set({faults}, 0);
        f.pass(1);
        faults.cut = true;
        f.gate.set({faults}, 10);
        f.gate.takeDue(100, f.through, f.events);
        QVERIFY(f.through.empty());
        QCOMPARE(reasonOf(f.events.back()), DropReason::linkCut);
    }
    void badLinks_data() {
        QTest::addColumn<qulonglong>("from");
        QTest::addColumn<qulonglong>("to");
        QTest::addColumn<qlonglong>("delay");
        QTest::addColumn<double>("drop");
        QTest::newRow("not ours") << 3ULL << 4ULL << 0LL << 0.0;
        QTest::newRow("to itself") << 1ULL << 1ULL << 0LL << 0.0;
        QTest::newRow("negative delay") << 1ULL << 2ULL << -1LL << 0.0;
        QTest::newRow("endless delay") << 1ULL << 2ULL << 99'999'999'999'999LL << 0.0;
        QTest::newRow("share over 1") << 2ULL << 1ULL << 0LL << 1.1;
        QTest::newRow("share not a number") << 2ULL << 1ULL << 0LL << std::numeric_limits<double>::quiet_NaN();
    }
    void badLinks() {
        QFETCH(qulonglong, from);
        QFETCH(qulonglong, to);
        QFETCH(qlonglong, delay);
        QFETCH(double, drop);
        LinkFaults bad = link(from, to);
        bad.delayNs = delay;
        bad.dropShare = drop;
        const auto status = FaultGate(kSelf, 1).validate({bad});
        QVERIFY(!status.ok());
        QCOMPARE(status.error().code, base::Errc::invalidArgument);
    }
};

RAFTARIUM_TEST_CLASS(TestFaultGate)
#include "test_fault_gate.moc"

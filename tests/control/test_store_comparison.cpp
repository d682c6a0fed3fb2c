// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/base/api_error.h"
#include "cluster/control/store/store_comparer.h"
#include "cluster/observe/caption/caption_finder.h"
#include "cluster/observe/store_findings.h"
#include "tests/runner/test_class.h"

#include <QTest>

#include <functional>
#include <map>

namespace store_comparison_test {
namespace {

using namespace raftarium;
using observe::NodeId;
using observe::StoreComparison;
using observe::StoreFindings;
using Basis = StoreComparison::Basis;
using Nodes = std::set<NodeId>;

struct FakeStore {
    std::uint64_t applied = 10, commit = 10;
    std::int64_t revision = 5, compactRevision = -1, bytes = 4096;
    std::uint32_t hash = 7;
    bool running = true, empty = false, ahead = false, denied = false, learner = false;
    NodeId respondsAs = 0;
};

class FakeStores final : public control::StoreProbe {
public:
    explicit FakeStores(NodeId count) {
        for (NodeId id = 1; id <= count; ++id) stores[id].respondsAs = id;
    }

    control::StoreReport compare() {
        control::ClusterStatus cluster;
        for (const auto& [id, store] : stores) {
            control::NodeStatus& node = cluster.nodes.emplace_back();
            node.spec.id = id;
            node.process = store.running ? observe::ProcessState::running : observe::ProcessState::stopped;
        }
        return control::compareStores(cluster, *this, control::Hashing::ifSmall);
    }
    bool findsDifference() {
        const control::StoreReport report = compare();
        return (report.revisions && report.revisions->differs()) || (report.hashes && report.hashes->differs());
    }

    base::Result<client::StatusResult> status(const control::NodeSpec& node) override {
        const FakeStore& store = stores.at(node.id);
        client::StatusResult out;
        out.header = {1, store.respondsAs, 2, store.revision};
        out.raftAppliedIndex = store.applied;
        out.raftIndex = store.commit;
        out.dbSize = store.bytes;
        out.learner = store.learner;
        return out;
    }
    base::Result<client::HashKvResult> hash(const control::NodeSpec& node, std::int64_t revision) override {
        ++hashCalls;
        const FakeStore& store = stores.at(node.id);
        if (store.denied) return base::makeError(base::ApiError::permissionDenied);
        if (revision > store.revision) return base::makeError(base::ApiError::futureRevision);
        const auto at = static_cast<std::uint32_t>(revision != 0 ? revision : store.revision);
        return client::HashKvResult{{1, store.respondsAs, 2, store.revision}, store.hash * at, store.compactRevision};
    }
    bool isEmptyAt(const control::NodeSpec& node, std::int64_t) override { return stores.at(node.id).empty; }
    bool mayBeAheadOf(const control::NodeSpec& node, std::uint64_t) override { return stores.at(node.id).ahead; }
    void pause() override { onPause(++pauses); }

    std::map<NodeId, FakeStore> stores;
    std::function<void(int)> onPause = [](int) {};
    int hashCalls = 0, pauses = 0;
};

// Returns no nodes unless the comparison blames some.
Nodes blamed(const std::optional<StoreComparison>& comparison) {
    return comparison && comparison->hasMajority ? comparison->suspects() : Nodes();
}

StoreComparison comparisonOf(Basis basis, const std::vector<std::vector<NodeId>>& groups) {
    StoreComparison comparison{basis, 9, {}, groups.front().size() >= 2};
    for (const auto& nodes : groups) comparison.groups.push_back({5 - comparison.groups.size(), nodes});
    return comparison;
}

observe::Event actionOn(NodeId node, const std::string& json) {
    observe::ActionTaken action;
    action.json = json;
    return {1, node, 0, action};
}

}  // namespace

class TestStoreComparison : public QObject {
    Q_OBJECT

private slots:
    void namesTheNodeThatDiffers() {
        FakeStores cluster(5);
        QVERIFY(!cluster.findsDifference());
        QCOMPARE(cluster.pauses, 0);
        cluster.stores[2].revision = 4;
        cluster.stores[4].hash = 8;
        const control::StoreReport report = cluster.compare();
        QVERIFY(blamed(report.revisions) == Nodes{2});
        QVERIFY(blamed(report.hashes) == Nodes{4});
    }

    void blamesNobodyWithoutAMajority() {
        for (const NodeId size : {2U, 5U}) {
            FakeStores cluster(size);
            for (NodeId id = 4; id <= size; ++id) cluster.stores[id].running = false;
            cluster.stores[2].hash = 8;
            QVERIFY(cluster.findsDifference());
            QVERIFY(blamed(cluster.compare().hashes).empty());
        }
    }

    void aLaggingNodeIsHashedAtItsOwnRevision() {
        FakeStores cluster(3);
        cluster.stores[3] = {.applied = 8, .commit = 8, .revision = 3, .hash = 8, .respondsAs = 3};
        QVERIFY(blamed(cluster.compare().hashes) == Nodes{3});
        cluster.stores[2].hash = 8;
        QCOMPARE(cluster.compare().hashes.value_or(StoreComparison()).at, 5U);
    }

    void raisesNoFalseAlarm() {
        const std::map<std::string, std::function<void(FakeStore&)>> changes{
            {"it lags", [](FakeStore& s) { s.applied = s.commit = 9, s.revision = 4; }},
            {"it is applying an entry or a snapshot", [](FakeStore& s) { s.commit = 11, s.revision = 6; }},
            {"it has restarted", [](FakeStore& s) { s.ahead = true, s.revision = 6; }},
            {"it has compacted first", [](FakeStore& s) { s.compactRevision = 3, s.hash = 8; }},
            {"another member responds", [](FakeStore& s) { s.respondsAs = 1, s.revision = 6, s.hash = 8; }}};
        for (const auto& [what, change] : changes) {
            FakeStores cluster(3);
            change(cluster.stores[2]);
            QVERIFY2(!cluster.findsDifference(), what.c_str());
        }
        FakeStores compacting(3);
        for (auto& [id, store] : compacting.stores) store.compactRevision = 4, store.empty = true;
        compacting.stores[2].hash = 8;
        QVERIFY(!compacting.findsDifference());
    }

    void trustsOnlyReadingsThatRepeat() {
        FakeStores twice(3);
        twice.stores[2].revision = 4;
        twice.onPause = [&twice](int pauses) { twice.stores[2].revision = pauses < 2 ? 4 : 5; };
        QVERIFY(!twice.findsDifference());

        FakeStores wandering(3);
        wandering.stores[1].hash = 8;
        wandering.onPause = [&wandering](int) { std::swap(wandering.stores[1].hash, wandering.stores[2].hash); };
        QVERIFY(!wandering.compare().hashes);
    }

    void comparesOnlyRevisionsIfHashingIsCostlyOrDenied() {
        FakeStores cluster(3);
        cluster.stores[2].revision = 4;
        cluster.stores[3].bytes = observe::kMaxHashedBytes + 1;
        QVERIFY(blamed(cluster.compare().revisions) == Nodes{2});
        QCOMPARE(cluster.hashCalls, 0);
        for (auto& [id, store] : cluster.stores) store.bytes = 4096, store.denied = true;
        const control::StoreReport report = cluster.compare();
        QVERIFY(report.denied && !report.hashes && blamed(report.revisions) == Nodes{2});
    }

    void saysWhyHashesWereNotCompared() {
        using observe::HashGap;
        FakeStores cluster(3);
        const auto recordedGap = [&cluster] {
            StoreFindings findings;
            findings.add(observe::eventOf(cluster.compare().gap, 1));
            return findings.gap();
        };
        QVERIFY(recordedGap() == HashGap());
        cluster.stores[3].respondsAs = 1;
        QVERIFY((recordedGap() == HashGap{HashGap::Reason::failed, {3}}));
        cluster.stores[3].running = false;
        QVERIFY(recordedGap() == HashGap());
        cluster.stores[2].compactRevision = 3;
        QVERIFY((recordedGap() == HashGap{HashGap::Reason::noCommonRevision, {}}));
        cluster.stores[2].denied = true;
        QVERIFY((recordedGap() == HashGap{HashGap::Reason::denied, {}}));
        cluster.stores[2].bytes = observe::kMaxHashedBytes + 1;
        QVERIFY((recordedGap() == HashGap{HashGap::Reason::tooLarge, {}}));
    }

    void aFindingLastsUntilItIsRefuted() {
        StoreFindings findings;
        findings.add(comparisonOf(Basis::hashes, {{1, 3}, {2}}));
        const StoreFindings found = findings;
        findings.add(comparisonOf(Basis::hashes, {{1, 3}}));
        findings.add(comparisonOf(Basis::hashes, {{1}, {2}}));
        findings.add(comparisonOf(Basis::revisions, {{1, 2, 3}}));
        QVERIFY(findings == found && findings.differences().size() == 1);
        findings.add(comparisonOf(Basis::hashes, {{1, 2}}));
        QVERIFY(findings == StoreFindings());

        findings = found;
        findings.keepOnly([](NodeId id) { return id != 2; });
        QVERIFY(findings == StoreFindings());
        findings = found;
        findings.add(actionOn(0, R"({"action":"wipeNode","node":"*"})"));
        QVERIFY(findings == StoreFindings());
    }

    void damageLastsUntilAnUndamagedStoreMatches() {
        StoreFindings findings;
        for (const NodeId id : {2U, 3U}) findings.add(actionOn(id, R"({"action":"damageStore"})"));
        findings.add(comparisonOf(Basis::revisions, {{1, 2, 3}}));
        findings.add(comparisonOf(Basis::hashes, {{2, 3}}));
        QVERIFY((findings.damaged() == Nodes{2, 3}));
        findings.add(comparisonOf(Basis::hashes, {{1, 2}}));
        QVERIFY(findings.damaged() == Nodes{3});
    }

    void aNodeThatIsDownKeepsNoAlarmAlive() {
        observe::ClusterState state;
        state.nodes[1].alarms = {{2, observe::AlarmType::corrupt}};
        state.nodes[1].log.appliedIndex = 8;
        QCOMPARE(observe::currentAlarms(state).size(), 1U);
        state.nodes[2].log.appliedIndex = 9;
        QVERIFY(observe::currentAlarms(state).empty());
    }

    void theCaptionFollowsThePlayhead() {
        constexpr observe::TimeNs kMinuteNs = 60'000'000'000;
        const StoreComparison difference = comparisonOf(Basis::revisions, {{1, 3}, {~NodeId{0}}});
        const observe::Event event = observe::eventOf(difference, kMinuteNs);
        QVERIFY(observe::storeComparisonIn(std::get<observe::ActionTaken>(event.kind)) == difference);
        observe::History history;
        history.append({event, observe::eventOf(comparisonOf(Basis::hashes, {{1, 3, ~NodeId{0}}}), 3 * kMinuteNs)});
        const auto saysSo = [&history](observe::TimeNs atNs) {
            const std::string caption = observe::CaptionFinder().at(history, history.seek(atNs), atNs).text.english();
            return caption.starts_with("The data on ffffffffffffffff differs from the majority");
        };
        QVERIFY(!saysSo(kMinuteNs - 1) && saysSo(kMinuteNs) && saysSo(2 * kMinuteNs) && !saysSo(4 * kMinuteNs));
    }

    void aMalformedRecordIsIgnored() {
        for (const char* rest : {"", R"(,"hashes":1,"at":5,"majority":1,"groups":[]})", ",1,2,3,[[4],[5,6]]"}) {
            const observe::Event event = actionOn(0, std::string(R"({"action":"compareStores")") + rest);
            QVERIFY(!observe::storeComparisonIn(std::get<observe::ActionTaken>(event.kind)));
        }
    }
};

}  // namespace store_comparison_test

using store_comparison_test::TestStoreComparison;
RAFTARIUM_TEST_CLASS(TestStoreComparison)
#include "test_store_comparison.moc"

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests run a plan while another client writes, the connection breaks, or the user cancels.
#include "cluster/control/plan/cluster_identity.h"
#include "tests/control/plan/cutting_relay.h"
#include "tests/control/plan/plan_test.h"

Q_DECLARE_METATYPE(raftarium::test::CuttingRelay::Cut)

namespace raftarium::test {

class TestPlanConflicts : public PlanTest {
    Q_OBJECT

    using Cut = CuttingRelay::Cut;
    using Outcome = control::WriteOutcome;

    client::ClientOptions through(const CuttingRelay& relay) const {
        client::ClientOptions options = server->root();
        options.endpoints = {relay.endpoint()};
        return options;
    }

    // `before` is the store just before the write. Each key must be as it was, or else completely written.
    void verifyOutcomes(const control::WritePlan& plan, const KeyValues& before) const {
        const KeyValues after = server->values();
        KeyValues expected = before;
        for (const control::WriteStep& step : plan.steps) {
            const bool isStored = after.contains(step.key) && after.at(step.key) == step.wanted.value;
            if (step.outcome != Outcome::written && (step.outcome != Outcome::unknown || !isStored)) continue;
            expected[step.key] = *step.wanted.value;
            if (plan.operation == control::WritePlan::Operation::move) expected.erase(step.sourceKey);
        }
        QVERIFY(after == expected);
    }

private slots:
    void initTestCase_data() { addServerRows(); }
    void init() { selectServer(); }

    void aRivalAndABrokenConnectionLoseNothing_data() {
        QTest::addColumn<bool>("moves");
        QTest::addColumn<Cut>("cut");
        QTest::addColumn<bool>("staysDown");
        QTest::newRow("move, request lost") << true << Cut::beforeRequest << false;
        QTest::newRow("move, response lost") << true << Cut::beforeResponse << false;
        QTest::newRow("move, response lost, stays down") << true << Cut::beforeResponse << true;
        QTest::newRow("copy, request lost") << false << Cut::beforeRequest << false;
        QTest::newRow("copy, response lost") << false << Cut::beforeResponse << false;
    }

    void aRivalAndABrokenConnectionLoseNothing() {
        QFETCH(bool, moves);
        QFETCH(Cut, cut);
        QFETCH(bool, staysDown);
        server->put(numberedKeys("a/", 500));
        server->put({{"b/00001", "old"}, {"b/00002", "old"}, {"b/00003", "old"}});
        const control::CopyRequest request{"a/", "b/", true, moves};
        control::WritePlan plan = server->previewCopy(request).value();
        plan.overwrite = true;

        const KeyValues rivalTargets{{"b/00002", "rival"}, {"b/00010", "rival"}, {"b/00490", "rival"}};
        server->put(rivalTargets);
        server->put({{"a/00020", "rival"}, {"a/00480", "rival"}, {"a/new", "rival"}});
        server->remove("a/00030");
        server->remove("b/00003");
        const KeyValues before = server->values();

        CuttingRelay relay(server->port());
        client::ClientOptions options = through(relay);
        if (staysDown) options.dialTimeoutMs = 1500;
        const auto cutHalfway = [&](std::int64_t done, std::int64_t) {
            if (done >= 200) relay.cutNext(cut, staysDown);
            return true;
        };
        QVERIFY(!control::writePlan(plan, options, cutHalfway).status);
        QVERIFY(relay.hasCut());
        verifyOutcomes(plan, before);
        const control::WriteCounts counts = plan.counts();
        QCOMPARE(counts.of(Outcome::conflict), moves ? 5U : 3U);
        QCOMPARE(counts.of(Outcome::unknown) > 0, cut == Cut::beforeRequest || staysDown);
        QVERIFY(counts.of(Outcome::notWritten) > 0);
        for (const auto& [key, value] : rivalTargets) QCOMPARE(server->values(key).at(key), value);

        plan = server->previewCopy(request).value();
        QCOMPARE(errorText(control::writePlan(plan, server->root()).status), "");
        KeyValues targets = numberedKeys("b/", 500);
        for (const auto& [key, value] : rivalTargets) targets[key] = value;
        targets["b/00480"] = targets["b/new"] = "rival";
        if (moves) {
            targets["b/00020"] = "rival";
            targets.erase("b/00030");
            QVERIFY(server->values("a/") == (KeyValues{{"a/00002", "v2"}, {"a/00010", "v10"}, {"a/00490", "v490"}}));
        }
        QVERIFY(server->values("b/") == targets);
    }

    void aRivalsEqualValueDoesNotProveAMove() {
        server->put({{"a", "1"}});
        control::WritePlan plan = server->previewCopy({"a", "b", false, true}).value();
        CuttingRelay relay(server->port());
        const auto result = control::writePlan(plan, through(relay), [&](std::int64_t, std::int64_t) {
            server->put({{"b", "1"}});
            relay.cutNext(Cut::beforeRequest, false);
            return true;
        });
        QVERIFY(server->values().contains("a"));
        QVERIFY(plan.steps.front().outcome != Outcome::written);
        QVERIFY(!result.status);
    }

    void aLostLastResponseStillReportsItsRevision() {
        server->put({{"a", "1"}});
        control::WritePlan plan = server->previewCopy({"a", "b", false, true}).value();
        CuttingRelay relay(server->port());
        const auto result = control::writePlan(plan, through(relay), [&](std::int64_t, std::int64_t) {
            relay.cutNext(Cut::beforeResponse, false);
            return true;
        });
        QVERIFY(relay.hasCut());
        QCOMPARE(errorText(result.status), "");
        QCOMPARE(totalsText(plan), "Moved 1");
        QCOMPARE(result.revision, server->revision());
    }

    void aMoveKeepsLeasesAndSkipsAKeyThatExpired() {
        const std::int64_t kept = server->etcd().leaseGrant(600)->id, expired = server->etcd().leaseGrant(600)->id;
        QVERIFY(server->etcd().put("a/kept", "1", {.lease = kept}));
        QVERIFY(server->etcd().put("a/expired", "2", {.lease = expired}));
        server->put({{"a/plain", "3"}});
        control::WritePlan copy = server->previewCopy({"a/", "c/", true}).value();
        QCOMPARE(totalsText(copy, false), "Create 1, Skip: had a lease 2");
        copy.includesLeased = true;
        copy.steps.back().isChecked = false;
        QCOMPARE(totalsText(copy, false), "Create 2, Skip: unchecked 1");
        VERIFY_CONTAINS(notesText(copy), "2 of the keys had a lease");
        control::WritePlan plan = server->previewCopy({"a/", "b/", true, true}).value();
        QCOMPARE(notesText(plan), "");
        QVERIFY(server->etcd().leaseRevoke(expired));  // as the leader does when it expires
        QCOMPARE(errorText(control::writePlan(plan, server->root()).status), "");
        QCOMPARE(totalsText(plan), "Moved 2, Skip: changed by another client 1");
        QVERIFY(server->values() == (KeyValues{{"b/kept", "1"}, {"b/plain", "3"}}));
        QVERIFY(server->etcd().leaseTimeToLive(kept, true)->keys == std::vector<std::string>{"b/kept"});
    }

    void cancelingStopsBetweenTransactions() {
        server->put(numberedKeys("a/", 120));
        const KeyValues before = server->values();
        control::WritePlan plan = server->previewCopy({"a/", "b/", true, true}).value();
        QVERIFY(control::writePlan(plan, server->root(), [](auto done, auto) { return done == 0; }).canceled);
        QCOMPARE(totalsText(plan), "Moved 50, Not written 70");
        verifyOutcomes(plan, before);
    }

    void aCompactionDoesNotFailAPreviewOfTheLatestKeys() {
        server->put(numberedKeys("a/", 100));
        const std::int64_t pinned = server->revision();
        bool compacted = false;
        const auto compactOnce = [&](std::int64_t, std::int64_t) {
            if (std::exchange(compacted, true)) return true;
            server->put({{"a/00000", "new"}, {"a/00099", "new"}});
            return server->etcd().compact(server->revision(), false).ok();
        };
        const client::RangeReader source = control::clusterReader(server->root(), false);
        auto plan = control::planCopy(source, {"a/", "b/", true, true}, compactOnce);
        QVERIFY2(plan, plan ? "" : plan.error().text.c_str());
        QCOMPARE(server->run(*plan), "Moved 100");
        QCOMPARE(server->values().at("b/00000"), "new");
        VERIFY_CONTAINS(errorText(control::planRestore(source, {{"a/", true}}, pinned).error()), "compacted");
    }

    void aPrefixThatTakesInNeighborsGetsANote() {
        server->put(
            {{"/app", "1"}, {"/app/a", "1"}, {"/app-eu/x", "1"}, {"/app-eu/y", "1"}, {"/apple", "1"}, {"u:1", "1"}});
        const auto notes = [&](const char* from, const char* to) {
            return notesText(server->previewCopy({from, to, true, true}).value());
        };
        VERIFY_CONTAINS(notes("/app", "/new"), R"(also matches "/app-eu/", "/apple", which adds 3 of the keys)");
        QCOMPARE(notes("/app/", "/new/"), "");
        QCOMPARE(notes("/app-eu", "/new"), "");
        QCOMPARE(notes("u:", "v:"), "");
    }

    void aCopyRecognizesItsOwnCluster() {
        const PlanServer own(program()), twin(nodeForPlans());  // other tests compact the shared server
        twin.put({{"p/a", "other"}});
        own.put({{"p/a", "1"}, {"p/bak/old", "0"}});
        const auto withId = [](const PlanServer& cluster, std::uint64_t id, bool linearizable = true) {
            const auto read = [real = control::clusterReader(cluster.root(), false), id](
                                  const std::string& key, const client::RangeOptions& options) {
                auto response = real(key, options);
                if (response) response->header.clusterId = id;
                return response;
            };
            return control::CopyEnd{read, linearizable};
        };
        const auto preview = [](const control::CopyEnd& source, const control::CopyEnd& target, const char* to) {
            const auto plan = control::planCopyBetween(source, target, {"p/", to, true});
            return plan ? QString("Keys: %1. ").arg(plan->steps.size()) + notesText(*plan) : errorText(plan.error());
        };
        const control::CopyEnd source = withId(own, 7);
        VERIFY_CONTAINS(preview(source, withId(own, 7), "p/bak/"),
                        "Keys: 1. The target has the source's cluster ID, so");
        VERIFY_CONTAINS(preview(source, withId(own, 7), "p/"), "are the same. The target has the source's cluster ID");
        VERIFY_CONTAINS(preview(source, withId(own, 0), "p/bak/"), "Keys: 1. A cluster ID is unknown");
        QCOMPARE(preview(source, withId(twin, 8), "p/bak/"), "Keys: 2. ");
        QCOMPARE(preview(source, withId(twin, 0), "p/"), "Keys: 2. ");
        VERIFY_CONTAINS(preview(source, withId(twin, 7), "p/"), "Keys: 2. The target has the source's cluster ID but");
        // Revisions prove nothing if the reads may be stale, so only the keys tell these two apart.
        VERIFY_CONTAINS(preview(withId(own, 7, false), withId(twin, 7, false), "p/"), "Keys: 2. ");
        // After a compaction, the keys cannot be compared, and the twin could be a member that lags behind.
        own.put({{"q", "1"}});
        QVERIFY(own.etcd().compact(own.revision(), false));
        VERIFY_CONTAINS(preview(withId(own, 7, false), withId(twin, 7, false), "p/"), "are the same");
        VERIFY_CONTAINS(preview(source, withId(twin, 7), "p/"), "Keys: 2. The target has the source's cluster ID but");
    }

    void aPlanIsNotWrittenToAnotherCluster() {
        control::WritePlan plan = planOfValues({{"a", "1"}});
        QVERIFY(control::compareWithCluster(plan, server->root(), false));
        ++plan.clusterId;
        VERIFY_CONTAINS(errorText(control::writePlan(plan, server->root()).status), "another cluster");
        QVERIFY(server->values().empty());
    }
};

}  // namespace raftarium::test

using raftarium::test::TestPlanConflicts;
RAFTARIUM_TEST_CLASS(TestPlanConflicts)
#include "test_plan_conflicts.moc"

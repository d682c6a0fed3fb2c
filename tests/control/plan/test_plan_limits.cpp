// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests run plans with unusual keys, overlapping prefixes, restricted users and the limits of a server.
#include "cluster/common/base/api_error.h"
#include "tests/control/plan/plan_test.h"

#include <random>

namespace raftarium::test {

class TestPlanLimits : public PlanTest {
    Q_OBJECT

    using Access = client::KeyPermission::Access;

    QString copy(const control::CopyRequest& request) const {
        auto plan = server->previewCopy(request);
        return plan ? server->run(*plan) : errorText(plan.error());
    }

private slots:
    void initTestCase_data() { addServerRows(); }
    void init() { selectServer(); }

    void unusualKeysAndValuesSurvive() {
        control::WritePlan plan = planOfValues(unusualKeys("\xff"));
        QCOMPARE(server->run(plan), "Created 9");
        QCOMPARE(server->run(plan), "Skip: already the same 9");
        const std::string zero(1, '\0');
        QCOMPARE(copy({"\xff", zero, true}), "Created 9");
        QCOMPARE(copy({zero, "键/", true, true}), "Moved 9");
        KeyValues expected = unusualKeys("\xff");
        expected.merge(unusualKeys("键/"));
        QVERIFY(server->values() == expected);
    }

    void overlappingPrefixes() {
        server->put({{"a/b/x", "1"}, {"a/b/y", "2"}, {"a/y", "3"}});
        VERIFY_CONTAINS(copy({"a/", "a/c/", true, true}), "inside the source");
        VERIFY_CONTAINS(copy({"a/", "a/", true}), "the same");
        QCOMPARE(copy({"a/b/", "a/", true, true}), "Moved 1, Skip: already exists 1");
        QVERIFY(server->values() == (KeyValues{{"a/x", "1"}, {"a/b/y", "2"}, {"a/y", "3"}}));
        server->put({{"a/b/b/z", "4"}});
        VERIFY_CONTAINS(copy({"a/b/", "a/", true, true}), "\"a/b/b/z\" would become \"a/b/z\"");
        QCOMPARE(copy({"a/", "a/old/", true}), "Created 4");
        QCOMPARE(copy({"a/", "a/old/", true}), "Skip: already the same 4");
        QCOMPARE(copy({"a/x", "a/x/y", false, true}), "Moved 1");
        VERIFY_CONTAINS(copy({"a/y", "", true}), "empty name");
        VERIFY_CONTAINS(copy({"a/o", "a/old/", true}), "already inside the target");
    }

    void aUserNeedsOnlyThePlansKeys() {
        const client::ClientOptions user = server->addUser(
            "some",
            {{"a/", Access::readWrite}, {"c/", Access::readWrite}, {"r/", Access::read}, {"w/", Access::write}});
        KeyValues values = numberedKeys("a/", 150);
        values.merge(numberedKeys("c/", 150));
        control::WritePlan plan = planOfValues(values);
        QCOMPARE(errorText(control::compareWithCluster(plan, user, false)), "");
        QCOMPARE(errorText(control::writePlan(plan, user).status), "");

        plan = control::planCopy(control::clusterReader(user, false), {"a/", "r/", true, true}).value();
        QCOMPARE(errorText(control::compareWithCluster(plan, user, false)), "");
        VERIFY_CONTAINS(errorText(control::writePlan(plan, user).status), "permission denied");
        QCOMPARE(totalsText(plan), "Not written 150");
        QVERIFY(server->values() == values);

        values["w/x"] = "1";
        plan = planOfValues(values);
        const base::Status unreadable = control::compareWithCluster(plan, user, false);
        VERIFY_CONTAINS(errorText(unreadable), "\"w/x\"");
        QVERIFY(isApiError(unreadable.error(), base::ApiError::permissionDenied));
        // `cluster import-keys` writes without a preview, so it needs no read permission.
        plan = planOfValues({{"w/x", "1"}});
        QCOMPARE(errorText(control::writePlan(plan, user).status), "");
    }

    void aReadOnlyConnectionOnlyPreviews() {
        client::ClientOptions options = server->root();
        options.credentials.readOnly = true;
        control::WritePlan plan = planOfValues(numberedKeys("a/", 3));
        QCOMPARE(errorText(control::compareWithCluster(plan, options, false)), "");
        VERIFY_CONTAINS(errorText(control::writePlan(plan, options).status), "read-only");
        QCOMPARE(totalsText(plan), "Not written 3");
        QVERIFY(server->values().empty());
    }

    void aValueThatIsTooLargeStopsTheRunBeforeAnyWrite() {
        for (const std::size_t bytes : {1'700'000U, 5'000'000U}) {  // above etcd's limit, and above gRPC's
            KeyValues values = numberedKeys("a/", 150);
            values["z"] = std::string(bytes, 'x');
            control::WritePlan plan = planOfValues(values);
            VERIFY_CONTAINS(server->run(plan), "Not written 151; the request containing the key \"z\" is too large");
            QVERIFY(server->values().empty());
        }
    }

    void lowLimitsShrinkTheTransactions() {
        const PlanServer small(program(), {"--max-txn-ops=20", "--max-request-bytes=4096"});
        KeyValues values = numberedKeys("a/", 300);
        for (const auto& each : numberedKeys("a/-", 4)) values[each.first] = std::string(3000, 'x');
        control::WritePlan plan = planOfValues(values);
        const std::int64_t first = small.revision();
        QCOMPARE(small.run(plan), "Created 304");
        QVERIFY2(small.revision() - first < 50, "a few large values must not give each small key its own transaction");
        plan = small.previewCopy({"a/", "b/", true, true}).value();
        QCOMPARE(small.run(plan), "Moved 304");
        QCOMPARE(small.values("b/").size(), small.values().size());

        values["z"] = std::string(5000, 'x');
        plan = planOfValues(values);
        VERIFY_CONTAINS(small.run(plan), "Not written 305; the request containing the key \"z\" is too large");
    }

    void aMoveNeedsTwoOperations() {
        const PlanServer small(program(), {"--max-txn-ops=1"});
        control::WritePlan plan = planOfValues(numberedKeys("a/", 3));
        QCOMPARE(small.run(plan), "Created 3");
        plan = small.previewCopy({"a/", "b/", true, true}).value();
        VERIFY_CONTAINS(small.run(plan), "--max-txn-ops");
    }

    void aFullStoreGetsAnExactReportAndAPreview() {
        const PlanServer full(program(), {"--quota-backend-bytes=2000000", "--backend-batch-limit=1"});
        KeyValues values = numberedKeys("a/", 150);
        for (auto& each : values) each.second.resize(50'000, 'x');
        control::WritePlan plan = planOfValues(values);
        VERIFY_CONTAINS(full.run(plan), "database space exceeded");
        const KeyValues stored = full.values();
        QCOMPARE(plan.counts().of(control::WriteOutcome::unknown), 0U);
        for (const control::WriteStep& step : plan.steps)
            QCOMPARE(step.outcome == control::WriteOutcome::written, stored.contains(step.key));
        for (const KeyValues& each : {values, stored}) {
            plan = planOfValues(each);
            QCOMPARE(errorText(control::compareWithCluster(plan, full.root(), false)), "");
            QCOMPARE(plan.counts().of(control::WriteKind::unchanged), stored.size());
        }
    }

    void aPreviewRaisesNoAlarmInAStoreOverItsQuota() {
        const PlanServer full(program(), {"--quota-backend-bytes=4096"});
        for (const int keys : {1, 5, 500}) {
            control::WritePlan plan = planOfValues(numberedKeys("a/", keys));
            QCOMPARE(errorText(control::compareWithCluster(plan, full.root(), false)), "");
            QVERIFY(full.etcd().alarms()->empty());
        }
    }

    void neighboringAndScatteredKeysTakeFewRequests() {
        const KeyValues all = numberedKeys("k", 10'000);
        server->put(all);
        for (const int stride : {1, 3, 40}) {
            KeyValues some;
            int position = 0;
            for (const auto& each : all)
                if (position++ % stride == 0) some.insert(each);
            int requests = 0;
            client::ClientOptions options = server->root();
            options.onSend = [&requests] { ++requests; };
            control::WritePlan plan = planOfValues(some);
            QCOMPARE(errorText(control::compareWithCluster(plan, options, true)), "");
            QCOMPARE(plan.counts().of(control::WriteKind::unchanged), some.size());
            // Scattered keys also need the server's version, for which our node first asks for a token.
            QVERIFY2(requests <= (stride == 40 ? 6 : 15), qPrintable(QString::number(requests)));
        }
    }

    void theComparisonAgreesWithAMap() {
        for (unsigned seed = 0; seed < (qEnvironmentVariableIsSet("RAFTARIUM_LONG") ? 300U : 8U); ++seed) {
            std::mt19937 random(seed);
            const auto randomKeys = [&random] {
                KeyValues values;
                const std::size_t maxLength = 2 + random() % 7;
                for (std::size_t count = 1 + random() % (random() % 4 == 0 ? 200 : 3000); count > 0; --count) {
                    std::string key(1 + random() % maxLength, ' ');
                    for (char& byte : key) byte = std::array{'\0', '/', 'a', '\xff'}[random() % 4];
                    values[key] = std::string(random() % 2, 'v');
                }
                return values;
            };
            const KeyValues stored = randomKeys();
            server->remove("");
            server->put(stored);
            control::WritePlan plan = planOfValues(randomKeys());
            plan.overwrite = seed % 2 == 0;
            for (control::WriteStep& step : plan.steps)
                if (random() % 10 == 0) step.wanted.value.reset();
            QCOMPARE(errorText(control::compareWithCluster(plan, server->root(), seed % 3 == 0)), "");
            KeyValues expected = stored;
            for (const control::WriteStep& step : plan.steps) {
                using enum control::WriteKind;
                const auto old = stored.contains(step.key) ? std::optional(stored.at(step.key)) : std::nullopt;
                const auto replacing = step.wanted.value ? overwrite : remove;
                const auto kind = old == step.wanted.value ? unchanged
                                  : !old                   ? create
                                  : plan.overwrite         ? replacing
                                                           : exists;
                QVERIFY2(plan.kindOf(step) == kind, qPrintable(QString("seed %1").arg(seed)));
                if (kind == create || kind == overwrite) expected[step.key] = *step.wanted.value;
                if (kind == remove) expected.erase(step.key);
            }
            QCOMPARE(errorText(control::writePlan(plan, server->root()).status), "");
            QVERIFY2(server->values() == expected, qPrintable(QString("seed %1").arg(seed)));
        }
    }
};

}  // namespace raftarium::test

using raftarium::test::TestPlanLimits;
RAFTARIUM_TEST_CLASS(TestPlanLimits)
#include "test_plan_limits.moc"

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests cover the version that a cluster agrees on, and the version that this member reports.
#include "cluster/server/node/leadership/cluster_version.h"
#include "cluster/server/wire/requests.h"
#include "tests/runner/test_class.h"
#include "tests/server/node/fake_host.h"

#include <QTest>

using namespace raftarium;
using namespace raftarium::node;

namespace {

constexpr std::uint64_t kOwnMember = 1;
constexpr base::MinorVersion k34{3, 4}, k35{3, 5}, k36{3, 6};

// Members 2, 3 … run etcd with the given versions. An empty version means that the member has not reported one.
struct VersionFixture {
    struct Others : testing::FakeTransport {
        std::map<std::uint64_t, std::string> versions;
        MemberProgram programOf(std::uint64_t id) const override {
            return versions.at(id).empty() ? MemberProgram::notKnown : MemberProgram::other;
        }
        std::string versionOf(std::uint64_t id) const override { return versions.at(id); }
    };

    explicit VersionFixture(const std::vector<std::string>& others, base::MinorVersion own = k35)
        : version(host, kOwnMember, own, applied, transport, log) {
        applied.members[kOwnMember].id = kOwnMember;
        std::uint64_t id = kOwnMember;
        for (const std::string& each : others) {
            ++id;
            applied.members[id].id = id;
            is(id, each);
        }
        host.leads(kOwnMember);
    }
    void is(std::uint64_t id, const std::string& release) {
        transport.versions[id] = release;
        transport.connected[id] = release.empty() ? 0 : 1;
    }
    void stepAfter(base::Nanoseconds time) {
        host.advance(time);
        version.step(host.now());
    }
    // Returns the pending proposal, or an empty string.
    std::string proposed() {
        if (host.proposals.empty()) return {};
        const std::string payload = host.proposals.front().payload;
        wire::RequestDecoder decoder;
        const wire::DecodedRequest& request = decoder.decode(payload);
        using Kind = wire::DecodedRequest::Kind;
        const std::string text(request.kind == Kind::v2Put ? request.value : request.clusterVersion);
        const char* form = request.kind == Kind::v2Put            ? "v2 "
                           : request.kind == Kind::clusterVersion ? "v3 "
                           : request.kind == Kind::downgrade      ? "downgrade "
                                                                  : "? ";
        host.answerProposal(Applied{});
        return form + text;
    }

    testing::FakeHost host;
    Others transport;
    Membership applied;
    spdlog::logger log{"test"};
    ClusterVersion version;
};

}  // namespace

class TestClusterVersion : public QObject {
    Q_OBJECT
private slots:
    void theLowestOfAll_data() {
        QTest::addColumn<QByteArray>("others");
        QTest::addColumn<QByteArray>("first");
        QTest::newRow("alone") << QByteArray() << QByteArray("v2 3.5.0");
        QTest::newRow("3.4") << QByteArray("3.4.23 3.5.16") << QByteArray("v2 3.4.0");
        QTest::newRow("3.5") << QByteArray("3.5.16 3.6.4") << QByteArray("v2 3.5.0");
        QTest::newRow("3.6") << QByteArray("3.6.4 3.7.1") << QByteArray("v3 3.6.0");
        QTest::newRow("newer than any known") << QByteArray("3.9.0") << QByteArray("v3 3.7.0");
    }
    void theLowestOfAll() {
        QFETCH(QByteArray, others);
        QFETCH(QByteArray, first);
        std::vector<std::string> releases;
        for (const QByteArray& each : others.split(' '))
            if (!each.isEmpty()) releases.push_back(each.toStdString());
        VersionFixture f(releases);
        f.stepAfter(0);  // not the leader yet
        QCOMPARE(f.proposed(), std::string());
        f.version.leads();
        f.stepAfter(0);
        QCOMPARE(f.proposed(), first.toStdString());
    }
    // A member that has not reported its version may be older.
    void aNewClusterWaitsForAWhile() {
        VersionFixture f({"3.5.16", ""});
        f.version.leads();
        f.stepAfter(0);
        QCOMPARE(f.proposed(), std::string());
        f.stepAfter(base::kSecond);
        QCOMPARE(f.proposed(), std::string("v2 3.4.0"));
        f.applied.clusterVersion = "3.4.0";
        f.stepAfter(base::kSecond);
        QCOMPARE(f.proposed(), std::string());
        f.is(3, "3.5.28");
        f.stepAfter(base::kSecond);
        QCOMPARE(f.proposed(), std::string("v2 3.5.0"));
    }
    // A Raftarium member does not block the upgrade of an etcd cluster.
    void reportsTheOldestEtcdVersion() {
        VersionFixture f({"3.5.16", "3.6.4"});
        f.applied.clusterVersion = "3.5.0";
        f.host.follows(2);
        f.stepAfter(0);
        QVERIFY(f.version.peerLevel() == k35);
        f.is(2, "3.6.4");
        f.stepAfter(base::kSecond);
        QVERIFY(f.version.peerLevel() == k36);
        f.host.leads(kOwnMember);
        f.version.leads();
        f.stepAfter(0);
        QCOMPARE(f.proposed(), std::string("v3 3.6.0"));
    }
    void neverReportsBelowItsOwnOrTheClusterVersion() {
        VersionFixture f({"3.4.23"});
        f.stepAfter(0);
        QVERIFY(f.version.peerLevel() == k35);
        f.applied.clusterVersion = "3.6.0";
        f.stepAfter(base::kSecond);
        QVERIFY(f.version.peerLevel() == k36);
        VersionFixture older({}, k34);
        older.version.leads();
        older.stepAfter(0);
        QCOMPARE(older.proposed(), std::string("v2 3.4.0"));
    }
    void aDowngrade() {
        VersionFixture f({"3.6.4"});
        f.applied.clusterVersion = "3.6.0";
        f.applied.downgradeTarget = "3.5.0";
        f.version.leads();
        f.stepAfter(0);
        QCOMPARE(f.proposed(), std::string("v2 3.5.0"));
        f.applied.clusterVersion = "3.5.0";
        f.stepAfter(base::kSecond);  // not raised again, although all members support more
        QCOMPARE(f.proposed(), std::string());
        f.is(2, "3.5.16");
        f.stepAfter(base::kSecond);
        QCOMPARE(f.proposed(), std::string("downgrade "));
    }
    // etcd 3.5 members would exit.
    void noDowngradeBelow35() {
        VersionFixture f({"3.5.16"});
        f.applied.clusterVersion = "3.5.0";
        f.applied.downgradeTarget = "3.4.0";
        f.version.leads();
        f.stepAfter(0);
        QCOMPARE(f.proposed(), std::string());
    }
    void oneProposalAtATime() {
        VersionFixture f({});
        f.version.leads();
        f.stepAfter(0);
        f.stepAfter(base::kSecond);
        QCOMPARE(f.host.proposals.size(), 1U);
        f.host.answerProposal(mvcc::makeError(mvcc::ApiError::proposalDropped));  // dropped, so it is retried
        f.stepAfter(base::kSecond);
        QCOMPARE(f.host.proposals.size(), 1U);
        f.version.lostLeadership();
        QCOMPARE(f.version.nextDueNs(), kNever);
    }
};

RAFTARIUM_TEST_CLASS(TestClusterVersion)
#include "test_cluster_version.moc"

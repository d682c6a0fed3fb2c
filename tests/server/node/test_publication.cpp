// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/node/leadership/publication.h"
#include "cluster/server/wire/requests.h"
#include "tests/runner/test_class.h"
#include "tests/server/node/fake_host.h"

#include <QTest>

using namespace raftarium;
using namespace raftarium::node;

namespace {

constexpr std::uint64_t kOwnId = 0x1234;
constexpr const char* kAttributes = "{\"name\":\"n1\",\"clientURLs\":[\"http://a:1\",\"http://b:2\"]}";

struct PublicationFixture {
    explicit PublicationFixture(bool firstStart = false) : publication(host, config, kOwnId, applied, firstStart, log) {
        applied.members[kOwnId].id = kOwnId;
        config.name = "n1";
        config.advertiseClientUrls = {"http://a:1", "http://b:2"};
        host.follows(2);
    }
    void step() { publication.step(host.now()); }
    testing::FakeHost host;
    Config config;
    Membership applied;
    spdlog::logger log{"test"};
    Publication publication;
};

base::Error dropped() { return mvcc::makeError(mvcc::ApiError::proposalDropped); }

}  // namespace

class TestPublication : public QObject {
    Q_OBJECT
private slots:
    void needsALeaderAndALogOnDisk() {
        PublicationFixture f;
        f.step();
        QVERIFY(f.host.proposals.empty());
        f.publication.logIsDurable();
        f.host.follows(0);
        QCOMPARE(f.publication.nextDueNs(), kNever);
        f.step();
        QVERIFY(f.host.proposals.empty());
        f.host.follows(2);
        QVERIFY(f.publication.nextDueNs() < kNever);
        f.step();
        QCOMPARE(f.host.proposals.size(), 1U);
    }
    void publishesNameAndClientUrlsAsEtcdDoes() {
        PublicationFixture f;
        f.publication.logIsDurable();
        f.step();
        const std::string payload = f.host.proposals.at(0).payload;
        QVERIFY(payload.find("/0/members/1234/attributes") != std::string::npos);
        QVERIFY(payload.find(kAttributes) != std::string::npos);
        QVERIFY(!f.publication.published());
        f.host.answerProposal(Applied{});
        QVERIFY(f.publication.published());
        QCOMPARE(f.publication.nextDueNs(), kNever);
        QCOMPARE(f.host.events.size(), 1U);  // serves clients
        f.host.advance(base::kSecond);
        f.step();
        QVERIFY(f.host.proposals.empty());
    }
    // Members of etcd 3.7 end over the older form, those of 3.4 over the newer one.
    void theClusterVersionSaysInWhichForm() {
        for (const char* version : {"", "3.4.0", "3.5.0", "3.6.0", "3.7.0"}) {
            PublicationFixture f;
            f.applied.clusterVersion = version;
            f.publication.logIsDurable();
            f.step();
            const std::string payload = f.host.proposals.at(0).payload;
            wire::RequestDecoder decoder;
            const wire::DecodedRequest& request = decoder.decode(payload);
            const bool newer = std::string(version) >= "3.6.0";
            using Kind = wire::DecodedRequest::Kind;
            QVERIFY2(request.kind == (newer ? Kind::memberAttributes : Kind::v2Put), version);
            if (!newer) continue;
            QCOMPARE(request.memberId, kOwnId);
            QCOMPARE(std::string(request.memberName), std::string("n1"));
            QCOMPARE(request.clientUrls, f.config.advertiseClientUrls);
        }
    }
    // Before that the entries that set the cluster's version may not be applied either.
    void waitsUntilItsOwnAdditionIsApplied() {
        PublicationFixture f;
        f.applied.members.clear();
        f.publication.logIsDurable();
        QCOMPARE(f.publication.nextDueNs(), kNever);
        f.step();
        QVERIFY(f.host.proposals.empty());
        f.applied.members[kOwnId].id = kOwnId;
        f.step();
        QCOMPARE(f.host.proposals.size(), 1U);
    }
    void isTriedAgainHalfASecondLater() {
        PublicationFixture f;
        f.publication.logIsDurable();
        const base::Nanoseconds first = f.host.now();
        f.step();
        f.step();
        QCOMPARE(f.host.proposals.size(), 1U);  // one at a time
        f.host.answerProposal(dropped());
        QCOMPARE(f.publication.nextDueNs(), first + 500 * base::kMillisecond);
        f.host.advance(500 * base::kMillisecond - 1);
        f.step();
        QVERIFY(f.host.proposals.empty());
        f.host.advance(1);
        f.step();
        QCOMPARE(f.host.proposals.size(), 1U);
    }
    void aRemovedMemberPublishesNothing() {
        PublicationFixture f;
        f.publication.logIsDurable();
        f.publication.removed();
        f.step();
        QVERIFY(f.host.proposals.empty());
    }
    void aFirstStartIsOverWhenItPublishesItself() {
        PublicationFixture f(true);
        QVERIFY(f.publication.firstStart());
        f.publication.logIsDurable();
        QVERIFY(f.publication.firstStart());
        f.step();
        QVERIFY(!f.publication.firstStart());
    }
};

RAFTARIUM_TEST_CLASS(TestPublication)
#include "test_publication.moc"

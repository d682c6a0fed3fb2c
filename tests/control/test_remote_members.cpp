// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check how the responses of remote members are matched to members and turned into events.
#include "cluster/control/client/backoff.h"
#include "cluster/control/client/paged_range.h"
#include "cluster/control/feed/polled_node.h"
#include "tests/runner/test_class.h"

#include <QTest>

#include <algorithm>

using namespace raftarium;

class TestRemoteMembers : public QObject {
    Q_OBJECT

    using Reachability = control::Reachability;
    using Urls = std::set<std::string>;

    // The table does no I/O, so nothing is sent to these URLs.
    const std::string m_given = "http://given.invalid:1";

    static std::string urlOf(std::uint64_t id) { return "http://m" + std::to_string(id) + ".invalid:1"; }
    static std::vector<client::MemberInfo> listOf(std::uint64_t count) {
        std::vector<client::MemberInfo> members;
        for (std::uint64_t id = 1; id <= count; ++id) members.push_back({id, "m", {}, {urlOf(id)}, false});
        return members;
    }
    static client::MemberSample sampleOf(std::uint64_t id, std::uint64_t index = 1, std::uint64_t leader = 0,
                                         std::uint64_t term = 1) {
        client::StatusResult status;
        status.header = {7, id, term, static_cast<std::int64_t>(index)};
        status.raftIndex = status.raftAppliedIndex = index;
        status.leader = leader;
        status.raftTerm = term;
        return {status.header, status};
    }
    void respond(control::MemberTable& table, const std::string& url, const client::MemberSample& sample) {
        m_now += std::chrono::seconds(1);
        table.recordResponse(url, sample, m_now, m_now);
    }
    template <typename Kind>
    std::vector<Kind> poll(control::PolledNode& node, const client::MemberSample& sample) {
        const control::RemoteMember member{{}, Reachability::responding, {}, {}, sample, ++m_samples};
        std::vector<Kind> found;
        for (const observe::Event& event : node.update(member, "m", m_cluster, m_keys))
            if (const auto* kind = std::get_if<Kind>(&event.kind)) found.push_back(*kind);
        return found;
    }

    control::MemberTable::Time m_now;
    control::PolledCluster m_cluster;
    control::RecentKeyChanges m_keys;
    std::uint64_t m_samples = 0;

private slots:
    void init() {
        m_cluster = {};
        m_keys = {};
    }

    void aResponseCountsForTheMemberThatItNames() {
        control::MemberTable table({m_given}, listOf(3));
        respond(table, m_given, sampleOf(1));
        QCOMPARE(table.urlsToPoll(), (Urls{m_given, urlOf(2), urlOf(3)}));
        respond(table, urlOf(2), sampleOf(1));
        QCOMPARE(table.members()[0].url, m_given);
        QCOMPARE(table.members()[1].reachability, Reachability::unreachable);
        QCOMPARE(table.members()[1].url, std::string());
        QCOMPARE(table.members()[2].reachability, Reachability::pending);
        QVERIFY(table.isRedundant(urlOf(2)));
    }

    void aLoadBalancerReachesEveryMember() {
        control::MemberTable table({m_given}, listOf(2));
        table.setGrace(std::chrono::seconds(3));
        respond(table, m_given, sampleOf(1));
        respond(table, m_given, sampleOf(2));
        for (const std::uint64_t id : {1, 2}) table.recordFailure(urlOf(id), {base::Errc::timeout, "silent"}, m_now);
        for (const auto& member : table.members()) {
            QCOMPARE(member.reachability, Reachability::responding);
            QCOMPARE(member.url, m_given);
        }
        for (int i = 0; i < 3; ++i) respond(table, m_given, sampleOf(2));
        QCOMPARE(table.members()[0].reachability, Reachability::unreachable);
        QCOMPARE(table.members()[0].url, std::string());
        respond(table, urlOf(2), sampleOf(2));
        QCOMPARE(table.members()[1].url, urlOf(2));
    }

    void unsafeAdvertisedUrlsAreNotPolled() {
        const std::string tunnel = "https://given.invalid:1";
        auto members = listOf(3);  // 2 has no TLS
        members[0].clientUrls = {"https://localhost:1"};
        members[2].clientUrls = {"unixs:///nowhere", "nonsense"};
        control::MemberTable table({tunnel}, members);
        respond(table, tunnel, sampleOf(1));
        table.recordFailure(tunnel, {base::Errc::unavailable, "closed"}, m_now);
        QCOMPARE(table.urlsToPoll(), Urls{tunnel});
        for (const auto& member : table.members()) QCOMPARE(member.reachability, Reachability::unreachable);
    }

    void aLaggingMemberDoesNotUndoAMembershipChange() {
        control::MemberTable table({m_given}, listOf(2));
        respond(table, m_given, sampleOf(1, 9));
        respond(table, urlOf(2), sampleOf(2, 9));
        table.recordMembers(1, listOf(3), m_now);
        respond(table, m_given, sampleOf(1, 10));
        table.recordMembers(2, listOf(2), m_now);
        QCOMPARE(table.members().size(), std::size_t{3});
        respond(table, urlOf(2), sampleOf(2, 11));
        table.recordMembers(2, listOf(2), m_now);
        QCOMPARE(table.members().size(), std::size_t{2});
    }

    void aNewLeaderIsNotPairedWithTheOldTerm() {
        control::PolledNode node;
        (void)poll<observe::RoleChanged>(node, sampleOf(2, 5, 1, 3));
        const std::vector<observe::RoleChanged> noLeader{{observe::Role::follower, 3, 0}};
        QCOMPARE(poll<observe::RoleChanged>(node, sampleOf(2, 5, 2, 3)), noLeader);
        const std::vector<observe::RoleChanged> elected{{observe::Role::leader, 4, 2}};
        QCOMPARE(poll<observe::RoleChanged>(node, sampleOf(2, 6, 2, 4)), elected);
    }

    void keyChangesWaitForTheWatchAndAreBounded() {
        m_keys.available = true;
        m_keys.revision = 1;
        control::PolledNode node;
        (void)poll<observe::Applied>(node, sampleOf(1, 1));
        const std::vector<observe::Applied> revisionHeldBack{{2, 200, 1}};
        QCOMPARE(poll<observe::Applied>(node, sampleOf(1, 200)), revisionHeldBack);
        for (m_keys.revision = 1; m_keys.revision < 210;) m_keys.changes.emplace_back().main = ++m_keys.revision;
        const auto changes = poll<observe::KeyChanged>(node, sampleOf(1, 200));
        QCOMPARE(changes.size(), control::kMaxKeyChangesPerPoll);
        QCOMPARE(changes.back().main, 200);
    }

    void withoutStatusTheRoleIsUnknown() {
        control::PolledNode node;
        auto sample = sampleOf(1);
        sample.status.reset();
        const auto states = poll<observe::Shared<observe::FullState>>(node, sample);
        QVERIFY(states.size() == 1 && states[0]->evidence.isEmpty());
        const auto allowed = poll<observe::Shared<observe::FullState>>(node, sampleOf(1));
        QVERIFY(allowed.size() == 1 && allowed[0]->evidence.sourceOf(observe::Facet::role) == observe::Source::polled);
    }

    void changesDuringAnOutageAreReportedAfterIt() {
        control::PolledNode node;
        m_keys = {true, true, 8, {}};
        (void)poll<observe::KeyChanged>(node, sampleOf(1, 8));
        (void)node.update({{}, Reachability::unreachable, {}, {}, {}, m_samples}, "m", m_cluster, m_keys);
        while (m_keys.revision < 12) m_keys.changes.emplace_back().main = ++m_keys.revision;
        const auto states = poll<observe::Shared<observe::FullState>>(node, sampleOf(1, 12));
        QVERIFY(states.size() == 1 && states[0]->revision == 8);
        QCOMPARE(poll<observe::KeyChanged>(node, sampleOf(1, 12)).size(), std::size_t{4});
    }

    void alarmsComeFromStatus() {
        control::PolledNode node;
        (void)poll<observe::AlarmChanged>(node, sampleOf(1));
        auto sample = sampleOf(1);
        sample.status->errors = {"etcdserver: no leader", "memberID:12 alarm:NOSPACE "};
        std::vector<observe::AlarmChanged> expected{{{12, observe::AlarmType::noSpace}, true}};
        QCOMPARE(poll<observe::AlarmChanged>(node, sample), expected);
        expected[0].active = false;
        QCOMPARE(poll<observe::AlarmChanged>(node, sampleOf(1)), expected);
    }

    void pagesAreReadAtOneRevision() {
        constexpr std::int64_t kFirst = 10'000, kKeys = 2500;
        std::vector<std::pair<std::int64_t, std::int64_t>> requests;  // limit and revision
        const auto read = [&](const std::string& key, const client::RangeOptions& options) {
            requests.emplace_back(options.limit, options.revision);
            client::RangeResult page;
            page.header.revision = 40 + std::ssize(requests);
            for (std::int64_t i = kFirst; i < kFirst + kKeys; ++i)
                if (std::to_string(i) >= key && ++page.count <= options.limit)
                    page.kvs.emplace_back().key = std::to_string(i);
            page.more = page.count > options.limit;
            return base::Result<client::RangeResult>(page);
        };
        client::RangeOptions options;
        options.rangeEnd = "2";
        const auto all = client::readInPages(read, "1", options);
        QVERIFY(std::ssize(all->kvs) == kKeys && all->count == kKeys && !all->more);
        QCOMPARE(requests, (decltype(requests){{1000, 0}, {1000, 41}, {1000, 41}}));
        options.limit = 1200;
        const auto some = client::readInPages(read, "1", options);
        QVERIFY(some->kvs.size() == 1200 && some->kvs.back().key == "11199" && some->more);
    }

    void backoffDoublesUpToItsLimit() {
        using std::chrono::milliseconds;
        for (const auto& [failures, full] : {std::pair(1, 300), {2, 600}, {3, 1200}, {4, 1500}, {999, 1500}}) {
            const auto delay = client::backoffDelay(failures, milliseconds(300), milliseconds(1500)).count();
            QVERIFY(delay <= full && delay >= full * 2 / 3);
        }
    }
};

RAFTARIUM_TEST_CLASS(TestRemoteMembers)
#include "test_remote_members.moc"

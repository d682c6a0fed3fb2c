// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A copy of a running cluster, taken at one moment, runs beside it: the same members with the same ids, and not one
// message from one to the other.
#include "cluster/control/feed/live_feed.h"
#include "tests/e2e/cluster_fixture.h"
#include "tests/runner/test_class.h"

#include <map>
#include <mutex>
#include <set>

using namespace raftarium;

namespace {

// Which processes there were, and from which ones messages came.
class Messages {
public:
    explicit Messages(const std::string& cluster) {
        auto joined = control::joinCluster(cluster);
        if (!joined) return;
        control::LiveFeed::Observer observer;
        observer.onEvents = [this](const std::vector<observe::Event>& events) { take(events); };
        m_feed = std::make_unique<control::LiveFeed>(std::move(*joined), std::move(observer));
    }
    std::set<std::uint64_t> processes() {
        const std::lock_guard lock(m_mutex);
        return m_processes;
    }
    std::set<std::uint64_t> senders() {
        const std::lock_guard lock(m_mutex);
        return m_senders;
    }
    std::size_t received() {
        const std::lock_guard lock(m_mutex);
        return m_received;
    }

private:
    void take(const std::vector<observe::Event>& events) {
        const std::lock_guard lock(m_mutex);
        for (const observe::Event& event : events) {
            if (const auto* full = std::get_if<observe::Shared<observe::FullState>>(&event.kind))
                m_processes.insert((*full)->incarnation);
            if (const auto* message = std::get_if<observe::MessageReceived>(&event.kind)) {
                m_senders.insert(message->message.key.incarnation);
                ++m_received;
            }
        }
    }
    std::mutex m_mutex;
    std::set<std::uint64_t> m_processes, m_senders;
    std::size_t m_received = 0;
    std::unique_ptr<control::LiveFeed> m_feed;  // the last: its threads use the others
};

std::string valueOf(control::Cluster& cluster, const std::string& key) {
    client::ClientOptions options;
    for (const auto& node : cluster.status().nodes) options.endpoints.push_back(node.spec.clientUrl());
    const auto found = client::EtcdClient::create(options)->range(key, {});
    return found && !found->kvs.empty() ? found->kvs.front().value : "";
}

}  // namespace

class ClusterCopies : public QObject {
    Q_OBJECT
private slots:
    void twoWorldsFromOneMoment() {
        e2e::ClusterFixture fixture;
        VERIFY_EMPTY(fixture.start(3));
        const std::string leader = fixture.awaitLeader(fixture.names());
        QVERIFY(!leader.empty());
        QVERIFY(fixture.putSome(leader, 10));
        VERIFY_OK(fixture.cluster->apply(control::Put{"where", "before"}));
        VERIFY_OK(fixture.cluster->apply(control::Checkpoint{"second"}));
        QCOMPARE(fixture.running(), std::size_t{3});  // it went on
        QCOMPARE(fixture.cluster->apply(control::Checkpoint{"second"}).error().code, base::Errc::exists);

        auto opened = control::openCluster("second", e2e::ClusterFixture::binary("raftarium-node"));
        VERIFY_OK(opened);
        control::Cluster& second = **opened;
        VERIFY_OK(second.apply(control::StartAll{}));
        Messages firstOnes("demo"), secondOnes("second");
        QVERIFY(e2e::waitUntil([&] { return valueOf(second, "where") == "before"; }));
        QVERIFY(
            e2e::waitUntil([&] { return firstOnes.processes().size() == 3 && secondOnes.processes().size() == 3; }));
        for (std::size_t i = 0; i < 3; ++i) {
            const control::NodeSpec mine = fixture.cluster->status().spec.nodes[i],
                                    theirs = second.status().spec.nodes[i];
            QCOMPARE(theirs.id, mine.id);
            QVERIFY(theirs.peerPort != mine.peerPort && theirs.knownPeerPort == mine.peerPort);
        }

        // Each goes its own way, elections and new members included.
        VERIFY_OK(fixture.cluster->apply(control::Put{"where", "first"}));
        VERIFY_OK(second.apply(control::Put{"where", "second"}));
        VERIFY_OK(second.apply(control::KillNode{leader}));
        QVERIFY(e2e::waitUntil([&] { return second.apply(control::Put{"after", "the kill"}).ok(); }));
        VERIFY_OK(second.apply(control::StartNode{leader}));
        QVERIFY(e2e::waitUntil([&] {  // members are changed only while all of them run
            const auto nodes = second.status().nodes;
            return std::all_of(nodes.begin(), nodes.end(), [](const control::NodeStatus& node) {
                return node.process == observe::ProcessState::running;
            });
        }));
        // Refused until they have been connected to each other for some time.
        QVERIFY(e2e::waitUntil([&] { return second.apply(control::AddNode{true}).ok(); }));
        QVERIFY(e2e::waitUntil([&] { return secondOnes.processes().size() == 5; }));
        QCOMPARE(valueOf(*fixture.cluster, "where"), std::string("first"));
        QCOMPARE(valueOf(second, "where"), std::string("second"));
        QCOMPARE(valueOf(*fixture.cluster, "after"), std::string());

        // Ids are the same in both; a process is known by its start.
        QVERIFY(e2e::waitUntil([&] { return firstOnes.received() > 50 && secondOnes.received() > 50; }));
        for (Messages* each : {&firstOnes, &secondOnes}) {
            const auto processes = each->processes(), senders = each->senders();
            QVERIFY(!senders.empty());
            for (const std::uint64_t sender : senders) QVERIFY(processes.contains(sender));
        }
        VERIFY_EMPTY(fixture.verify());
        VERIFY_OK(second.apply(control::StopAll{}));

        // What stands still is copied as it is; copies of copies know where their members are, too.
        VERIFY_OK(control::forkCluster("second", "third"));
        auto third = control::openCluster("third", e2e::ClusterFixture::binary("raftarium-node"));
        VERIFY_OK(third);
        VERIFY_OK((*third)->apply(control::StartAll{}));
        QVERIFY(e2e::waitUntil([&] { return valueOf(**third, "after") == "the kill"; }));
    }
};

RAFTARIUM_TEST_CLASS(ClusterCopies)
#include "cluster_copies.moc"

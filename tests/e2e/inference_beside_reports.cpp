// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This test runs our own nodes behind proxies, as if they were etcd, and compares each event that a proxy infers with
// the events that its node reports.
#include "cluster/common/telemetry/operation_text.h"
#include "cluster/control/client/admin_client.h"
#include "tests/e2e/declared_gaps.h"
#include "tests/e2e/observed_cluster.h"
#include "tests/runner/test_class.h"

#include <QFile>

#include <mutex>
#include <set>

using namespace raftarium;

namespace {

struct EventFact {
    std::uint64_t position = 0;  // the first of its numbers: an entry's index, or a change's revision
    std::string text;
    friend auto operator<=>(const EventFact&, const EventFact&) = default;
};

// EventFacts restates a node's events as single facts, because two streams may group the same facts differently.
class EventFacts {
public:
    void add(const observe::Event& event) {
        m_node = event.node;
        m_cause = event.cause;
        m_reported = event.source == observe::Source::reported;
        gaps.add(event);
        std::visit([this](const auto& kind) { take(kind); }, event.kind);
    }
    // Lists the wanted facts that these events lack, except for those that a declared gap excuses.
    std::string missing(const std::string& topic, const std::set<EventFact>& wanted) {
        const bool isChange = topic == "change" || topic == "index of change";
        e2e::DeclaredGaps unused = gaps;
        std::string list;
        for (const EventFact& fact : wanted) {
            if (byTopic[topic].contains(fact)) continue;
            if (topic == "entry" && unused.excuseEntry(fact.position)) continue;
            if (isChange && !m_revisions.contains(fact.position) && unused.excuseChange(fact.position)) continue;
            list += " [" + fact.text + "]";
        }
        return list.empty() ? list : list + " (" + gaps.describe() + ")";
    }

    std::map<std::string, std::set<EventFact>> byTopic;
    e2e::DeclaredGaps gaps;

private:
    void note(const char* topic, std::initializer_list<std::uint64_t> numbers, const std::string& text = {}) {
        std::string fact = text;
        for (const std::uint64_t number : numbers) fact += " " + std::to_string(number);
        byTopic[topic].insert({*numbers.begin(), fact});
    }
    void noteUpTo(const char* topic, std::uint64_t& known, std::uint64_t index) {
        while (known < index) note(topic, {++known});
    }

    void take(const observe::Shared<observe::FullState>& full) {
        m_leader = full->leader;
        noteUpTo("committed", m_commit, full->commitIndex);
        noteUpTo("applied", m_applied, full->appliedIndex);
        noteUpTo("durable", m_durable, full->durableIndex);
    }
    void take(const observe::TermChanged& change) {
        note("term", {change.term});
        // A node reports no RoleChanged if it keeps following the same leader.
        if (m_reported && change.seenFrom == m_leader)
            note("role", {static_cast<std::uint64_t>(observe::Role::follower), change.term, m_leader});
    }
    void take(const observe::RoleChanged& change) {
        m_leader = change.leader;
        // A follower may learn of a term and of its leader in one step or in two.
        if (change.role != observe::Role::follower || change.leader != 0)
            note("role", {static_cast<std::uint64_t>(change.role), change.term, change.leader});
    }
    void take(const observe::VoteCast& vote) {
        const bool granted = vote.result == observe::VoteResult::granted;
        note("vote", {vote.term, vote.candidate, vote.preVote, granted});
        // The inference names no cause for a candidate's own vote.
        const std::uint64_t requestedBy = vote.candidate == m_node ? 0 : m_cause.key.sender;
        if (granted && !vote.preVote)
            note("vote details", {vote.term, vote.candidateLastTerm, vote.candidateLastIndex, requestedBy});
    }
    void take(const observe::LogAppended& appended) {
        for (const observe::LogEntry& entry : appended.entries)
            note("entry", {entry.index, entry.term, entry.requestId}, telemetry::summaryOf(*entry.operation));
    }
    void take(const observe::LogTruncated& cut) { note("truncation", {cut.fromIndex, cut.fromTerm}); }
    void take(const observe::WalSynced& synced) { noteUpTo("durable", m_durable, synced.index); }
    void take(const observe::CommitAdvanced& commit) { noteUpTo("committed", m_commit, commit.index); }
    void take(const observe::Applied& applied) { noteUpTo("applied", m_applied, applied.lastIndex); }
    void take(const observe::KeyChanged& change) {
        const auto revision = static_cast<std::uint64_t>(change.main);
        m_revisions.insert(revision);
        note("change", {revision, change.deleted, change.valueSize}, std::string(change.key.view()));
        if (change.index != 0) note("index of change", {revision, change.index, change.requestId});
    }
    template <typename Other>
    void take(const Other&) {}

    observe::NodeId m_node = 0, m_leader = 0;
    bool m_reported = false;
    observe::Cause m_cause;
    std::uint64_t m_commit = 0, m_applied = 0, m_durable = 0;
    std::set<std::uint64_t> m_revisions;  // of the listed changes; each write of this test changes one key
};

// A node's own telemetry, from the admin socket that the proxy does not use.
class OwnReports {
public:
    OwnReports(const std::string& socket, std::uint64_t id) {
        client::TelemetryStream::Callbacks callbacks;
        callbacks.onEvents = [this](std::uint64_t, const std::vector<observe::Event>& events) {
            const std::lock_guard lock(m_mutex);
            for (const observe::Event& event : events) m_facts.add(event);
        };
        m_stream = client::TelemetryStream::open("unix:" + socket, id, std::move(callbacks));
    }
    EventFacts facts() const {
        const std::lock_guard lock(m_mutex);
        return m_facts;
    }

private:
    mutable std::mutex m_mutex;
    EventFacts m_facts;
    std::unique_ptr<client::TelemetryStream> m_stream;
};

}  // namespace

class TestInferenceBesideReports : public QObject {
    Q_OBJECT

    // Returns a script that passes for etcd, and starts our node with an admin socket that is named after the node.
    static std::string writeEtcdStandIn(const QTemporaryDir& directory) {
        QFile script(directory.filePath(QStringLiteral("etcd")));
        if (!script.open(QIODevice::WriteOnly)) return {};
        script.write(QStringLiteral("#!/bin/sh\n"
                                    "[ \"$1\" = --version ] && exec echo 'etcd Version: 3.5.0'\n"
                                    "for flag; do case $flag in --name=*) name=${flag#--name=};; esac; done\n"
                                    "exec '%1' \"$@\" --admin-socket='%2'/$name\n")
                         .arg(e2e::ClusterFixture::binary("raftarium-node").c_str(), directory.path())
                         .toUtf8());
        script.setPermissions(script.permissions() | QFile::ExeOwner);
        return script.fileName().toStdString();
    }

    static std::string differences(EventFacts inferred, EventFacts reported, const std::set<std::string>& complete) {
        std::string problem;
        for (const auto& [topic, facts] : inferred.byTopic) {
            const std::string invented = reported.missing(topic, facts);
            if (!invented.empty()) problem += topic + " inferred but not reported:" + invented + "; ";
        }
        for (const std::string& topic : complete) {
            const std::string missed = inferred.missing(topic, reported.byTopic[topic]);
            if (!missed.empty()) problem += topic + " reported but not inferred:" + missed + "; ";
        }
        return problem;
    }

    // Returns the facts of writes at revisions 2 to 9, one per second, with a Lost event after revision 5.
    static EventFacts writesWithout(const std::set<std::int64_t>& leftOut, std::uint64_t lostCount) {
        EventFacts facts;
        for (std::int64_t revision = 2; revision <= 9; ++revision) {
            const observe::TimeNs atNs = revision * base::kSecond;
            observe::KeyChanged change;
            change.main = revision;
            if (!leftOut.contains(revision)) facts.add({atNs, 1, 0, change});
            facts.add({atNs, 1, 0, observe::Applied{0, 0, revision}});
            if (revision == 5) facts.add({atNs, 1, 0, observe::Lost{lostCount, true}});
        }
        return facts;
    }

private slots:
    void aLostEventExcusesOnlyItsGap() {
        const auto isExcused = [](const std::set<std::int64_t>& leftOut, std::uint64_t lostCount) {
            return differences(writesWithout({}, 0), writesWithout(leftOut, lostCount), {}).empty();
        };
        QVERIFY(isExcused({5}, 1));
        QVERIFY(isExcused({5, 6}, 2));
        QVERIFY(!isExcused({5, 6}, 1));
        QVERIFY(!isExcused({3}, 100));
        QVERIFY(!isExcused({7}, 100));
        QVERIFY(!writesWithout({}, 100).missing("change", {{5, "another key"}}).empty());
        QVERIFY(!writesWithout({}, 100).missing("entry", {{5, "an entry"}}).empty());
    }

    void anAppendExcusesOnlyItsUnlistedEntries() {
        e2e::DeclaredGaps gaps;
        gaps.add({0, 1, 0, observe::LogAppended{std::vector<observe::LogEntry>(2), 10, 13, 1}});
        QVERIFY(!gaps.excuseEntry(9));
        QVERIFY(!gaps.excuseEntry(12));
        QVERIFY(gaps.excuseEntry(10));
        QVERIFY(gaps.excuseEntry(11));
        QVERIFY(!gaps.excuseEntry(11));
    }

    void everyInferredEventIsReported() {
        const QTemporaryDir directory;
        e2e::ObservedCluster cluster;
        VERIFY_EMPTY(cluster.startObserved({.name = {}, .nodes = 3, .etcdProgram = writeEtcdStandIn(directory)}));
        std::map<std::string, OwnReports> reports;
        for (const std::string& name : cluster.names()) {
            const OwnReports& own =
                reports.try_emplace(name, directory.path().toStdString() + "/" + name, cluster.nodeOf(name).id)
                    .first->second;
            QVERIFY(cluster.await(
                [&] { return !own.facts().byTopic.empty() && cluster.observed(name).has(observe::Facet::store); }));
        }
        VERIFY_EMPTY(cluster.awaitQuiet());
        const observe::TimeNs beginNs = base::SystemClock().monotonicNow();
        base::Rng rng(45);
        // A killed node takes its last reports with it, so the rounds leave out the faults that restart a node.
        const int rounds = e2e::isLongRun() ? 30 : 3;
        for (int round = 0; round < rounds; ++round)
            VERIFY_EMPTY(cluster.playRound(
                static_cast<e2e::ObservedCluster::Fault>(round % e2e::ObservedCluster::kFaultsWithoutRestart), rng));

        std::map<std::string, std::pair<std::size_t, std::size_t>> counts;
        for (const auto& [name, own] : reports) {
            const observe::NodeId id = cluster.nodeOf(name).id;
            EventFacts inferred;
            std::string problem;
            // A state that lasts only a moment can go unseen, but nothing that the store depends on may be missing.
            cluster.await([&, &stream = own] {
                inferred = {};
                for (const observe::Event& event : cluster.events)
                    if (event.node == id && event.atNs > beginNs) inferred.add(event);
                return (problem = differences(inferred, stream.facts(), {"committed", "applied", "durable", "change"}))
                    .empty();
            });
            QVERIFY2(problem.empty(), (name + ": " + problem).c_str());
            const EventFacts reported = own.facts();
            qInfo("%s: %s", name.c_str(), reported.gaps.describe().c_str());
            for (const auto& [topic, facts] : reported.byTopic) {
                counts[topic].first += inferred.byTopic[topic].size();
                counts[topic].second += facts.size();
            }
        }
        for (const auto& [topic, count] : counts)
            qInfo("%s: inferred %zu of %zu", topic.c_str(), count.first, count.second);
        for (const char* topic : {"term", "role", "vote", "vote details", "entry", "change", "index of change"})
            QVERIFY2(counts[topic].first > 0, topic);
    }
};

RAFTARIUM_TEST_CLASS(TestInferenceBesideReports)
#include "inference_beside_reports.moc"

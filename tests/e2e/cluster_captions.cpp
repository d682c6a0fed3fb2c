// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check every caption of seeded sessions on real nodes against its frame: live, while stepping, and going
// back. RAFTARIUM_LONG plays 100 seeds.

#include "cluster/base/rng.h"
#include "cluster/observe/caption/caption_finder.h"
#include "tests/e2e/caption_checker.h"
#include "tests/e2e/clocked_cluster.h"
#include "tests/runner/test_class.h"

#include <QTest>

using namespace raftarium;

namespace cluster_captions_test {

using e2e::ClockedCluster;
using observe::TimeNs;

control::Action randomFault(base::Rng& rng, const std::string& node, const std::string& other) {
    const std::vector<control::Action> faults{control::KillNode{node},
                                              control::PauseNode{node},
                                              control::ResumeNode{node},
                                              control::PowerOff{},
                                              control::StartAll{},
                                              control::StartAll{},
                                              control::StartAll{},
                                              control::Partition{{{node}}},
                                              control::Partition{{{node, other}}},
                                              control::CutLink{node, other, false},
                                              control::HoldLink{node, other},
                                              control::DropOnLink{node, "*", 0.3, true},
                                              control::DelayLink{node, other, 70},
                                              control::HealLink{node, "*"},
                                              control::HealAll{},
                                              control::HealAll{},
                                              control::HealAll{},
                                              control::SlowDisk{node, 60},
                                              control::HealDisk{node},
                                              control::FailDisk{node},
                                              control::TimeOut{node},
                                              control::TimeOut{node},
                                              control::Campaign{node},
                                              control::SetProtocol{rng.below(2) == 0, std::nullopt}};
    return faults[rng.below(faults.size())];
}

// Session plays moves, and keeps a history that grows as the app's does.
class Session {
public:
    ClockedCluster cluster;
    observe::History history;
    e2e::CaptionChecker checker;

    std::string start(int nodes) {
        std::string error = cluster.startObserved({.name = "demo", .nodes = nodes, .pace = control::PacePreset::etcd});
        if (error.empty()) error = cluster.apply(control::SetPace{{100, 1000, 20}});
        m_started = error.empty();
        return error.empty() ? cluster.apply(control::StopClock{}) : error;
    }
    ~Session() {
        if (m_started) (void)cluster.apply(control::RunClock{});
    }

    // These actions wait for the cluster, so they run beside the steps.
    void applyInBackground(const control::Action& action) {
        m_threads.emplace_back([this, action] { (void)cluster.cluster->apply(action); });
    }
    void lock(const std::string& client, const std::string& node) {
        m_threads.emplace_back([this, client, node](const std::stop_token& stop) {
            cluster.clients().lock(client, node, 3000, stop, [] {});
        });
    }
    void send(const std::vector<std::string>& words, bool hasResult) {
        control::ClientRequest request = *control::parseClientRequest(words, hasResult);
        request.name = "watch";
        (void)cluster.send(request);
    }

    void playRandomMove(base::Rng& rng, int move) {
        const std::vector<std::string> names = cluster.names();
        const std::string node = names[rng.below(names.size())], other = cluster.others({node}).front();
        const std::uint64_t kind = rng.below(40);
        if (kind < 22) {
            (void)cluster.apply(control::StepClock{});
        } else if (kind < 28) {
            (void)cluster.apply(randomFault(rng, node, other));
        } else if (kind < 34) {
            (void)cluster.write(node, std::to_string(move));
        } else if (kind < 36) {
            send(kind == 34 ? std::vector<std::string>{node, "get", "x"}
                            : std::vector<std::string>{node, "get", "x", "--serializable"},
                 true);
        } else if (kind == 36) {
            send({node, "watch", "x"}, true);
        } else if (kind == 37) {
            if (m_locks < 2) lock(m_locks++ == 0 ? "Alice" : "Bob", node);
        } else if (const auto inFlight = cluster.cluster->held(); inFlight && !inFlight->empty()) {
            const observe::Message& message = (*inFlight)[rng.below(inFlight->size())];
            (void)cluster.apply(
                control::ResolveHeld{{cluster.nameOf(message.from), message.key.counter, message.key.incarnation},
                                     static_cast<control::HeldAction>(rng.below(3))});
        }
    }

    // Takes in the new events one by one, and returns the first caption that is false.
    QString followLive() {
        (void)cluster.await([] { return true; });
        for (; m_taken < cluster.events.size(); ++m_taken) {
            history.append({cluster.events[m_taken]});
            const QString caption =
                QString::fromStdString(m_finder.at(history, history.live(), history.endNs()).text.english());
            if (!checker.isTrue(caption, history.live())) return caption;
            if (captions.isEmpty() || captions.last() != caption) captions << caption;
        }
        return {};
    }
    bool stepUntilCaption(const QString& part) {
        const qsizetype first = captions.size();
        return cluster.stepUntil([&] {
            if (falseCaption.isEmpty()) falseCaption = followLive();
            return !captions.mid(first).filter(part).isEmpty();
        });
    }

    // Going back over the whole history must give the captions of a history that ends at the playhead.
    QString goBack() {
        std::map<TimeNs, observe::FrameCaption> withoutFuture;
        observe::History past;
        observe::CaptionFinder forward, backward;
        for (std::size_t position = 0; position < history.size(); ++position) {
            past.append({history.at(position)});
            withoutFuture[past.endNs()] = forward.at(past, past.live(), past.endNs());
        }
        const observe::FrameCaption* later = nullptr;
        for (auto frame = withoutFuture.rbegin(); frame != withoutFuture.rend(); later = &(frame++)->second) {
            const auto& [timeNs, expected] = *frame;
            if (later != nullptr && *later == expected) continue;  // seeking backward is slow
            const observe::ClusterState& state = history.show(timeNs);
            const observe::FrameCaption caption = backward.at(history, state, timeNs);
            const QString text = QString::fromStdString(caption.text.english());
            if (caption != expected) return text + " instead of " + QString::fromStdString(expected.text.english());
            if (caption.atNs > timeNs || !checker.isTrue(text, state)) return text;
        }
        return {};
    }

    QStringList captions;
    QString falseCaption;

private:
    observe::CaptionFinder m_finder;
    std::size_t m_taken = 0;
    int m_locks = 0;
    bool m_started = false;
    std::vector<std::jthread> m_threads;
};

#define STEP_UNTIL(part)                     \
    QVERIFY2(session.stepUntilCaption(part), \
             qPrintable("False: " + session.falseCaption + '\n' + session.captions.last(10).join('\n')))

class TestClusterCaptions : public QObject {
    Q_OBJECT

private slots:
    void everyCaptionIsTrueOfItsFrame_data() {
        QTest::addColumn<int>("seed");
        for (int seed = 1; seed <= (qEnvironmentVariableIsSet("RAFTARIUM_LONG") ? 100 : 2); ++seed)
            QTest::addRow("%d", seed) << seed;
    }
    void everyCaptionIsTrueOfItsFrame() {
        QFETCH(int, seed);
        base::Rng rng(seed);
        Session session;
        VERIFY_EMPTY(session.start(seed % 2 == 0 ? 3 : 5));
        for (int move = 0; move < 150; ++move) {
            session.playRandomMove(rng, move);
            QCOMPARE(session.followLive(), "");
        }
        // A node whose fsync has just failed may be exiting, and could not be healed.
        VERIFY_EMPTY(session.cluster.apply(control::PowerOff{}));
        for (const std::string& node : session.cluster.names())
            VERIFY_EMPTY(session.cluster.apply(control::HealDisk{node}));
        for (const control::Action& action : std::vector<control::Action>{
                 control::HealAll{}, control::StartAll{}, control::SetClockSpeed{4}, control::RunClock{}})
            VERIFY_EMPTY(session.cluster.apply(action));
        QVERIFY(session.cluster.await([&] { return session.cluster.isCalm(); }));
        QCOMPARE(session.followLive(), "");
        QCOMPARE(session.goBack(), "");
        QCOMPARE_GE(session.checker.kindsSeen(), 10U);
        VERIFY_EMPTY(session.cluster.firstFault());
    }

    void transfersLeasesAndMembersAreDescribed() {
        Session session;
        ClockedCluster& cluster = session.cluster;
        VERIFY_EMPTY(session.start(3));
        const std::string old = cluster.leader(), next = cluster.others({old}).front();
        session.applyInBackground(control::TransferLeadership{next});
        STEP_UNTIL(QString::fromStdString(next + " becomes leader"));
        QVERIFY(!session.captions.filter(QString::fromStdString(old + " is handing over leadership")).isEmpty());

        VERIFY_EMPTY(cluster.apply(control::RunClock{}));
        control::ClientRequest grant = *control::parseClientRequest({next, "grant", "2"}, true);
        grant.lease = 0x1a;
        QVERIFY(cluster.clients().send(grant, 10'000).ok());
        VERIFY_EMPTY(cluster.apply(control::PutWithLease{"1a", "k", "v"}));
        STEP_UNTIL("is revoked, so its key is deleted");

        VERIFY_EMPTY(cluster.apply(control::SetClockSpeed{4}));
        VERIFY_EMPTY(cluster.apply(control::RunClock{}));
        for (const control::Action& action :
             std::vector<control::Action>{control::Compact{}, control::AddNode{true}, control::RemoveNode{"n4"}})
            VERIFY_EMPTY(cluster.apply(action));
        STEP_UNTIL("n4 is removed from the cluster");
        QCOMPARE(session.falseCaption, "");
    }

    void aDuplicateIsDescribed() {
        Session session;
        ClockedCluster& cluster = session.cluster;
        VERIFY_EMPTY(session.start(3));
        std::optional<observe::Message> message;
        const auto findsMessage = [&] {
            if (const auto inFlight = cluster.cluster->held(); inFlight && !inFlight->empty())
                message = inFlight->front();
            return message.has_value();
        };
        QVERIFY(cluster.stepUntil(findsMessage, {.messages = true}));
        VERIFY_EMPTY(cluster.apply(
            control::ResolveHeld{{cluster.nameOf(message->from), message->key.counter, message->key.incarnation},
                                 control::HeldAction::duplicate}));
        QVERIFY(cluster.awaitAllEvents());
        STEP_UNTIL("was duplicated, so it is delivered twice");
        QCOMPARE(session.falseCaption, "");
    }

    void theCheckerRejectsFalseCaptions() {
        Session session;
        VERIFY_EMPTY(session.start(5));
        const std::string leader = session.cluster.leader();
        (void)session.cluster.write(leader, "1");
        STEP_UNTIL("commits x = 1");
        VERIFY_EMPTY(session.cluster.apply(control::Partition{{{"n1"}}}));
        QVERIFY(session.cluster.awaitAllEvents());
        const observe::ClusterState& state = session.cluster.state;
        const QString commit = QString("%1 commits x = 1 (entry %2), which a majority has stored").arg(leader.c_str());
        QVERIFY(session.checker.isTrue(commit.arg(state.commitIndex), state));
        for (const QString& caption :
             {commit.arg(state.commitIndex + 1), QString("All links are restored"), QString("n2 is killed"),
              QString("Network partitioned: n1, n2 | n3, n4, n5"), QString("Something happens"),
              QString("%1 becomes leader of term %2").arg(leader.c_str()).arg(state.term + 1)})
            QVERIFY2(!session.checker.isTrue(caption, state), qPrintable(caption));
    }
};

}  // namespace cluster_captions_test

using cluster_captions_test::TestClusterCaptions;
RAFTARIUM_TEST_CLASS(TestClusterCaptions)
#include "cluster_captions.moc"

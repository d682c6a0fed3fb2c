// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check every caption of seeded sessions on real nodes against its frame: live, while stepping, and going
// back. They also compare the prediction for each message with its receiver's report. RAFTARIUM_LONG plays 100 seeds.

#include "cluster/common/base/rng.h"
#include "cluster/control/action/timer_actions.h"
#include "cluster/observe/caption/caption_finder.h"
#include "cluster/observe/rules/election_chance.h"
#include "cluster/observe/rules/message_decision.h"
#include "tests/e2e/caption_checker.h"
#include "tests/e2e/clocked_cluster.h"
#include "tests/e2e/random_fault.h"
#include "tests/runner/test_class.h"

#include <QTest>

using namespace raftarium;

namespace cluster_captions_test {

using e2e::ClockedCluster;
using observe::TimeNs;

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

    void playRandomMove(base::Rng& rng, int move) {
        const std::vector<std::string> names = cluster.names();
        const std::string node = names[rng.below(names.size())], other = cluster.others({node}).front();
        const std::uint64_t kind = rng.below(40);
        if (kind < 22) {
            (void)cluster.apply(control::StepClock{});
        } else if (kind < 28) {
            (void)cluster.apply(e2e::randomFault(rng, node, other));
        } else if (kind < 34) {
            (void)cluster.write(node, std::to_string(move));
        } else if (kind < 36) {
            (void)cluster.send({node, control::requests::Get{.key = "x", .serializable = kind == 35}});
        } else if (kind == 36) {
            (void)cluster.send({node, control::requests::Watch{.keys = {"x"}, .name = "watch"}});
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

    // Returns the first message whose receiver decided differently from the prediction just before its arrival.
    QString checkPredictions() {
        std::map<observe::NodeId, TimeNs> lastArrivalNs;
        std::set<observe::MessageKey> seen;
        for (std::size_t position = 0; position < history.size(); ++position) {
            const observe::Event event = history.at(position);
            const auto* const received = std::get_if<observe::MessageReceived>(&event.kind);
            if (received == nullptr) continue;
            const observe::Message& message = received->message;
            const bool isInBatch = event.atNs - std::exchange(lastArrivalNs[event.node], event.atNs) < 2'000'000;
            const bool isHeartbeat =
                message.kind == observe::MessageKind::heartbeat || message.kind == observe::MessageKind::heartbeatAck;
            if (!seen.insert(message.key).second || (isHeartbeat && message.key.counter % 50 != 0)) continue;
            const std::optional<std::size_t> effect = firstEffectOf(message, position);
            if (!effect && isInBatch) continue;  // the events do not show which state it met
            const auto reported = reportedDecision(history, message, event.atNs);
            const auto predicted =
                predictDecision(history, history.stateBefore(effect.value_or(position)), message, event.atNs - 1);
            if (reported.verdict == observe::MessageVerdict::unknown ||
                predicted.verdict == observe::MessageVerdict::unknown) {
                unpredicted += reported.verdict != predicted.verdict ? 1 : 0;
                continue;
            }
            if (predicted != reported) return textOf(predicted) + " instead of " + textOf(reported);
            ++verdicts[reported.verdict];
        }
        return {};
    }

    // Returns a node that could win although it lacks an entry that some node knows to be committed.
    std::string winnerWithoutCommittedEntry() const {
        for (const auto& [id, node] : cluster.state.nodes) {
            const observe::LogEntry* const entry = node.log.find(node.log.commitIndex);
            if (entry == nullptr) continue;
            const auto winners = winnersWithout(cluster.state, entry->index, entry->term);
            if (winners.empty()) continue;
            std::string logs;
            for (const auto& [each, one] : cluster.state.nodes)
                logs += "; " + one.name + " has " + std::to_string(one.log.firstIndex) + " to " +
                        std::to_string(one.log.lastIndex) + " and commit index " + std::to_string(one.log.commitIndex) +
                        (one.process == observe::ProcessState::running ? "" : " (not running)");
            return cluster.state.nameOf(winners.front()) + " lacks entry " + std::to_string(entry->index) + logs;
        }
        return {};
    }

    // Starts the stopped cluster with its timers held, and lets only the supporters of its weakest possible winner
    // talk.
    std::string electWeakestWinner() {
        std::string problem = cluster.apply(control::HealAll{}) + cluster.apply(control::holdTimers(true));
        // Without PreVote, nobody responds to a candidate that is several terms behind, so it needs more timeouts.
        problem += cluster.apply(control::SetProtocol{true, std::nullopt});
        problem += cluster.apply(control::StartAll{});
        // A node can report before the supervisor has seen it serve, and until then TimeOut is rejected.
        const auto isUp = [](const auto& node) {
            return node.second.known && node.second.process == observe::ProcessState::running;
        };
        if (!cluster.awaitAllEvents() || !cluster.await([&] { return std::ranges::all_of(cluster.state.nodes, isUp); }))
            return problem + "not all nodes report";
        std::string candidate;
        std::vector<std::string> supporters;
        for (const auto& [id, node] : cluster.state.nodes) {
            const observe::ElectionChance chance = electionChanceOf(cluster.state, id);
            if (chance.result != observe::ElectionChance::Result::couldWin) continue;
            if (!candidate.empty() && chance.supporters.size() >= supporters.size()) continue;
            candidate = node.name;
            supporters.clear();
            for (const observe::NodeId supporter : chance.supporters)
                supporters.push_back(cluster.state.nameOf(supporter));
        }
        if (candidate.empty()) return problem + "no node could win";
        for (const std::string& other : cluster.others(supporters)) problem += cluster.apply(control::KillNode{other});
        const auto hasWon = [&] { return cluster.observed(candidate).role == observe::Role::leader; };
        const auto isOver = [&] {
            const auto inFlight = cluster.cluster->held();
            return hasWon() || (inFlight && inFlight->empty());
        };
        for (int timeouts = 0; timeouts < 2 && !hasWon(); ++timeouts) {
            problem += cluster.apply(control::TimeOut{candidate});
            // The request has left its sender only after a step, which waits for the disks.
            problem += cluster.apply(control::StepClock{true});
            if (!cluster.stepUntil(isOver, {.messages = true})) return problem + "the election does not end";
        }
        if (!hasWon()) problem += candidate + " does not win";
        return problem + cluster.apply(control::holdTimers(false));
    }

    QStringList captions;
    QString falseCaption;
    std::map<observe::MessageVerdict, int> verdicts;  // that were predicted
    int unpredicted = 0;

private:
    // A node reports the effects of a turn's inputs in order, after all arrivals. A tally does not name its cause.
    std::optional<std::size_t> firstEffectOf(const observe::Message& message, std::size_t arrival) const {
        std::size_t previous = arrival;
        const std::size_t end = history.positionAt(history.at(arrival).atNs + observe::kMaxRuleLagNs);
        for (std::size_t position = arrival; position < end; ++position) {
            const observe::Event& event = history.at(position);
            if (event.node != message.to) continue;
            if (event.cause == observe::Cause::ofMessage(message.key))
                return std::holds_alternative<observe::VoteTally>(history.at(previous).kind) ? previous : position;
            previous = position;
        }
        return std::nullopt;
    }
    static QString textOf(const observe::MessageDecision& decision) {
        std::string text = "verdict " + std::to_string(static_cast<int>(decision.verdict));
        for (const observe::MessageCheck& check : decision.checks)
            text += "; " + check.question.english() + " " + check.detail.english();
        return QString::fromStdString(text);
    }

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
            VERIFY_EMPTY(session.winnerWithoutCommittedEntry());
        }
        // A node whose fsync has just failed may be exiting, and could not be healed.
        VERIFY_EMPTY(session.cluster.apply(control::PowerOff{}));
        for (const std::string& node : session.cluster.names())
            VERIFY_EMPTY(session.cluster.apply(control::HealDisk{node}));
        VERIFY_EMPTY(session.electWeakestWinner());
        for (const control::Action& action : std::vector<control::Action>{
                 control::HealAll{}, control::StartAll{}, control::SetClockSpeed{4}, control::RunClock{}})
            VERIFY_EMPTY(session.cluster.apply(action));
        QVERIFY(session.cluster.await([&] { return session.cluster.isCalm(); }));
        QCOMPARE(session.followLive(), "");
        QCOMPARE(session.goBack(), "");
        QCOMPARE_GE(session.checker.kindsSeen(), 10U);
        VERIFY_EMPTY(session.checkPredictions().toStdString());
        const int accepted = session.verdicts[observe::MessageVerdict::accepted];
        qInfo("predicted %d accepted, %d rejected and %d ignored messages, and not %d others", accepted,
              session.verdicts[observe::MessageVerdict::rejected], session.verdicts[observe::MessageVerdict::ignored],
              session.unpredicted);
        QCOMPARE_GT(accepted, 4 * session.unpredicted);
        VERIFY_EMPTY(session.cluster.firstFault());
    }

    void transfersLeasesAndMembersAreDescribed() {
        Session session;
        ClockedCluster& cluster = session.cluster;
        VERIFY_EMPTY(session.start(3));
        const std::string old = cluster.leader(), next = cluster.others({old}).front();
        session.applyInBackground(control::TransferLeadership{next});
        STEP_UNTIL(QString::fromStdString(next + " becomes leader"));
        QVERIFY(!session.captions.filter(QString::fromStdString(old + " sent it TimeoutNow to hand over leadership"))
                     .isEmpty());

        VERIFY_EMPTY(cluster.apply(control::RunClock{}));
        const control::ClientRequest grant{next, control::requests::Grant{2, 0x1a}};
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
              QString("n2 rejects n1's append, because n2 lacks the previous entry 900: its log ends at entry 899"),
              QString("Split vote in term 2: n2 has 2, n3 has 2, and nobody can reach 3 votes"),
              QString("%1 becomes leader of term %2").arg(leader.c_str()).arg(state.term + 1)})
            QVERIFY2(!session.checker.isTrue(caption, state), qPrintable(caption));
    }
};

}  // namespace cluster_captions_test

using cluster_captions_test::TestClusterCaptions;
RAFTARIUM_TEST_CLASS(TestClusterCaptions)
#include "cluster_captions.moc"

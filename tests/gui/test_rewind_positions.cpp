// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests move the real window's playhead through actions of one pause, and check that the cluster continues from
// exactly the frame that was shown.

#include "cluster/common/base/rng.h"
#include "cluster/control/client/admin_client.h"
#include "cluster/observe/open_call.h"
#include "gui/views/ring/shown_flight.h"
#include "tests/gui/free_play.h"
#include "tests/runner/test_class.h"

#include <QSignalSpy>
#include <QTest>

#include <future>
#include <mutex>

namespace rewind_positions_test {

using namespace raftarium;
using namespace raftarium::test;
using observe::ClientPhase;
using observe::ProcessState;
using observe::TimeNs;

control::Cluster& clusterOf(const MouseUser& user) { return *user.session().actions()->cluster(); }
TimeNs positionOf(const MouseUser& user) { return user.session().player()->atNs(); }

bool isUp(const observe::ClusterState& state, observe::NodeId id) {
    return state.node(id) != nullptr && state.node(id)->process == ProcessState::running;
}

TimeNs lastRequestNs(const MouseUser& user) {
    TimeNs sentNs = 0;
    for (const observe::ClientStatus& client : user.session().history().live().clients)
        sentNs = std::max(sentNs, client.sentNs);
    return sentNs;
}

// Waits until the window shows every effect of the actions so far.
bool awaitEffects(const MouseUser& user) {
    gui::Session& session = user.session();
    const auto isDone = [&session] {
        const observe::ClusterState& state = session.view();
        const auto isInTransit = [&state](const observe::ClientStatus& client) {
            return client.phase == ClientPhase::waiting &&
                   (client.findings.requestId == 0 || !isUp(state, client.node));
        };
        return !session.actions()->busy() && !session.rewind()->busy() && session.player()->following() &&
               session.player()->atNs() >= session.clusterNow() && std::ranges::none_of(state.clients, isInTransit);
    };
    return QTest::qWaitFor(isDone, gui::kWithinMs);
}

bool awaitRequest(const MouseUser& user, TimeNs afterNs) {
    return QTest::qWaitFor([&] { return lastRequestNs(user) > afterNs; }, gui::kWithinMs) && awaitEffects(user);
}

bool startPaused(MouseUser& user) {
    return explore(user) && user.click("pauseButton") &&
           QTest::qWaitFor([&] { return clusterOf(user).clock()->isPaused(); }, gui::kWithinMs) && awaitEffects(user);
}

bool continueFromPlayhead(const MouseUser& user) {
    const auto continued = std::make_shared<bool>(false);
    user.session().rewind()->continueFromHere([continued] { *continued = true; });
    return QTest::qWaitFor([&] { return *continued; }, gui::kWithinMs) && awaitEffects(user);
}

// --- The frame and the cluster, in the same words ------------------------------------------------------------------

QString nodeText(observe::NodeId id, observe::Role role, std::uint64_t term, std::uint64_t lastIndex,
                 std::uint64_t commitIndex, std::int64_t revision) {
    return QString("node %1: role %2, term %3, last %4, commit %5, revision %6")
        .arg(id)
        .arg(static_cast<int>(role))
        .arg(term)
        .arg(lastIndex)
        .arg(commitIndex)
        .arg(revision);
}

QString cutText(const observe::LinkFaults& link) { return QString("cut %1 to %2").arg(link.from).arg(link.to); }

QString messageText(const observe::Message& message) {
    return QString("message %1 from %2").arg(message.key.counter).arg(message.from);
}

QString sortedText(QStringList lines) {
    lines.sort();
    return lines.join('\n');
}

QString linesOnlyIn(const QString& text, const QString& other) {
    QStringList lines = text.split('\n');
    for (const QString& line : other.split('\n')) lines.removeOne(line);
    return lines.join(", ");
}

QString frameText(const MouseUser& user) {
    const observe::ClusterState& state = user.session().view();
    QStringList lines;
    for (const auto& [id, node] : state.nodes) {
        if (!isUp(state, id)) continue;
        lines << nodeText(id, node.role, node.term, node.log.lastIndex, node.log.commitIndex, node.revision);
        for (const auto& [peer, link] : node.faults)
            if (link.cut) lines << cutText(link);
    }
    const TimeNs atNs = positionOf(user);
    for (const observe::Flight& flight : user.session().history().flights(atNs, atNs))
        if (flight.endNs > atNs && isUp(state, flight.message.to)) lines << messageText(flight.message);
    return sortedText(lines);
}

// A client that gets its response after the rewind takes an instant, and a node's timer may be due just then.
QStringList sentWhileClientsAnswered(const MouseUser& user, TimeNs afterNs) {
    const observe::ClusterState& state = user.session().view();
    const TimeNs nowNs = positionOf(user);
    QStringList lines;
    if (std::ranges::none_of(state.clients, [afterNs](const auto& client) { return client.changedNs > afterNs; }))
        return lines;
    for (const observe::Flight& flight : user.session().history().flights(nowNs, nowNs))
        if (flight.sentNs > afterNs && flight.endNs > nowNs) lines << messageText(flight.message);
    return lines;
}

// Every telemetry stream starts with the node's full state.
observe::FullState stateReportedBy(const control::NodeSpec& node) {
    std::promise<observe::FullState> promise;
    std::future<observe::FullState> future = promise.get_future();
    std::once_flag once;
    client::TelemetryStream::Callbacks callbacks;
    callbacks.onEvents = [&](std::uint64_t, const std::vector<observe::Event>& events) {
        if (const auto* const full = std::get_if<observe::Shared<observe::FullState>>(&events.front().kind))
            std::call_once(once, [&] { promise.set_value(**full); });
    };
    const auto stream = client::TelemetryStream::open("unix:" + node.adminSocket, node.id, std::move(callbacks));
    const bool hasReported = future.wait_for(std::chrono::milliseconds(gui::kWithinMs)) == std::future_status::ready;
    return hasReported ? future.get() : observe::FullState();
}

QString clusterText(control::Cluster& cluster) {
    QStringList lines;
    const control::ClusterStatus status = cluster.status();
    for (const control::NodeStatus& node : status.nodes) {
        if (node.process != ProcessState::running) continue;
        const observe::FullState full = stateReportedBy(node.spec);
        lines << nodeText(node.spec.id, full.role, full.term, full.lastIndex, full.commitIndex, full.revision);
        for (const observe::LinkFaults& link : status.faults)
            if (link.cut && link.from == node.spec.id) lines << cutText(link);
    }
    if (const auto inFlight = cluster.held())
        for (const observe::Message& message : *inFlight) lines << messageText(message);
    return sortedText(lines);
}

// --- Generated sessions --------------------------------------------------------------------------------------------

enum class Move : std::uint8_t { write, kill, isolate, timeOut, drag, drop, step };

bool play(MouseUser& user, Move move, base::Rng& rng) {
    gui::Session& session = user.session();
    QStringList up = session.roster()->names();
    up.removeIf([&](const QString& name) { return !isUp(session.view(), session.roster()->idOf(name)); });
    const QString node = up.at(static_cast<qsizetype>(rng.below(static_cast<std::uint64_t>(up.size()))));
    const TimeNs requestNs = lastRequestNs(user);
    switch (move) {
        case Move::write:
            session.clients()->send(gui::StageClients::Write, rng.below(2) == 0 ? node : session.clients()->leader());
            return awaitRequest(user, requestNs);
        case Move::drag:
            session.clients()->move("Alice", node);
            return awaitRequest(user, requestNs);
        case Move::kill:
            session.actions()->node(gui::Actions::Kill, rng.below(2) == 0 ? node : session.clients()->leader());
            break;
        case Move::isolate:
            session.actions()->isolate(node);
            break;
        case Move::timeOut:
            session.actions()->node(gui::Actions::TimeOut, node);
            break;
        case Move::drop:
            if (const auto inFlight = clusterOf(user).held(); inFlight && !inFlight->empty()) {
                const observe::Message& message = (*inFlight)[rng.below(inFlight->size())];
                const std::string sender = session.roster()->nameOf(message.from).toStdString();
                session.actions()->act(control::ResolveHeld{{sender, message.key.counter, message.key.incarnation},
                                                            control::HeldAction::drop});
            }
            break;
        case Move::step:
            if (!clusterOf(user).apply(control::StepClock{})) return false;
            break;
    }
    return awaitEffects(user);
}

// A drag can end on any stamp, so this chooses that of an event.
void dragBack(const MouseUser& user, TimeNs limitNs, base::Rng& rng) {
    constexpr std::size_t kMaxEvents = 40;
    const observe::History& history = user.session().history();
    const std::size_t count = std::clamp<std::size_t>(history.size() - history.positionAt(limitNs), 1, kMaxEvents);
    user.session().player()->seek(history.at(history.size() - 1 - rng.below(count)).atNs);
}

class TestRewindPositions : public QObject {
    Q_OBJECT

private slots:
    void theClusterContinuesFromTheFrame_data() {
        QTest::addColumn<int>("seed");
        for (int seed = 1; seed <= (qEnvironmentVariableIsSet("RAFTARIUM_LONG") ? 30 : 1); ++seed)
            QTest::addRow("%d", seed) << seed;
    }

    void theClusterContinuesFromTheFrame() {
        QFETCH(int, seed);
        base::Rng rng(static_cast<std::uint64_t>(seed));
        MouseUser user;
        QVERIFY(startPaused(user));
        const TimeNs pausedNs = user.session().player()->positions().last(positionOf(user));
        std::vector moves{Move::write, Move::kill, Move::isolate, Move::timeOut, Move::drag, Move::drop, Move::step};
        QVERIFY(play(user, Move::write, rng));
        while (!moves.empty()) {
            const auto move = moves.begin() + static_cast<std::ptrdiff_t>(rng.below(moves.size()));
            QVERIFY(play(user, *move, rng));
            moves.erase(move);
        }

        std::vector<TimeNs> stops;
        while (positionOf(user) > pausedNs) {
            QVERIFY(user.click("backButton"));
            QVERIFY(stops.empty() || positionOf(user) < stops.back());
            stops.push_back(positionOf(user));
        }
        QCOMPARE(stops.back(), pausedNs);
        for (auto stop = std::next(stops.rbegin()); stop != stops.rend(); ++stop) {
            QVERIFY(user.click("stepButton"));
            QCOMPARE(positionOf(user), *stop);
        }

        // Each rewind removes what followed, so the positions are tried from the last to the first.
        const int rewinds = qEnvironmentVariableIsSet("RAFTARIUM_LONG") ? 15 : 3;
        for (int rewind = 0; rewind < rewinds && positionOf(user) > pausedNs + base::kMicrosecond; ++rewind) {
            if (rewind % 3 == 2)
                dragBack(user, pausedNs, rng);
            else
                QVERIFY(user.click("backButton"));
            if (rewind % 3 == 1 && positionOf(user) > pausedNs)
                QVERIFY(user.click("backButton") && user.click("stepButton"));
            const TimeNs shownNs = positionOf(user);
            const QString frame = frameText(user);
            QVERIFY(continueFromPlayhead(user));
            const QString shown = sortedText(frame.split('\n') + sentWhileClientsAnswered(user, shownNs));
            const QString continued = clusterText(clusterOf(user));
            QVERIFY2(continued == shown, qPrintable("only shown: " + linesOnlyIn(shown, continued) +
                                                    "; only in the cluster: " + linesOnlyIn(continued, shown)));
        }
    }

    void backUndoesOneStep() {
        MouseUser user;
        QVERIFY(startPaused(user));
        gui::Session& session = user.session();
        session.clients()->send(gui::StageClients::Write, session.clients()->follower());
        QVERIFY(awaitRequest(user, 0));
        QStringList frames;
        for (int step = 0; step < 3; ++step) {
            const QString caption = user.caption();
            frames << caption + frameText(user);
            QVERIFY(user.click("stepButton"));
            AWAIT(!session.time()->isStepping());
            QVERIFY(awaitEffects(user));
            QCOMPARE_NE(user.caption(), caption);
        }
        while (!frames.isEmpty()) {
            QVERIFY(user.click("backButton"));
            QCOMPARE(user.caption() + frameText(user), frames.takeLast());
        }
        for (int step = 0; step < 3; ++step) QVERIFY(!session.player()->following() && user.click("stepButton"));
        QVERIFY(session.player()->following());
    }

    void clearingAndRefusalsLeaveTheRecordTrue() {
        MouseUser user;
        QVERIFY(startPaused(user));
        gui::Session& session = user.session();
        QVERIFY(user.click("barWrite") && awaitRequest(user, 0));
        session.clients()->clear();
        AWAIT(session.view().clients.empty());
        gui::ViewInput input;
        input.state = &session.view();
        input.history = &session.history();
        input.now = positionOf(user);
        const std::vector<gui::ShownClient> cleared = gui::ClearedClients().at(input);
        QVERIFY(cleared.size() == 1 && cleared.front().request == "write x = 1");

        for (const char* node : {"n5", "n4", "n3"}) {
            session.actions()->node(gui::Actions::Kill, node);
            QVERIFY(awaitEffects(user));
            AWAIT_CAPTION(QString(node) + " is killed");
        }
        QVERIFY(user.click("backButton"));
        const QSignalSpy notices(session.actions(), &gui::Actions::toast);
        session.actions()->node(gui::Actions::Remove, "n3");
        QVERIFY(notices.size() == 1 && notices.last().first().toString().contains("only 2 of the remaining 4 voters"));
        QVERIFY(!session.rewind()->busy() && session.rewind()->past().branches.empty());
        QVERIFY(continueFromPlayhead(user));
        QCOMPARE(session.clients()->value(), "2");
    }

    void clientsNoticeADeathThatTheRewindEndsIn() {
        MouseUser user;
        QVERIFY(startPaused(user));
        gui::Session& session = user.session();
        const QString leader = workingLeader(user);
        const auto countClients = [&session](ClientPhase phase) {
            return std::ranges::count(session.view().clients, phase, &observe::ClientStatus::phase);
        };
        QVERIFY(user.click("barWrite") && awaitRequest(user, 0));
        const auto countMessages = [&user] {
            const auto inFlight = clusterOf(user).held();
            return inFlight ? inFlight->size() : 0;
        };
        const std::size_t messages = countMessages();
        session.clients()->send(gui::StageClients::Read, leader);
        AWAIT(countMessages() > messages);  // the leader confirms that it still leads
        QVERIFY(user.click("barKillLeader"));
        AWAIT(countClients(ClientPhase::disconnected) == 2);
        QVERIFY(awaitEffects(user));
        while (countClients(ClientPhase::waiting) < 2) QVERIFY(user.click("backButton"));
        AWAIT_CAPTION(leader + " is killed");
        QVERIFY(continueFromPlayhead(user));
        QCOMPARE(countClients(ClientPhase::disconnected), 2);
    }

    void eachActionOfAPauseCanBeUndone() {
        MouseUser user;
        QVERIFY(startPaused(user));
        gui::Session& session = user.session();
        const QString leader = workingLeader(user);
        const observe::NodeId leaderId = session.roster()->idOf(leader);
        const auto awaitBranches = [&](std::size_t count) {
            return QTest::qWaitFor([&] { return session.rewind()->past().branches.size() == count; }, gui::kWithinMs) &&
                   awaitEffects(user);
        };
        QVERIFY(user.click("barWrite") && awaitRequest(user, 0));
        QVERIFY(user.click("barKillLeader") && awaitEffects(user));
        AWAIT_CAPTION("Alice does not know whether x = 1 was written");
        QVERIFY(user.click("backButton"));
        AWAIT_CAPTION(leader + " is killed");
        QVERIFY(user.click("backButton"));
        AWAIT_CAPTION(leader + " appends x = 1");
        QVERIFY(isUp(session.view(), leaderId));

        user.window()->grabWindow();
        const gui::StageFrame& frame = user.stage().scene().frame();
        const auto isAwayFromSender = [&frame](const observe::Flight& flight) {
            const auto shown = gui::shownFlight(frame, flight);
            return shown && flight.message.entryCount > 0 && flight.endNs > frame.now && shown->instant.share > 0.3;
        };
        QVERIFY(std::ranges::count_if(frame.flights, isAwayFromSender) >= 4);

        // The leader of this frame can be killed, and it can be isolated instead.
        QVERIFY(user.click("barKillLeader") && awaitBranches(1));
        AWAIT(session.view().clients.front().isUnanswered() && !isUp(session.view(), leaderId));
        QVERIFY(user.click("backButton") && user.click("backButton"));
        session.actions()->isolate(leader);
        QVERIFY(awaitBranches(2));
        AWAIT(isUp(session.view(), leaderId) && !observe::canCommit(session.view(), leaderId));

        const TimeNs writtenNs = lastRequestNs(user);
        session.clients()->move("Alice", session.clients()->follower());
        QVERIFY(awaitRequest(user, writtenNs));
        session.actions()->act(control::Compact{1});
        const auto isCompaction = [](const auto& call) {
            return call.second.operation->kind == observe::OperationKind::compact;
        };
        const auto showsOtherProgram = [&session] {
            return !session.time()->waitingText().isEmpty() ||
                   std::ranges::any_of(session.view().calls,
                                       [](const auto& call) { return observe::isFromOtherProgram(call.second); });
        };
        AWAIT(std::ranges::any_of(session.view().calls, isCompaction) && session.view().clients.size() == 2);
        QVERIFY(!showsOtherProgram());

        // Neither request makes the rewind ask for a confirmation.
        while (session.view().clients.front().sentNs != writtenNs) QVERIFY(user.click("backButton"));
        QVERIFY(!observe::canCommit(session.view(), leaderId));
        QVERIFY(continueFromPlayhead(user));
        QVERIFY(session.view().clients.front().phase == ClientPhase::waiting);

        // A canceled rewind restarts the nodes, so Alice must not send her write again.
        QVERIFY(user.click("backButton"));
        session.rewind()->continueFromHere([] {});
        session.rewind()->work()->cancel();
        AWAIT(!session.rewind()->busy() && session.view().clients.front().isUnanswered());
        QVERIFY(awaitEffects(user) && !showsOtherProgram());
    }

    void theWindowFollowsARewindToOtherMembers() {
        MouseUser user;
        QVERIFY(explore(user));
        gui::Session& session = user.session();
        const QStringList members = session.roster()->names();
        const TimeNs beforeNs = positionOf(user);
        session.time()->setSpeed(4);
        session.actions()->addNode(true);
        AWAIT(!session.actions()->busy() && session.roster()->names().size() == members.size() + 1);
        session.roster()->select(session.roster()->names().last());

        const base::Status rewound = clusterOf(user).rewind({beforeNs, 0, false});
        QVERIFY2(rewound.ok(), rewound ? "" : rewound.error().text.c_str());
        AWAIT(session.roster()->laneNames() == members && std::ssize(session.roster()->endpoints()) == members.size());
        QVERIFY(session.roster()->marked().isEmpty() && awaitEffects(user));
        QCOMPARE(frameText(user), clusterText(clusterOf(user)));
    }
};

}  // namespace rewind_positions_test

using rewind_positions_test::TestRewindPositions;
RAFTARIUM_TEST_CLASS(TestRewindPositions)
#include "test_rewind_positions.moc"

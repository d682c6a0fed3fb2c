// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests pause a real cluster in the real window, and change what happens next with the mouse alone.
#include "cluster/control/client/etcd_client.h"
#include "cluster/observe/auto_speed.h"
#include "gui/teaching/guide/glossary.h"
#include "gui/views/ring/shown_flight.h"
#include "tests/gui/free_play.h"
#include "tests/runner/test_class.h"

#include <future>

namespace paused_cluster_test {

using namespace raftarium;
using namespace raftarium::test;
using observe::MessageKind;

const clock::ClusterClock& clockOf(const MouseUser& user) { return *user.session().time()->clock(); }

const observe::NodeState& nodeOf(const MouseUser& user, const QString& name) {
    return *user.session().view().node(user.session().roster()->idOf(name));
}

QStringList followersOf(const MouseUser& user, const QString& leader) {
    QStringList names = user.session().roster()->names();
    names.removeAll(leader);
    return names;
}

std::unique_ptr<client::EtcdClient> otherProgramAt(const MouseUser& user, const QString& name,
                                                   const std::stop_token& stop = {}) {
    client::ClientOptions options;
    options.stop = stop;
    options.requestTimeoutMs = gui::kWithinMs;
    for (const control::NodeStatus& node : user.session().actions()->cluster()->status().nodes)
        if (node.spec.name == name.toStdString()) options.endpoints = {node.spec.clientUrl()};
    return client::EtcdClient::create(options);
}

// Returns where the stage shows each message of this kind that is in flight, by the name of its receiver.
// Appends without entries are left out.
QMultiMap<QString, QPoint> inFlight(const MouseUser& user, MessageKind kind) {
    QMultiMap<QString, QPoint> places;
    user.window()->grabWindow();
    const gui::StageFrame& frame = user.stage().scene().frame();
    for (const observe::Flight& flight : frame.flights) {
        const auto shown = gui::shownFlight(frame, flight);
        if (kind == MessageKind::append && flight.message.entryCount == 0) continue;
        if (shown && flight.message.kind == kind && flight.end == observe::FlightEnd::flying && flight.endNs != 0)
            places.insert(user.session().roster()->nameOf(flight.message.to),
                          user.stage().mapToScene(shown->at).toPoint());
    }
    return places;
}

bool pause(MouseUser& user) {
    return user.click("pauseButton") && QTest::qWaitFor([&] { return clockOf(user).isPaused(); }, gui::kWithinMs);
}

// Steps until the messages of the cluster's start have arrived.
bool exploreAndPause(MouseUser& user) {
    if (!explore(user) || !pause(user)) return false;
    const auto isShown = [&user] {
        return !user.session().time()->isStepping() && user.session().player()->atNs() >= clockOf(user).latest();
    };
    while (QTest::qWaitFor(isShown, gui::kWithinMs)) {
        if (isSettled(user) && inFlight(user, MessageKind::append).isEmpty()) return true;
        const double before = clockOf(user).seconds();
        if (!user.click("stepButton")) return false;
        if (!QTest::qWaitFor([&] { return clockOf(user).seconds() > before; }, gui::kWithinMs)) return false;
    }
    return false;
}

bool runFast(MouseUser& user) { return user.slide("speedSlider", 1) && user.click("pauseButton"); }

class TestPausedCluster : public QObject {
    Q_OBJECT

private slots:
    void aMessageAcrossAHealedCutIsDrawnAsLost() {
        MouseUser user;
        QVERIFY(exploreAndPause(user));
        QVERIFY(user.choose(workingLeader(user), "Isolate"));
        AWAIT(user.stage().divided());
        QVERIFY(user.click("barWrite"));
        const auto waitingAppends = [&user] {
            return std::ranges::count_if(user.stage().scene().frame().stacks,
                                         [](const auto& stack) { return stack.shown().entryCount > 0; });
        };
        AWAIT(waitingAppends() == 4);
        QVERIFY(user.click("barHeal"));
        AWAIT(waitingAppends() == 0 && user.stage().kinds().contains("lost"));
    }

    void theNodeThatTimesOutDecidesTheFateOfAnEntry_data() {
        QTest::addColumn<int>("candidate");
        QTest::addColumn<QString>("fate");
        QTest::newRow("the follower with the entry") << 0 << "committed";
        QTest::newRow("another follower") << 1 << "overwritten";
    }
    void theNodeThatTimesOutDecidesTheFateOfAnEntry() {
        QFETCH(int, candidate);
        QFETCH(QString, fate);
        MouseUser user;
        QVERIFY(exploreAndPause(user));
        const QString leader = workingLeader(user);
        const QStringList followers = followersOf(user, leader);
        const std::uint64_t index = nodeOf(user, leader).log.lastIndex + 1;
        const std::int64_t revision = user.session().view().revision;
        QVERIFY(user.click("barWrite"));
        AWAIT(inFlight(user, MessageKind::append).size() == 4);
        if (candidate == 0) VERIFY_LAYOUT("paused-write");

        for (const QString& follower : followers) {
            user.clickAt(inFlight(user, MessageKind::append).value(follower));
            QVERIFY(user.click(follower == followers[0] ? "Deliver" : "Drop"));
            AWAIT(!inFlight(user, MessageKind::append).contains(follower));
        }
        AWAIT(nodeOf(user, followers[0]).log.durableIndex == index);
        for (const QString& follower : followers.mid(1)) QCOMPARE(nodeOf(user, follower).log.lastIndex, index - 1);
        QVERIFY(user.choose(leader, "Kill (SIGKILL)"));
        AWAIT_CARD("Alice", "outcome unknown");

        QVERIFY(user.choose(followers[candidate], "Time out now"));
        AWAIT(inFlight(user, MessageKind::preVoteRequest).size() >= 3);
        QVERIFY(clockOf(user).isPaused());
        QVERIFY(runFast(user));
        AWAIT(workingLeader(user) == followers[candidate]);
        AWAIT(nodeOf(user, followers[0]).log.appliedIndex >= index);
        QVERIFY(user.choose(leader, "Start"));
        AWAIT_CARD("Alice", fate);
        QCOMPARE(user.session().view().revision, revision + (fate == "committed" ? 1 : 0));
    }

    void aMessagesCardPredictsARejectionAndThenReportsIt() {
        MouseUser user;
        QVERIFY(exploreAndPause(user));
        const QString leader = workingLeader(user), follower = followersOf(user, leader).front();
        const std::uint64_t last = nodeOf(user, leader).log.lastIndex;
        const auto verdict = [&user] { return user.selectionCard().verdict; };
        for (const bool isSecond : {false, true}) {
            QVERIFY(user.click("barWrite"));
            AWAIT(inFlight(user, MessageKind::append).size() == (isSecond ? 7 : 4));
            user.clickAt(inFlight(user, MessageKind::append).value(follower));
            AWAIT(verdict() == (isSecond ? "If it arrived now: rejected" : "If it arrived now: accepted"));
            if (isSecond) break;
            QVERIFY(user.click("Drop"));
            AWAIT(!inFlight(user, MessageKind::append).contains(follower) && verdict().isEmpty());
        }
        const QString reason = QString("its log ends at %1").arg(last);
        AWAIT(user.stageShows(reason));
        const auto isCheck = [](const gui::CardLine& line) { return line.mark != gui::CardLine::Mark::none; };
        QCOMPARE(std::ranges::count_if(user.selectionCard().lines, isCheck), 2);
        VERIFY_LAYOUT("message-card");

        QVERIFY(user.click("Deliver"));
        AWAIT(verdict() == follower + " rejected it");
        AWAIT(user.stageShows(reason) && user.control("Deliver") == nullptr);
        AWAIT_CAPTION(QString("%1 rejects %2's append, because %1 lacks the previous entry %3")
                          .arg(follower, leader)
                          .arg(last + 1));
        VERIFY_LAYOUT("rejected-append");
    }

    void stepsLetALocksHolderRenewItsLease() {
        MouseUser user;
        QVERIFY(exploreAndPause(user) && user.click("barLock"));
        AWAIT(!inFlight(user, MessageKind::proposal).isEmpty());
        const double end = clockOf(user).seconds() + 25;
        for (double before = 0; (before = clockOf(user).seconds()) < end;) {
            QVERIFY(user.click("stepButton"));
            AWAIT(clockOf(user).seconds() > before && user.session().player()->atNs() >= clockOf(user).latest());
        }
        AWAIT_CARD("Alice", "holds the lock");
        AWAIT_CARD("Bob", "waiting | for Alice");
    }

    void aReadSaysWhatItWaitsFor() {
        MouseUser user;
        QVERIFY(exploreAndPause(user) && user.click("barRead"));
        AWAIT_CARD("Alice", "waiting | read index");
        AWAIT_CAPTION("waits until a majority confirms the leader");
    }

    void aCaptionLinksToTheReasonsForADesign() {
        QCOMPARE(gui::Glossary().styled("<b>x & a lease, a lease", true),
                 R"(&lt;b&gt;x &amp; a <a href="lease">lease</a>, a lease)");
        MouseUser user;
        QVERIFY(exploreAndPause(user));
        QVERIFY(user.click("barRead"));
        QQuickItem* const caption = user.control("caption");
        AWAIT(caption->property("text").toString().contains(R"(<a href="linearizable">)"));
        QMetaObject::invokeMethod(caption, "linkActivated", Q_ARG(QString, "linearizable"));
        AWAIT(user.control("termName") != nullptr);
        QCOMPARE(user.control("termName")->property("text").toString(), "linearizable");
    }

    void aVoteRequestHasAVerdictRightAfterTimeOutNow() {
        MouseUser user;
        QVERIFY(exploreAndPause(user));
        const QStringList followers = followersOf(user, workingLeader(user));
        user.session().actions()->act(control::SetProtocol{false, std::nullopt});
        AWAIT(!nodeOf(user, followers[0]).pace.preVote);
        QVERIFY(user.click("barKillLeader"));
        AWAIT(workingLeader(user).isEmpty());
        QVERIFY(user.choose(followers[0], "Time out now"));
        AWAIT(inFlight(user, MessageKind::voteRequest).size() >= 3);
        for (const QString& voter : followers.mid(1)) {
            user.clickAt(inFlight(user, MessageKind::voteRequest).value(voter));
            AWAIT(user.selectionCard().title.endsWith(voter));
            QCOMPARE(user.selectionCard().verdict, "If it arrived now: accepted");
        }
    }

    void theBoardSaysWhoCouldWin() {
        MouseUser user;
        QVERIFY(exploreAndPause(user));
        const QStringList followers = followersOf(user, workingLeader(user));
        QVERIFY(user.click("whoCouldWin"));
        AWAIT(user.stageShows("could win: 5 votes"));
        QVERIFY(user.click("barWrite"));
        AWAIT(inFlight(user, MessageKind::append).size() == 4);
        AWAIT(user.stageShows("could win: 4 votes"));
        const QString leaderName = workingLeader(user);
        const observe::NodeState& leader = nodeOf(user, leaderName);
        const observe::EntryRef entry{.index = leader.log.lastIndex, .term = leader.term};
        const auto canBeLost = [&] {
            return user.stageShows("Can still be lost: " + followers.join(", ") + " could win without it");
        };
        user.session().selection()->select(entry);
        AWAIT(canBeLost());
        VERIFY_LAYOUT("entry-card");
        for (const QString& follower : followers.first(2)) {
            user.session().selection()->clear();
            user.clickAt(inFlight(user, MessageKind::append).value(follower));
            QVERIFY(user.click("Deliver"));
            AWAIT(nodeOf(user, follower).log.lastIndex == entry.index);
        }
        AWAIT(user.stageShows("cannot: its log is too short"));
        VERIFY_LAYOUT("who-could-win");
        user.session().selection()->select(entry);
        AWAIT(user.selectionCard().title.startsWith("Entry"));
        QVERIFY(!user.selectionCard().description().contains("lost"));
    }

    void aWriteOnAMajoritySurvivesWithoutItsAcknowledgments() {
        MouseUser user;
        QVERIFY(exploreAndPause(user));
        const QString leader = workingLeader(user);
        const std::uint64_t index = nodeOf(user, leader).log.lastIndex + 1;
        QVERIFY(user.click("barWrite"));
        AWAIT(inFlight(user, MessageKind::append).size() == 4);
        QVERIFY(user.click("stepButton"));
        AWAIT(inFlight(user, MessageKind::append).isEmpty() && inFlight(user, MessageKind::appendAck).size() >= 4);
        for (const QString& follower : followersOf(user, leader))
            AWAIT(nodeOf(user, follower).log.durableIndex == index);
        QCOMPARE(nodeOf(user, leader).log.commitIndex, index - 1);

        QVERIFY(user.choose(leader, "Kill (SIGKILL)"));
        AWAIT_CARD("Alice", "write x = 1 | outcome unknown");
        QVERIFY(runFast(user));
        AWAIT(!workingLeader(user).isEmpty());
        QVERIFY(user.choose(workingLeader(user), "Read here (linearizable)"));
        AWAIT_CARD("Bob", "read x | x = 1");
    }

    void aMessageDoesNotShowInThePastThatItWillBeDeliveredEarly() {
        MouseUser user;
        QVERIFY(exploreAndPause(user));
        gui::Session& session = user.session();
        QVERIFY(user.click("barWrite"));
        AWAIT(inFlight(user, MessageKind::append).size() == 4 && session.player()->atNs() >= clockOf(user).latest());
        const observe::TimeNs momentNs = session.player()->atNs();
        const QMultiMap<QString, QPoint> places = inFlight(user, MessageKind::append);

        const std::vector<observe::Flight>& flights = user.stage().scene().frame().flights;
        const auto append = std::ranges::find_if(flights, [](const observe::Flight& flight) {
            return flight.message.entryCount > 0 && flight.end == observe::FlightEnd::flying;
        });
        QVERIFY(append != flights.end());
        session.selection()->select(append->message.key);
        QVERIFY(user.click("Deliver"));
        AWAIT(inFlight(user, MessageKind::append).size() < 4);
        session.player()->seek(momentNs);
        AWAIT(inFlight(user, MessageKind::append) == places);
    }

    void isolatingOrReconnectingOneNodeLeavesAnotherIsolated() {
        MouseUser user;
        QVERIFY(startFast(user));
        QVERIFY(pause(user));
        const auto countCuts = [&user] {
            return std::ranges::count_if(user.session().actions()->cluster()->status().faults,
                                         [](const observe::LinkFaults& link) { return link.cut; });
        };
        QVERIFY(user.choose("n1", "Isolate"));
        AWAIT(countCuts() == 8);
        QVERIFY(user.choose("n2", "Isolate"));
        AWAIT(countCuts() == 14 && user.stage().linksOf("n2").toMap().value("cutOff").toBool());
        QVERIFY(user.choose("n1", "Reconnect"));
        AWAIT(!user.session().actions()->busy());
        QCOMPARE(countCuts(), 8);
    }

    void twoWritesAtTheSameInstantAreOrdered() {
        MouseUser user;
        QVERIFY(exploreAndPause(user));
        const QString leader = workingLeader(user), follower = followersOf(user, leader).front();
        const std::int64_t revision = user.session().view().revision;
        const double seconds = clockOf(user).seconds();
        QVERIFY(user.choose(follower, "Write here"));
        AWAIT_CARD("Alice", "write x = 1 | waiting");
        QVERIFY(user.choose(leader, "Write here"));
        AWAIT_CARD("Bob", "write x = 2 | waiting");
        AWAIT(inFlight(user, MessageKind::append).size() == 4);
        QCOMPARE(inFlight(user, MessageKind::proposal).size(), 1);
        QCOMPARE(clockOf(user).seconds(), seconds + 2e-6);  // in a rewindable cluster, a request takes a microsecond

        // The follower must forward its write, so the later click is earlier in the log.
        QVERIFY(runFast(user));
        AWAIT_CARD("Bob", "done | revision " + QString::number(revision + 1));
        AWAIT_CARD("Alice", "done | revision " + QString::number(revision + 2));
    }

    // Without RAFTARIUM_LONG, the pause is only longer than the lease and the timeouts of elections and requests.
    void aLongPauseChangesNothing() {
        const int pauseMs = qEnvironmentVariableIsSet("RAFTARIUM_LONG") ? 120'000 : 16'000;
        MouseUser user;
        QVERIFY(explore(user));
        const QString leader = workingLeader(user);
        const std::uint64_t term = nodeOf(user, leader).term;
        const auto other = otherProgramAt(user, leader);
        const auto lease = other->leaseGrant(10);
        QVERIFY(lease.ok());
        QVERIFY(pause(user));
        QVERIFY(user.click("barWrite"));
        AWAIT_CARD("Alice", "write x = 1 | waiting");
        // Bob's node is down, so he is waiting for a connection.
        const QString dead = followersOf(user, leader).front();
        QVERIFY(user.choose(dead, "Kill (SIGKILL)"));
        AWAIT(user.session().summary()->stoppedNodes() == 1);
        user.session().clients()->send(gui::StageClients::Write, dead);
        AWAIT_CARD("Bob", "write x = 2 | waiting");
        const std::int64_t ttl = other->leaseTimeToLive(lease->id, false)->ttl;
        QVERIFY(ttl > 0);

        QTest::qWait(pauseMs);
        QVERIFY(user.card("Alice").contains("waiting"));
        QVERIFY(user.card("Bob").contains("waiting"));
        QCOMPARE(other->leaseTimeToLive(lease->id, false)->ttl, ttl);
        const double pausedAt = clockOf(user).seconds();
        QVERIFY(user.click("pauseButton"));
        AWAIT_CARD("Alice", "write x = 1 | done");
        QVERIFY(pause(user));
        const double left = static_cast<double>(ttl) - (clockOf(user).seconds() - pausedAt);
        QVERIFY(std::abs(static_cast<double>(other->leaseTimeToLive(lease->id, false)->ttl) - std::max(left, -1.0)) <=
                1);
        QCOMPARE(workingLeader(user), leader);
        QCOMPARE(nodeOf(user, leader).term, term);
    }

    void aWriteDoesNotOvertakeThePauseBeforeIt() {
        MouseUser user;
        QVERIFY(startFast(user));
        user.session().time()->togglePause();
        user.session().clients()->send(gui::StageClients::Write, {});
        AWAIT_CARD("Alice", "write x = 1 | waiting");
        QVERIFY(clockOf(user).isPaused());
        QCOMPARE_GE(user.session().view().clients.front().sentNs, clockOf(user).state().clusterNs);
    }

    void autoSpeedSlowsDownOnlyForTheWindowsActions() {
        MouseUser user;
        QVERIFY(explore(user));
        QVERIFY(user.session().time()->autoSpeed());
        const auto other = otherProgramAt(user, workingLeader(user));
        const std::int64_t revision = user.session().view().revision;
        const std::size_t eventsBefore = user.session().history().size();
        auto written = std::async(std::launch::async, [&other] { return other->put("other", "1").ok(); });
        AWAIT(isSettled(user) && user.session().view().revision > revision);
        QVERIFY(written.get());
        QCOMPARE(clockOf(user).state().speed, 1.0);
        const auto changedRates = [&history = user.session().history(), eventsBefore] {
            QSet<double> rates;
            for (std::size_t i = eventsBefore; i < history.size(); ++i) {
                const observe::Event event = history.at(i);
                if (const auto* change = std::get_if<observe::ClockChanged>(&event.kind)) rates.insert(change->rate);
            }
            return rates - QSet{1.0};
        };
        QVERIFY(changedRates().isEmpty());

        QVERIFY(user.click("barWrite"));
        AWAIT(changedRates() == QSet{observe::AutoSpeed::kSlowSpeed});
        AWAIT_CARD("Alice", "write x = 1 | done");
        AWAIT(clockOf(user).state().speed == 1);
    }

    // The app's own sample write is waiting too. It is not announced, and does not hide the other request.
    void anotherProgramsWaitingRequestIsAnnounced() {
        MouseUser user;
        QVERIFY(user.start({"--open", "samples"}));
        AWAIT(!user.session().history().live().calls.empty() || user.session().view().revision > 1);
        QVERIFY(pause(user));
        AWAIT(user.session().player()->atNs() >= clockOf(user).latest());
        const gui::TimeControl& time = *user.session().time();
        const auto other = otherProgramAt(user, workingLeader(user));
        AWAIT(time.waitingText().isEmpty());
        auto written = std::async(std::launch::async, [&other] { return other->put("other", "1").ok(); });
        AWAIT(!time.waitingText().isEmpty() && user.control(time.waitingText()) != nullptr);
        QVERIFY(user.click("pauseButton"));
        QVERIFY(written.get());
        AWAIT(time.waitingText().isEmpty());
    }

    void anAbandonedReadIsNoLongerAnnounced() {
        MouseUser user;
        QVERIFY(explore(user));
        QVERIFY(pause(user));
        const gui::TimeControl& time = *user.session().time();
        std::stop_source abandon;
        const auto other = otherProgramAt(user, workingLeader(user), abandon.get_token());
        auto read = std::async(std::launch::async, [&other] { return other->range("x").ok(); });
        AWAIT(!time.waitingText().isEmpty());
        abandon.request_stop();
        QVERIFY(!read.get());
        AWAIT(time.waitingText().isEmpty());
    }

    void spaceStillPausesAfterTheSpeedSlider() {
        MouseUser user;
        QVERIFY(startFast(user));
        QVERIFY(user.slide("speedSlider", 2.0 / 7));
        AWAIT(clockOf(user).state().rate() == 0.1);
        QTest::keyClick(user.window(), Qt::Key_Space);
        AWAIT(clockOf(user).isPaused());
    }

    void inThePastTheControlsMoveOnlyThePlayhead() {
        MouseUser user;
        QVERIFY(startFast(user));
        gui::Player& player = *user.session().player();
        for (int event = 0; event < 2; ++event) player.step(-1, false);
        const observe::TimeNs pastNs = player.atNs();
        QVERIFY(user.click("stepButton"));
        AWAIT(player.atNs() > pastNs);
        QCOMPARE(clockOf(user).state().rate(), 1.0);
    }
};

}  // namespace paused_cluster_test

using paused_cluster_test::TestPausedCluster;
RAFTARIUM_TEST_CLASS(TestPausedCluster)
#include "test_paused_cluster.moc"

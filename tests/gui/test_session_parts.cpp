// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The parts of a session by themselves: player, roster, summary, actions, the caption of the feed.
#include "cluster/common/base/clock.h"
#include "gui/panels/node/process_view.h"
#include "gui/session/models/control/actions.h"
#include "gui/session/models/control/fault_settings.h"
#include "gui/session/models/feed_model.h"
#include "gui/session/models/roster.h"
#include "gui/session/models/session.h"
#include "gui/session/models/summary.h"
#include "gui/session/models/time/player.h"
#include "gui/session/models/time/shared_clock.h"
#include "tests/gui/fake_cluster.h"
#include "tests/observe/synthetic_cluster.h"
#include "tests/runner/test_class.h"

#include <QSignalSpy>
#include <QTest>

#include <algorithm>

using namespace raftarium;
using namespace raftarium::gui;
using base::kSecond;
using observe::ClusterState;
using observe::TimeNs;

namespace {

ClusterState stateOf(const std::vector<std::pair<observe::NodeId, std::string>>& members) {
    ClusterState state;
    for (const auto& [id, name] : members) {
        state.nodes[id].id = id;
        state.nodes[id].name = name;
    }
    return state;
}

}  // namespace

class TestSessionParts : public QObject {
    Q_OBJECT

private slots:
    void playerFollowsSeeksAndComesBack();
    void playerOfARecordingIsNeverInThePast();
    void playerSaysWhereItIs();
    void twoPlayersShareAClock();
    void rosterIsInTheOrderOfNames();
    void rosterGivesMembersOfOneNameOneLane();
    void rosterKeepsTheNamesOfThoseThatAreGone();
    void rosterShowsTheFirstMembersFromTheBeginning();
    void summaryKnowsThePace_data();
    void summaryKnowsThePace();
    void aCutLinkCanBeHealed();
    void summaryAnnouncesOnlyChanges();
    void faultsAreThoseThatAllLinksHave();
    void faultsOfOneLinkAreSetThere();
    void captionIsTheLatestThatMatters();
    void actionsKnowWhatCanBeDoneToANode();
    void tlsReachesWhoeverAsks();
    void manyEventsComeInOverSomeFrames();
    void noPropertyHidesAMethod();
};

void TestSessionParts::playerFollowsSeeksAndComesBack() {
    Player player;
    QSignalSpy changed(&player, &Player::changed), jumped(&player, &Player::jumped), moved(&player, &Player::moved);
    player.open(Player::Source::live, nullptr, kSecond);
    player.advance(0.016, kSecond, 5 * kSecond);
    QVERIFY(player.following() && !player.past());
    QCOMPARE(player.atNs(), 5 * kSecond);
    QCOMPARE(jumped.count(), 0);
    QCOMPARE(moved.count(), 1);
    const std::uint64_t jumps = player.jumpCount();
    player.seek(2 * kSecond);
    QVERIFY(player.past() && player.mode() == Player::Paused);
    QCOMPARE(jumped.count(), 1);
    QVERIFY(player.jumpCount() != jumps);
    player.togglePlay();
    QVERIFY(player.mode() == Player::Playing && player.past());
    changed.clear();
    player.advance(9, kSecond, 6 * kSecond);  // it has caught up with the edge
    QVERIFY(player.following());
    QCOMPARE(changed.count(), 1);
    player.step(-1, false);  // without a history it only stands still
    QVERIFY(player.mode() == Player::Paused);
    player.follow();
    QVERIFY(player.following());
}

void TestSessionParts::playerOfARecordingIsNeverInThePast() {
    Player player;
    player.open(Player::Source::recording, nullptr, kSecond);
    player.advance(0, kSecond, 5 * kSecond);
    player.seek(2 * kSecond);
    QVERIFY(!player.past() && !player.following());
    player.follow();
    QCOMPARE(player.atNs(), 5 * kSecond);
    QVERIFY(player.mode() == Player::Paused);
}

void TestSessionParts::playerSaysWhereItIs() {
    Player player;
    QCOMPARE(player.clockText(), QStringLiteral("00:00.000"));
    player.open(Player::Source::live, nullptr, kSecond);
    player.advance(0, kSecond, 63 * kSecond);
    QCOMPARE(player.clockText(), QStringLiteral("01:02.0"));  // nobody reads thousandths that run
    player.seek(3 * kSecond + 500'000'000);
    QCOMPARE(player.clockText(), QStringLiteral("00:02.500"));
    // A paused view draws nothing while the cluster runs on.
    player.advance(0, kSecond, 63 * kSecond);
    QVERIFY(!player.advance(0.2, kSecond, 63 * kSecond + 200'000'000));
    QVERIFY(!player.advance(0.5, kSecond, 64 * kSecond));
    player.togglePlay();
    player.advance(0, kSecond, 64 * kSecond);
    QCOMPARE(player.speedText(), QStringLiteral("1×"));
    player.setSpeed(0.02);
    QCOMPARE(player.speedText(), QStringLiteral("1/50×"));
}

void TestSessionParts::twoPlayersShareAClock() {
    Player first, second;
    for (Player* player : {&first, &second}) player->open(Player::Source::live, nullptr, kSecond);
    const auto pass = [&](int frames) {
        for (int i = 0; i < frames; ++i)
            for (Player* player : {&first, &second})
                player->advance(player == &first ? 0.016 : 0.011, kSecond, 60 * kSecond);
    };
    pass(1);
    const SharedClock clock(first, second);
    first.seek(20 * kSecond);
    QCOMPARE(second.mode(), Player::Paused);
    QCOMPARE(second.atNs(), first.atNs());
    first.setSpeed(0.5);
    first.togglePlay();
    QCOMPARE(second.mode(), Player::Playing);
    QCOMPARE(second.speed(), first.speed());
    pass(200);  // of unequal length
    QVERIFY(first.atNs() > 21 * kSecond);
    QVERIFY(std::abs(second.atNs() - first.atNs()) < kSecond / 20);
    first.follow();
    QVERIFY(second.following());
}

void TestSessionParts::rosterIsInTheOrderOfNames() {
    Roster roster;
    QSignalSpy changed(&roster, &Roster::changed);
    const ClusterState state = stateOf({{1, "n10"}, {2, "n2"}, {3, "n1"}});
    roster.refresh(state, state);
    QCOMPARE(roster.names(), QStringList({"n1", "n2", "n10"}));
    QCOMPARE(roster.selected(), QStringLiteral("n1"));
    QCOMPARE(roster.marked(), QString());  // nobody selected it
    QCOMPARE(roster.idOf(QStringLiteral("n10")), observe::NodeId{1});
    QCOMPARE(roster.idOf(QStringLiteral("n3")), observe::NodeId{0});
    QCOMPARE(roster.nameOf(0), QString());
    roster.refresh(state, state);
    QCOMPARE(changed.count(), 1);
}

void TestSessionParts::rosterGivesMembersOfOneNameOneLane() {
    Roster roster;
    ClusterState state = stateOf({{1, "n1"}, {2, "n2"}, {3, "n2"}});  // n2 was wiped, and is a new member
    state.nodes[2].left = true;
    roster.refresh(state, state);
    QCOMPARE(roster.names(), QStringList({"n1", "n2"}));
    QCOMPARE(roster.idOf(QStringLiteral("n2")), observe::NodeId{3});
    QCOMPARE(roster.laneNames(), QStringList({"n1", "n2"}));
    QCOMPARE(roster.lanes()[1].ids, std::vector<observe::NodeId>({2, 3}));
}

void TestSessionParts::rosterKeepsTheNamesOfThoseThatAreGone() {
    Roster roster;
    ClusterState state = stateOf({{1, "n1"}, {2, "n2"}});
    roster.refresh(state, state);
    roster.select(QStringLiteral("n2"));
    state.nodes[2].left = true;
    roster.refresh(state, state);
    QCOMPARE(roster.names(), QStringList({"n1"}));
    QCOMPARE(roster.nameOf(2), QStringLiteral("n2"));
    QCOMPARE(roster.selected(), QStringLiteral("n1"));
    roster.clear();
    QVERIFY(roster.names().isEmpty() && roster.laneNames().isEmpty());
    QCOMPARE(roster.nameOf(2), QString());
}

void TestSessionParts::rosterShowsTheFirstMembersFromTheBeginning() {
    Roster roster;
    ClusterState live = stateOf({{1, "n1"}, {2, "n2"}, {3, "n3"}});
    live.configurationIndex = 3;
    live.configuration.voters = {1, 2};
    const ClusterState beginning;  // nothing is known yet
    roster.refresh(live, beginning);
    QCOMPARE(roster.names(), QStringList({"n1", "n2"}));
    QCOMPARE(roster.laneNames(), QStringList({"n1", "n2", "n3"}));
}

void TestSessionParts::summaryKnowsThePace_data() {
    QTest::addColumn<TimeNs>("tickNs");
    QTest::addColumn<int>("electionTicks");
    QTest::addColumn<QString>("pace");
    QTest::newRow("classroom") << TimeNs{100'000'000} << 30 << QStringLiteral("classroom");
    QTest::newRow("paper") << TimeNs{5'000'000} << 30 << QStringLiteral("paper");
    QTest::newRow("etcd") << TimeNs{10'000'000} << 100 << QStringLiteral("etcd");
    QTest::newRow("none of them") << TimeNs{10'000'000} << 50 << QString();
}

void TestSessionParts::summaryKnowsThePace() {
    QFETCH(TimeNs, tickNs);
    QFETCH(int, electionTicks);
    QFETCH(QString, pace);
    ClusterState state = stateOf({{1, "n1"}});
    state.nodes[1].pace.tickNs = tickNs;
    state.nodes[1].pace.heartbeatTicks = 10;
    state.nodes[1].pace.electionTicks = electionTicks;
    state.nodes[1].pace.preVote = false;
    Summary summary;
    summary.refresh(state, {}, 0, false);
    QCOMPARE(summary.pace(), pace);
    QVERIFY(!summary.preVote());
    QVERIFY(summary.paceText().startsWith(QStringLiteral("heartbeat ")));
}

void TestSessionParts::aCutLinkCanBeHealed() {
    ClusterState state = stateOf({{1, "n1"}, {2, "n2"}});
    state.nodes[1].process = observe::ProcessState::running;
    Summary summary;
    summary.refresh(state, {}, 0, false);
    QVERIFY(!summary.healable());
    state.nodes[1].faults[2].cut = true;
    summary.refresh(state, {}, 0, false);
    QVERIFY(summary.healable());
}

// One link's setting is not everybody's.
void TestSessionParts::faultsAreThoseThatAllLinksHave() {
    Player player;
    Roster roster;
    ClusterApi api;
    Actions actions(player, roster, api);
    FaultSettings faults(actions, roster);
    ClusterState state = stateOf({{1, "n1"}, {2, "n2"}, {3, "n3"}});
    for (auto& [id, node] : state.nodes) {
        node.known = true;
        for (const observe::NodeId peer : {1, 2, 3})
            if (peer != id) node.faults[peer].delayNs = 600'000'000;
    }
    state.nodes[1].faults[2].dropShare = 0.5;
    state.nodes[2].disk.syncDelayNs = 80'000'000;
    roster.refresh(state, state);
    faults.refresh(state);
    QCOMPARE(faults.delayMs(), 600);
    QCOMPARE(faults.lossPercent(), FaultSettings::kDifferent);
    QCOMPARE(faults.cut(), 0);
    QCOMPARE(faults.diskDelayMs(), 0);  // n1 is selected
    roster.select(QStringLiteral("n2"));
    faults.showLink(QStringLiteral("n1"), QStringLiteral("n2"));
    faults.setWay(FaultSettings::Forth);
    faults.refresh(state);
    QCOMPARE(faults.lossPercent(), 50);
    QCOMPARE(faults.diskDelayMs(), 80);
    faults.setWay(FaultSettings::Back);
    faults.refresh(state);
    QCOMPARE(faults.lossPercent(), 0);
    // A node that is gone takes its links with it.
    state.nodes[2].left = true;
    roster.refresh(state, state);
    faults.refresh(state);
    QVERIFY(faults.from().isEmpty());
}

void TestSessionParts::faultsOfOneLinkAreSetThere() {
    Player player;
    Roster roster;
    ClusterApi api;
    Actions actions(player, roster, api);
    const auto cluster = std::make_shared<testing::FakeCluster>();
    actions.setCluster(QStringLiteral("demo"), cluster);
    FaultSettings faults(actions, roster);
    const auto does = [&](const std::function<void()>& act, const std::string& expected) {
        const std::size_t before = cluster->done().size();
        act();
        QTRY_COMPARE_WITH_TIMEOUT(cluster->done().size(), before + 1, 30'000);
        QCOMPARE(cluster->done().back(), expected);
    };
    does([&] { faults.setDelay(200, 50); }, "delay --jitter 50ms * * 200ms");
    does([&] { faults.setCut(true); }, "cut * *");
    does([&] { faults.heal(); }, "heal");
    faults.showLink(QStringLiteral("n1"), QStringLiteral("n2"));
    does([&] { faults.setLoss(30); }, "drop --both-ways n1 n2 30%");
    does([&] { faults.setCut(false); }, "cut --off n1 n2");
    faults.setWay(FaultSettings::Back);
    does([&] { faults.setRepeat(10); }, "repeat n2 n1 10%");
    does([&] { faults.setHeld(true); }, "hold n2 n1");
    does([&] { faults.heal(); }, "heal --one-way n2 n1");
}

void TestSessionParts::summaryAnnouncesOnlyChanges() {
    Summary summary;
    QSignalSpy changed(&summary, &Summary::changed);
    ClusterState state;
    state.term = 3;
    state.revision = 7;
    summary.refresh(state, QStringLiteral("n2"), 9, true);
    summary.refresh(state, QStringLiteral("n2"), 9, true);
    QCOMPARE(changed.count(), 1);
    QCOMPARE(summary.pastRevision(), 7.0);
    QCOMPARE(summary.newestRevision(), 9.0);
    summary.refresh(state, QStringLiteral("n2"), 9, false);
    QCOMPARE(summary.pastRevision(), 0.0);
    QCOMPARE(changed.count(), 2);
}

void TestSessionParts::captionIsTheLatestThatMatters() {
    FeedModel feed;
    QSignalSpy changed(&feed, &FeedModel::currentChanged);
    feed.append({{{10, 1, {{"Feed", "a"}, {}}, 0}, false},
                 {{20, 1, {{"Feed", "b"}, {}}, 0}, true},
                 {{30, 1, {{"Feed", "c"}, {}}, 0}, false}});
    feed.showAt(5);
    QCOMPARE(feed.currentRow(), -1);
    QCOMPARE(feed.textOf(feed.currentRow()), QString());
    feed.showAt(15);  // nothing that matters yet: the latest of all
    QCOMPARE(feed.textOf(feed.currentRow()), QStringLiteral("a"));
    feed.showAt(35);
    QCOMPARE(feed.currentRow(), 1);
    QCOMPARE(feed.textOf(feed.currentRow()), QStringLiteral("b"));
    feed.showAt(36);
    QCOMPARE(changed.count(), 2);
    feed.clear();
    QCOMPARE(feed.currentRow(), -1);
}

void TestSessionParts::actionsKnowWhatCanBeDoneToANode() {
    Player player;
    Roster roster;
    ClusterApi api;
    const Actions actions(player, roster, api);
    const auto can = [&](Actions::NodeAct what, NodeProcess::State process) {
        return actions.whyNot(what, QStringLiteral("n1"), process).isEmpty();
    };
    QVERIFY(!can(Actions::Kill, NodeProcess::Running));  // there is no such node yet
    const ClusterState one = stateOf({{1, "n1"}});
    roster.refresh(one, one);
    QVERIFY(!can(Actions::Remove, NodeProcess::Running));  // the last node stays
    const ClusterState two = stateOf({{1, "n1"}, {2, "n2"}});
    roster.refresh(two, two);
    QVERIFY(can(Actions::Remove, NodeProcess::Running));
    QVERIFY(can(Actions::Kill, NodeProcess::Running) && can(Actions::Kill, NodeProcess::Paused) &&
            can(Actions::Kill, NodeProcess::Starting) && !can(Actions::Kill, NodeProcess::Stopped));
    QVERIFY(can(Actions::Pause, NodeProcess::Running) && !can(Actions::Pause, NodeProcess::Paused) &&
            !can(Actions::Pause, NodeProcess::Stopped));
    QVERIFY(can(Actions::Resume, NodeProcess::Paused) && !can(Actions::Resume, NodeProcess::Running));
    QVERIFY(can(Actions::Start, NodeProcess::Stopped) && !can(Actions::Start, NodeProcess::Running));
    QVERIFY(can(Actions::TimeOut, NodeProcess::Running) && !can(Actions::TimeOut, NodeProcess::Starting));
    // A real etcd takes signals, and no orders from us.
    Roster::Endpoint etcd;
    etcd.id = 1;
    etcd.name = QStringLiteral("n1");
    etcd.engine = control::EngineKind::etcd;
    roster.setEndpoints({etcd});
    QVERIFY(can(Actions::Kill, NodeProcess::Running) && !can(Actions::TimeOut, NodeProcess::Running));
}

// Lines to copy and the client of the panels know the files that a cluster with TLS needs.
void TestSessionParts::tlsReachesWhoeverAsks() {
    Session session([] { return TimeNs{0}; });
    session.startLive(QStringLiteral("secure"), nullptr);
    QSignalSpy changed(session.roster(), &Roster::changed);
    Roster::Endpoint member;
    member.id = 1;
    member.name = QStringLiteral("n1");
    member.address = QStringLiteral("https://127.0.0.1:1");
    member.credentials = {"/d/ca.crt", "/d/client.crt", "/d/client.key"};
    session.setEndpoints({member});
    QVERIFY(session.roster()->tls());
    QVERIFY(!changed.isEmpty());
    QCOMPARE(session.api()->endpoints(), QStringList{member.address});
    QVERIFY(session.api()->credentials() == member.credentials);
    const QString line = session.actions()->deleteCommand("k", 0);
    QCOMPARE(line, QStringLiteral("etcdctl --endpoints https://127.0.0.1:1 --cacert /d/ca.crt "
                                  "--cert /d/client.crt --key /d/client.key del k"));
    ProcessView view;
    view.setSession(&session);
    session.roster()->select(QStringLiteral("n1"));
    QVERIFY2(view.setup().contains(QStringLiteral(" ETCDCTL_CACERT=/d/ca.crt ETCDCTL_CERT=/d/client.crt ")),
             qPrintable(view.setup()));
    member.credentials = {};
    session.setEndpoints({member});
    QVERIFY(!session.roster()->tls());
    QVERIFY(!session.api()->credentials().given());
}

// After a moment without frames. Until all are in, nothing is shown of the time behind the newest that is; in the end
// it is as if they had come at once.
void TestSessionParts::manyEventsComeInOverSomeFrames() {
    testing::SyntheticOptions model;
    model.nodes = 9;
    model.putsPerSecond = 300;
    model.durationNs = 6 * kSecond;
    const std::vector<observe::Event> events = testing::synthesize(model);
    const auto later = std::find_if(events.begin(), events.end(), [&model](const observe::Event& event) {
        return event.atNs > model.startNs + 2 * kSecond;
    });
    TimeNs now = later->atNs;
    Session session([&now] { return now; });
    session.startLive(QStringLiteral("model"), nullptr);
    session.post({events.begin(), later});
    session.advance(0.016);
    QCOMPARE(session.history().size(), static_cast<std::size_t>(later - events.begin()));
    now = events.back().atNs + kSecond / 2;
    session.post({later, events.end()});
    int frames = 0;
    for (bool behind = true; behind; ++frames) {
        session.advance(0.016);
        behind = session.history().size() < events.size();
        QVERIFY(session.player()->edgeNs() <= (behind ? session.history().endNs() : now));
        if (behind) QVERIFY2(session.frameWaitMs() <= 16, "the next one comes soon");
    }
    QVERIFY2(frames > 3, qPrintable(QString::number(frames)));
    observe::History whole;
    whole.append(events);
    QVERIFY(session.history().live() == whole.live());
    for (std::size_t i = 0; i < events.size(); ++i) QVERIFY(session.history().at(i) == whole.at(i));
}

// In QML a property wins over a method of the same name, which then cannot be called.
void TestSessionParts::noPropertyHidesAMethod() {
    Session session([] { return TimeNs{0}; });
    std::vector<const QMetaObject*> parts{session.metaObject()};
    for (int i = 0; i < session.metaObject()->propertyCount(); ++i) {
        const auto* part = session.metaObject()->property(i).read(&session).value<QObject*>();
        if (part) parts.push_back(part->metaObject());
    }
    QVERIFY(parts.size() > 5);
    for (const QMetaObject* part : parts) {
        for (int i = 0; i < part->methodCount(); ++i) {
            const QByteArray name = part->method(i).name();
            QVERIFY2(part->indexOfProperty(name) < 0, part->className() + QByteArray("::") + name);
        }
    }
}

RAFTARIUM_TEST_CLASS(TestSessionParts)
#include "test_session_parts.moc"

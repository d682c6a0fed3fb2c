// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests press commands in the real window without any gaps, and check that the cluster gets each one, in order.
#include "cluster/common/base/rng.h"
#include "cluster/control/action/command_text.h"
#include "cluster/control/client/users_client.h"
#include "cluster/control/spec/temporary_marker.h"
#include "gui/panels/console/console_model.h"
#include "gui/panels/watches/watch_model.h"
#include "tests/gui/free_play.h"
#include "tests/gui/modes/mode_user.h"
#include "tests/runner/test_class.h"

#include <QProcess>
#include <QSignalSpy>
#include <QTest>

#include <atomic>
#include <cstdint>
#include <memory>
#include <thread>
#include <utility>
#include <variant>
#include <vector>

namespace command_order_test {

using namespace raftarium;
using namespace raftarium::test;
using gui::Actions;
using gui::StageClients;

// The Supervisor runs a cluster in a process of its own, as another window does.
class Supervisor {
public:
    ~Supervisor() { kill(); }
    bool start(const ModeUser& user, const QStringList& options) {
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        for (const char* name : {"XDG_DATA_HOME", "XDG_RUNTIME_DIR"}) {
            environment.insert(name, user.path({}));
            qputenv(name, user.path({}).toUtf8());
        }
        m_process.setProcessEnvironment(environment);
        m_process.start(qEnvironmentVariable("RAFTARIUM_BIN") + "/raftariumctl",
                        QStringList{"cluster", "start", "shared", "--nodes", "3"} + options);
        return eventually([] {
            const auto cluster = control::joinCluster("shared");
            return cluster && (*cluster)->apply(control::Put{"ready", "yes"}).ok();
        });
    }
    void kill() {
        m_process.kill();
        m_process.waitForFinished();
    }
    qint64 pid() const { return m_process.processId(); }

private:
    QProcess m_process;
};

bool isIdle(gui::Session& session) { return session.actions()->queue().isIdle() && !session.rewind()->busy(); }

QString errorsIn(const QSignalSpy& toasts) {
    QStringList errors;
    for (const QList<QVariant>& toast : toasts)
        if (toast.at(2).toBool()) errors << toast.at(0).toString();
    return errors.join('\n');
}

// Returns what the nodes and the supervisor say that they have received, in the order of the cluster's clock.
QStringList receivedSince(const gui::Session& session, observe::TimeNs sinceNs) {
    QStringList received;
    const observe::History& history = session.history();
    for (std::size_t position = history.positionAt(sinceNs); position < history.size(); ++position) {
        const observe::Event event = history.at(position);
        if (const auto* const taken = std::get_if<observe::ActionTaken>(&event.kind))
            received << QString::fromStdString(taken->line + taken->error);
        if (const auto* const change = std::get_if<observe::ClockChanged>(&event.kind); change && change->requested)
            received << (change->rate == 0 ? "halt" : "run");
        if (const auto* const request = std::get_if<observe::ClientRequest>(&event.kind);
            request && request->phase == observe::RequestPhase::received &&
            request->operation->kind == observe::OperationKind::put)
            received << QString::fromStdString(request->operation->value) + " at " +
                            session.roster()->nameOf(event.node);
    }
    return received;
}

// A Presser presses random commands that are valid after the ones before them, and notes what the cluster should get.
class Presser {
public:
    Presser(gui::Session& session, base::Rng& rng) : m_session(session), m_rng(rng) {}

    void pressOne() {
        const QString node = QString("n%1").arg(m_rng.below(3) + 1);
        const std::uint64_t choice = m_rng.below(8);
        if (choice == 0) return togglePause();
        if (choice == 1) return step();
        if (choice == 2) return act(m_rng.below(2) == 0 ? Actions::isolation(node) : control::HealAll{});
        if (m_down.removeOne(node)) return act(Actions::actionOf(Actions::Start, node));
        if (m_frozen.removeOne(node)) return act(Actions::actionOf(Actions::Resume, node));
        if (choice == 3 && node != "n1") return disable(Actions::Kill, node, m_down);
        if (choice == 4 && node != "n1") return disable(Actions::Pause, node, m_frozen);
        write(node);
    }
    const QStringList& expected() const { return m_expected; }

private:
    void togglePause() {
        m_session.time()->togglePause();
        m_isPaused = !m_isPaused;
        m_expected << (m_isPaused ? "halt" : "run");
    }
    void step() {
        m_session.time()->step(true);
        if (!std::exchange(m_isPaused, true)) m_expected << "halt";
        m_expected << "halt";
    }
    void act(const control::Action& action) {
        m_session.actions()->act(action);
        m_expected << QString::fromStdString(control::printAction(action, {"shared", {}}));
    }
    void disable(Actions::NodeAct how, const QString& node, QStringList& list) {
        act(Actions::actionOf(how, node));
        list << node;
    }
    void write(const QString& node) {
        m_session.clients()->clear();  // or they would all be waiting soon
        m_session.clients()->send(StageClients::Write, node);
        m_expected << QString("%1 at %2").arg(++m_writes).arg(node);
    }

    gui::Session& m_session;
    base::Rng& m_rng;
    QStringList m_expected, m_down, m_frozen;
    int m_writes = 0;
    bool m_isPaused = false;
};

// Returns a script that stops one process after another for 0.2 to 2 s, as a swapping laptop would.
QString stallScript(const std::vector<qint64>& pids, base::Rng& rng) {
    QString script;
    for (int stall = 0; stall < 3; ++stall)
        script += QString("kill -STOP %1; sleep %2e-3; kill -CONT %1; sleep %3e-3; ")
                      .arg(pids[rng.below(pids.size())])
                      .arg(200 + rng.below(1800))
                      .arg(rng.below(100));
    return script;
}

bool startPaused(ModeUser& user) {
    if (!explore(user)) return false;
    user.run("pause");
    return eventually([&] { return isIdle(user.session()); });
}

void showConsole(const ModeUser& user) {
    user.evaluate("panes.showInspector(); page.inspector.request(page.inspector.tabs.indexOf('console'))");
}

class TestCommandOrder : public QObject {
    Q_OBJECT

private slots:
    void stallsChangeNoOrder_data() {
        QTest::addColumn<int>("seed");
        for (int seed = 1; seed <= (qEnvironmentVariableIsSet("RAFTARIUM_LONG") ? 200 : 2); ++seed)
            QTest::addRow("%d", seed) << seed;
    }

    void stallsChangeNoOrder() {
        QFETCH(int, seed);
        base::Rng rng(static_cast<std::uint64_t>(seed));
        ModeUser user;
        Supervisor supervisor;
        QVERIFY(supervisor.start(user, seed % 2 == 0 ? QStringList{"--pace", "etcd"} : QStringList{"--rewindable"}));
        QVERIFY(user.start({"--open", "shared"}));
        gui::Session& session = user.session();
        AWAIT(session.controllable() && isSettled(user));
        session.time()->setSpeed(1);  // Auto speed would send commands of its own
        AWAIT(isIdle(session));

        std::vector<qint64> pids{QCoreApplication::applicationPid(), supervisor.pid()};
        pids.push_back(session.actions()->cluster()->status().nodes.front().pid);
        const observe::TimeNs beginNs = session.clusterNow();
        const QSignalSpy toasts(session.actions(), &Actions::toast);
        QProcess stalls;
        stalls.start("sh", {"-c", stallScript(pids, rng)});
        Presser presser(session, rng);
        for (int count = 0; count < 30; ++count) presser.pressOne();
        AWAIT(stalls.state() == QProcess::NotRunning && isIdle(session));
        QCOMPARE(errorsIn(toasts), "");
        QTRY_COMPARE_WITH_TIMEOUT(receivedSince(session, beginNs).join('\n'), presser.expected().join('\n'),
                                  gui::kWithinMs / 4);
    }

    void aKillFollowsTheWritesBeforeIt() {
        ModeUser user;
        QVERIFY(startPaused(user));
        gui::Session& session = user.session();
        const QString leader = workingLeader(user);
        const observe::TimeNs beginNs = session.clusterNow();
        for (int write = 0; write < 4; ++write) user.run("write");
        user.run("killLeader");
        AWAIT(session.summary()->stoppedNodes() == 1);
        QTRY_COMPARE_WITH_TIMEOUT(receivedSince(session, beginNs).size(), 5, gui::kWithinMs);
        QCOMPARE(receivedSince(session, beginNs).first(4).join(", "),
                 QString("1 at %1, 2 at %1, 3 at %1, 4 at %1").arg(leader));
        QCOMPARE(session.actions()->cluster()->held()->size(), 4 * 4);
    }

    void aWriteAvoidsTheLeaderThatWasJustKilled() {
        ModeUser user;
        QVERIFY(startPaused(user));
        gui::Session& session = user.session();
        const QString leader = workingLeader(user);
        user.run("killLeader");
        user.run("write");
        AWAIT(!session.history().live().clients.empty());
        QVERIFY(session.roster()->nameOf(session.history().live().clients.front().node) != leader);
    }

    void aWaitingConsoleCommandHoldsUpNoOther() {
        ModeUser user;
        QVERIFY(startPaused(user));
        gui::Session& session = user.session();
        const QString follower = session.clients()->follower();
        const observe::TimeNs beginNs = session.clusterNow();
        gui::ConsoleModel console;
        console.setSession(&session);
        for (const QString& line : QStringList{"watch k", "put k 1", "put k 2", "cluster kill " + follower, "ptu k"})
            console.enter(line);
        AWAIT(session.summary()->stoppedNodes() == 1);
        QTRY_COMPARE_WITH_TIMEOUT(receivedSince(session, beginNs).size(), 3, gui::kWithinMs);
        const QStringList received = receivedSince(session, beginNs);
        QVERIFY2(received[0].startsWith("1 at") && received[1].startsWith("2 at"), qPrintable(received.join('\n')));

        // Each result appears under its own command.
        const auto rows = [&console] {
            QStringList all;
            for (int row = 0; row < console.rowCount(); ++row)
                if (console.index(row).data(gui::ConsoleModel::KindRole) != gui::ConsoleModel::Input)
                    all << console.index(row).data().toString().simplified();
            return all.join('|');
        };
        user.run("pause");
        QTRY_VERIFY2_WITH_TIMEOUT(rows().startsWith("watch k|PUT k 1 PUT k 2|put k 1|OK|put k 2|OK|cluster kill"),
                                  qPrintable(rows()), gui::kWithinMs);
        AWAIT(rows().contains("ptu k|Error"));
        AWAIT(console.match(console.index(0), gui::ConsoleModel::RunningRole, true, -1, Qt::MatchExactly).size() == 1);
        console.cancel();
        AWAIT(!console.running());
    }

    void aWatchSeesTheWriteAfterIt() {
        ModeUser user;
        QVERIFY(startFast(user, {"--nodes", "3"}));
        gui::Session& session = user.session();
        gui::WatchModel watches;
        watches.setApi(session.api());
        watches.setQueue(&session.actions()->queue());
        gui::CommandQueue::Hold earlierCommand = session.actions()->queue().hold();
        QVERIFY(watches.start("k", gui::WatchModel::Key, {}, 0));
        session.actions()->put("k", "seen");
        QVERIFY(!watches.active());
        earlierCommand.reset();
        AWAIT(watches.rowCount() == 1);
        QCOMPARE(watches.index(0, 0).data(gui::WatchModel::ValueRole), "seen");
    }

    void writesKeepTheirOrderAcrossLogins() {
        ModeUser user;
        Supervisor supervisor;
        QVERIFY(supervisor.start(user, {"--pace", "etcd"}));
        const std::shared_ptr cluster = control::joinCluster("shared").value();
        client::ClientOptions options{.endpoints = {cluster->status().nodes.front().spec.clientUrl()}};
        const auto users = client::UsersClient::create(options);
        QVERIFY(users->addUser("root", "secret", false).ok() && users->addRole("root").ok());
        QVERIFY(users->grantRole("root", "root").ok() && users->enable().ok());
        options.credentials.user = "root";
        options.credentials.password = "secret";
        options.clock = cluster->clock();
        QVERIFY(cluster->apply(control::StopClock{}).ok());

        std::vector<std::int64_t> revisions(8);
        std::vector<std::jthread> writers;
        for (std::int64_t& revision : revisions) {
            const auto receipt = client::Receipt::awaited();
            writers.emplace_back([&, receipt] {
                const client::Receipt::Scope scope(receipt);
                if (const auto put = client::EtcdClient::create(options)->put("x", "1"))
                    revision = put->header.revision;
            });
            receipt.await(*cluster->clock());
        }
        QVERIFY(cluster->apply(control::RunClock{}).ok());
        writers.clear();
        QCOMPARE(revisions, (std::vector<std::int64_t>{3, 4, 5, 6, 7, 8, 9, 10}));
    }

    void commandsDuringARewindFollowIt() {
        ModeUser user;
        QVERIFY(startPaused(user));
        gui::Session& session = user.session();
        const QString leader = workingLeader(user);
        const observe::TimeNs momentNs = session.clusterNow();
        const QSignalSpy toasts(session.actions(), &Actions::toast);
        user.run("write");
        AWAIT(isIdle(session) && session.player()->atNs() > momentNs + base::kMicrosecond / 2);
        session.player()->seek(momentNs);
        session.actions()->node(Actions::Kill, leader);
        AWAIT(isIdle(session) && session.summary()->stoppedNodes() == 1);

        // The same kill follows a write this time, and Space keeps the cluster from running afterward.
        user.run("pause");
        AWAIT(session.player()->atNs() > momentNs + base::kSecond / 10);
        session.player()->seek(momentNs);
        user.run("write");
        QVERIFY(session.rewind()->busy());
        session.actions()->node(Actions::Kill, leader);
        user.run("pause");
        AWAIT(isIdle(session) && session.rewind()->past().branches.size() == 2);
        QTRY_COMPARE_WITH_TIMEOUT(receivedSince(session, momentNs + base::kMicrosecond / 2).size(), 2, gui::kWithinMs);
        QCOMPARE(receivedSince(session, momentNs + base::kMicrosecond / 2).first(), "1 at " + leader);
        AWAIT(session.summary()->stoppedNodes() == 1);
        QVERIFY(session.time()->clock()->isPaused() && session.player()->following());
        QCOMPARE(errorsIn(toasts), "");
    }

    void aWaitingCommandHoldsUpNoOther() {
        ModeUser user;
        QVERIFY(startPaused(user));
        gui::Session& session = user.session();
        const QString leader = workingLeader(user), follower = session.clients()->follower();
        const observe::TimeNs beginNs = session.clusterNow();
        showConsole(user);
        AWAIT(user.control("consoleInput") != nullptr);
        user.evaluate("page.inspector.enterInConsole('put x typed --endpoints " +
                      QString::fromStdString(session.actions()->cluster()->status().nodes.front().spec.clientUrl()) +
                      "')");
        session.actions()->put("x", "edited");
        session.actions()->addNode(true);
        session.actions()->node(Actions::Transfer, follower);
        session.actions()->node(Actions::Kill, leader);
        AWAIT(session.summary()->stoppedNodes() == 1);
        QTRY_VERIFY_WITH_TIMEOUT(receivedSince(session, beginNs).size() >= 4, gui::kWithinMs);
        QCOMPARE(receivedSince(session, beginNs).first(2), (QStringList{"typed at n1", "edited at " + leader}));
        QVERIFY(session.time()->clock()->isPaused());
    }

    void aForkBehindAWaitingChangeHoldsUpNoOther() {
        ModeUser user;
        QVERIFY(startFast(user, {"--nodes", "3"}));
        gui::Session& session = user.session();
        user.run("pause");
        session.actions()->addNode(true);
        session.actions()->fork();
        user.run("pause");
        AWAIT(!session.actions()->copyName().isEmpty());

        QVERIFY(startFast(user, {"--nodes", "3"}));
        user.run("pause");
        user.session().actions()->addNode(true);
        user.session().actions()->fork();
        AWAIT(user.session().actions()->queue().isIdle());
        user.quit();
        QVERIFY(!control::joinCluster("fast").ok());
    }

    // The queue would also go on without a receipt, but only after its time limit.
    void aPausedClusterSendsReceipts() {
        for (const QStringList& options : {QStringList{"--rewindable"}, QStringList{"--pace", "etcd"}}) {
            const ModeUser user;
            std::vector<std::jthread> callers;  // they return once the supervisor has been killed
            Supervisor supervisor;
            QVERIFY(supervisor.start(user, options));
            const std::shared_ptr cluster = control::joinCluster("shared").value();
            QVERIFY(cluster->apply(control::StopClock{}).ok());
            for (const control::Action& action : std::vector<control::Action>{
                     control::Put{"x", "1"}, control::DeleteKey{"x"}, control::Compact{}, control::GrantLease{10},
                     control::TransferLeadership{"n2"}, control::TransferLeadership{"n3"}, control::AddNode{true},
                     control::RemoveNode{"n3"}}) {
                const auto receipt = client::Receipt::awaited();
                callers.emplace_back([=] {
                    const client::Receipt::Scope scope(receipt);
                    (void)cluster->apply(action);
                    receipt.confirm();
                });
                QVERIFY2(eventually([&] { return !receipt.isAwaited(); }),
                         control::actionWords(action).front().c_str());
            }
            QVERIFY(cluster->clock()->isPaused());
        }
    }

    // Quit cancels the clients and waits for them.
    void aKeepaliveAndALoginCanBeCanceledDuringAPause() {
        const ModeUser user;
        std::atomic<int> waiting = 0;
        std::vector<std::jthread> callers;
        Supervisor supervisor;
        QVERIFY(supervisor.start(user, {"--pace", "etcd"}));
        const std::shared_ptr cluster = control::joinCluster("shared").value();
        const std::vector<control::NodeSpec> nodes = cluster->status().spec.nodes;
        const std::int64_t lease = client::EtcdClient::create({{nodes.front().clientUrl()}})->leaseGrant(60).value().id;
        QVERIFY(cluster->apply(control::StopClock{}).ok());
        for (const control::NodeSpec& node : nodes) {
            for (const char* login : {"", "root"}) {
                const auto receipt = client::Receipt::awaited();
                ++waiting;
                callers.emplace_back([&waiting, cluster, node, lease, login, receipt](const std::stop_token& stop) {
                    const client::Receipt::Scope scope(receipt);
                    client::ClientOptions options{.endpoints = {node.clientUrl()}, .requestTimeoutMs = 3'600'000};
                    options.credentials.user = options.credentials.password = login;
                    options.stop = stop;
                    options.clock = cluster->clock();
                    (void)client::EtcdClient::create(options)->leaseKeepAliveOnce(lease);
                    --waiting;
                });
                receipt.await(*cluster->clock());
            }
        }
        QVERIFY(waiting >= 2);  // the followers need their leader
        for (std::jthread& caller : callers) caller.request_stop();
        AWAIT(waiting == 0);
    }

    void lettersGoToTheVisibleConsole() {
        ModeUser user;
        QVERIFY(startPaused(user) && ModeUser::activate(user.window()));
        gui::Session& session = user.session();
        showConsole(user);
        AWAIT(user.control("consoleInput") != nullptr && user.control("consoleInput")->hasActiveFocus());
        session.roster()->select("n2");
        QTest::keyClick(user.window(), Qt::Key_Escape);
        QVERIFY(!user.control("consoleInput")->hasActiveFocus());
        const QSignalSpy requests(session.actions(), &Actions::requested);
        user.type("user k v");
        QCOMPARE(user.control("consoleInput")->property("text"), "user k v");
        QCOMPARE(requests.size(), 0);

        user.control("consoleInput")->setProperty("text", "");
        QTest::keyClick(user.window(), Qt::Key_PageDown);  // a clicker's Step
        QCOMPARE(requests.size(), 1);
    }

    void aWindowReopensTheClusterOfACrashedSupervisor() {
        ModeUser user;
        Supervisor supervisor;
        QVERIFY(supervisor.start(user, {"--rewindable"}) && user.start({"--open", "shared"}));
        AWAIT(user.session().controllable());
        // The window opens a cluster at this pace without lockstep, which the crash has left on in the clock's file.
        user.session().actions()->setPace("etcd");
        AWAIT(!user.session().actions()->busy());
        user.window()->setProperty("workspace", "keys");
        supervisor.kill();
        AWAIT(user.session().hasLostCluster());
        VERIFY_LAYOUT("stopped");
        QVERIFY(user.click("Reopen"));
        AWAIT(user.session().controllable() && isSettled(user));
        QCOMPARE(user.session().view().revision, 2);
    }

    void eachWindowHasItsOwnLessonCluster() {
        ModeUser user;
        QVERIFY(user.start());
        user.write("lesson.yaml",
                   "title: A\nabout: A\ncluster: {nodes: 1, pace: etcd}\nsteps: [{wait: calm, say: One}]\n");
        const auto names = [] {
            QStringList all;
            for (const auto& cluster : control::listClusters().value())
                all << QString::fromStdString(cluster.spec.name);
            return all;
        };
        const auto otherWindow = control::createTemporaryCluster({.name = "lesson-lesson", .nodes = 1});
        QVERIFY(otherWindow.ok());
        QVERIFY(control::createTemporaryCluster({.name = "puzzle-of-a-crash", .nodes = 1}).ok());
        QVERIFY(control::forkCluster("lesson-lesson", "kept").ok());
        QVERIFY(user.enter(Mode::Lesson) && user.settle() && user.session().controllable());
        QCOMPARE(names(), (QStringList{"kept", "lesson-lesson", "lesson-lesson-2"}));
        user.quit();
        QCOMPARE(names(), (QStringList{"kept", "lesson-lesson"}));
    }
};

}  // namespace command_order_test

using command_order_test::TestCommandOrder;
RAFTARIUM_TEST_CLASS(TestCommandOrder)
#include "test_command_order.moc"

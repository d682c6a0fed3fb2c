// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests answer a class's "what if" questions in the real window, on real nodes, with the mouse alone.
#include "cluster/common/base/rng.h"
#include "cluster/control/requests/named_clients.h"
#include "cluster/observe/availability.h"
#include "cluster/observe/caption/state_caption.h"
#include "gui/panels/security/users_view.h"
#include "gui/session/models/text/say.h"
#include "tests/gui/free_play.h"
#include "tests/runner/test_class.h"

#include <QSignalSpy>

namespace free_play_test {

using namespace raftarium;
using namespace raftarium::test;

constexpr int kMaxGestures = 8;

class TestFreePlay : public QObject {
    Q_OBJECT

private slots:
    void aWriteToAnIsolatedLeaderIsOverwritten() {
        MouseUser user;
        QVERIFY(explore(user));
        const QString old = workingLeader(user);
        QVERIFY(user.control("barHeal") == nullptr);
        QVERIFY(user.choose(old, "Isolate"));
        AWAIT(!user.session().actions()->busy());
        QVERIFY(user.click("barWrite"));
        AWAIT_CARD("Alice", "write x = 1 | waiting | " + old + " has no ");
        AWAIT(!workingLeader(user).isEmpty());
        QVERIFY(user.click("barWrite"));
        AWAIT_CARD("Bob", "write x = 2 | done | revision ");
        AWAIT_CARD("Alice", "outcome unknown | timed out");
        VERIFY_LAYOUT("unknown");
        QVERIFY(user.click("barHeal"));
        AWAIT_CARD("Alice", "write x = 1 | overwritten");
        const std::uint64_t index = user.session().view().clients.front().findings.entryIndex;
        AWAIT(user.stageShows(QString("dropped x = 1 (#%1)").arg(index)));
        QVERIFY(user.gestures() <= kMaxGestures);
        VERIFY_LAYOUT("overwritten");
    }

    void anIsolatedFollowerServesOnlyStaleReads() {
        MouseUser user;
        QVERIFY(explore(user));
        QVERIFY(user.click("barWrite"));
        AWAIT_CARD("Alice", "x = 1 | done");
        AWAIT(isSettled(user));
        const QString follower = user.session().clients()->follower();
        user.cutOff(follower);
        AWAIT(user.stage().divided());
        QVERIFY(user.click("barWrite"));
        AWAIT_CARD("Alice", "x = 2 | done");
        QVERIFY(user.choose(follower, "Read here (serializable)"));
        AWAIT_CARD("Bob", "serializable read x | x = 1 (stale)");
        QVERIFY(user.choose(follower, "Read here (linearizable)"));
        AWAIT_CARD("Carol", "read x | waiting | " + follower);
        QVERIFY(user.gestures() <= kMaxGestures);
        VERIFY_LAYOUT("stale");
        AWAIT_CARD("Carol", "no response | timed out");

        user.drag(user.clientAt(2), user.nodeAt(workingLeader(user)));
        AWAIT_CARD("Carol", "read x | x = 2 | revision");
        const observe::ClientStatus& read = user.session().view().clients.at(2);
        QVERIFY(std::ranges::any_of(user.session().history().flights(read.sentNs, read.changedNs),
                                    [](const observe::Flight& flight) { return flight.message.confirmsRead; }));
    }

    void aWatcherCatchesUpAfterItsNodeReturns() {
        MouseUser user;
        QVERIFY(explore(user));
        const QString node = user.session().clients()->follower();
        QVERIFY(user.click("barWatch"));
        AWAIT_CARD("Alice", "watch x | no events yet");
        QVERIFY(user.stage().scene().frame().watchClients.empty());  // it is not drawn a second time
        QVERIFY(user.choose(node, "Kill (SIGKILL)"));
        AWAIT(user.stage().statusOf(node).toMap().value("line") == "Killed");
        for (const char* done : {"x = 1 | done", "x = 2 | done"}) {
            QVERIFY(user.click("barWrite"));
            AWAIT_CARD("Bob", done);
        }
        AWAIT_CARD("Alice", "connection lost");
        VERIFY_LAYOUT("disconnected");
        QVERIFY(user.choose(node, "Start"));
        AWAIT_CARD("Alice", "| x = 1, x = 2 |");
        QVERIFY(user.gestures() <= kMaxGestures);
    }

    void clientsCanBeChangedAndReplayed_data() {
        QTest::addColumn<QString>("engine");
        QTest::newRow("raftarium") << "raftarium";
        QTest::newRow("etcd") << "etcd";
    }
    void clientsCanBeChangedAndReplayed() {
        QFETCH(QString, engine);
        const QTemporaryDir folder;
        const QString recording = folder.filePath("play.raftrace");
        {
            MouseUser user;
            QVERIFY(startFast(user, {"--nodes", "3", "--engine", engine, "--record", recording}));
            const QString follower = user.session().clients()->follower();
            QVERIFY(user.click("barWatch"));
            AWAIT_CARD("Alice", "no events yet");
            QVERIFY(user.choose(follower, "Isolate"));
            AWAIT(user.stage().divided());
            QTest::keyClick(user.window(), Qt::Key_W, Qt::ShiftModifier);
            AWAIT_CARD("Bob", "x = 1 | done");
            AWAIT(user.session().view().clients.at(1).findings.fate == observe::EntryFate::committed);
            user.drag(user.clientAt(0), user.nodeAt(workingLeader(user)));
            AWAIT_CARD("Alice", "watch x | x = 1");
            QVERIFY(user.choose(follower, "Read here (linearizable)"));
            AWAIT_CARD("Carol", "read x");
            user.clickAt(user.clientAt(2));
            QVERIFY(user.click("Serializable") && user.click("Send"));
            AWAIT_CARD("Carol", "no such key (stale)");
            user.clickAt(user.clientAt(1));
            QVERIFY(user.click("Remove"));
            AWAIT(user.session().view().clients.size() == 2);
        }
        MouseUser user;
        QVERIFY(user.start({"--replay", recording}));
        AWAIT(user.session().readShare() == 1 && user.session().history().size() > 0);
        user.session().player()->seek(user.session().history().endNs());
        AWAIT_CARD("Carol", "no such key (stale)");
        QVERIFY(user.control("actionBar") == nullptr);
    }

    void theLogsViewShowsWritesAndFoldsTheStartup() {
        MouseUser user;
        QVERIFY(startFast(user, {"--nodes", "3", "--view", "logs"}));
        const auto cells = [&user](const QString& label) {
            const auto texts = user.window()->findChild<gui::ShapeItem*>("viewPane")->shapes().texts();
            return std::ranges::count(texts, label, &gui::LetteredText::text);
        };
        for (const char* newest : {"x = 1", "x = 2"}) {
            QVERIFY(user.click("barWrite"));
            AWAIT(cells(newest) == 3);
        }
        AWAIT(cells("x = 1") == 3 && cells("add n1") + cells("add n2") + cells("add n3") == 0);
        VERIFY_LAYOUT("logs");
        user.session().selection()->selectEntry(1, 1);
        AWAIT(cells("add n1") + cells("add n2") + cells("add n3") >= 3);
    }

    void theSecurityTabFollowsOtherClients() {
        MouseUser user;
        QVERIFY(startFast(user, {"--nodes", "1"}));
        gui::UsersView users;
        users.setSession(&user.session());
        AWAIT(users.loaded());
        auto cluster = control::joinCluster("fast");
        QVERIFY(cluster.ok());
        const auto request = control::parseClientRequest({"n1", "user", "ada", "pen"}, false);
        QVERIFY(control::NamedClients(std::move(*cluster)).send(*request, gui::kWithinMs).ok());
        AWAIT(users.userLines().size() == 1);
    }

    void anEmptyViewOffersAWatch() {
        MouseUser user;
        QVERIFY(user.start({"--open", "samples", "--pace", "etcd", "--nodes", "1", "--view", "watch"}));
        AWAIT(user.control("Start a watch") != nullptr && user.session().view().revision > 1);
        VERIFY_LAYOUT("offer");
        QVERIFY(user.click("Start a watch"));
        AWAIT(user.control("Start a watch") == nullptr && user.session().view().clients.size() == 1);

        // A fifth request does not replace the watcher.
        const QSignalSpy notices(user.session().actions(), &gui::Actions::toast);
        QVERIFY(user.session().actions()->cluster()->apply(control::SlowDisk{"n1", 60'000}).ok());  // the writes wait
        for (int i = 0; i < 4; ++i) user.session().clients()->send(gui::StageClients::Write);
        AWAIT(user.session().actions()->queue().isIdle());
        QVERIFY(notices.last().first().toString().startsWith("This request was not sent"));
        user.session().actions()->act(control::HealDisk{"n1"});
        AWAIT(user.session().view().clients.front().count == 3);
    }

    // Real writes are the judge: one succeeds if the caption names a leader, and none does if it denies a majority.
    void theCaptionAgreesWithRealWrites() {
        MouseUser user;
        QVERIFY(startFast(user, {"--nodes", "5"}));
        gui::Actions& actions = *user.session().actions();
        const auto succeeds = [&](const QString& node, int timeoutMs) {
            const auto request = control::parseClientRequest({node.toStdString(), "put", "x", "1"}, false);
            return actions.namedClients()->send(*request, timeoutMs).ok();
        };
        std::set<bool> verdicts;
        base::Rng rng(3);
        for (int round = 0; round < (qEnvironmentVariableIsSet("RAFTARIUM_LONG") ? 60 : 6); ++round) {
            control::Partition sides{{{"n1"}, {"n2"}, {}}};
            for (const char* node : {"n3", "n4", "n5"}) sides.groups[rng.below(5) / 2].emplace_back(node);
            sides.groups.pop_back();  // the nodes that are not named form the third side
            const std::string paused = "n" + std::to_string(1 + rng.below(5));
            QVERIFY(actions.cluster()->apply(sides).ok() && actions.cluster()->apply(control::PauseNode{paused}).ok());
            const observe::TimeNs appliedNs = actions.cluster()->clock()->latest();
            AWAIT(user.session().player()->atNs() > appliedNs && user.stage().divided());
            const bool denied = observe::stateCaption(user.session().view()).english().starts_with("No ");
            verdicts.insert(denied);
            if (denied) {
                for (const QString& node : user.session().roster()->names()) QVERIFY(!succeeds(node, 200));
            } else {
                AWAIT(gui::say(observe::stateCaption(user.session().view())).contains("with a majority"));
                QVERIFY(succeeds(user.session().clients()->leader(), gui::kWithinMs));
            }
            QVERIFY(actions.cluster()->apply(control::ResumeNode{paused}).ok() &&
                    actions.cluster()->apply(control::HealAll{}).ok());
            AWAIT(isSettled(user) && !user.stage().divided());
        }
        QCOMPARE(verdicts.size(), 2U);
    }
};

}  // namespace free_play_test

using free_play_test::TestFreePlay;
RAFTARIUM_TEST_CLASS(TestFreePlay)
#include "test_free_play.moc"

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This test goes back in the real window, changes one thing, and compares the two outcomes.

#include "gui/app/content/cluster_opener.h"
#include "gui/app/content/second_cluster.h"
#include "tests/gui/free_play.h"
#include "tests/runner/test_class.h"

#include <QTest>

using namespace raftarium;

namespace free_play_rewind_test {

using namespace raftarium::test;

observe::EntryFate fateOfWrite(const gui::Session& session) {
    const auto& clients = session.view().clients;
    return clients.empty() ? observe::EntryFate::open : clients.front().findings.fate;
}

bool showsEverything(const gui::Session& session) {
    return session.player()->following() && session.player()->atNs() >= session.clusterNow();
}

class TestFreePlayRewind : public QObject {
    Q_OBJECT

private slots:
    void anotherTimeoutSavesTheWrite() {
        MouseUser user;
        QVERIFY(explore(user));
        gui::Session& session = user.session();
        control::Cluster& cluster = *session.actions()->cluster();
        const auto apply = [&cluster](const control::Action& action) { return cluster.apply(action).ok(); };
        const QString leader = workingLeader(user);
        QStringList followers = session.roster()->names();
        followers.removeAll(leader);
        const QString holder = followers.takeFirst(), rival = followers.first();

        // Only one follower gets the write before the leader dies.
        QVERIFY(user.click("pauseButton"));
        AWAIT(session.time()->showsPausedCluster() && cluster.clock()->isPaused());
        for (const QString& other : followers)
            QVERIFY(apply(control::CutLink{leader.toStdString(), other.toStdString()}));
        QVERIFY(user.click("barWrite"));
        AWAIT_CAPTION("appends x = 1 to its log");
        const auto lastIndexOf = [&session](const QString& node) {
            return session.view().node(session.roster()->idOf(node))->log.lastIndex;
        };
        while (lastIndexOf(holder) < lastIndexOf(leader)) {
            QVERIFY(apply(control::StepClock{}));
            AWAIT(showsEverything(session));
        }
        QVERIFY(user.click("barKillLeader"));
        AWAIT(session.summary()->stoppedNodes() == 1 && !session.actions()->busy() && showsEverything(session));
        const observe::TimeNs momentNs = session.player()->atNs();

        QVERIFY(user.choose(rival, "Time out now"));
        AWAIT(!session.actions()->busy());
        QVERIFY(apply(control::SetClockSpeed{4}) && apply(control::RunClock{}));
        AWAIT(fateOfWrite(session) == observe::EntryFate::superseded);
        AWAIT_CARD("Alice", "never acknowledged");
        QCOMPARE(workingLeader(user), rival);
        QVERIFY(apply(control::Put{"y", "from another program"}));

        session.player()->seek(momentNs);
        AWAIT(user.control("pastHint") != nullptr);
        VERIFY_LAYOUT("past");
        QVERIFY(user.choose(holder, "Time out now") && user.click("Go back"));
        AWAIT(session.player()->following() && fateOfWrite(session) == observe::EntryFate::committed);
        QCOMPARE(workingLeader(user), holder);
        QCOMPARE(session.view().revision, 2);
        QVERIFY(!session.invariants()->broken());
        const auto leadsTerm = [&](const observe::TermSpan& span) {
            return span.leader == session.roster()->idOf(leader);
        };
        QCOMPARE(std::ranges::count_if(session.timeline().terms(), leadsTerm), 1);

        QVERIFY(user.click("Branch 1: timeout " + rival) && user.click("Show side by side"));
        const auto* const second = user.window()->property("second").value<gui::SecondCluster*>();
        AWAIT(second->session() != nullptr && fateOfWrite(*second->session()) == observe::EntryFate::superseded);
        QVERIFY(user.click("pauseButton"));
        VERIFY_LAYOUT("branch-beside");
        user.useLanguage("zh_CN");
        AWAIT(second->session()->clusterName().startsWith(QStringLiteral("分支 1")));
        user.useLanguage("en");
        AWAIT(second->session()->clusterName() == "Branch 1: timeout " + rival);

        QTemporaryDir folder;
        const QString file = folder.filePath("Saved write.situation");
        session.rewind()->save(file);
        AWAIT(QFile::exists(file));

        QVERIFY(user.click("branchFlag") && user.click("Replay it"));
        AWAIT(second->watched() != nullptr && second->watched()->readShare() == 1);
        QVERIFY(user.click("Go back to this branch"));
        AWAIT(!session.rewind()->busy() && fateOfWrite(session) == observe::EntryFate::superseded);
        QVERIFY(user.click("branchFlag") && user.click("Delete…") && user.click("Delete the branch"));
        AWAIT(user.control("branchFlag") == nullptr);

        // After a node is frozen, the cluster runs on, but the later moments cannot be continued.
        QVERIFY(user.choose(rival, "Pause (SIGSTOP)"));
        AWAIT(user.control("Can’t go back to here: a node was frozen") != nullptr ||
              user.control("Can’t go back to here") != nullptr);

        user.window()->property("opener").value<gui::ClusterOpener*>()->openPath(file);
        AWAIT(session.clusterName() == "saved-write" && session.controllable());
        AWAIT(fateOfWrite(session) == observe::EntryFate::committed && workingLeader(user) == holder);
        QVERIFY(session.time()->showsPausedCluster());
        QCOMPARE(session.summary()->stoppedNodes(), 1);
    }
};

}  // namespace free_play_rewind_test

using free_play_rewind_test::TestFreePlayRewind;
RAFTARIUM_TEST_CLASS(TestFreePlayRewind)
#include "test_free_play_rewind.moc"

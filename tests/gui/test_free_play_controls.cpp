// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests use the cluster menu, the action bar and the transport bar in the real window, with the mouse alone.

#include "cluster/control/requests/named_clients.h"
#include "cluster/control/spec/paths.h"
#include "gui/workspaces/keys/history/key_history.h"
#include "tests/gui/free_play.h"
#include "tests/runner/test_class.h"

#include <QDeadlineTimer>
#include <QTest>
#include <QThread>

using namespace raftarium;

namespace free_play_controls_test {

using namespace raftarium::test;

constexpr int kMaxGestures = 8;

const observe::NodeState& nodeOf(const MouseUser& user, const QString& name) {
    return *user.session().view().node(user.session().roster()->idOf(name));
}

// Collects every caption that is on screen for at least a frame.
class Captions : public QObject {
public:
    explicit Captions(const MouseUser& user) {
        connect(&user.session(), &gui::Session::frameAdvanced, this, [this, &user] {
            if (const QString text = user.caption(); m_texts.isEmpty() || m_texts.last() != text) m_texts << text;
        });
    }
    bool contains(const QString& part) const { return !m_texts.filter(part).isEmpty(); }
    QString all() const { return m_texts.join('\n'); }

private:
    QStringList m_texts;
};

class TestFreePlayControls : public QObject {
    Q_OBJECT

private slots:
    void anOpenKeyShowsItsDeletion() {
        MouseUser user;
        QVERIFY(explore(user) && user.click("barWrite"));
        AWAIT_CARD("Alice", "x = 1 | done");
        // Leaving the workspace ends its watch, after which the app can read from a node that lags.
        QVERIFY(user.click("Keys"));
        auto* const history = user.control("keysWorkspace")->findChild<gui::KeyHistory*>();
        history->setKey("x");
        AWAIT(history->newest() == 2);
        QVERIFY(user.click("WAL") && user.click("Keys"));
        AWAIT(!history->loading());
        user.session().actions()->act(control::DeleteKey{.key = "x"});
        AWAIT(history->newest() == 0);
    }

    void aPowerFailureLosesOnlyWhatWasNotSynced() {
        MouseUser user;
        QVERIFY(explore(user));
        QVERIFY(user.control("stageHint") != nullptr);
        QVERIFY(user.click("barWrite"));
        AWAIT_CARD("Alice", "x = 1 | done");
        QVERIFY(user.control("stageHint") == nullptr);
        QVERIFY(user.click("faultsButton") && user.slide("diskDelay", 1));
        AWAIT_CAPTION("All disks are slow: each fsync takes 2000 ms longer");

        // The test holds the clock, so that a busy machine still cuts the power before the fsync has finished.
        control::Cluster& cluster = *user.session().actions()->cluster();
        QVERIFY(cluster.apply(control::StopClock{}).ok());
        QVERIFY(user.click("barWrite"));
        AWAIT_CAPTION("appends x = 2 to its log");
        user.session().why()->askCurrent();
        QVERIFY(user.session().why()->subject() == observe::Subject(user.session().frameCaption().event));
        user.session().why()->close();
        QVERIFY(cluster.apply(control::StepClock{}).ok());
        QVERIFY(user.click("clusterMenuButton") && user.click("Power off"));
        AWAIT_CAPTION("All nodes lose power. No disk had synced x = 2");
        user.session().why()->askCurrent();  // the first answer's selection does not count
        QVERIFY(user.session().why()->subject() == observe::Subject(user.session().frameCaption().event));
        user.session().why()->close();
        user.session().selection()->clear();
        VERIFY_LAYOUT("power-off");
        QVERIFY(user.click("barHeal"));
        QVERIFY(user.gestures() <= kMaxGestures);

        QVERIFY(cluster.apply(control::SetClockSpeed{4}).ok() && cluster.apply(control::RunClock{}).ok());
        AWAIT(isSettled(user));
        QVERIFY(user.click("faultsButton") && user.click("barRead"));
        AWAIT_CARD("Bob", "read x | x = 1 | revision 2");
        AWAIT_CAPTION("Bob reads x = 1 from");
        QVERIFY(!user.session().invariants()->broken());
    }

    void theLockPassesOnWhileItsHolderIsCutOff() {
        MouseUser user;
        QVERIFY(explore(user));
        const Captions captions(user);
        QVERIFY(user.click("barLock"));
        AWAIT_CARD("Alice", "lock | holds the lock | lease: ");
        AWAIT_CARD("Bob", "lock | waiting | for Alice");
        QCOMPARE(user.stage().scene().frame().clients.size(), 2U);  // their requests are not shown a second time
        const QString node = user.session().roster()->nameOf(user.session().view().clients.front().node);
        QVERIFY(user.choose(node, "Isolate"));
        QVERIFY(user.slide("speedSlider", 6.0 / 7));
        AWAIT_CARD("Alice", "cannot renew | lease: ");
        AWAIT_CARD("Bob", "holds the lock");
        AWAIT_CARD("Alice", "still acts as holder | lease expired");
        AWAIT_CAPTION("but Alice still acts as its holder");
        QVERIFY2(captions.contains("Alice's lease"), qPrintable(captions.all()));
        VERIFY_LAYOUT("lock");
        QVERIFY(user.click("barHeal"));
        AWAIT_CARD("Alice", "lost the lock");
        QVERIFY(user.click("clearClients"));
        AWAIT(user.session().view().clients.empty());
        QVERIFY(user.gestures() <= kMaxGestures);
    }

    // No event is processed here, so the window has not heard from Alice's worker when the third write is sent.
    void aClientIsFreeAsSoonAsItHasItsResponse() {
        MouseUser user;
        QVERIFY(explore(user));
        const auto clients = user.session().actions()->namedClients();
        QVERIFY(user.click("barWrite"));
        AWAIT_CARD("Alice", "x = 1 | done");
        while (!user.session().actions()->queue().isIdle()) QCoreApplication::processEvents();  // Auto speed uses it
        user.session().clients()->send(gui::StageClients::Write);
        const QDeadlineTimer deadline(gui::kWithinMs);
        while (clients->statusOf("Alice").value().revision != 3 && !deadline.hasExpired()) QThread::msleep(1);
        QCOMPARE(clients->statusOf("Alice").value().revision, 3);
        user.session().clients()->send(gui::StageClients::Write);
        AWAIT_CARD("Alice", "x = 3 | done");
    }

    void aFollowerCatchesUp() {
        MouseUser user;
        QVERIFY(explore(user));
        const QString follower = user.session().clients()->follower();
        QVERIFY(user.choose(follower, "Kill (SIGKILL)"));
        AWAIT_CAPTION(follower + " is killed");
        for (const char* done : {"x = 1 | done", "x = 2 | done"}) {
            QVERIFY(user.click("barWrite"));
            AWAIT_CARD("Alice", done);
        }
        AWAIT(user.stageShows("down"));
        const std::uint64_t last = nodeOf(user, workingLeader(user)).log.lastIndex;
        QVERIFY(user.click("barHeal"));
        const QString caption =
            QString("%1 catches up: it receives entries %2 to %3").arg(follower).arg(last - 1).arg(last);
        AWAIT_CAPTION(caption);
        QCOMPARE(nodeOf(user, follower).log.lastIndex, last);
        VERIFY_LAYOUT("catch-up");

        // Each caption on the way back comes with its own frame.
        QVERIFY(user.control("goToNow") == nullptr);
        QVERIFY(user.click("backButton"));
        QVERIFY(user.gestures() <= kMaxGestures);
        // The cluster kept running, so a newer caption may have come before the click.
        if (user.caption().contains(caption)) {
            QCOMPARE(nodeOf(user, follower).log.lastIndex, last);
            QVERIFY(user.click("backButton"));
        }
        QVERIFY2(!user.caption().contains(caption), qPrintable(user.caption()));
        QVERIFY(nodeOf(user, follower).log.lastIndex < last);
        QCOMPARE(user.control("timeState")->property("text"), "in the past");

        // In the past, Auto slows the playhead down for a write. This part runs at the full frame rate.
        gui::Theme::instance()->setReducedMotion(false);
        while (!user.caption().contains("appends x = 2")) {
            const observe::TimeNs before = user.session().player()->atNs();
            QVERIFY(user.click("backButton"));
            QVERIFY(user.session().player()->atNs() < before);
        }
        QVERIFY(user.click("pauseButton"));
        AWAIT(user.session().player()->slowdown() == observe::AutoSpeed::kSlowSpeed);
        QVERIFY(user.click("goToNow"));
        AWAIT(user.session().player()->following() && user.session().player()->slowdown() == 1);
    }

    void healAllWakesAFrozenNode() {
        MouseUser user;
        QVERIFY(startFast(user, {"--nodes", "3"}));
        user.session().actions()->node(gui::Actions::Pause, "n2");
        AWAIT(user.session().summary()->frozenNodes() == 1);
        QVERIFY(user.click("Heal all"));
        AWAIT(user.session().summary()->frozenNodes() == 0);
    }

    void theClusterMenuResetsReopensAndDeletes() {
        MouseUser user;
        QVERIFY(startFast(user, {"--nodes", "3"}));
        QVERIFY(user.click("barWrite"));
        AWAIT_CARD("Alice", "done");
        QVERIFY(user.click("barKillLeader"));
        AWAIT(user.session().summary()->stoppedNodes() == 1);
        user.window()->property("content").value<gui::WindowContent*>()->close();
        QMetaObject::invokeMethod(user.window()->property("opener").value<QObject*>(), "openSaved",
                                  Q_ARG(QString, "fast"));
        AWAIT_CAPTION("The cluster was reopened, which healed its faults");
        AWAIT(isSettled(user) && user.session().view().revision > 1);

        QVERIFY(user.click("clusterMenuButton") && user.click("Reset") && user.click("Reset the cluster"));
        AWAIT(isSettled(user) && user.session().view().revision == 1);
        QCOMPARE(user.session().clusterName(), "fast");
        QVERIFY(!user.caption().contains("reopened"));

        const QString directory = QString::fromStdString(control::clusterDirectory("fast"));
        QVERIFY(QFileInfo::exists(directory));
        QVERIFY(user.click("clusterMenuButton") && user.click("Delete…") && user.click("Delete the cluster"));
        AWAIT(!QFileInfo::exists(directory));
        QCOMPARE(user.session().phase(), gui::Session::Empty);
    }
};

}  // namespace free_play_controls_test

using free_play_controls_test::TestFreePlayControls;
RAFTARIUM_TEST_CLASS(TestFreePlayControls)
#include "test_free_play_controls.moc"

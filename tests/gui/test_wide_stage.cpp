// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This test checks the layout of the ring with its logs and four clients, for each cluster size and window size.

#include "gui/views/ring/stage_layout.h"
#include "tests/gui/free_play.h"
#include "tests/runner/test_class.h"

#include <QTest>

using namespace raftarium;

namespace wide_stage_test {

using namespace raftarium::test;

int smallestPixels(const MouseUser& user, const QString& text, const QRectF& area) {
    int pixels = 0;
    for (const gui::LetteredText& one : user.stage().shapes().texts())
        if (one.text == text && area.contains(one.box.center()) && (pixels == 0 || one.look.pixels < pixels))
            pixels = one.look.pixels;
    return pixels;
}

QRectF besideRing(const MouseUser& user) {
    return user.stage().boundingRect().adjusted(user.stage().ringWidth(), 0, 0, 0);
}

std::vector<QPointF> nodeCenters(const MouseUser& user) {
    std::vector<QPointF> centers;
    for (const gui::NodePlace& place : user.stage().layout().places) centers.push_back(place.centre);
    return centers;
}

class TestWideStage : public QObject {
    Q_OBJECT

private slots:
    void everythingFits_data() {
        QTest::addColumn<int>("nodes");
        for (const int nodes : {1, 3, 5, 9}) QTest::addRow("%d", nodes) << nodes;
    }
    void everythingFits() {
        QFETCH(int, nodes);
        MouseUser user;
        QVERIFY(startFast(user, {"--nodes", QString::number(nodes)}));
        gui::Theme::instance()->setReducedMotion(true);
        user.window()->grabWindow();
        const std::vector<QPointF> withoutClients = nodeCenters(user);
        QVERIFY(user.click("barWatch"));
        AWAIT_CARD("Alice", "no events yet");
        QVERIFY(user.click("barWrite"));
        AWAIT_CARD("Bob", "done");
        QVERIFY(user.choose("n1", "Read here (serializable)"));
        AWAIT_CARD("Carol", "revision");
        QVERIFY(user.choose("n1", "Lock here"));
        AWAIT_CARD("Dave", "holds the lock");
        QCOMPARE(nodeCenters(user), withoutClients);
        QVERIFY(user.click("barWrite"));
        AWAIT_CARD("Bob", "x = 2 | done");
        // The response can arrive before any node's report of this third write.
        AWAIT(user.session().view().revision >= 4 && isSettled(user));
        QVERIFY(user.click("pauseButton"));
        QVERIFY2(user.stage().layout().clients.size() == 4, qPrintable(user.cards()));

        for (const QSize size : {QSize(1280, 720), QSize(1366, 768), QSize(1920, 1080), QSize(3840, 2160)}) {
            user.window()->resize(size);
            AWAIT(user.window()->contentItem()->size() == QSizeF(size));
            const auto verifyBoard = [&] {
                for (const char* name : {"Alice", "Bob", "Carol", "Dave"}) QVERIFY(!user.card(name).isEmpty());
                for (const gui::ClientPlace& token : user.stage().layout().clients) QVERIFY(!token.token.isNull());
                const int minPixels = nodes <= 5 && size.width() >= 1366 ? 20 : 15;
                QCOMPARE_GE(smallestPixels(user, "x = 2", besideRing(user)), minPixels);
                QCOMPARE_GE(smallestPixels(user, "done", besideRing(user)), minPixels);
            };
            const QString faults = user.layoutFaults(QString("wide-%1-%2").arg(nodes).arg(size.width()), verifyBoard);
            if (QTest::currentTestFailed()) return;
            QVERIFY2(faults.isEmpty(), qPrintable(faults));
        }
    }

    void aNodeMenuIsShortAndBesideItsNode() {
        MouseUser user;
        QVERIFY(startFast(user, {"--nodes", "5"}));
        for (const QString& node : user.session().roster()->names()) {
            user.clickAt(user.nodeAt(node));
            AWAIT(user.control("More") != nullptr);
            user.window()->grabWindow();
            const QQuickItem* list = user.control("More")->parentItem();
            int rows = 0;
            QRectF menu;
            for (const QQuickItem* row : list->childItems()) {
                if (!row->isVisible() || !row->property("text").isValid()) continue;
                ++rows;
                QVERIFY(row->isEnabled());
                menu |= row->mapRectToItem(&user.stage(), row->boundingRect());
            }
            const gui::StageLayout& layout = user.stage().layout();
            const QPointF center = user.stage().centreOf(node);
            QVERIFY(!gui::discTouches(center, layout.ringRadius, menu));
            QVERIFY(gui::discTouches(center, 2 * layout.ringRadius, menu));
            const auto isCovered = [&](const gui::NodePlace& place) {
                return gui::discTouches(place.centre, layout.ringRadius, menu);
            };
            QCOMPARE_LE(std::ranges::count_if(layout.places, isCovered), 1);
            QCOMPARE(rows, 5);
            QTest::keyClick(user.window(), Qt::Key_Escape);
            AWAIT(user.control("More") == nullptr);
        }
    }

    void twelveEntriesFitWithAMessagesCard_data() {
        QTest::addColumn<int>("nodes");
        for (const int nodes : {7, 9}) QTest::addRow("%d", nodes) << nodes;
    }

    void twelveEntriesFitWithAMessagesCard() {
        QFETCH(int, nodes);
        MouseUser user;
        QVERIFY(startFast(user, {"--nodes", QString::number(nodes)}));
        for (int value = 1; value <= 11; ++value) {
            QVERIFY(user.click("barWrite"));
            AWAIT(user.cards().contains(QString("x = %1 | done").arg(value)));
        }
        AWAIT(isSettled(user));
        QVERIFY(user.click("pauseButton"));
        AWAIT(user.session().time()->showsPausedCluster());
        QVERIFY(user.click("barWrite"));
        const gui::StageFrame& frame = user.stage().scene().frame();
        const auto append = [&frame] {
            return std::ranges::find_if(frame.stacks, [](const auto& stack) { return stack.shown().entryCount > 0; });
        };
        AWAIT(append() != frame.stacks.end());
        // The leader can report its messages before the entry that they carry.
        const auto leaderLog = [&user] { return user.session().view().node(user.session().view().leader)->log; };
        AWAIT(leaderLog().lastIndex > leaderLog().commitIndex);
        user.clickAt(user.stage().mapToScene(append()->rect.center()).toPoint());
        AWAIT(user.control("Deliver") != nullptr);
        const auto verifyCells = [&] {
            QCOMPARE_GE(std::ranges::count(frame.table->columns.all, false, &gui::LogColumn::isFolded), 12);
            QVERIFY(besideRing(user).contains(frame.selectionCard));
        };
        QCOMPARE(user.layoutFaults(QString("twelve-%1").arg(nodes), verifyCells), QString());
        QVERIFY(user.click("whoCouldWin"));
        QCOMPARE(user.layoutFaults(QString("twelve-chances-%1").arg(nodes), verifyCells), QString());

        user.window()->resize(1280, 1000);
        AWAIT(user.window()->contentItem()->height() == 1000);
        finishLayout(*user.window());
        const qreal height = user.stage().height();
        const QPoint lanes = MouseUser::centerOf(*user.control("lanesButton"));
        QVERIFY(user.click("lanesButton"));
        QCOMPARE(user.layoutFaults(QString("twelve-lanes-%1").arg(nodes)).split('\n').filter("overlaps"),
                 QStringList());
        QCOMPARE_LT(user.stage().height(), height);
        QCOMPARE(MouseUser::centerOf(*user.control("lanesButton")), lanes);
        QCOMPARE(std::ssize(user.stage().layout().places), nodes);
        QVERIFY(user.click("lanesButton"));
        user.window()->resize(900, 600);
        AWAIT(user.window()->contentItem()->width() == 900);
        // So many nodes fit in the smallest window only with smaller text.
        const QRegularExpression otherFault("^(?!.*is too small).+");
        for (const char* name : {"smallest", "explained"}) {
            QCOMPARE(user.layoutFaults(QString("twelve-%1-%2").arg(name).arg(nodes),
                                       [&] {
                                           QCOMPARE(std::ssize(user.stage().layout().places), nodes);
                                           QCOMPARE_GE(frame.table->layout.text, 12);
                                       })
                         .split('\n')
                         .filter(otherFault)
                         .join('\n'),
                     QString());
            user.session().selection()->clear();
            user.session().why()->askNode(workingLeader(user));
        }
    }

    void anOpenPanelKeepsTheTable() {
        MouseUser user;
        QVERIFY(startFast(user, {"--nodes", "5"}));
        QVERIFY(user.click("barWrite"));
        AWAIT_CARD("Alice", "done");
        const qreal wide = user.stage().width();
        for (const char* button : {"faultsButton", "inspectButton"}) {
            QVERIFY(user.click(button));
            AWAIT(user.stage().width() < wide);
            VERIFY_LAYOUT(button);
            QCOMPARE_GE(smallestPixels(user, "x = 1", besideRing(user)), 15);
            QVERIFY(user.click(button));
            AWAIT(user.stage().width() == wide);
        }
    }

    void aNarrowStageHasTheTableBelowTheRing() {
        MouseUser user;
        QVERIFY(startFast(user, {"--nodes", "3"}));
        QVERIFY(user.click("inspectButton"));
        QVERIFY(user.click("faultsButton"));
        AWAIT(user.stage().scene().frame().table->layout.origin.y() >= user.stage().layout().size.height());
        VERIFY_LAYOUT("narrow");
        QQuickItem* const band = user.window()->findChild<QQuickItem*>("caption")->parentItem();
        band->setProperty("instruction", "n2 commits course/room = H-104 (entry 10), which a majority has stored");
        VERIFY_LAYOUT("narrow-caption");
    }
};

}  // namespace wide_stage_test

using wide_stage_test::TestWideStage;
RAFTARIUM_TEST_CLASS(TestWideStage)
#include "test_wide_stage.moc"

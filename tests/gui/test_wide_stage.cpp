// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This test checks the layout of the ring with its logs and four clients, for each cluster size and window size.

#include "gui/views/ring/layout_plan.h"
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
        AWAIT(isSettled(user));
        QVERIFY(user.click("pauseButton"));

        for (const QSize size : {QSize(1280, 720), QSize(1366, 768), QSize(1920, 1080), QSize(3840, 2160)}) {
            user.window()->resize(size);
            AWAIT(user.window()->contentItem()->size() == QSizeF(size));
            const auto verifyBoard = [&] {
                const gui::BoardLayout* board = user.stage().scene().frame().board;
                QVERIFY(board != nullptr);
                for (const char* name : {"Alice", "Bob", "Carol", "Dave"}) QVERIFY(!user.card(name).isEmpty());
                for (const gui::ClientPlace& token : user.stage().layout().clients) QVERIFY(!token.card.isNull());
                const int minPixels = nodes <= 5 && size.width() >= 1366 ? 20 : 15;
                QCOMPARE_GE(smallestPixels(user, "x = 2", board->logs), minPixels);
                QCOMPARE_GE(smallestPixels(user, "done", board->clients), minPixels);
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

    void anOpenPanelKeepsTheBoard() {
        MouseUser user;
        QVERIFY(startFast(user, {"--nodes", "5"}));
        QVERIFY(user.click("barWrite"));
        AWAIT_CARD("Alice", "done");
        const qreal wide = user.stage().width();
        for (const char* button : {"faultsButton", "inspectButton"}) {
            QVERIFY(user.click(button));
            AWAIT(user.stage().width() < wide);
            VERIFY_LAYOUT(button);
            const gui::BoardLayout* board = user.stage().scene().frame().board;
            QVERIFY(board != nullptr);
            QCOMPARE_GE(smallestPixels(user, "x = 1", board->logs), 15);
            QVERIFY(user.click(button));
            AWAIT(user.stage().width() == wide);
        }
    }

    void aNarrowStageKeepsTheLogsAtTheirNodes() {
        MouseUser user;
        QVERIFY(startFast(user, {"--nodes", "3"}));
        QVERIFY(user.click("inspectButton"));
        QVERIFY(user.click("faultsButton"));
        AWAIT(user.stage().scene().frame().board == nullptr && user.stage().layout().columns > 0);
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

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check which time range the timeline shows after zooming, panning and moving the playhead.
#include "cluster/common/base/clock.h"
#include "gui/views/timeline/branch_labels.h"
#include "gui/views/timeline/time_scale.h"
#include "tests/runner/test_class.h"

#include <QTest>

#include <cstdlib>

using namespace raftarium;
using namespace raftarium::gui;
using base::kSecond;
using observe::TimeNs;

class TestTimeScale : public QObject {
    Q_OBJECT

private slots:
    void branchLabelsStayInOrderAndNearTheirForks() {
        const auto placed = [](const std::vector<double>& forks, double width) {
            std::vector<raftarium::gui::BranchLabel> labels;
            labels.reserve(forks.size());
            for (const double fork : forks)
                labels.push_back({static_cast<int>(labels.size()) + 1, fork, {200, 60, 10}});
            QStringList texts;
            for (const auto& label : raftarium::gui::placeBranchLabels(labels, {width, 4, 80, {{0, 20}}}))
                texts.append(QString("%1:%2+%3").arg(label.number).arg(label.left).arg(label.widths[label.text]));
            return texts.join(' ');
        };
        QCOMPARE(placed({300, 0}, 600), "2:24+200 1:304+200");
        QCOMPARE(placed({100, 100}, 600), "1:104+200 2:308+200");
        QCOMPARE(placed({590, 590}, 600), "1:196+200 2:400+200");
        QCOMPARE(placed({100, 200}, 600), "1:104+60 2:204+200");
        QCOMPARE(placed({60, 60, 60}, 70), "1:32+10 2:46+10 3:60+10");
        QCOMPARE(placed({50, 50, 50}, 55), "2:31+10 3:45+10");
    }

    void timelineZoomsAroundThePointer();
    void playheadIsNeverLost();
};

void TestTimeScale::timelineZoomsAroundThePointer() {
    TimeScale scale;
    scale.setWidth(1000);
    scale.setRange(0, 100 * kSecond);
    QVERIFY(scale.pinned());
    QVERIFY(scale.to() >= 100 * kSecond);
    scale.pan(-40 * kSecond);
    QVERIFY(!scale.pinned());
    const TimeNs held = scale.at(300);
    scale.zoom(0.5, 300);
    QVERIFY(std::abs(scale.at(300) - held) < 5'000'000);
    scale.zoom(1e9, 300);
    QVERIFY(scale.from() >= 0);
    scale.zoom(1e-12, 300);
    QCOMPARE(scale.span(), TimeScale::kSpanLeastNs);
    scale.reveal(90 * kSecond);
    QVERIFY(scale.from() <= 90 * kSecond && scale.to() >= 90 * kSecond);
    scale.showAll();
    QVERIFY(std::abs(scale.from()) < 10'000'000);
}

// One frame of a timeline that is 1000 wide and shows 40 s, or what there is.
void TestTimeScale::playheadIsNeverLost() {
    using Moves = TimeScale::Moves;
    TimeNs edge = 100 * kSecond;
    TimeScale scale;
    scale.setWidth(1000);
    const auto frame = [&](TimeNs playhead, Moves moves, bool jumped = false) {
        scale.setRange(0, edge);
        scale.keep(playhead, moves, jumped);
    };
    frame(edge, Moves::withEdge);
    QVERIFY(scale.pinned());

    // Dragged back; much later L: the axis comes back at once, also while the playhead is still on its way.
    scale.unpin();
    frame(80 * kSecond, Moves::no, true);
    QCOMPARE(scale.side(80 * kSecond), 0);
    edge += 50 * kSecond;
    frame(80 * kSecond, Moves::withEdge, true);
    QVERIFY(scale.pinned());
    QCOMPARE(scale.side(edge), 0);
    frame(edge, Moves::withEdge);
    QCOMPARE(scale.side(edge), 0);

    // Paused, and the edge goes on: the view goes along only as far as the playhead stays in it.
    const TimeNs paused = edge;
    for (int i = 0; i < 100; ++i) {
        edge += kSecond;
        frame(paused, Moves::no);
        QCOMPARE(scale.side(paused), 0);
    }
    // Playing behind the edge, up to following again without anybody's jump.
    TimeNs playhead = paused;
    while (playhead < edge) {
        playhead += kSecond / 2;
        frame(playhead, Moves::itself);
        QCOMPARE(scale.side(playhead), 0);
    }
    frame(edge, Moves::withEdge);
    QVERIFY(scale.pinned());

    // A hand takes the view away: it stays there, and the side is said.
    scale.pan(-90 * kSecond);
    const TimeNs from = scale.from();
    for (int i = 0; i < 10; ++i) {
        edge += kSecond;
        frame(edge, Moves::withEdge);
    }
    QCOMPARE(scale.from(), from);
    QCOMPARE(scale.side(edge), 1);
    frame(edge, Moves::withEdge, true);
    QCOMPARE(scale.side(edge), 0);
    // So too in a recording that plays; to play again brings it back.
    frame(30 * kSecond, Moves::itself, true);
    scale.pan(100 * kSecond);
    frame(31 * kSecond, Moves::itself);
    QCOMPARE(scale.side(31 * kSecond), -1);
    frame(31 * kSecond, Moves::no);
    QCOMPARE(scale.side(31 * kSecond), -1);
    frame(31 * kSecond, Moves::itself);
    QCOMPARE(scale.side(31 * kSecond), 0);
    // Zoomed in elsewhere; a step brings it back.
    frame(31 * kSecond, Moves::no);
    scale.zoom(0.01, scale.x(31 * kSecond) > 500 ? 10 : 990);
    frame(31 * kSecond, Moves::no);
    QVERIFY(scale.side(31 * kSecond) != 0);
    frame(31 * kSecond + 1, Moves::no, true);
    QCOMPARE(scale.side(31 * kSecond + 1), 0);
}

RAFTARIUM_TEST_CLASS(TestTimeScale)
#include "test_time_scale.moc"

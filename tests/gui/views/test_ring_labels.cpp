// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check the ring's ballots, quorum meters and clients.
#include "cluster/common/telemetry/old_summaries.h"
#include "gui/kit/canvas/view_metrics.h"
#include "gui/views/ring/ring_scene.h"
#include "gui/views/ring/ring_view.h"
#include "tests/gui/views/synthetic_scene.h"
#include "tests/runner/test_class.h"

#include <QtTest>

using namespace raftarium;

class TestRingLabels : public QObject {
    Q_OBJECT
private slots:
    void anElectionFitsEveryStage() {
        QStringList faults;
        for (const int nodes : {3, 5, 9}) {
            test::SyntheticScene scene({.nodes = nodes});
            const auto hasNewVote = [&scene](double seconds) {
                return std::ranges::any_of(scene.inputAt(seconds, {}).state->nodes, [](const auto& node) {
                    return node.second.term > 1 && node.second.role == observe::Role::follower &&
                           node.second.votedFor != 0;
                });
            };
            double campaign = 5;
            while (campaign < 13 && !hasNewVote(campaign)) campaign += 0.001;
            for (const auto& [name, size] : test::kNamedStages) {
                const auto view = gui::makeRingView();
                bool hadBallots = false;
                for (const double seconds : {5.0, campaign, 7.6, 8.0, 8.4, 9.0, 13.0}) {
                    gui::ViewInput input = scene.inputAt(seconds, size);
                    input.textPixels = gui::minTextPixels(input);
                    input.speed = 0.001;  // ballots appear only if the election is slow enough to follow
                    const test::DrawnView drawn(*view, input);
                    drawn.saveIfRequested(QString("election-%1-%2-%3").arg(nodes).arg(name).arg(seconds));
                    hadBallots |= !drawn.texts().filter(QRegularExpression("^✓ (voted|n)")).isEmpty();
                    for (const QString& fault : drawn.layoutFaults())
                        faults.append(QString("%1 nodes, %2, %3 s: %4").arg(nodes).arg(name).arg(seconds).arg(fault));
                }
                if (!hadBallots && nodes < 9) faults.append(QString("%1 nodes, %2: no ballots").arg(nodes).arg(name));
            }
        }
        QVERIFY2(faults.isEmpty(), qPrintable(faults.join('\n')));
    }

    void theRoleIsNextToItsNode() {
        for (const int nodes : {1, 3, 5, 7}) {
            test::SyntheticScene scene({.nodes = nodes});
            for (const auto& [name, size] : test::kNamedStages) {
                gui::RingScene ring;
                ring.updateLayout(scene.inputAt(5, size), {});
                for (const gui::NodePlace& place : ring.layout().places) {
                    if (place.label.isNull()) continue;
                    const QRectF label = place.label;
                    const QPointF nearest(std::clamp(place.centre.x(), label.left(), label.right()),
                                          std::clamp(place.centre.y(), label.top(), label.bottom()));
                    const qreal gap = QLineF(place.centre, nearest).length() - ring.layout().ringRadius;
                    // A leader's crown needs half a radius.
                    QVERIFY2(gap < 0.5 * ring.layout().discRadius + 12 * ring.layout().unit, name);
                }
            }
        }
    }

    void aLessonsClientStaysUntilTheNextStep() {
        constexpr observe::TimeNs kSecond = 1'000'000'000;
        observe::History history;
        observe::ClientRequest request;
        request.requestId = 7;
        request.operation = telemetry::parseOldSummary("put x = 5");
        observe::ClientRequest response;
        response.requestId = 7;
        response.phase = observe::RequestPhase::answered;
        history.append({{10 * kSecond, 1, 0, request},
                        {11 * kSecond, 1, 0, response},
                        {12 * kSecond, 0, 0, observe::ActionTaken()},
                        {60 * kSecond, 0, 0, observe::ActionTaken()}});
        gui::LastCall last;
        QVERIFY(!last.at(history, 9 * kSecond));
        QVERIFY(gui::callsShown(history.seek(59 * kSecond), 59 * kSecond).empty());
        const observe::ClientCall* call = last.at(history, 59 * kSecond);
        QVERIFY(call && call->answeredNs == 11 * kSecond);
        QVERIFY(!last.at(history, 61 * kSecond));
    }
};

RAFTARIUM_TEST_CLASS(TestRingLabels)
#include "test_ring_labels.moc"

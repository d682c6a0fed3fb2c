// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests draw the Space-time view without a window or a session.
#include "gui/session/models/text/language.h"
#include "gui/views/spacetime/spacetime_view.h"
#include "tests/gui/views/synthetic_scene.h"
#include "tests/runner/test_class.h"

#include <QTest>

#include <algorithm>

using namespace raftarium;
using namespace raftarium::test;

class TestSpacetimeView : public QObject {
    Q_OBJECT

    SyntheticScene m_scene;
    std::unique_ptr<gui::StageView> m_view = gui::makeSpaceTimeView();

    static void selectLatestWrite(gui::ViewInput& input) {
        const observe::LogView& log = input.state->node(input.state->leader)->log;
        input.selection = {observe::EntryRef{log.commitIndex, log.find(log.commitIndex)->term}};
    }

private slots:
    void namesLanesAndMessages() {
        gui::ViewInput input = m_scene.inputAt(5, kLaptopStage);
        const DrawnView drawn(*m_view, input);
        const QStringList texts = drawn.texts();
        for (const char* text : {"clients", "n1", "n2", "n3", "n4", "n5", "watchers", "Messages over time", "append"})
            QVERIFY2(texts.contains(QString::fromUtf8(text)), text);
        QVERIFY(!texts.filter(QStringLiteral("of heartbeats hidden")).isEmpty());
        QVERIFY(drawn.output().description.startsWith(QStringLiteral("Space-time diagram with ")));
        QVERIFY(!drawn.output().moving);
        input.playing = true;
        QVERIFY(DrawnView(*m_view, input).output().moving);
    }

    void aMessageCanBeSelected() {
        gui::ViewInput input = m_scene.inputAt(5, kLaptopStage);
        const DrawnView drawn(*m_view, input);
        const auto& areas = drawn.output().hitAreas;
        QCOMPARE(std::count_if(areas.begin(), areas.end(), [](const auto& area) { return area.node != 0; }), 5);
        const auto append = std::find_if(areas.begin(), areas.end(), [](const gui::HitArea& area) {
            return area.tooltip.contains(QStringLiteral("append from n"));
        });
        QVERIFY(append != areas.end());
        QVERIFY(std::holds_alternative<telemetry::MessageKey>(append->subject));
        input.selection = {append->subject};
        QVERIFY(!DrawnView(*m_view, input).shapes().parts().front().isLike(drawn.shapes().parts().front()));
    }

    void zoomsToTheSelectedWriteWhilePaused() {
        gui::ViewInput input = m_scene.inputAt(5, kLaptopStage);
        selectLatestWrite(input);
        const gui::ViewInput early = input;
        const auto showsCommit = [&](const gui::ViewInput& shown) {
            const DrawnView drawn(*m_view, shown);
            const auto& areas = drawn.output().hitAreas;
            const QString commit =
                QStringLiteral("  commit %1").arg(std::get<observe::EntryRef>(early.selection.front()).index);
            return std::any_of(areas.begin(), areas.end(),
                               [&](const auto& area) { return area.tooltip.endsWith(commit); });
        };
        input = m_scene.inputAt(5.9, kLaptopStage);
        input.selection = early.selection;
        QVERIFY(showsCommit(input));
        input.playing = true;
        QVERIFY(!showsCommit(input));
    }

    void dependsOnlyOnItsInput() {
        SyntheticScene other({.nodes = 3, .seed = 7, .durationNs = 4'000'000'000});
        gui::ViewInput before = other.inputAt(3.5, kPhoneStage);
        selectLatestWrite(before);
        QVERIFY(!DrawnView(*m_view, before).texts().contains(QStringLiteral("n4")));
        gui::ViewInput input = m_scene.inputAt(5, kSmallStage);
        selectLatestWrite(input);
        const DrawnView reused(*m_view, input), fresh(*gui::makeSpaceTimeView(), input);
        QVERIFY(reused.shapes().texts() == fresh.shapes().texts());
        QVERIFY(reused.shapes().parts().front().isLike(fresh.shapes().parts().front()));
    }

    void boundsItsHitAreasUnderLoad() {
        SyntheticScene busy({.durationNs = 2'600'000'000, .putsPerSecond = 1000});
        const DrawnView drawn(*m_view, busy.inputAt(2.5, kProjectorStage));
        const std::size_t areas = drawn.output().hitAreas.size();
        QVERIFY2(areas > 200 && areas < 420, qPrintable(QString::number(areas)));
    }

    void drawsAnEmptyHistory() {
        observe::History history;
        const DrawnView drawn(*m_view, viewInputAtEnd(history, kPhoneStage));
        QVERIFY(drawn.texts().contains(QStringLiteral("clients")));
        QVERIFY(drawn.output().hitAreas.empty());
    }

    void fitsEveryStage() {
        gui::Language language;
        QStringList faults;
        for (const QString& code : {QStringLiteral("zh_CN"), QStringLiteral("en")}) {
            language.use(code);
            for (const auto& [name, size] : kNamedStages)
                for (const double seconds : {0.5, 5.0, 8.0, 14.5}) {
                    gui::ViewInput input = m_scene.inputAt(seconds, size);
                    if (seconds == 5.0) selectLatestWrite(input);
                    if (seconds == 8.0) input.palette = &gui::Palette::night();
                    const DrawnView drawn(*m_view, input);
                    const QString scene = QStringLiteral("spacetime-%1-%2-%3").arg(code, name).arg(seconds);
                    drawn.saveIfRequested(scene);
                    for (const QString& fault : drawn.layoutFaults()) faults.append(scene + ' ' + fault);
                }
        }
        QVERIFY2(faults.isEmpty(), qPrintable(faults.join('\n')));
    }
};

RAFTARIUM_TEST_CLASS(TestSpacetimeView)
#include "test_spacetime_view.moc"

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check that the views show what a caption points at, and report what they cannot show.
#include "cluster/telemetry/operation_text.h"
#include "gui/views/host/view_registry.h"
#include "tests/gui/views/synthetic_scene.h"
#include "tests/runner/test_class.h"

#include <QTest>

using namespace raftarium;

class TestTargets : public QObject {
    Q_OBJECT
    using Targets = std::vector<observe::Target>;

    test::SyntheticScene m_scene;

    test::DrawnView draw(const char* view, Targets targets, QSizeF size = test::kProjectorStage) {
        gui::ViewInput input = m_scene.inputAt(5, size);
        input.options.targets = std::move(targets);
        return {*gui::findView(view)->create(), input};
    }

private slots:
    void onlyWhatIsDrawnCountsAsVisible() {
        const observe::ClusterState state = *m_scene.inputAt(5, test::kProjectorStage).state;
        const observe::LogView& log = state.node(state.leader)->log;
        const std::string leader = state.nameOf(state.leader);
        const Targets present{{"node", "n2"},
                              {"log", "n3"},
                              {"entry", leader, summaryOf(*log.find(log.lastIndex)->operation)},
                              {"message", leader, "append"}};
        const Targets absent{{"node", "n9"},
                             {"client", "", "Zoe"},
                             {"message", leader, "snapshot"},
                             {"entry", "", "pu"},
                             {"from a later version"}};
        for (const char* view : {"ring", "logs"}) {
            const QImage plain = draw(view, {}).image();
            for (const observe::Target& target : present) {
                const test::DrawnView drawn = draw(view, {target});
                QVERIFY2(drawn.output().missingTargets.empty() && drawn.image() != plain, target.text().c_str());
            }
            QCOMPARE(draw(view, absent).output().missingTargets, absent);
            QCOMPARE(draw(view, absent).image(), plain);
        }
        // The Logs view scrolls to an old entry, but the ring has no room for it.
        const Targets old{{"entry", "", summaryOf(*log.find(2)->operation)}};
        QCOMPARE(draw("ring", old).output().missingTargets, old);
        QCOMPARE(draw("logs", old, test::kSmallStage).output().missingTargets, Targets());
    }

    void cardsFitEveryViewAndStage() {
        const Targets targets{{"file", "", "all.db", {"20480", "5", "a", "b"}},
                              {"user", "", "ada", {"student", "read notes/*"}}};
        for (const char* view : {"ring", "logs", "store", "watch", "disk"})
            for (const auto& [name, size] : test::kNamedStages) {
                const test::DrawnView drawn = draw(view, targets, size);
                QVERIFY(drawn.texts().contains("Keys (5): a, b, …") && drawn.texts().contains("may only read notes/*"));
                QStringList faults = drawn.layoutFaults();
                if (view == std::string_view("ring"))
                    faults = faults.filter("overlap");  // it has the theme's text size
                QVERIFY2(faults.isEmpty(), qPrintable(QString("%1, %2: %3").arg(view, name, faults.join('\n'))));
            }
    }

    void aCardNeverDisplacesTheRing() {
        const test::DrawnView drawn = draw("ring", {{"members"}}, {860, 210});
        QCOMPARE(drawn.texts(), draw("ring", {}, {860, 210}).texts());
        QCOMPARE(drawn.output().missingTargets.size(), 1U);
    }

    void anUnreadableObjectSaysSo() {
        const Targets targets{{"user", "", "ada"}};
        const test::DrawnView drawn = draw("ring", targets);
        QVERIFY(drawn.texts().contains("could not be read") && !drawn.texts().contains("has no permissions"));
        QCOMPARE(drawn.output().missingTargets, targets);
    }
};

RAFTARIUM_TEST_CLASS(TestTargets)
#include "test_targets.moc"

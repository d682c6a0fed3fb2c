// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check that the window opens as it was left, and fits its screen.
#include "gui/session/models/window_placement.h"
#include "tests/runner/test_class.h"

#include <QScreen>
#include <QTemporaryDir>
#include <QTest>

#include <random>

namespace raftarium::test {

class TestWindowPlacement : public QObject {
    Q_OBJECT

private slots:
    void anySizeFitsAnyScreen() {
        std::mt19937 random(qEnvironmentVariableIntValue("RAFTARIUM_SEED"));
        std::uniform_int_distribution side(400, 4000);
        for (int round = 0; round < 1000; ++round) {
            const QRect room{side(random) - 2000, side(random) - 2000, side(random), side(random)};
            const QSize wanted{side(random), side(random)};
            const QRect place = gui::firstPlaceIn(room, wanted).place;
            QVERIFY(room.contains(place));
            if (wanted.width() + 50 < room.width()) QCOMPARE(place.width(), wanted.width());
            if (wanted.height() + 50 < room.height()) QCOMPARE(place.height(), wanted.height());
        }
    }

    void theSizeSurvivesMaximizingAndARestart() {
        const QTemporaryDir folder;
        const auto store = [&] { return std::make_unique<QSettings>(folder.filePath("ini"), QSettings::IniFormat); };
        gui::Settings settings(store());
        QWindow window;
        window.resize(5000, 5000);
        window.show();
        const gui::WindowPlacement placement(window, settings);
        QVERIFY(window.screen()->availableGeometry().contains(window.geometry()));

        window.resize(700, 650);
        QTRY_COMPARE(settings.windowSize(), QSize(700, 650));
        QVERIFY(!gui::WindowPlacement::initialProperties(gui::Settings(store())).contains("visibility"));
        window.showMaximized();
        window.close();
        const QVariantMap restored = gui::WindowPlacement::initialProperties(gui::Settings(store()));
        QCOMPARE(restored["height"].toInt(), 650);
        QCOMPARE(restored["visibility"].toInt(), QWindow::Maximized);
    }
};

}  // namespace raftarium::test

using raftarium::test::TestWindowPlacement;
RAFTARIUM_TEST_CLASS(TestWindowPlacement)
#include "test_window_placement.moc"

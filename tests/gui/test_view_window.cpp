// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check the registered views in the main window: the switch, the pointer, the keyboard and "Why?".
#include "gui/app/startup/options.h"
#include "gui/kit/theme/lettering.h"
#include "gui/views/host/view_item.h"
#include "gui/views/host/view_list.h"
#include "tests/gui/current_test.h"
#include "tests/gui/window_test.h"
#include "tests/runner/test_class.h"

using namespace raftarium;
using namespace raftarium::gui;

class TestViewWindow : public WindowTest {
    Q_OBJECT

    QQuickItem* item(const char* name) const { return qobject_cast<QQuickItem*>(named(name)); }
    ViewItem* pane() const { return qobject_cast<ViewItem*>(named("viewPane")); }
    void showView(const QString& name) {
        m_session->views()->setView(name);
        frame();
        pane()->ensurePolished();
    }
    void click(const QQuickItem* on, QPointF point) {
        QTest::mouseClick(window(), Qt::LeftButton, {}, on->mapToScene(point).toPoint());
    }

private slots:
    void init() {
        if (!currentTestIsOneOf({"hexIsNotShaped", "theFocusFollowsItsArea"})) open();
    }
    void cleanup() { close(); }

    void everyViewOpensByName() {
        for (const QString& name : ViewList::names()) {
            const auto options = parseOptions({"raftarium", "--view", name});
            QVERIFY(options.ok());
            showView(name);
            QCOMPARE(window()->property("picture").toInt(), options->view);
        }
        QTest::keyClick(window(), Qt::Key_V);
        QCOMPARE(m_session->views()->view(), ViewList::names().first());
        QTest::keyClick(window(), Qt::Key_V, Qt::ShiftModifier);
        QCOMPARE(m_session->views()->view(), ViewList::names().last());
        const auto unknown = parseOptions({"raftarium", "--view", "cake"});
        QVERIFY(!unknown.ok());
        QVERIFY(QString::fromStdString(unknown.error().text).contains(ViewList::names().join(", ")));
    }

    void theSwitchFitsOrBecomesAMenu() {
        window()->resize(1280, 720);
        window()->setProperty("controlsShown", false);
        window()->setProperty("inspectorShown", true);
        showView("store");
        QTRY_VERIFY(pane()->width() < 900);
        const QQuickItem* viewSwitch = item("viewSwitch");
        QVERIFY(!viewSwitch->property("compact").toBool());
        QVERIFY(pane()->property("corner").toSizeF().width() > viewSwitch->x() + viewSwitch->width());
        click(viewSwitch, {viewSwitch->width() - 10, viewSwitch->height() / 2});
        QCOMPARE(m_session->views()->view(), "disk");
        window()->resize(900, 600);
        QTRY_VERIFY(item("viewMenuButton")->isVisible());
    }

    void theSwitchStaysInPlace() {
        window()->resize(1920, 1080);
        QTRY_VERIFY(pane()->height() > 550);
        const QQuickItem* viewSwitch = item("viewSwitch");
        showView("ring");
        const QRectF onRing = viewSwitch->mapRectToScene(viewSwitch->boundingRect());
        for (const QString& name : ViewList::names()) {
            showView(name);
            QCOMPARE(viewSwitch->mapRectToScene(viewSwitch->boundingRect()), onRing);
        }
    }

    void escapeClosesFolds() {
        showView("store");
        m_session->views()->toggleFold("store", "a");
        for (int i = 0; i < 3; ++i) QTest::keyClick(window(), Qt::Key_Escape);  // the first ones release the focus
        QVERIFY(m_session->views()->optionsOf("store").unfolded.empty());
    }

    void aClickSelectsANode() {
        showView("store");
        const auto areas = pane()->output().hitAreas;
        const auto other = std::ranges::find_if(areas, [this](const HitArea& area) {
            return area.node != 0 && area.node != m_session->roster()->selectedId() && area.subject.index() == 0;
        });
        QVERIFY(other != areas.end());
        click(pane(), other->rect.center());
        QCOMPARE(m_session->roster()->selectedId(), other->node);
        QTRY_VERIFY(!pane()->description().isEmpty());
    }

    void theKeyboardReachesARevisionAndWhyExplainsIt() {
        window()->setProperty("inspectorShown", false);
        showView("store");
        pane()->forceActiveFocus(Qt::TabFocusReason);
        const auto isOnRevision = [this] {
            return std::ranges::any_of(pane()->output().hitAreas, [this](const HitArea& area) {
                return area.rect == pane()->focusRect() && std::holds_alternative<observe::RevisionRef>(area.subject);
            });
        };
        for (std::size_t i = 0; i < pane()->output().hitAreas.size() && !isOnRevision(); ++i)
            QTest::keyClick(window(), Qt::Key_Right);
        QTest::keyClick(window(), Qt::Key_Return);
        QVERIFY(std::holds_alternative<observe::RevisionRef>(m_session->selection()->subject()));
        click(item("viewWhy"), item("viewWhy")->boundingRect().center());
        QVERIFY2(m_session->why()->answer().contains("applies entry"), qPrintable(m_session->why()->answer()));
        for (int i = 0; i < 3; ++i) QTest::keyClick(window(), Qt::Key_Escape);  // the first ones release the focus
        QVERIFY(!m_session->why()->property("open").toBool());
    }

    void hexIsNotShaped() {
        LetteredText text;
        text.box = {0, 0, 1000, 40};
        text.text = "0x39";
        QVERIFY(fitted(text).font.styleStrategy() & QFont::PreferNoShaping);
        text.text = "39";
        QVERIFY(!(fitted(text).font.styleStrategy() & QFont::PreferNoShaping));
    }

    void theFocusFollowsItsArea() {
        std::vector<HitArea> areas{{{50, 0, 10, 10}, 2}, {{0, 0, 10, 10}, 1}, {{45, 30, 10, 10}, 3}};
        HitFocus focus;
        const auto focused = [&focus] { return static_cast<int>(focus.area().value_or(HitArea{}).node); };
        focus.step(areas, 0);
        QCOMPARE(focused(), 1);
        focus.step(areas, 1);
        QCOMPARE(focused(), 2);
        focus.stepVertically(areas, 1);
        QCOMPARE(focused(), 3);
        areas[2].rect.moveTo(0, 15);
        focus.update(areas);
        QCOMPARE(focused(), 3);
        areas.pop_back();
        focus.update(areas);
        QCOMPARE(focused(), 1);
    }
};

RAFTARIUM_TEST_CLASS(TestViewWindow)
#include "test_view_window.moc"

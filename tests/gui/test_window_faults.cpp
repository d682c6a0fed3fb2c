// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests show that each check of the lesson layout test can fail, and that a sound layout passes.
#include "gui/kit/theme/shape_item.h"
#include "tests/gui/layout/window_faults.h"
#include "tests/runner/test_class.h"

#include <QQmlComponent>
#include <QQmlEngine>
#include <QQuickWindow>
#include <QTest>

namespace test_window_faults {

using namespace raftarium;

// Draws a node with its name at (300, 200), and one more text.
class Drawing : public gui::ShapeItem {
public:
    Drawing(QQuickItem* parent, const QRectF& box, const gui::Lettering& look)
        : ShapeItem(parent), m_box(box), m_look(look) {
        setSize(parent->size());
        redraw();
    }

private:
    void draw(gui::ShapeList& shapes) override {
        shapes.disc({300, 200}, 40, Qt::yellow);
        shapes.text({260, 180, 80, 40}, "n1", {.color = Qt::black, .pixels = 20});
        shapes.text(m_box, "drawn label", m_look);
    }

    QRectF m_box;
    gui::Lettering m_look;
};

// Returns the faults of a 400×300 scene with these QML items and a Drawing.
QString faultsOf(const QByteArray& items, const QRectF& box = {0, 260, 200, 30}, bool shrinks = false) {
    QQmlEngine engine;
    engine.addImportPath(QStringLiteral("qrc:/qt/qml"));
    QQmlComponent component(&engine);
    component.setData("import QtQuick\nimport Raftarium.Theme\nItem { width: 400; height: 300\n" + items + "}", {});
    QQuickWindow window;
    const std::unique_ptr<QQuickItem> root(qobject_cast<QQuickItem*>(component.create()));
    if (!root) return component.errorString();
    window.resize(400, 300);
    window.show();
    if (!QTest::qWaitForWindowExposed(&window)) return "the window did not appear";
    root->setParentItem(window.contentItem());
    const Drawing drawing(root.get(), box, {.color = Qt::black, .pixels = 20, .shrinks = shrinks});
    return test::windowFaults(window).join("; ");
}

}  // namespace test_window_faults

class TestWindowFaults : public QObject {
    Q_OBJECT
private slots:
    void itemsAreChecked_data() {
        QTest::addColumn<QByteArray>("items");
        QTest::addColumn<QString>("faults");
        const auto row = [](const char* name, const char* items, const char* faults) {
            QTest::newRow(name) << QByteArray(items) << QString(faults);
        };
        row("sound", "Column { TextLabel { text: 'a' } PushButton { text: 'b' } }", "");
        row("hidden", "TextLabel { text: 'a' } TextLabel { text: 'b'; visible: false }", "");
        row("overlap", "TextLabel { text: 'a' } TextLabel { text: 'b' }", R"("b" overlaps "a")");
        row("over drawn text", "TextLabel { x: 90; y: 265; text: 'a' }", R"("drawn label" overlaps "a")");
        row("over a node", "TextLabel { x: 240; y: 190; text: 'label' }",
            R"("label" overlaps a node or a held message)");
        row("elided", "TextLabel { width: 30; text: 'disk hangs' }", R"("disk hangs" is elided)");
        row("too few lines", "TextLabel { width: 50; wrapMode: Text.Wrap; maximumLineCount: 1; text: 'disk hangs' }",
            R"("disk hangs" is elided)");
        row("small", "TextLabel { text: 'a'; font.pixelSize: 8 }", R"("a" is too small (8 px))");
        row("shrunk",
            "TextLabel { width: 99; height: 12; text: 'a'; elide: Text.ElideNone; fontSizeMode: Text.Fit\n"
            "minimumPixelSize: 11 }",
            R"("a" is too small (11 px))");
        row("out of the window", "TextLabel { x: 390; text: 'label' }", R"("label" leaves its container)");
        row("out of a panel", "Rectangle { width: 20; height: 40; TextLabel { text: 'label' } }",
            R"("label" leaves its container)");
        row("covered", "TextLabel { text: 'label' } Rectangle { width: 20; height: 40 }",
            R"("label" is covered by a 20×40 panel)");
        row("button out of a panel", "Rectangle { width: 60; height: 40; PushButton { width: 70; text: 'a' } }",
            R"(the button "a" leaves its container)");
        row("buttons overlap", "PushButton { width: 70; text: 'a' } PushButton { x: 60; text: 'b' }",
            R"(the button "b" overlaps the button "a")");
        row("scrolled",
            "Flickable { width: 99; height: 30; contentHeight: 90; TextLabel { y: 60; text: 'a' } }\n"
            "TextLabel { y: 60; text: 'b' }",
            "");
        row("scrolls only down", "Flickable { width: 20; height: 30; contentHeight: 90; TextLabel { text: 'label' } }",
            R"("label" leaves its container)");
    }
    void itemsAreChecked() {
        QFETCH(QByteArray, items);
        QFETCH(QString, faults);
        QCOMPARE(test_window_faults::faultsOf(items), faults);
    }

    void drawnTextIsChecked() {
        using test_window_faults::faultsOf;
        QCOMPARE(faultsOf({}, {0, 0, 60, 30}), R"("drawn label" is elided)");
        QCOMPARE(faultsOf({}, {50, 0, 20, 30}, true), R"("drawn label" is too small (8 px))");
        QCOMPARE(faultsOf({}, {300, 0, 200, 30}), R"("drawn label" leaves its container)");
        QCOMPARE(faultsOf({}, {200, 222, 200, 30}), R"("drawn label" overlaps a node or a held message)");
    }
};

RAFTARIUM_TEST_CLASS(TestWindowFaults)
#include "test_window_faults.moc"

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// All of the window goes without a mouse, and without seeing well: keys, focus, names for screen readers, less motion.
#include "gui/app/startup/options.h"
#include "gui/kit/theme/theme.h"
#include "gui/views/ring/stage_item.h"
#include "gui/views/timeline/timeline_item.h"
#include "tests/gui/text_walk.h"
#include "tests/gui/window_test.h"
#include "tests/runner/test_class.h"

#include <QImage>
#include <QScopeGuard>
#include <QSet>

#include <cmath>

using namespace raftarium;
using namespace raftarium::gui;
using base::kSecond;
using observe::TimeNs;

namespace {

// To the eye: a pixel that was drawn again may be off by a little.
bool differ(const QImage& a, const QImage& b) {
    if (a.size() != b.size()) return true;
    for (int y = 0; y < a.height(); ++y)
        for (int x = 0; x < a.width(); ++x) {
            const QColor one = a.pixelColor(x, y), other = b.pixelColor(x, y);
            if (std::abs(one.red() - other.red()) + std::abs(one.green() - other.green()) +
                    std::abs(one.blue() - other.blue()) >
                24)
                return true;
        }
    return false;
}

}  // namespace

class TestKeyboard : public WindowTest {
    Q_OBJECT

private slots:
    void init() { open(); }
    void cleanup() { close(); }
    void sheetHasTheKeysOfTheWindow();
    void tabGoesThroughTheWindow();
    void focusIsSeen();
    void everyTabCanBeHeard();
    void lessMotionStandsStill();
    void termsHaveNumbers();
};

void TestKeyboard::sheetHasTheKeysOfTheWindow() {
    QSet<QString> there, listed;
    for (const QObject* one : window()->findChildren<QObject*>()) {
        if (!one->inherits("QQuickShortcut") || !one->property("enabled").toBool()) continue;
        for (const QString& sequence : sequencesOf(one)) there.insert(sequence);
    }
    QTest::keyClick(window(), Qt::Key_Question);
    for (const QVariant& column : named("keySheet")->property("columns").value<QJSValue>().toVariant().toList())
        for (const QVariant& group : column.toList())
            for (const QVariant& row : group.toMap()["rows"].toList())
                for (const QVariant& sequence : row.toMap()["keys"].toList()) listed.insert(portable(sequence));
    // These keys have been released, so they must stay.
    for (const QString& key : QString("Space Left Right PgUp PgDown S Shift+Left Shift+Right [ ] L M 1 5 Shift+W "
                                      "Shift+R Shift+T K W P H V Shift+V F G C I X E D Ctrl+1 Ctrl+2 Ctrl+3 T R Ctrl++ "
                                      "Ctrl+= Ctrl+- Ctrl+0 Escape Ctrl+K Ctrl+O F1 Shift+F1 F5 ? Ctrl+Q")
                                  .split(' '))
        QVERIFY2(there.contains(portable(key)), qPrintable(key));
    const QSet<QString> missing = there - listed, dead = listed - there;
    QVERIFY2(missing.isEmpty(), qPrintable(QStringList(missing.values()).join(QLatin1Char(' '))));
    QVERIFY2(dead.isEmpty(), qPrintable(QStringList(dead.values()).join(QLatin1Char(' '))));
}

void TestKeyboard::tabGoesThroughTheWindow() {
    QTest::keyClick(window(), Qt::Key_C);
    QTest::keyClick(window(), Qt::Key_I);
    frame();
    // By the top of what each belongs to: header, then the picture's side, then the timeline.
    QTest::keyClick(window(), Qt::Key_Tab);
    QQuickItem* const first = window()->activeFocusItem();
    QVERIFY(first);
    QVERIFY2(first->mapToScene({}).y() < 80, "Tab begins at the top");
    auto* tape = findItem<TimelineItem>(window()->contentItem());
    bool inTimeline = false;
    QSet<QQuickItem*> reached{first};
    for (int i = 0; i < 300; ++i) {
        QTest::keyClick(window(), Qt::Key_Tab);
        QQuickItem* const item = window()->activeFocusItem();
        QVERIFY(item);
        if (item == first) break;
        QVERIFY2(!reached.contains(item), "each once, and none keeps the focus");
        reached.insert(item);
        const bool here = item->mapToScene({}).y() > tape->mapToScene({}).y() - 60;
        QVERIFY2(here || !inTimeline, "the timeline comes last");
        inTimeline = inTimeline || tape->parentItem()->parentItem()->isAncestorOf(item);
    }
    QVERIFY(reached.size() > 25);
    QVERIFY(inTimeline);
}

void TestKeyboard::focusIsSeen() {
    QTest::keyClick(window(), Qt::Key_C);
    frame();
    m_session->player()->pause();  // nothing else moves
    frame();
    QTest::keyClick(window(), Qt::Key_Tab);
    QQuickItem* const first = window()->activeFocusItem();
    QStringList unseen;
    for (int i = 0; i < 120; ++i) {
        QQuickItem* const item = window()->activeFocusItem();
        const QRect place = item->mapRectToScene(QRectF(0, 0, item->width(), item->height()))
                                .toAlignedRect()
                                .adjusted(-4, -4, 4, 4)
                                .intersected(QRect(QPoint(), window()->size()));
        const QImage with = window()->grabWindow().copy(place);
        QTest::keyClick(window(), Qt::Key_Tab);
        QCoreApplication::processEvents();
        if (!differ(with, window()->grabWindow().copy(place)))
            unseen.append(QString::fromLatin1(item->metaObject()->className()) + QLatin1Char(' ') +
                          item->property("text").toString());
        if (window()->activeFocusItem() == first) break;
    }
    QVERIFY2(unseen.isEmpty(), qPrintable(unseen.join(QLatin1Char('\n'))));
}

// The controls of every tab have names; those that need a real node are in TestTranslation.
void TestKeyboard::everyTabCanBeHeard() {
    QTest::keyClick(window(), Qt::Key_C);
    QTest::keyClick(window(), Qt::Key_E);
    for (const QString& tab : tabNames()) {
        m_session->selection()->openTab(tab);
        frame();
        QCoreApplication::processEvents();
        QVERIFY(!window()->grabWindow().isNull());
        const QStringList nameless = testing::namelessControls(window());
        QVERIFY2(nameless.isEmpty(), qPrintable(tab + QStringLiteral(": ") + nameless.join(QLatin1Char('\n'))));
    }
}

// Nothing glides, pulses or leaves a trail: an instant has one picture, whenever one looks at it.
void TestKeyboard::lessMotionStandsStill() {
    Theme* theme = Theme::instance();
    const auto restore = qScopeGuard([theme, before = theme->reducedMotion()] { theme->setReducedMotion(before); });
    theme->setReducedMotion(true);
    QCOMPARE(theme->hoverMs() + theme->moveMs(), 0);
    for (const double seconds : {1.6, 6.2, 9.1, 11.3}) {
        m_session->player()->pause();
        m_session->player()->seek(m_model.startNs + static_cast<TimeNs>(seconds * kSecond));
        frame();
        auto* stage = findItem<StageItem>(window()->contentItem());
        const QRect place = stage->mapRectToScene(QRectF(0, 0, stage->width(), stage->height())).toAlignedRect();
        const QImage first = window()->grabWindow().copy(place);
        for (int i = 0; i < 3; ++i) {
            m_now += kSecond / 5;
            m_session->keepMoving(0);
            frame();
        }
        QVERIFY2(!differ(first, window()->grabWindow().copy(place)), qPrintable(QString::number(seconds)));
    }
}

// Some terms have colours that not all people tell apart: one click, which is saved, gives each entry its number.
void TestKeyboard::termsHaveNumbers() {
    QVERIFY(window()->findChild<QObject*>("panes")->setProperty("labels", "terms"));
    QVERIFY(m_session->settings()->panes().contains("terms"));
    const auto* stage = findItem<StageItem>(window()->contentItem());
    QVERIFY(!window()->grabWindow().isNull());
    const observe::ClusterState& state = m_session->view();
    qsizetype numbers = 0, wanted = 0;
    for (const auto& [id, node] : state.nodes)
        wanted += std::min<qsizetype>(3, static_cast<qsizetype>(node.log.lastIndex));
    for (const LetteredText& text : stage->shapes().texts())
        numbers +=
            text.look.weight >= QFont::DemiBold && text.text.toULongLong() > 0 && text.text.toULongLong() <= state.term;
    QVERIFY(wanted >= 10);
    QVERIFY2(numbers >= wanted, qPrintable(QStringLiteral("%1 of %2").arg(numbers).arg(wanted)));
}

RAFTARIUM_TEST_CLASS(TestKeyboard)
#include "test_keyboard.moc"

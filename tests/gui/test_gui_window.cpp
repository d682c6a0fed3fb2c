// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The whole window on a model cluster, without a display: it loads without a complaint, shows something, and its keys
// and its pointer do what they say.
#include "gui/kit/theme/theme.h"
#include "gui/views/ring/stage_item.h"
#include "gui/views/timeline/timeline_item.h"
#include "tests/gui/window_test.h"
#include "tests/runner/test_class.h"

#include <QGuiApplication>
#include <QHash>
#include <QImage>
#include <QRegularExpression>
#include <QSet>
#include <QSignalSpy>
#include <QTest>

#include <cmath>
#include <functional>

using namespace raftarium;
using namespace raftarium::gui;
using base::kSecond;
using observe::TimeNs;

namespace {

void forEachShown(QQuickItem* item, const std::function<void(QQuickItem*)>& visit) {
    if (!item->isVisible() || item->opacity() < 0.1) return;
    visit(item);
    for (QQuickItem* child : item->childItems()) forEachShown(child, visit);
}

QRectF inScene(const QQuickItem* item) { return item->mapRectToScene(QRectF(0, 0, item->width(), item->height())); }

// What of it no ancestor clips.
QRectF unclipped(const QQuickItem* item) {
    QRectF rect = inScene(item);
    for (const QQuickItem* above = item->parentItem(); above; above = above->parentItem())
        if (above->clip()) rect &= inScene(above);
    return rect;
}

// What is most of a part of the picture: what a text stands on.
QColor groundOf(const QImage& image, const QRect& part) {
    QHash<QRgb, int> counts;
    QRgb most = 0;
    int count = 0;
    for (int y = part.top(); y <= part.bottom(); ++y)
        for (int x = part.left(); x <= part.right(); ++x)
            if (const int now = ++counts[image.pixel(x, y)]; now > count) {
                count = now;
                most = image.pixel(x, y);
            }
    return QColor(most);
}

}  // namespace

class TestWindow : public WindowTest {
    Q_OBJECT

private slots:
    void init() { open(); }
    void cleanup() {
        close();
        // This comes last, because an open window would lay out all of its texts again.
        Theme::instance()->setName(Theme::Night);
        Theme::instance()->setScale(1);
    }
    void showsTheCluster();
    void keysMoveThePlayhead();
    void keysSelectAndKill();
    void keysChangeTheLook();
    void draggingDividesTheCluster();
    void clicksKillAndHold();
    void tapeScrubs();
    void bothThemesAndSizesLoad();
    void saysWhyNothingOpened();
    void typingEndsBesideTheField_data();
    void typingEndsBesideTheField();
    void keysWorkInTheMenuThatPrintsThem();
    void aRecordingOffersNoActs();
    void nothingMovesWhenTextsChange();
    void thePictureAlone();
    void everythingFits();
    void textsCanBeRead_data();
    void textsCanBeRead();

private:
    void frame() {
        WindowTest::frame();
        QVERIFY(!window()->grabWindow().isNull());
    }
    QQuickItem* textField(const char* placeholder) const;
    void verifyTextsFit(const QSize& size) const;
    QStringList hardToRead(bool night, int& count) const;  // of `count` texts on the screen
};

void TestWindow::showsTheCluster() {
    auto* stage = findItem<StageItem>(window()->contentItem());
    QVERIFY(stage);
    QCOMPARE(stage->nodeAreas()->rowCount(), 5);
    QVERIFY(!m_session->summary()->leaderName().isEmpty());
    QVERIFY(m_session->feed()->count() > 5);
    const QImage image = window()->grabWindow();
    QCOMPARE(image.size(), QSize(1300, 800));
    const QPoint centre = stage->mapToScene(stage->centreOf(QStringLiteral("n1"))).toPoint();
    QSet<QRgb> colours;
    for (int x = -20; x <= 20; ++x)
        for (int y = -20; y <= 20; ++y) colours.insert(image.pixel(centre + QPoint(x, y)));
    QVERIFY2(colours.size() > 3, "the node's disc with its name on it");
}

void TestWindow::keysMoveThePlayhead() {
    QVERIFY(m_session->player()->mode() == Player::Following);
    QTest::keyClick(window(), Qt::Key_Space);
    QVERIFY(m_session->player()->mode() == Player::Paused);
    const TimeNs paused = m_session->player()->atNs();
    QTest::keyClick(window(), Qt::Key_Left);
    QVERIFY(m_session->player()->atNs() < paused);
    const TimeNs earlier = m_session->player()->atNs();
    QTest::keyClick(window(), Qt::Key_Right, Qt::ShiftModifier);
    QVERIFY(m_session->player()->atNs() > earlier);
    QTest::keyClick(window(), Qt::Key_L);
    QVERIFY(m_session->player()->mode() == Player::Following);
}

void TestWindow::keysSelectAndKill() {
    QTest::keyClick(window(), Qt::Key_3);
    QCOMPARE(m_session->roster()->selected(), QStringLiteral("n3"));
    QSignalSpy said(m_session->actions(), &Actions::toast);
    QTest::keyClick(window(), Qt::Key_K);
    QTRY_COMPARE_WITH_TIMEOUT(said.count(), 1, kWithinMs);
    QCOMPARE(m_cluster->done(), std::vector<std::string>{"kill n3"});
}

void TestWindow::keysChangeTheLook() {
    Theme* theme = Theme::instance();
    const bool dark = theme->dark(), reduced = theme->reducedMotion();
    QTest::keyClick(window(), Qt::Key_T);
    QCOMPARE(theme->dark(), !dark);
    QTest::keyClick(window(), Qt::Key_R);
    QCOMPARE(theme->reducedMotion(), !reduced);
    QTest::keyClick(window(), Qt::Key_T);
    QTest::keyClick(window(), Qt::Key_R);
    QCOMPARE(theme->dark(), dark);
    QCOMPARE(theme->reducedMotion(), reduced);
}

void TestWindow::draggingDividesTheCluster() {
    auto* stage = findItem<StageItem>(window()->contentItem());
    QSignalSpy said(m_session->actions(), &Actions::toast);
    // Just right of the first node, from top to bottom: n2 and n3 on one side.
    const QPointF first = stage->mapToScene(stage->centreOf(QStringLiteral("n1")));
    const QPointF left = stage->mapToScene(stage->centreOf(QStringLiteral("n4")));
    const QPointF right = stage->mapToScene(stage->centreOf(QStringLiteral("n3")));
    QTest::keyClick(window(), Qt::Key_P);
    const QPoint from((first + QPointF(stage->discRadius() * 2, -stage->discRadius())).toPoint());
    const QPoint to(((left + right) / 2).toPoint());
    QTest::mousePress(window(), Qt::LeftButton, {}, from);
    for (int i = 1; i <= 10; ++i) QTest::mouseMove(window(), from + (to - from) * i / 10);
    QTest::mouseRelease(window(), Qt::LeftButton, {}, to);
    QTRY_COMPARE_WITH_TIMEOUT(said.count(), 1, kWithinMs);
    QCOMPARE(m_cluster->done().size(), std::size_t{1});
    const std::string done = m_cluster->done().front();
    QVERIFY2(done == "partition n2,n3 n1,n4,n5" || done == "partition n1,n4,n5 n2,n3", done.c_str());
}

void TestWindow::clicksKillAndHold() {
    auto* stage = findItem<StageItem>(window()->contentItem());
    const auto choose = [&](QPointF place, const QString& text) {
        QTest::mouseClick(window(), Qt::LeftButton, {}, stage->mapToScene(place).toPoint());
        frame();
        QPointer<QQuickItem> entry;
        forEachShown(window()->contentItem(), [&](QQuickItem* item) {
            if (item->inherits("QQuickMenuItem") && item->property("text") == text) entry = item;
        });
        QVERIFY2(entry, qPrintable(text));
        QTest::mouseClick(window(), Qt::LeftButton, {}, inScene(entry).center().toPoint());
        QTRY_VERIFY_WITH_TIMEOUT(!entry || !entry->isVisible(), kWithinMs);
    };
    choose(0.6 * stage->centreOf("n1") + 0.4 * stage->centreOf("n3"), "Hold messages n1 → n3");
    QTRY_COMPARE_WITH_TIMEOUT(m_cluster->done().size(), 1U, kWithinMs);
    choose(stage->centreOf("n2"), "Kill (SIGKILL)");
    QTRY_COMPARE_WITH_TIMEOUT(m_cluster->done(), (std::vector<std::string>{"hold n1 n3", "kill n2"}), kWithinMs);
}

void TestWindow::tapeScrubs() {
    auto* tape = findItem<TimelineItem>(window()->contentItem());
    QVERIFY(tape);
    const QPoint place = tape->mapToScene(QPointF(tape->width() * 0.4, tape->height() * 0.4)).toPoint();
    QTest::mouseClick(window(), Qt::LeftButton, {}, place);
    QVERIFY(m_session->player()->mode() == Player::Paused);
    QVERIFY(m_session->player()->atNs() < m_now - kSecond);
    QVERIFY(std::abs(tape->playheadX() - tape->width() * 0.4) < 3);
}

void TestWindow::bothThemesAndSizesLoad() {
    for (const Theme::Name name : {Theme::Night, Theme::Projector}) {
        Theme::instance()->setName(name);
        for (const QSize size : {QSize(900, 600), QSize(1920, 1080)}) {
            window()->resize(size);
            QTRY_COMPARE_WITH_TIMEOUT(window()->size(), size, kWithinMs);
            const QImage image = window()->grabWindow();
            QCOMPARE(image.pixelColor(2, size.height() - 2), Theme::instance()->color().window);
        }
    }
}

void TestWindow::saysWhyNothingOpened() {
    m_session->fail(QStringLiteral("port 2379 is taken"));
    QSignalSpy again(m_opener.get(), &ClusterOpener::againAsked);
    QVERIFY(m_session->phase() == Session::Failed);
    QCOMPARE(m_session->phaseText(), QStringLiteral("port 2379 is taken"));
    m_opener->openAgain();
    QCOMPARE(again.count(), 1);
    QVERIFY(!window()->grabWindow().isNull());
}

QQuickItem* TestWindow::textField(const char* placeholder) const {
    QQuickItem* found = nullptr;
    forEachShown(window()->contentItem(), [&](QQuickItem* item) {
        if (item->property("placeholderText").toString() == QLatin1String(placeholder)) found = item;
    });
    return found;
}

void TestWindow::typingEndsBesideTheField_data() {
    QTest::addColumn<bool>("byEscape");
    QTest::newRow("a click on the stage") << false;
    QTest::newRow("Escape") << true;
}

void TestWindow::typingEndsBesideTheField() {
    QFETCH(bool, byEscape);
    QTest::keyClick(window(), Qt::Key_C);
    QVERIFY(window()->findChild<QObject*>("faultsPanel")->setProperty("offersWrite", true));  // as in a lesson
    frame();
    QQuickItem* value = textField("value");
    QVERIFY2(value, "the controls are open");
    QTest::mouseClick(window(), Qt::LeftButton, {}, inScene(value).center().toPoint());
    QVERIFY(value->hasActiveFocus());
    QTest::keyClick(window(), Qt::Key_7);
    const QString typed = value->property("text").toString();
    QVERIFY(typed.contains(QLatin1Char('7')));
    if (byEscape) {
        QTest::keyClick(window(), Qt::Key_Escape);
    } else {
        auto* stage = findItem<StageItem>(window()->contentItem());
        QTest::mouseClick(window(), Qt::LeftButton, {}, (inScene(stage).bottomLeft() + QPointF(12, -12)).toPoint());
    }
    QVERIFY(!value->hasActiveFocus());
    QTest::keyClick(window(), Qt::Key_3);
    QCOMPARE(m_session->roster()->selected(), QStringLiteral("n3"));
    QCOMPARE(value->property("text").toString(), typed);
}

void TestWindow::keysWorkInTheMenuThatPrintsThem() {
    auto* stage = findItem<StageItem>(window()->contentItem());
    const QPoint n4 = stage->mapToScene(stage->centreOf(QStringLiteral("n4"))).toPoint();
    QTest::mouseClick(window(), Qt::LeftButton, {}, n4);
    QObject* menu = nullptr;
    for (QObject* popup : window()->findChildren<QObject*>())
        if (popup->inherits("QQuickMenu") && popup->property("opened").toBool()) menu = popup;
    QVERIFY(menu);
    QTest::keyClick(window(), Qt::Key_K);
    QTRY_COMPARE_WITH_TIMEOUT(m_cluster->done(), std::vector<std::string>{"kill n4"}, kWithinMs);
    QTRY_VERIFY(!menu->property("visible").toBool());
}

void TestWindow::aRecordingOffersNoActs() {
    m_session->startReplay(QStringLiteral("model"), testing::synthesize(m_model));
    m_session->player()->seek(m_model.startNs + 5 * kSecond);
    frame();
    m_session->roster()->select(QStringLiteral("n2"));
    QSignalSpy said(m_session->actions(), &Actions::toast);
    for (const Qt::Key key : {Qt::Key_K, Qt::Key_H, Qt::Key_P}) QTest::keyClick(window(), key);
    QCOMPARE(said.count(), 0);
    QVERIFY(m_cluster->done().empty());
}

// Whatever is said, the picture and the timeline stay where they are.
void TestWindow::nothingMovesWhenTextsChange() {
    auto* stage = findItem<StageItem>(window()->contentItem());
    auto* tape = findItem<TimelineItem>(window()->contentItem());
    frame();
    const QRectF stageBefore = inScene(stage), tapeBefore = inScene(tape);
    QSet<QString> captions;
    for (double seconds = 0; seconds < 10; seconds += 0.5) {
        m_session->player()->seek(m_model.startNs + static_cast<TimeNs>(seconds * kSecond));
        frame();
        captions.insert(gui::FeedModel::translated(m_session->frameCaption().text));
        QCOMPARE(inScene(stage), stageBefore);
        QCOMPARE(inScene(tape), tapeBefore);
    }
    QVERIFY(captions.size() > 3);
    m_session->actions()->say(QStringLiteral("word ").repeated(60), QStringLiteral("raftariumctl cluster kill n2"),
                              true);
    frame();
    QCOMPARE(inScene(stage), stageBefore);
    QCOMPARE(inScene(tape), tapeBefore);
}

void TestWindow::thePictureAlone() {
    auto* stage = findItem<StageItem>(window()->contentItem());
    for (const Qt::Key key : {Qt::Key_C, Qt::Key_I}) QTest::keyClick(window(), key);
    frame();
    const QRectF before = inScene(stage);
    QTest::keyClick(window(), Qt::Key_F);
    frame();
    const QRectF alone = inScene(stage);
    QVERIFY(alone.width() > window()->width() * 0.95);
    QVERIFY(alone.height() > before.height());
    QTest::keyClick(window(), Qt::Key_Escape);
    frame();
    QCOMPARE(inScene(stage), before);
}

// Each text of the header, the caption and the timeline is inside the window, and none overlaps another.
void TestWindow::verifyTextsFit(const QSize& size) const {
    const QRectF bounds(QPointF(0, 0), QSizeF(size));
    auto* stage = findItem<StageItem>(window()->contentItem());
    QVERIFY2(stage->height() >= 0.42 * size.height(), "the stage has the room");
    QList<std::pair<QRectF, QString>> texts;
    forEachShown(window()->contentItem(), [&](QQuickItem* item) {
        const QString text = item->property("text").toString();
        if (!item->inherits("QQuickText") || text.isEmpty() || stage->isAncestorOf(item)) return;
        const QRectF place = inScene(item);
        QVERIFY2(bounds.contains(place), qPrintable(text));
        for (const auto& [other, said] : texts)
            QVERIFY2(!place.adjusted(1, 1, -1, -1).intersects(other), qPrintable(text + QStringLiteral(" on ") + said));
        texts.emplace_back(place, text);
    });
    QVERIFY(texts.size() > 8);
}

// Changing the scale or the theme is slow, so each combination starts with the theme of the previous one.
void TestWindow::everythingFits() {
    Theme* theme = Theme::instance();
    for (const QSize size : {QSize(900, 600), QSize(1024, 640), QSize(1280, 800), QSize(1920, 1200)}) {
        window()->resize(size);
        QTRY_COMPARE_WITH_TIMEOUT(window()->size(), size, kWithinMs);
        for (const double scale : {0.7, 1.0, 2.0}) {
            theme->setScale(scale);
            for (const bool switchesTheme : {false, true}) {
                if (switchesTheme) theme->toggle();
                frame();
                verifyTextsFit(size);
                if (!QTest::currentTestFailed()) continue;
                qInfo("at %dx%d, scale %.1f, %s", size.width(), size.height(), scale,
                      theme->dark() ? "night" : "projector");
                return;
            }
        }
    }
}

QStringList TestWindow::hardToRead(bool night, int& count) const {
    const QImage image = window()->grabWindow();
    const QColor dim = Theme::instance()->color().dim;
    static const QRegularExpression kSaying(QStringLiteral("[\\p{L}\\p{N}]"));
    QStringList faults;
    count = 0;
    forEachShown(window()->contentItem(), [&](QQuickItem* item) {
        const QString text = item->property("text").toString().trimmed();
        if (!item->inherits("QQuickText") || !text.contains(kSaying) || !item->isEnabled()) return;
        const QRect place = unclipped(item).toAlignedRect() & image.rect();
        if (place.width() < 4 || place.height() < item->height() / 2) return;
        ++count;
        const auto color = item->property("color").value<QColor>();
        const int pixels = item->property("font").value<QFont>().pixelSize();
        const int least = color == dim ? (night ? 13 : 15) : (night ? 15 : 18);
        const double found = contrast(color, groundOf(image, place));
        if (pixels < least) faults.append(QStringLiteral("%1: %2 px").arg(text).arg(pixels));
        if (found < 4.5) faults.append(QStringLiteral("%1: contrast %2").arg(text).arg(found, 0, 'f', 1));
    });
    return faults;
}

void TestWindow::textsCanBeRead_data() {
    QTest::addColumn<bool>("night");
    QTest::addColumn<QSize>("size");
    for (const bool night : {true, false})
        for (const QSize size : {QSize(1280, 800), QSize(1920, 1080)})
            QTest::addRow("%s %d", night ? "night" : "projector", size.width()) << night << size;
}

// 15 px on a laptop and 18 px in Projector, a little less for notes; 28 px for the caption; contrast 4.5 to 1.
void TestWindow::textsCanBeRead() {
    QFETCH(bool, night);
    QFETCH(QSize, size);
    Theme::instance()->setName(night ? Theme::Night : Theme::Projector);
    window()->resize(size);
    QTRY_COMPARE_WITH_TIMEOUT(window()->size(), size, kWithinMs);
    for (const Qt::Key key : {Qt::Key_C, Qt::Key_I, Qt::Key_E}) QTest::keyClick(window(), key);
    QTest::keyClick(window(), Qt::Key_1);
    frame();
    int count = 0;
    // Colours change within some frames.
    QTRY_VERIFY2_WITH_TIMEOUT(hardToRead(night, count).isEmpty(),
                              qPrintable(hardToRead(night, count).join(QLatin1Char('\n'))), 5000);
    QVERIFY(count > 30);
    QVERIFY(Theme::instance()->captionSize() >= 28);
}

RAFTARIUM_TEST_CLASS(TestWindow)
#include "test_gui_window.moc"

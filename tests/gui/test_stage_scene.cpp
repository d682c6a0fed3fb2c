// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The stage as it is drawn: every text on it is large enough, stands out from what is under it, and covers no other.
#include "cluster/common/base/clock.h"
#include "gui/kit/theme/theme.h"
#include "gui/views/ring/stage_item.h"
#include "tests/gui/fake_cluster.h"
#include "tests/gui/scene.h"
#include "tests/observe/synthetic_cluster.h"
#include "tests/runner/test_class.h"

#include <QFont>
#include <QImage>
#include <QQmlEngine>
#include <QQuickView>
#include <QTest>

#include <cmath>
#include <map>

using namespace raftarium;
using namespace raftarium::gui;
using base::kSecond;
using observe::TimeNs;

namespace {

struct Label {
    QString text;
    QRectF rect;  // of its letters, in the scene
    QColor ink;
    int size = 0;
};

void collectLabels(const QQuickItem* item, std::vector<Label>& labels) {
    if (!item->isVisible() || item->opacity() < 0.9) return;
    const QString text = item->property("text").toString();
    if (item->inherits("QQuickText") && !text.isEmpty()) {
        const QSizeF letters(item->property("contentWidth").toReal(), item->property("contentHeight").toReal());
        const int align = item->property("effectiveHorizontalAlignment").toInt();
        const qreal room = item->width() - letters.width();
        const qreal left = align == Qt::AlignHCenter ? room / 2 : align == Qt::AlignRight ? room : 0;
        const QRectF own(left, (item->height() - letters.height()) / 2, letters.width(), letters.height());
        labels.push_back({text, item->mapRectToScene(own), item->property("color").value<QColor>(),
                          item->property("font").value<QFont>().pixelSize()});
    }
    if (const auto* drawing = qobject_cast<const ShapeItem*>(item))
        for (const LetteredText& drawn : drawing->shapes().texts()) {
            const FittedText written = fitted(drawn);
            labels.push_back(
                {written.text, item->mapRectToScene(written.letters), drawn.look.color, written.font.pixelSize()});
        }
    for (const QQuickItem* child : item->childItems()) collectLabels(child, labels);
}

// What most of the place is painted with, but for the letters.
QColor groundUnder(const QImage& image, const Label& label) {
    std::map<QRgb, int> counts;
    const QRect place = label.rect.toAlignedRect().intersected(image.rect());
    for (int y = place.top(); y <= place.bottom(); ++y)
        for (int x = place.left(); x <= place.right(); ++x) {
            const QColor color = image.pixelColor(x, y);
            const int away = std::abs(color.red() - label.ink.red()) + std::abs(color.green() - label.ink.green()) +
                             std::abs(color.blue() - label.ink.blue());
            if (away > 60) ++counts[color.rgb()];
        }
    const auto most = std::max_element(counts.begin(), counts.end(),
                                       [](const auto& a, const auto& b) { return a.second < b.second; });
    return most == counts.end() ? label.ink : QColor(most->first);
}

}  // namespace

class TestStageScene : public QObject {
    Q_OBJECT

private slots:
    void textsAreLegible_data();
    void textsAreLegible();

private:
    static std::vector<observe::Event> events(const testing::SyntheticOptions& model, TimeNs now);
};

// The model, with one direction cut, one that loses messages, and a message that is held.
std::vector<observe::Event> TestStageScene::events(const testing::SyntheticOptions& model, TimeNs now) {
    std::vector<observe::Event> events;
    for (observe::Event& event : testing::synthesize(model))
        if (event.atNs <= now - kSecond / 10) events.push_back(std::move(event));
    const auto ids = testing::syntheticIds(model);
    const observe::NodeId from = ids[0], to = ids[2 % ids.size()];
    observe::Message append{.key = {from, 1, 1'000'000}, .kind = observe::MessageKind::append, .from = from, .to = to};
    append.entryCount = 1;
    append.firstEntry = 3;
    append.lastEntryTerm = 1;
    const auto add = [&](auto kind) { events.push_back({now - kSecond / 20, from, 0, std::move(kind)}); };
    add(observe::FaultsChanged{{{.from = from, .to = to, .hold = true},
                                {.from = from, .to = ids[1], .cut = true},
                                {.from = from, .to = ids[3 % ids.size()], .dropShare = 0.5}}});
    add(observe::MessageDelayed{append, 0, false});
    if (ids.size() > 4) add(observe::SnapshotProgress{observe::SnapshotPhase::sending, 12, 1, ids[4], 400, 1000});
    return events;
}

void TestStageScene::textsAreLegible_data() {
    QTest::addColumn<bool>("night");
    QTest::addColumn<double>("seconds");
    QTest::addColumn<int>("nodes");
    QTest::addColumn<QSize>("size");
    for (const bool night : {true, false}) {
        const char* theme = night ? "night" : "projector";
        QTest::addRow("%s, elected", theme) << night << 5.0 << 5 << QSize(1250, 640);
        QTest::addRow("%s, leader dead", theme) << night << 8.0 << 5 << QSize(900, 704);
        QTest::addRow("%s, divided", theme) << night << 13.0 << 5 << QSize(1568, 704);
        QTest::addRow("%s, nine nodes", theme) << night << 5.0 << 9 << QSize(1334, 528);
    }
}

void TestStageScene::textsAreLegible() {
    QFETCH(bool, night);
    QFETCH(double, seconds);
    QFETCH(int, nodes);
    QFETCH(QSize, size);
    Theme::instance()->setName(night ? Theme::Night : Theme::Projector);
    testing::SyntheticOptions model;
    model.nodes = nodes;
    const TimeNs now = model.startNs + static_cast<TimeNs>(seconds * 1e9);
    Session session([now] { return now; });
    session.startLive(QStringLiteral("model"), std::make_shared<testing::FakeCluster>());
    session.post(events(model, now));
    session.advance(0.016);

    QQuickView view;
    view.engine()->addImportPath(QStringLiteral("qrc:/qt/qml"));
    view.setResizeMode(QQuickView::SizeRootObjectToView);
    view.setInitialProperties({{QStringLiteral("session"), QVariant::fromValue(&session)}});
    view.setSource(QUrl(QStringLiteral("qrc:/qt/qml/Raftarium/Stage/Stage.qml")));
    QVERIFY(view.rootObject());
    view.resize(size);
    view.show();
    QVERIFY(QTest::qWaitForWindowExposed(&view));
    session.advance(0.016);
    const QImage image = view.grabWindow();
    if (const QString folder = qEnvironmentVariable("RAFTARIUM_SCENES"); !folder.isEmpty())
        image.save(folder + QStringLiteral("/%1.png").arg(QString::fromUtf8(QTest::currentDataTag()).remove(u' ')));

    std::vector<Label> labels;
    collectLabels(view.rootObject(), labels);
    QVERIFY(labels.size() > 20);
    const int least = night ? 15 : 18;
    for (const Label& label : labels) {
        const QColor ground = groundUnder(image, label);
        const QString what = QStringLiteral("“%1”, %2 px, %3 on %4")
                                 .arg(label.text, QString::number(label.size), label.ink.name(), ground.name());
        QVERIFY2(label.size >= least, qPrintable(what));
        QVERIFY2(contrast(label.ink, ground) >= 4.5, qPrintable(what));
        for (const Label& other : labels) {
            if (&other == &label) continue;
            const qreal line = label.rect.height() * 0.2;  // lines of a text stand close
            const QRectF common =
                label.rect.adjusted(1, line, -1, -line).intersected(other.rect.adjusted(1, line, -1, -line));
            QVERIFY2(common.isEmpty(), qPrintable(QStringLiteral("“%1” over “%2”").arg(label.text, other.text)));
        }
    }
    Theme::instance()->setName(Theme::Night);
}

RAFTARIUM_TEST_CLASS(TestStageScene)
#include "test_stage_scene.moc"

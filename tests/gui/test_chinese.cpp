// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The app in Simplified Chinese: each text has a translation with the same places for values, typeset in one way, and
// it fits wherever the English one does.
#include "gui/kit/theme/theme.h"
#include "gui/session/models/text/language.h"
#include "gui/session/models/text/say.h"
#include "tests/gui/fake_cluster.h"
#include "tests/gui/scene.h"
#include "tests/gui/session_window.h"
#include "tests/observe/synthetic_cluster.h"
#include "tests/runner/paths.h"
#include "tests/runner/test_class.h"

#include <QFile>
#include <QFontDatabase>
#include <QGlyphRun>
#include <QQmlComponent>
#include <QQmlEngine>
#include <QQuickItem>
#include <QQuickWindow>
#include <QSignalSpy>
#include <QTest>
#include <QTextLayout>
#include <QXmlStreamReader>

using namespace raftarium;
using namespace raftarium::gui;

namespace {

struct ChineseText {
    QString source, translation;
    bool finished = true;
};

std::vector<ChineseText> chineseTexts() {
    std::vector<ChineseText> texts;
    QFile in(test::sourcePath("resources/translations/raftarium_zh_CN.ts"));
    if (!in.open(QIODevice::ReadOnly)) return texts;
    QXmlStreamReader reader(&in);
    while (!reader.atEnd()) {
        if (!reader.readNextStartElement()) continue;
        if (reader.name() == u"source") texts.push_back({reader.readElementText(), {}, true});
        if (reader.name() == u"translation" && !texts.empty()) {
            texts.back().finished = !reader.attributes().hasAttribute(QLatin1String("type"));
            texts.back().translation = reader.readElementText(QXmlStreamReader::IncludeChildElements).trimmed();
        }
    }
    return texts;
}

// The places that values fill: %1, %n, %L1, {0}.
const QRegularExpression kPlace(QStringLiteral("%L?(?:n|\\d)|\\{\\d\\}"));

QStringList placesIn(const QString& text) {
    QStringList places;
    for (auto place = kPlace.globalMatch(text); place.hasNext();) places.append(place.next().captured());
    places.sort();
    return places;
}

// \p{Han} would be punctuation, too.
const QString kHan = QStringLiteral("[\\x{3400}-\\x{9fff}]");

// What is wrong with how `text` is typeset; empty if nothing is.
QString misprint(QString text) {
    text.replace(kPlace, QStringLiteral("1"));
    static const QRegularExpression kFaults[] = {
        QRegularExpression(kHan + QStringLiteral("[A-Za-z0-9]|[A-Za-z0-9]") + kHan),  // glued
        QRegularExpression(QStringLiteral("[，。：；？！（）“”、] | [，。：；？！（）“”、]")),
        QRegularExpression(kHan + QStringLiteral("[,:;?!()]")),  // not full-width
    };
    for (const QRegularExpression& fault : kFaults)
        if (const auto match = fault.match(text); match.hasMatch()) return match.captured();
    return {};
}

// What is visible and does not fit into its place.
QSet<QQuickItem*> cutTexts(QQuickItem* from) {
    QSet<QQuickItem*> cut;
    if (!from->isVisible()) return cut;
    if (from->property("truncated").toBool() && !from->property("isData").toBool()) cut.insert(from);
    for (QQuickItem* child : from->childItems()) cut.unite(cutTexts(child));
    return cut;
}

}  // namespace

class TestChinese : public QObject {
    Q_OBJECT

private slots:
    void everyTextIsTranslated();
    void misprintsAreFound();
    void textsAreTypesetInOneWay();
    void wordsInASentenceHaveNoBlanks();
    void lettersHaveTheirMainlandForms();
    void labelsOfARowStandOnOneLine();
    void textsFitWhereEnglishDoes();
};

void TestChinese::everyTextIsTranslated() {
    // Names of the field, of keys and of formats, which Chinese texts write the same.
    const QRegularExpression names(QStringLiteral(
        "^(Base64|C|CRC|CheckQuorum|Ctrl|Esc|GiB|HardState|JSON|KiB|L|MiB|Match|Next|Page|PreVote|Raftarium|ReadIndex|"
        "Shift|TLS|WAL|crc|etcd|fsync|match|next)$"));
    const QRegularExpression word(QStringLiteral("[A-Za-z][A-Za-z0-9]*")), han(kHan);
    const std::vector<ChineseText> texts = chineseTexts();
    QVERIFY(texts.size() > 1000);
    QStringList faults;
    for (const ChineseText& text : texts) {
        if (!text.finished || text.translation.isEmpty())
            faults.append(QStringLiteral("no translation: ") + text.source);
        else if (placesIn(text.source) != placesIn(text.translation))
            faults.append(QStringLiteral("other places for values: %1 | %2").arg(text.source, text.translation));
        else if (!han.match(text.translation).hasMatch()) {
            const QString rest = QString(text.translation).remove(kPlace);
            for (auto found = word.globalMatch(rest); found.hasNext();)
                if (const QString one = found.next().captured(); !names.match(one).hasMatch())
                    faults.append(QStringLiteral("still in English: ") + text.source);
        }
    }
    QVERIFY2(faults.isEmpty(), qPrintable(faults.join(QLatin1Char('\n'))));
}

void TestChinese::misprintsAreFound() {
    for (const char* good : {"任期 3，索引 %1。", "{0} 的日志", "“%1”中的 %2", "n1 → n2", "WAL（预写日志）"})
        QCOMPARE(misprint(QString::fromUtf8(good)), QString());
    for (const char* bad : {"任期3", "n1的日志", "任期 3， 索引", "任期 3 。", "共%n 个", "为什么?"})
        QVERIFY2(!misprint(QString::fromUtf8(bad)).isEmpty(), bad);
}

void TestChinese::textsAreTypesetInOneWay() {
    for (const ChineseText& text : chineseTexts())
        QVERIFY2(misprint(text.translation).isEmpty(),
                 qPrintable(misprint(text.translation) + QStringLiteral(" in ") + text.translation));
}

void TestChinese::wordsInASentenceHaveNoBlanks() {
    Language language;
    language.use(QStringLiteral("zh_CN"));
    const base::TextTemplate reaches{"Schedule", "{0}’s {1} reaches {2}"};
    const base::Text kind{{"Message", "vote request"}, {}};
    QCOMPARE(say(base::Text{reaches, {"n2", kind, "n3"}}), QStringLiteral("n2 的投票请求到达 n3"));
    QCOMPARE(say(base::Text{reaches, {"n2", "键", "n3"}}),
             QStringLiteral("n2 的 键 到达 n3"));  // a user's stands apart
}

void TestChinese::lettersHaveTheirMainlandForms() {
    const QString font = QStringLiteral("Noto Sans CJK SC");
    RAFTARIUM_SKIP_WITHOUT(QFontDatabase::families().contains(font), "fonts-noto-cjk is not installed");
    for (const QString& family : {Theme::instance()->sans(), Theme::instance()->mono()}) {
        QTextLayout layout(QStringLiteral("直"), QFont(family));
        layout.beginLayout();
        layout.createLine();
        layout.endLayout();
        QCOMPARE(layout.glyphRuns().size(), 1);
        QCOMPARE(layout.glyphRuns().constFirst().rawFont().familyName(), font);
    }
}

void TestChinese::labelsOfARowStandOnOneLine() {
    Language language;
    language.use(QStringLiteral("zh_CN"));
    QQmlEngine engine;
    engine.addImportPath(QStringLiteral("qrc:/qt/qml"));
    QQmlComponent component(&engine);
    component.setData(
        "import QtQuick\nimport Raftarium.Theme\nRow { TextLabel { text: '任期' } TextLabel { text: '3' } "
        "TextLabel { text: '这里放不下'; width: 30 } }",
        {});
    const std::unique_ptr<QObject> row(component.create());
    QVERIFY2(row, qPrintable(component.errorString()));
    const QList<QQuickItem*> labels = qobject_cast<QQuickItem*>(row.get())->childItems();
    QCOMPARE(labels.size(), 3);
    QVERIFY(std::abs(labels[0]->baselineOffset() - labels[1]->baselineOffset()) < 1);
    QVERIFY(std::abs(labels[0]->height() - labels[1]->height()) < 1.5);
    QCOMPARE(cutTexts(qobject_cast<QQuickItem*>(row.get())), QSet<QQuickItem*>{labels[2]});
}

void TestChinese::textsFitWhereEnglishDoes() {
    // The larger letters, in a small window.
    const auto themeBefore = Theme::instance()->name();
    Theme::instance()->setName(Theme::Projector);
    Language language;
    const testing::SyntheticOptions model;
    const observe::TimeNs now = model.startNs + 10'500'000'000;
    Session session([now] { return now; });
    ClusterOpener opener;
    SessionWindow window(&session, &opener, QSize(1280, 800));
    QVERIFY(window.window());
    QVERIFY(QTest::qWaitForWindowExposed(window.window()));
    for (const char* pane : {"controlsShown", "inspectorShown", "feedShown"})
        QVERIFY(window.window()->setProperty(pane, true));
    std::vector<observe::Event> events;
    for (observe::Event& event : testing::synthesize(model))
        if (event.atNs <= now) events.push_back(std::move(event));
    session.startLive(QStringLiteral("walk"), std::make_shared<testing::FakeCluster>());
    session.post(std::move(events));
    session.roster()->select(QStringLiteral("n2"));
    const auto awaitFrame = [&] {
        session.advance(0.016);
        QSignalSpy swapped(window.window(), &QQuickWindow::frameSwapped);
        window.window()->update();
        QVERIFY(swapped.wait(kWithinMs));
    };
    QStringList faults;
    for (const char* tab :
         {"node", "log", "keys", "watches", "leases", "wal", "storage", "members", "security", "console", "rules"}) {
        session.selection()->openTab(QString::fromLatin1(tab));
        language.use(QStringLiteral("en"));
        awaitFrame();
        const QSet<QQuickItem*> before = cutTexts(window.window()->contentItem());
        language.use(QStringLiteral("zh_CN"));
        // Rows of a list get their widths some frames after their texts.
        QSet<QQuickItem*> cut;
        for (int frame = 0; frame == 0 || (frame < 30 && !cut.isEmpty()); ++frame) {
            awaitFrame();
            cut = cutTexts(window.window()->contentItem()) - before;
        }
        for (QQuickItem* item : std::as_const(cut))
            faults.append(QStringLiteral("%1: %2").arg(QString::fromLatin1(tab), item->property("text").toString()));
    }
    Theme::instance()->setName(themeBefore);
    QVERIFY2(faults.isEmpty(), qPrintable(faults.join(QLatin1Char('\n'))));
}

RAFTARIUM_TEST_CLASS(TestChinese)
#include "test_chinese.moc"

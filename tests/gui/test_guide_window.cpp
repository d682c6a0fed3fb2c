// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests read the guide in the app.
#include "gui/session/models/text/language.h"
#include "gui/teaching/guide/manual_text.h"
#include "tests/gui/window_test.h"
#include "tests/runner/test_class.h"

#include <QDir>
#include <QDirIterator>
#include <QImage>
#include <QQuickTextDocument>
#include <QTextBlock>

namespace raftarium::gui {

class TestGuideWindow : public WindowTest {
    Q_OBJECT

private slots:
    void everyPageHasItsPicturesAndLinks_data() {
        QTest::addColumn<QString>("language");
        QTest::newRow("en") << "en";
        QTest::newRow("zh_CN") << "zh_CN";
    }
    void everyPageHasItsPicturesAndLinks() {
        QFETCH(QString, language);
        const QStringList pages = manual::guidePages(language);
        const QString otherGuide = language == "en" ? "resources/guide/zh-CN/" : "resources/guide/en/";
        for (QDirIterator each(":/manual", {"*.md"}, QDir::Files, QDirIterator::Subdirectories); each.hasNext();) {
            const QString page = each.next().section('/', 2);
            QVERIFY2(pages.contains(page) != page.startsWith(otherGuide), qPrintable("the contents page: " + page));
        }
        for (const QString& page : pages) {
            QTextDocument document;
            manual::load(document, page, kWidth);
            QVERIFY2(!manual::titleOf(page).isEmpty(), qPrintable(page));
            QVERIFY2(!document.toPlainText().contains(QRegularExpression(R"(\*\*|<!--|\]\(|\|--)")), qPrintable(page));
            for (QTextBlock block = document.begin(); block.isValid(); block = block.next())
                for (const QTextLayout::FormatRange& range : block.textFormats())
                    QVERIFY2(opens(range.format), qPrintable(page + ": " + block.text()));
        }
    }

    void aReferencePageStaysOpenInEveryLanguage() {
        for (const char* page : {"resources/guide/reference/node.md", "resources/lessons/README.md", "SECURITY.md"})
            QCOMPARE(manual::translatedPage(page, "zh_CN"), QString(page));
    }

    void theListScrollsToTheOpenPage() {
        open();
        openGuide();
        const auto listTop = [this] { return named("guideContents")->property("contentY").toReal(); };
        QTRY_VERIFY(named("guideContents")->property("overflows").toBool());
        follow(manual::guidePages("en").last());
        QVERIFY(listTop() > 0);
        follow(manual::guidePages("en").first());
        QCOMPARE(listTop(), 0);
        close();
    }

    void itReopensWhereItWasClosed() {
        open();
        openGuide();
        QVERIFY(text().startsWith("Raftarium guide"));
        follow("resources/guide/en/going-back.md#keep-what-you-made");
        const qreal top = scrolled();
        QVERIFY(text().startsWith("Going back") && top > 0);
        follow("resources/guide/reference/app.md");
        QTest::keyClick(window(), Qt::Key_Backspace);
        QVERIFY(text().startsWith("Going back"));
        QCOMPARE(scrolled(), top);

        QTest::keyClick(window(), Qt::Key_Escape);
        QTRY_VERIFY(!named("guide")->property("visible").toBool());
        openGuide();
        QVERIFY(text().startsWith("Going back"));
        QCOMPARE(scrolled(), top);

        Language language;
        language.use("zh_CN");
        QTRY_VERIFY(text().startsWith(manual::titleOf("resources/guide/zh-CN/going-back.md")));
        close();
    }

private:
    static constexpr qreal kWidth = 600;

    // Returns false for a picture that is missing or too wide, and for a link that leads nowhere in the app.
    static bool opens(const QTextCharFormat& format) {
        if (const QTextImageFormat picture = format.toImageFormat(); picture.isValid())
            return !QImage(picture.name().mid(3)).isNull() && picture.width() < kWidth + 1;
        if (!format.hasProperty(QTextFormat::AnchorHref)) return true;
        const QString anchor = format.anchorHref().section('#', 1);
        if (anchor.isEmpty() || format.anchorHref().startsWith("http")) return format.isAnchor();
        QTextDocument target;
        manual::load(target, format.anchorHref().section('#', 0, 0), kWidth);
        return manual::positionOf(target, anchor) > 0;
    }
    void openGuide() {
        QTest::keyClick(window(), Qt::Key_F1, Qt::ShiftModifier);
        QTRY_VERIFY(named("guide") && named("guide")->property("opened").toBool() && !text().isEmpty());
    }
    void follow(const QString& link) {
        QMetaObject::invokeMethod(named("guideText"), "linkActivated", Q_ARG(QString, link));
    }
    QString text() const {
        return named("guideText")->property("textDocument").value<QQuickTextDocument*>()->textDocument()->toPlainText();
    }
    qreal scrolled() const { return named("guidePane")->property("contentY").toReal(); }
};

}  // namespace raftarium::gui

using raftarium::gui::TestGuideWindow;
RAFTARIUM_TEST_CLASS(TestGuideWindow)
#include "test_guide_window.moc"

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/teaching/guide/manual_text.h"

#include "gui/kit/theme/theme.h"

#include <QDir>
#include <QFile>
#include <QImageReader>
#include <QRegularExpression>
#include <QTextCursor>
#include <QTextDocument>
#include <QTextTable>

#include <algorithm>
#include <utility>

namespace raftarium::gui::manual {
namespace {

QString resourcePath(const QString& file) { return ":/manual/" + file; }

QString markdownOf(const QString& page) {
    QFile file(resourcePath(page));
    return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
}

QString resolve(const QString& page, const QString& link) {
    return link.startsWith('#') ? page + link : QDir::cleanPath(page + "/../" + link);
}

void styleLink(QTextCharFormat& format, const QString& page) {
    const bool isWeb = format.anchorHref().startsWith("http");
    const QString target = isWeb ? format.anchorHref() : resolve(page, format.anchorHref());
    const bool opens = isWeb || (target.contains(".md") && QFile::exists(resourcePath(target.section('#', 0, 0))));
    format.setAnchor(opens);
    format.setAnchorHref(opens ? target : QString());
    format.setFontUnderline(opens);
    format.setForeground(opens ? Theme::instance()->color().accent : Theme::instance()->color().text);
}

void fitPicture(QTextCharFormat& format, qreal width) {
    const QSizeF size = QImageReader(format.stringProperty(QTextFormat::ImageName).mid(3)).size();  // without "qrc"
    const qreal scale = std::min(1.0, width / size.width());
    format.setProperty(QTextFormat::ImageWidth, scale * size.width());
    format.setProperty(QTextFormat::ImageHeight, scale * size.height());
}

void styleBlock(const QTextBlock& block, const QString& page, qreal width) {
    const Theme& theme = *Theme::instance();
    QTextCursor cursor(block);
    QTextBlockFormat paragraph = block.blockFormat();
    const int level = paragraph.headingLevel();
    const bool isCode = paragraph.hasProperty(QTextFormat::BlockCodeLanguage);
    const bool inTable = cursor.currentTable() != nullptr;

    // Changing a format invalidates the block's iterators.
    QList<QTextLayout::FormatRange> ranges = block.textFormats();
    for (auto& [start, length, format] : ranges) {
        if (format.isAnchor()) styleLink(format, page);
        if (format.isImageFormat()) fitPicture(format, width);
        if (isCode || format.fontFixedPitch() || format.hasProperty(QTextFormat::FontFamilies)) {
            format.setFontFamilies({theme.mono()});
            format.setFontStyleStrategy(QFont::PreferNoShaping);  // a ligature would show != as one symbol
            format.setBackground(theme.color().sunken);
        }
        format.clearProperty(QTextFormat::FontSizeAdjustment);
        format.clearProperty(QTextFormat::FontPointSize);
        format.setProperty(QTextFormat::FontPixelSize, level == 1   ? theme.captionSize()
                                                       : level == 2 ? theme.headingSize()
                                                       : isCode     ? theme.smallSize()
                                                                    : theme.bodySize());
        cursor.setPosition(block.position() + start);
        cursor.setPosition(block.position() + start + length, QTextCursor::KeepAnchor);
        cursor.setCharFormat(format);
    }
    paragraph.setNonBreakableLines(false);
    paragraph.setLineHeight(0.2 * theme.bodySize(), QTextBlockFormat::LineDistanceHeight);
    paragraph.setTopMargin(level > 1 ? 2 * theme.gapLarge() : 0);
    const bool codeContinues = isCode && block.next().blockFormat().hasProperty(QTextFormat::BlockCodeLanguage);
    paragraph.setBottomMargin(inTable || codeContinues      ? 0
                              : block.textList() != nullptr ? theme.gap()
                                                            : theme.gapLarge());
    cursor.setBlockFormat(paragraph);
}

void styleTable(QTextTable& table) {
    const Theme& theme = *Theme::instance();
    QTextTableFormat format = table.format();
    format.setBorder(1);
    format.setBorderStyle(QTextFrameFormat::BorderStyle_Solid);
    format.setBorderBrush(theme.color().line);
    format.setCellSpacing(0);
    format.setCellPadding(0.75 * theme.gap());
    format.setTopMargin(theme.gapLarge());
    format.setBottomMargin(theme.gapLarge());
    table.setFormat(format);
}

}  // namespace

QString contentsPage(const QString& language) {
    return language == "zh_CN" ? "resources/guide/zh-CN/README.md" : "resources/guide/en/README.md";
}

QStringList guidePages(const QString& language) {
    static const QRegularExpression linkToPage(R"(\]\(([\w./-]+\.md))");
    QStringList pages{contentsPage(language)};
    for (const auto& match : linkToPage.globalMatch(markdownOf(pages.first())))
        pages.append(resolve(pages.first(), match.captured(1)));
    pages.removeDuplicates();
    return pages;
}

QString translatedPage(const QString& page, const QString& language) {
    const bool isTranslated = page.startsWith("resources/guide/") && !page.startsWith("resources/guide/reference/");
    return isTranslated ? resolve(contentsPage(language), page.section('/', -1)) : page;
}

QString titleOf(const QString& page) { return markdownOf(page).section('\n', 0, 0).section("# ", 1); }

void load(QTextDocument& document, const QString& page, qreal width) {
    static const QRegularExpression comment("<!--.*?-->"), picture(R"((!\[[^\]]*\]\())");
    QString markdown = markdownOf(page).remove(comment);
    markdown.replace(picture, "\\1qrc" + resourcePath(page.section('/', 0, -2)) + '/');
    document.setMarkdown(markdown, QTextDocument::MarkdownFeatures(QTextDocument::MarkdownDialectGitHub) |
                                       QTextDocument::MarkdownNoHTML);
    QTextCursor edit(&document);
    edit.beginEditBlock();  // the text is laid out once, at the end
    document.setIndentWidth(2 * Theme::instance()->bodySize());
    for (QTextBlock block = document.begin(); block.isValid(); block = block.next()) styleBlock(block, page, width);
    for (QTextFrame* const frame : document.rootFrame()->childFrames())
        if (auto* const table = qobject_cast<QTextTable*>(frame)) styleTable(*table);
    edit.endEditBlock();
}

int positionOf(const QTextDocument& document, const QString& anchor) {
    static const QRegularExpression punctuation(R"([^\p{L}\p{N} _-])");
    for (QTextBlock block = document.begin(); block.isValid(); block = block.next())
        if (block.blockFormat().headingLevel() > 0 &&
            block.text().toLower().remove(punctuation).replace(' ', '-') == anchor)
            return block.position();
    return 0;
}

}  // namespace raftarium::gui::manual

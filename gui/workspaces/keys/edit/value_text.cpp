// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/keys/edit/value_text.h"

#include "gui/workspaces/keys/value/text_lines.h"

#include <QAbstractTextDocumentLayout>
#include <QClipboard>
#include <QGuiApplication>
#include <QTextBlock>
#include <QTextCursor>
#include <QTextDocument>

#include <algorithm>
#include <utility>

namespace raftarium::gui {

namespace {

constexpr int kCheckSoonMs = 150;  // a person goes on typing

// How the lines of a text end, if a field can hold it: it knows one kind of line end, and takes some signs for one.
enum class LineEnds : std::uint8_t { plain, windows, other };

LineEnds lineEndsOf(const QString& text) {
    qsizetype alone = 0, pairs = 0;
    for (qsizetype i = 0; i < text.size(); ++i) {
        const char16_t c = text[i].unicode();
        if (c == u'\r') {
            if (i + 1 == text.size() || text[i + 1] != u'\n') return LineEnds::other;
            ++pairs;
            ++i;
        } else if (c == u'\n') {
            ++alone;
        } else if (c == QChar::ParagraphSeparator || c == 0xFDD0 || c == 0xFDD1 ||
                   c == QChar::ObjectReplacementCharacter) {
            return LineEnds::other;
        }
    }
    return pairs == 0 ? LineEnds::plain : alone == 0 ? LineEnds::windows : LineEnds::other;
}

bool fitsAField(const QByteArray& bytes) {
    const QString text = TypedBytes::write(bytes, TypedBytes::Text);
    return isPlainText(std::string_view(bytes.data(), static_cast<std::size_t>(bytes.size()))) &&
           text.toUtf8() == bytes && lineEndsOf(text) != LineEnds::other;
}

// The line ends that a text field makes of this text.
QString withLineFeeds(QString text) {
    return text.replace(QLatin1String("\r\n"), QLatin1String("\n")).replace(u'\r', u'\n');
}

}  // namespace

ValueText::ValueText(QObject* parent) : QObject(parent) {
    m_soon.setSingleShot(true);
    m_soon.setInterval(kCheckSoonMs);
    connect(&m_soon, &QTimer::timeout, this, &ValueText::check);
}

void ValueText::setDocument(QQuickTextDocument* document) {
    if (document == m_document) return;
    if (text()) text()->disconnect(this);
    m_document = document;
    if (text()) {
        connect(text(), &QTextDocument::contentsChange, this, &ValueText::onEdited);
        connect(text(), &QTextDocument::contentsChanged, this, [this] {
            if (m_loading) return;
            m_written = true;
            m_soon.start();
            emit changed();
        });
    }
    emit documentChanged();
}

void ValueText::onEdited(int position, int removed, int added) {
    const int before = std::exchange(m_pageLength, pageEnd() - pageStart());
    // Qt reports a new layout of unchanged text with equal counts.
    const bool replaced = position == 0 && removed >= before && removed != added && !paged();
    if (m_loading || !m_automaticHex || !replaced) return;
    m_automaticHex = false;
}

int ValueText::lines() const { return text() ? text()->blockCount() : 1; }

QString ValueText::raw() const {
    QString out = whole();
    if (m_windowsLines) out.replace(u'\n', QLatin1String("\r\n"));
    return out;
}

void ValueText::write(const QString& typed, bool undoable) {
    if (!text()) return;
    if (undoable && !paged() && typed.size() <= kPageLength) {
        QTextCursor all(text());
        all.select(QTextCursor::Document);
        all.insertText(typed);
    } else {
        load(withLineFeeds(typed), 0, kPageLength);
    }
    m_windowsLines = m_form == TypedBytes::Text && lineEndsOf(typed) == LineEnds::windows;
    check();
    emit changed();
}

void ValueText::show(const QByteArray& bytes) {
    m_automaticHex = !fitsAField(bytes);
    m_form = m_automaticHex ? TypedBytes::Hex : TypedBytes::Text;
    write(TypedBytes::write(bytes, m_form), false);
    m_written = false;
}

void ValueText::removeAll() {
    m_automaticHex = false;
    write({}, false);
}

void ValueText::copyAll() const { QGuiApplication::clipboard()->setText(raw()); }

QByteArray ValueText::read() const {
    const auto read = TypedBytes::read(raw(), m_form);
    return read ? QByteArray::fromStdString(*read) : QByteArray();
}

void ValueText::setForm(int form) {
    m_automaticHex = false;
    if (form == m_form) {
        emit changed();
        return;
    }
    const int before = std::exchange(m_form, form);
    const QString typed = raw();
    // What a person pasted may be meant as hex; what was shown has the same bytes in each form.
    if (m_written && form != TypedBytes::Text && TypedBytes::read(typed, form)) {
        check();
        emit changed();
        return;
    }
    const auto bytes = TypedBytes::read(typed, before);
    if (bytes && form == TypedBytes::Text && !fitsAField(QByteArray::fromStdString(*bytes))) {
        m_form = before;
        m_automaticHex = before == TypedBytes::Hex;
    }
    // Undo would restore the text but not its mode.
    if (bytes && m_form == form) write(TypedBytes::write(QByteArray::fromStdString(*bytes), form), false);
    m_written = false;
    check();
    emit changed();
}

void ValueText::paste(int from, int to, bool selected) {
    const QString typed = QGuiApplication::clipboard()->text(selected ? QClipboard::Selection : QClipboard::Clipboard);
    if (!typed.isEmpty()) insert(typed, from, to);
}

void ValueText::insert(const QString& typed, int from, int to) {
    if (!text()) return;
    const QString all = whole();
    const QString head = all.left(pageStart() + from), tail = all.mid(pageStart() + to);
    if (head.isEmpty() && tail.isEmpty()) {
        // A value that is shown in hex, pasted over itself as the text that it is.
        if (!TypedBytes::read(typed, m_form) && typed.toUtf8() == read()) return;
        m_automaticHex = false;
    }
    const LineEnds ends = lineEndsOf(typed);
    if (m_form == TypedBytes::Text && ends == LineEnds::other) {
        // The text around it keeps its bytes, too.
        const QString lineEnd = m_windowsLines ? QStringLiteral("\r\n") : QStringLiteral("\n");
        const auto around = [&](const QString& part) { return QString(part).replace(u'\n', lineEnd); };
        const QString joined = around(head) + typed + around(tail);
        m_form = TypedBytes::Hex;
        m_automaticHex = true;
        write(TypedBytes::write(joined.toUtf8(), TypedBytes::Hex), false);
        m_written = false;
        return;
    }
    const bool hasOtherLines = head.contains(u'\n') || tail.contains(u'\n');
    if (m_form == TypedBytes::Text && !hasOtherLines && typed.contains(u'\n'))
        m_windowsLines = ends == LineEnds::windows;
    if (pageEnd() - pageStart() - (to - from) + typed.size() > kPageLength + kPageLength / 2) {
        const QString pasted = withLineFeeds(typed);
        loadAround(head + pasted + tail, head.size() + pasted.size());
        m_written = true;
    } else {
        QTextCursor cursor(text());
        cursor.setPosition(from);
        cursor.setPosition(to, QTextCursor::KeepAnchor);
        cursor.insertText(typed);
    }
    check();
    emit changed();
}

void ValueText::formatJson() {
    const QByteArray bytes = read();
    const std::string_view value(bytes.data(), static_cast<std::size_t>(bytes.size()));
    if (m_form != TypedBytes::Text || !isJson(value)) return;
    std::string formatted;
    for (const std::string& line : valueLines(value, ValueForm::json))
        formatted += (formatted.empty() ? "" : "\n") + line;
    write(QString::fromStdString(formatted), true);
}

void ValueText::check() {
    m_soon.stop();
    const auto read = TypedBytes::read(raw(), m_form);
    m_problem = read ? QString() : TypedBytes().problem(raw(), m_form);
    m_bytes = read ? static_cast<double>(read->size()) : 0;
    m_faultLine = -1;
    if (read && m_form == TypedBytes::Text)
        if (const auto fault = jsonFault(*read)) {
            m_faultLine = static_cast<int>(fault->line);
            m_faultColumn = static_cast<int>(fault->column);
        }
    look();
    emit checked();
}

void ValueText::setSought(const QString& text) {
    if (text == m_sought) return;
    m_sought = text;
    look();
    emit checked();
}

void ValueText::look() {
    m_places = {};
    if (!text() || m_sought.isEmpty()) return;
    const QString all = whole();
    for (qsizetype at = all.indexOf(m_sought, 0, Qt::CaseInsensitive); at >= 0;
         at = all.indexOf(m_sought, at + m_sought.size(), Qt::CaseInsensitive))
        m_places.append(static_cast<int>(at));
}

int ValueText::nextFound(int position, bool backward) {
    if (m_places.isEmpty()) return -1;
    position += pageStart();
    int match = 0;
    if (backward) {
        const auto it = std::lower_bound(m_places.begin(), m_places.end(), position);
        match = it == m_places.begin() ? m_places.back() : *std::prev(it);
    } else {
        const auto it = std::upper_bound(m_places.begin(), m_places.end(), position);
        match = it == m_places.end() ? m_places.front() : *it;
    }
    if (match < pageStart() || match + m_sought.size() > pageEnd()) loadAround(whole(), match);
    return match - pageStart();
}

int ValueText::numberOfFound(int position) const {
    return static_cast<int>(m_places.indexOf(pageStart() + position)) + 1;
}

int ValueText::lineAt(double y) const {
    if (!text()) return 0;
    const int position = text()->documentLayout()->hitTest(QPointF(0, std::max(0.0, y)), Qt::FuzzyHit);
    return position < 0 ? 0 : text()->findBlock(position).blockNumber();
}

double ValueText::topOfLine(int line) const {
    if (!text()) return 0;
    const QTextBlock block = text()->findBlockByNumber(line);
    return block.isValid() ? text()->documentLayout()->blockBoundingRect(block).top() : 0;
}

}  // namespace raftarium::gui

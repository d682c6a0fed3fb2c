// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/panels/keys/value_text.h"

#include "gui/panels/keys/text_lines.h"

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
        connect(text(), &QTextDocument::contentsChanged, this, [this] {
            m_written = true;
            m_soon.start();
            emit changed();
        });
    }
    emit documentChanged();
}

int ValueText::lines() const { return text() ? text()->blockCount() : 1; }

QString ValueText::raw() const {
    if (!text()) return {};
    QString out = text()->toRawText();
    out.replace(QChar(QChar::ParagraphSeparator), m_windowsLines ? QStringLiteral("\r\n") : QStringLiteral("\n"));
    return out;
}

void ValueText::write(const QString& typed, bool undoable) {
    if (!text()) return;
    if (undoable) {
        QTextCursor all(text());
        all.select(QTextCursor::Document);
        all.insertText(typed);
    } else {
        text()->setPlainText(typed);
    }
    m_windowsLines = m_form == TypedBytes::Text && lineEndsOf(typed) == LineEnds::windows;
    check();
    emit changed();
}

void ValueText::show(const QByteArray& bytes) {
    m_form = fitsAField(bytes) ? TypedBytes::Text : TypedBytes::Hex;
    write(TypedBytes::write(bytes, m_form), false);
    m_written = false;
}

QByteArray ValueText::read() const {
    const auto read = TypedBytes::read(raw(), m_form);
    return read ? QByteArray::fromStdString(*read) : QByteArray();
}

void ValueText::setForm(int form) {
    if (form == m_form) return;
    const int before = std::exchange(m_form, form);
    const QString typed = raw();
    // What a person pasted may be meant as hex; what was shown has the same bytes in each form.
    if (m_written && form != TypedBytes::Text && TypedBytes::read(typed, form)) {
        check();
        emit changed();
        return;
    }
    const auto bytes = TypedBytes::read(typed, before);
    if (bytes && form == TypedBytes::Text && !fitsAField(QByteArray::fromStdString(*bytes))) m_form = before;
    if (bytes && m_form == form) write(TypedBytes::write(QByteArray::fromStdString(*bytes), form), true);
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
    const QString before = text()->toRawText();
    // A value that is shown in hex, pasted over itself as the text that it is.
    const bool all = from == 0 && to >= before.size();
    if (all && !TypedBytes::read(typed, m_form) && typed.toUtf8() == read()) return;
    const LineEnds ends = lineEndsOf(typed);
    if (m_form == TypedBytes::Text && ends == LineEnds::other) {
        // The text around it keeps its bytes, too.
        const QString lineEnd = m_windowsLines ? QStringLiteral("\r\n") : QStringLiteral("\n");
        const auto around = [&](const QString& part) {
            return QString(part).replace(QChar(QChar::ParagraphSeparator), lineEnd);
        };
        const QString whole = around(before.left(from)) + typed + around(before.mid(to));
        m_form = TypedBytes::Hex;
        write(TypedBytes::write(whole.toUtf8(), TypedBytes::Hex), true);
        return;
    }
    const bool hasOtherLines = before.left(from).contains(QChar(QChar::ParagraphSeparator)) ||
                               before.mid(to).contains(QChar(QChar::ParagraphSeparator));
    if (m_form == TypedBytes::Text && !hasOtherLines && typed.contains(u'\n'))
        m_windowsLines = ends == LineEnds::windows;
    QTextCursor cursor(text());
    cursor.setPosition(from);
    cursor.setPosition(to, QTextCursor::KeepAnchor);
    cursor.insertText(typed);
    check();
    emit changed();
}

void ValueText::formatJson() {
    const QByteArray bytes = read();
    const std::string_view value(bytes.data(), static_cast<std::size_t>(bytes.size()));
    if (m_form != TypedBytes::Text || !isJson(value)) return;
    std::string whole;
    for (const std::string& line : valueLines(value, ValueForm::json)) whole += (whole.empty() ? "" : "\n") + line;
    write(QString::fromStdString(whole), true);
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
    m_places.clear();
    if (!text() || m_sought.isEmpty()) return;
    const QString all = text()->toRawText();
    for (qsizetype at = all.indexOf(m_sought, 0, Qt::CaseInsensitive); at >= 0;
         at = all.indexOf(m_sought, at + m_sought.size(), Qt::CaseInsensitive))
        m_places.append(static_cast<int>(at));
}

int ValueText::nextFound(int position, bool backward) const {
    if (m_places.isEmpty()) return -1;
    if (backward) {
        const auto it = std::lower_bound(m_places.begin(), m_places.end(), position);
        return it == m_places.begin() ? m_places.back() : *std::prev(it);
    }
    const auto it = std::upper_bound(m_places.begin(), m_places.end(), position);
    return it == m_places.end() ? m_places.front() : *it;
}

int ValueText::numberOfFound(int position) const { return static_cast<int>(m_places.indexOf(position)) + 1; }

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

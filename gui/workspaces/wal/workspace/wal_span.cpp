// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/wal/workspace/wal_span.h"

#include <QCoreApplication>

namespace raftarium::gui {

namespace {

using inspect::TextStyle;

void appendWalSpan(const QString& text, TextStyle style, QList<WalSpan>& spans) {
    if (text.isEmpty()) return;
    const QString name = QString::fromLatin1(inspect::kTextStyleContexts[static_cast<std::size_t>(style)] + 1);
    if (!spans.isEmpty() && spans.back().style == name)
        spans.back().text += text;
    else
        spans.append({text, name});
}

void appendWalSpans(const base::Text& text, std::optional<TextStyle> style, QList<WalSpan>& spans) {
    if (const auto own = inspect::textStyleOf(text)) style = own;
    const QString pattern = QCoreApplication::translate(text.pattern.context, text.pattern.source);
    for (qsizetype at = 0; at < pattern.size(); ++at) {
        const bool placeholder = pattern[at] == u'{' && at + 2 < pattern.size() && pattern[at + 2] == u'}';
        const auto number = static_cast<std::size_t>(placeholder ? pattern[at + 1].digitValue() : -1);
        if (number >= text.values.size()) {
            appendWalSpan(pattern[at], style.value_or(TextStyle::prose), spans);
            continue;
        }
        const base::TextValue& value = text.values[number];
        if (value.text)
            appendWalSpans(*value.text, style, spans);
        else
            appendWalSpan(QString::fromStdString(value.plain), style.value_or(TextStyle::code), spans);
        at += 2;
    }
}

}  // namespace

QList<WalSpan> walSpans(const base::Text& text) {
    QList<WalSpan> spans;
    appendWalSpans(text, std::nullopt, spans);
    return spans;
}

}  // namespace raftarium::gui

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file holds the part of ValueText that moves a long value through the text field one page at a time.
#include "gui/workspaces/keys/edit/value_text.h"

#include <QScopedValueRollback>
#include <QTextDocument>

#include <algorithm>
#include <malloc.h>

namespace raftarium::gui {

namespace {

constexpr int kTrimAfterMs = 1500;  // the write and the viewer have freed their copies by then

// Limits a page boundary to the text, and keeps it out of a surrogate pair.
qsizetype pageBoundary(const QString& all, qsizetype position) {
    position = std::clamp<qsizetype>(position, 0, all.size());
    return position > 0 && position < all.size() && all[position].isLowSurrogate() ? position - 1 : position;
}

}  // namespace

int ValueText::pageEnd() const { return pageStart() + (text() ? text()->characterCount() - 1 : 0); }

QString ValueText::whole() const {
    if (!text()) return {};
    return m_before + text()->toRawText().replace(QChar(QChar::ParagraphSeparator), QChar(u'\n')) + m_after;
}

void ValueText::load(const QString& all, qsizetype from, qsizetype to) {
    if (!text()) return;
    const bool fits = all.size() <= kPageLength;
    from = fits ? 0 : pageBoundary(all, from);
    to = fits ? all.size() : pageBoundary(all, to);
    m_before = all.left(from);
    m_after = all.mid(to);
    m_firstLine = static_cast<int>(m_before.count(u'\n'));
    {
        const QScopedValueRollback loading(m_loading, true);
        text()->setPlainText(all.mid(from, to - from));
    }
    m_pageLength = static_cast<int>(to - from);
    emit changed();
    emit cursorRequested(0);
}

void ValueText::loadAround(const QString& all, qsizetype position) {
    const qsizetype from = std::max<qsizetype>(0, position - kPageLength / 2);
    load(all, from, from + kPageLength);
    emit cursorRequested(static_cast<int>(position) - pageStart());
}

void ValueText::clear() {
    // glibc keeps large freed blocks for reuse unless it is told to release them.
    if (paged()) QTimer::singleShot(kTrimAfterMs, this, [] { malloc_trim(0); });
    show({});
}

void ValueText::showPageFrom(int start) { load(whole(), start, start + kPageLength); }

void ValueText::showPageUpTo(int end) { load(whole(), end - kPageLength, std::max(end, kPageLength)); }

}  // namespace raftarium::gui

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions turn a Markdown page of the embedded manual into styled text. A page is named by its path in the
// source tree, so its relative links work as they do there.
#pragma once

#include <QString>
#include <QStringList>

class QTextDocument;

namespace raftarium::gui::manual {

QString contentsPage(const QString& language);
// Returns the contents page, followed by the guide's other pages and the reference pages, in the order of its links.
QStringList guidePages(const QString& language);
// Returns the same page of the guide in this language. Reference pages exist only in English.
QString translatedPage(const QString& page, const QString& language);
QString titleOf(const QString& page);

// Replaces the document's content, in the current theme. Pictures shrink to `width`. A link's target becomes
// "PAGE#ANCHOR" or stays a web address, and a link to a file that the app does not have becomes plain text.
void load(QTextDocument& document, const QString& page, qreal width);
// Returns the position of the heading that GitHub gives this anchor, or 0.
int positionOf(const QTextDocument& document, const QString& anchor);

}  // namespace raftarium::gui::manual

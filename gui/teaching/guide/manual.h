// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Manual gives QML the pages of the embedded manual. See manual_text.h.
#pragma once

#include "gui/teaching/guide/manual_text.h"

#include <QObject>
#include <QQuickTextDocument>
#include <QtQml/qqmlregistration.h>

namespace raftarium::gui {

class Manual : public QObject {
    Q_OBJECT
    QML_ELEMENT
    QML_SINGLETON

public:
    Q_INVOKABLE static QStringList guidePages(const QString& language) { return manual::guidePages(language); }
    Q_INVOKABLE static QString translatedPage(const QString& page, const QString& language) {
        return manual::translatedPage(page, language);
    }
    Q_INVOKABLE static QString titleOf(const QString& page) { return manual::titleOf(page); }
    Q_INVOKABLE static void load(QQuickTextDocument* text, const QString& page, qreal width) {
        manual::load(*text->textDocument(), page, width);
    }
    Q_INVOKABLE static int positionOf(QQuickTextDocument* text, const QString& anchor) {
        return manual::positionOf(*text->textDocument(), anchor);
    }
};

}  // namespace raftarium::gui

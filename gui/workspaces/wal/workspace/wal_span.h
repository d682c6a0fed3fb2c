// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A WalSpan is a run of plain text with one style. SpanLine.qml shows a list of them.
#pragma once

#include "cluster/inspect/listing/styled_text.h"

#include <QList>
#include <QObject>
#include <QString>
#include <QtQml/qqmlregistration.h>

namespace raftarium::gui {

struct WalSpan {
    Q_GADGET
    QML_VALUE_TYPE(walSpan)
    Q_PROPERTY(QString text MEMBER text CONSTANT)
    Q_PROPERTY(QString style MEMBER style CONSTANT)  // the name of an inspect::TextStyle, or "plain"

public:
    QString text, style;
    friend bool operator==(const WalSpan&, const WalSpan&) = default;
};

// Translates the text and splits it wherever its style changes.
QList<WalSpan> walSpans(const base::Text& text);

}  // namespace raftarium::gui

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/session/models/text/say.h"

#include "cluster/common/base/han_spacing.h"

#include <QCoreApplication>

namespace raftarium::gui {

QString say(const base::Text& text, QString (*value)(const QString&)) {
    std::string pattern = QCoreApplication::translate(text.pattern.context, text.pattern.source).toStdString();
    std::vector<std::string> filled;
    filled.reserve(text.values.size());
    for (const base::TextValue& one : text.values) {
        if (one.text)
            filled.push_back(say(*one.text, value).toStdString());
        else
            filled.push_back(value ? value(QString::fromStdString(one.plain)).toStdString() : one.plain);
        if (one.text) base::closeUp(pattern, filled.size() - 1, filled.back());
    }
    return QString::fromStdString(base::expand(pattern, filled));
}

QString say(const base::Error& error) { return error.said ? say(*error.said) : QString::fromStdString(error.text); }

}  // namespace raftarium::gui

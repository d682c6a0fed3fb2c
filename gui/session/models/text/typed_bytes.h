// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What a person types or pastes into a field for a key or a value, as bytes. Text stands for itself, a backslash for a
// backslash. Who wants other bytes chooses hex or base64 and writes them so.
#pragma once

#include "cluster/common/base/result.h"

#include <QByteArray>
#include <QObject>
#include <QQmlEngine>
#include <QString>

#include <string>

namespace raftarium::gui {

class TypedBytes : public QObject {
    Q_OBJECT
    QML_ELEMENT
    QML_SINGLETON

public:
    enum Form { Text, Hex, Base64 };
    Q_ENUM(Form)

    using QObject::QObject;

    // Hex may have blanks, commas, colons, 0x or \x between its bytes; base64 may be of either alphabet, in lines, and
    // without its padding.
    static base::Result<std::string> read(const QString& typed, int form);

    // For QML; a form is one of the above. bytes() is empty for what cannot be read; problem() then says why, and is
    // empty else.
    Q_INVOKABLE QByteArray bytes(const QString& typed, int form) const;
    Q_INVOKABLE QString problem(const QString& typed, int form) const;
    // As they would be typed.
    Q_INVOKABLE static QString write(const QByteArray& bytes, int form);
    // Text, if a field of one line holds these bytes as text, and gives them back; else hex.
    Q_INVOKABLE static int formOf(const QByteArray& bytes);
    // What a choice of `next` makes of a text in the form `now`: the same bytes, or, where a person has written a text
    // that can be read in the next form, that text.
    Q_INVOKABLE QString inForm(const QString& typed, int now, int next, bool written) const;
};

}  // namespace raftarium::gui

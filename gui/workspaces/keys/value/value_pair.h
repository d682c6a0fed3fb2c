// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ValuePair holds values that were already read, with the facts that are shown below their diff.
#pragma once

#include <QObject>
#include <QtQml/qqmlregistration.h>

#include <optional>
#include <string>

namespace raftarium::gui {

struct ValuePair {
    Q_GADGET
    QML_VALUE_TYPE(valuePair)
    Q_PROPERTY(QByteArray key MEMBER key CONSTANT)
    Q_PROPERTY(QString keyText MEMBER keyText CONSTANT)
    Q_PROPERTY(QString summary MEMBER summary CONSTANT)
    Q_PROPERTY(QStringList facts MEMBER facts CONSTANT)
    Q_PROPERTY(bool doubtful MEMBER doubtful CONSTANT)  // the files do not prove the value that would be copied

    Q_PROPERTY(bool isDiff READ isDiff CONSTANT)

public:
    bool isDiff() const { return before && after; }

    QByteArray key{};
    QString keyText{}, summary{};
    QStringList facts{};
    std::optional<std::string> before{}, after{};
    bool doubtful = false;
    friend bool operator==(const ValuePair&, const ValuePair&) = default;
};

}  // namespace raftarium::gui

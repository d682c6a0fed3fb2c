// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These are the overview's typed rows for QML (see row_model.h).
#pragma once

#include "gui/session/models/row_model.h"
#include "gui/session/widgets/store_usage.h"

namespace raftarium::gui {

// The path is empty in the row that represents the rest of a list.
struct UsageRow {
    Q_GADGET
    QML_VALUE_TYPE(usageRow)
    Q_PROPERTY(QByteArray path MEMBER path CONSTANT)
    Q_PROPERTY(QString name MEMBER name CONSTANT)
    Q_PROPERTY(QString count MEMBER count CONSTANT)
    Q_PROPERTY(QString size MEMBER size CONSTANT)
    Q_PROPERTY(QString writes MEMBER writes CONSTANT)
    Q_PROPERTY(int depth MEMBER depth CONSTANT)
    Q_PROPERTY(bool branch MEMBER branch CONSTANT)
    Q_PROPERTY(bool open MEMBER open CONSTANT)
    Q_PROPERTY(raftarium::gui::StoreUsage bar MEMBER bar CONSTANT)

public:
    QByteArray path{};
    QString name{}, count{}, size{}, writes{};
    int depth = 0;
    bool branch = false, open = false;
    StoreUsage bar{};
    friend bool operator==(const UsageRow&, const UsageRow&) = default;
};

// The kind is an inspect::UsageFinding::Kind.
struct FindingRow {
    Q_GADGET
    QML_VALUE_TYPE(findingRow)
    Q_PROPERTY(int kind MEMBER kind CONSTANT)
    Q_PROPERTY(QString title MEMBER title CONSTANT)
    Q_PROPERTY(QString evidence MEMBER evidence CONSTANT)
    Q_PROPERTY(QByteArray target MEMBER target CONSTANT)

public:
    int kind = 0;
    QString title{}, evidence{};
    QByteArray target{};
    friend bool operator==(const FindingRow&, const FindingRow&) = default;
};

}  // namespace raftarium::gui

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These rows describe the labels on the axis of a key's history. Positions are in pixels.
#pragma once

#include "gui/session/models/row_model.h"

#include <QString>

namespace raftarium::gui {

struct AxisMarkRow {
    Q_GADGET
    QML_VALUE_TYPE(axisMarkRow)
    Q_PROPERTY(double x MEMBER x CONSTANT)
    Q_PROPERTY(QString kind MEMBER kind CONSTANT)
    Q_PROPERTY(double revision MEMBER revision CONSTANT)
    Q_PROPERTY(double version MEMBER version CONSTANT)
    Q_PROPERTY(bool kept MEMBER kept CONSTANT)

public:
    double x = 0;
    QString kind;  // "put", "delete", or "gone" for a compacted version
    double revision = 0;
    double version = 0;
    bool kept = false;  // it is older than the compaction, which kept it
    friend bool operator==(const AxisMarkRow&, const AxisMarkRow&) = default;
};

// A band is one generation of the key.
struct AxisBandRow {
    Q_GADGET
    QML_VALUE_TYPE(axisBandRow)
    Q_PROPERTY(double from MEMBER from CONSTANT)
    Q_PROPERTY(double to MEMBER to CONSTANT)
    Q_PROPERTY(double previousEnd MEMBER previousEnd CONSTANT)
    Q_PROPERTY(int number MEMBER number CONSTANT)
    Q_PROPERTY(double created MEMBER created CONSTANT)
    Q_PROPERTY(double deleted MEMBER deleted CONSTANT)

public:
    double from = 0;
    double to = 0;
    double previousEnd = 0;  // where the band before ends; -1 for the first band
    int number = 0;          // 0 if it is unknown
    double created = 0;      // 0 if it is unknown
    double deleted = 0;      // 0 if the key still exists
    friend bool operator==(const AxisBandRow&, const AxisBandRow&) = default;
};

}  // namespace raftarium::gui

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The texts on the tape. Their places change with every frame, the texts themselves seldom, so rows are kept and
// changed in place.
#pragma once

#include "gui/session/models/row_model.h"

namespace raftarium::gui {

struct TapeLabel {
    Q_GADGET
    QML_VALUE_TYPE(tapeLabel)
    Q_PROPERTY(qreal place MEMBER place CONSTANT)
    Q_PROPERTY(qreal room MEMBER room CONSTANT)
    Q_PROPERTY(QString label MEMBER text CONSTANT)
    Q_PROPERTY(double term MEMBER term CONSTANT)
    Q_PROPERTY(QString kind MEMBER kind CONSTANT)
    Q_PROPERTY(qint64 time MEMBER atNs CONSTANT)
    Q_PROPERTY(int branch MEMBER branch CONSTANT)
public:
    qreal place = 0;  // left edge, pixels
    qreal room = 0;   // width it may take, 0 = as it needs
    QString text;     // of a term: the leader's name, if it has one
    double term = 0;
    QString kind = {};  // of a note: "mark", "branch", "cutoff", "reset", "behind", "fold"
    qint64 atNs = 0;    // of a mark, or where a branch begins
    int branch = 0;
    friend bool operator==(const TapeLabel&, const TapeLabel&) = default;
};

using LabelModel = RowModel<TapeLabel>;

}  // namespace raftarium::gui

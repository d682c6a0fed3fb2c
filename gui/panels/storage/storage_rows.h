// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file defines the Storage tab's typed rows for QML (see models/row_model.h).
#pragma once

#include "gui/session/models/row_model.h"
#include "gui/session/widgets/store_usage.h"

#include <QString>

namespace raftarium::gui {

struct AlarmRow {
    Q_GADGET
    QML_VALUE_TYPE(alarmRow)
    Q_PROPERTY(QString name MEMBER name CONSTANT)
    Q_PROPERTY(QString text MEMBER text CONSTANT)
    Q_PROPERTY(QString detail MEMBER detail CONSTANT)

public:
    QString name, text, detail;
    friend bool operator==(const AlarmRow&, const AlarmRow&) = default;
};

// StoreSizeRow shows the size of one node's store.
struct StoreSizeRow {
    Q_GADGET
    QML_VALUE_TYPE(storeSizeRow)
    Q_PROPERTY(QString name MEMBER name CONSTANT)
    Q_PROPERTY(double size MEMBER size CONSTANT)
    Q_PROPERTY(double free MEMBER free CONSTANT)
    Q_PROPERTY(bool up MEMBER up CONSTANT)
    Q_PROPERTY(bool full MEMBER full CONSTANT)  // has many free pages, so defragment it next

public:
    QString name;
    double size = 0, free = 0;
    bool up = false, full = false;
    const QString& key() const { return name; }
    friend bool operator==(const StoreSizeRow&, const StoreSizeRow&) = default;
};

// RevisionRow is one revision of a key in the key index.
struct RevisionRow {
    Q_GADGET
    QML_VALUE_TYPE(revisionRow)
    Q_PROPERTY(QString text MEMBER text CONSTANT)
    Q_PROPERTY(double main MEMBER main CONSTANT)
    Q_PROPERTY(double sub MEMBER sub CONSTANT)
    Q_PROPERTY(bool deleted MEMBER deleted CONSTANT)
    Q_PROPERTY(bool selected MEMBER selected CONSTANT)

public:
    QString text;
    double main = 0, sub = 0;
    bool deleted = false, selected = false;
    friend bool operator==(const RevisionRow&, const RevisionRow&) = default;
};

// GenerationRow spans from a key's creation to its deletion.
struct GenerationRow {
    Q_GADGET
    QML_VALUE_TYPE(generationRow)
    Q_PROPERTY(QString name MEMBER name CONSTANT)
    Q_PROPERTY(raftarium::gui::Rows* revisions MEMBER revisions CONSTANT)  // revisionRow items, oldest first

public:
    QString name;
    Rows* revisions = nullptr;  // the view's
    friend bool operator==(const GenerationRow&, const GenerationRow&) = default;
};

// BackendRow is one row in the backend.
struct BackendRow {
    Q_GADGET
    QML_VALUE_TYPE(backendRow)
    Q_PROPERTY(QString bytes MEMBER bytes CONSTANT)  // the shortened key; `whole` has all bytes
    Q_PROPERTY(QString whole MEMBER whole CONSTANT)
    Q_PROPERTY(QString tombstone MEMBER tombstone CONSTANT)  // the byte that marks a deletion, if any
    Q_PROPERTY(QString revision MEMBER revision CONSTANT)
    Q_PROPERTY(double version MEMBER version CONSTANT)
    Q_PROPERTY(double main MEMBER main CONSTANT)
    Q_PROPERTY(double sub MEMBER sub CONSTANT)
    Q_PROPERTY(bool selected MEMBER selected CONSTANT)

public:
    QString bytes, whole, tombstone, revision;
    double version = 0, main = 0, sub = 0;
    bool selected = false;
    friend bool operator==(const BackendRow&, const BackendRow&) = default;
};

}  // namespace raftarium::gui

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RecentItem describes a recently opened cluster, file or address so that it can be opened again.
#pragma once

#include "gui/session/files/path_kind.h"
#include "gui/session/models/row_model.h"

#include <QString>
#include <QStringList>

#include <optional>
#include <vector>

namespace raftarium::gui {

struct RecentItem {
    Q_GADGET
    QML_VALUE_TYPE(recentItem)
    Q_PROPERTY(raftarium::gui::PathKinds::Kind kind MEMBER kind CONSTANT)  // Folder means a post-mortem
    Q_PROPERTY(QString place MEMBER place CONSTANT)                        // its name, path or address
    Q_PROPERTY(QString title READ title CONSTANT)

public:
    PathKind kind = PathKind::Cluster;
    QString place;
    // For an address: the TLS files, the user and the key prefix, but never a password (see remote_form.cpp). For a
    // post-mortem: the other folders.
    QStringList with;

    QString title() const;  // short
    QString key() const;    // as it is stored
    static std::optional<RecentItem> of(const QString& stored);
    friend bool operator==(const RecentItem&, const RecentItem&) = default;
};

// Moves or adds the item to the front of the list, without duplicates.
QStringList withRecentItem(const QStringList& stored, const RecentItem& item);
std::vector<RecentItem> recentItems(const QStringList& stored);

}  // namespace raftarium::gui

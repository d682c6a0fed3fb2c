// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// KeySelection holds what the user selected in the Keys panel or the Keys workspace, so that the other one continues
// from there. Each session has one.
#pragma once

#include <QByteArray>
#include <QObject>
#include <QString>

#include <cstdint>

namespace raftarium::gui {

class KeySelection : public QObject {
    Q_OBJECT

public:
    struct State {
        QString store;  // identifies the store that the other fields refer to
        QByteArray key;
        std::int64_t a = 0, b = 0;         // the versions that the user chose; 0 for the default
        std::int64_t pinnedRevision = 0;   // "as of"; 0 for the latest
        std::int64_t handledRevision = 0;  // the revision in the window's selection, once it has been shown
    };

    using QObject::QObject;
    static KeySelection* of(QObject* session) {
        auto* existing = session->findChild<KeySelection*>(QString(), Qt::FindDirectChildrenOnly);
        return existing ? existing : new KeySelection(session);
    }

    State state;

signals:
    void pinnedRevisionChanged();
    void overviewRequested();
};

}  // namespace raftarium::gui

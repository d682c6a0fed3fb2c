// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// OfflineFates holds what the other open directories show about the log of the selected one. Each OfflineSource has
// one.
#pragma once

#include "cluster/inspect/outcomes/tail_fate.h"

#include <QObject>

namespace raftarium::gui {

class OfflineFates : public QObject {
    Q_OBJECT

public:
    using QObject::QObject;

    static OfflineFates* of(const QObject* source) {
        return source->findChild<OfflineFates*>(QString(), Qt::FindDirectChildrenOnly);
    }
    const inspect::TailFate& tail() const { return m_tail; }
    void setTail(inspect::TailFate tail) {
        m_tail = std::move(tail);
        emit changed();
    }

signals:
    void changed();

private:
    inspect::TailFate m_tail;
};

}  // namespace raftarium::gui

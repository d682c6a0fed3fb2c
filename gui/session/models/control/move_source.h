// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A MoveSource gives the stage the moves that a puzzle allows now. The stage then offers those, and no other action.
#pragma once

#include <QObject>
#include <QString>
#include <QVariant>
#include <QtQml/qqmlregistration.h>

namespace raftarium::gui {

class MoveSource : public QObject {
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("belongs to the puzzle player")
    // Each is {line, verb, label, detail, node, sender, messages}. The last two are set for a move on held messages.
    Q_PROPERTY(QVariantList all READ all NOTIFY changed)
    Q_PROPERTY(bool canPartition READ canPartition NOTIFY changed)
    Q_PROPERTY(QString hint READ hint NOTIFY changed)  // says what to click

public:
    void set(QVariantList moves, bool canPartition, QString hint) {
        m_moves = std::move(moves);
        m_canPartition = canPartition;
        m_hint = std::move(hint);
        emit changed();
    }
    const QVariantList& all() const { return m_moves; }
    bool canPartition() const { return m_canPartition; }
    const QString& hint() const { return m_hint; }

signals:
    void changed();
    // The stage emits these two.
    void chosen(const QString& line);
    void presentRequested();  // the moves belong to the end of the turn, so the stage must show that

private:
    QVariantList m_moves;
    bool m_canPartition = false;
    QString m_hint;
};

}  // namespace raftarium::gui

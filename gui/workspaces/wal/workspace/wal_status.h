// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WalStatus describes a whole WAL for the top of the workspace: its summary line, its segments, and the members whose
// WALs can be shown instead.
#pragma once

#include "gui/workspaces/wal/wal_model.h"
#include "gui/workspaces/wal/workspace/wal_span.h"

#include <QPointer>
#include <QStringList>

namespace raftarium::gui {

class WalStatus : public QObject {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::WalModel* log READ log WRITE setLog NOTIFY logChanged)
    Q_PROPERTY(bool brief MEMBER m_brief NOTIFY changed)  // the summary omits the vote
    Q_PROPERTY(QList<raftarium::gui::WalSpan> summary READ summary NOTIFY changed)
    Q_PROPERTY(QList<raftarium::gui::WalSpan> verdict READ verdict NOTIFY changed)  // on the CRC chain
    Q_PROPERTY(int hardStates READ hardStates NOTIFY changed)                       // that can be hidden
    Q_PROPERTY(QStringList segmentNames READ segmentNames NOTIFY changed)
    Q_PROPERTY(QStringList segmentSizes READ segmentSizes NOTIFY changed)
    Q_PROPERTY(int segment READ segment NOTIFY changed)        // the position of the selected record's segment
    Q_PROPERTY(QString reserved READ reserved NOTIFY changed)  // the preallocated file, if there is one
    Q_PROPERTY(int lastEntry READ lastEntry NOTIFY changed)    // a record number, or -1
    // The lengths of the longest offset (in hex) and index, which size the columns of the list.
    Q_PROPERTY(int offsetDigits READ offsetDigits NOTIFY changed)
    Q_PROPERTY(int indexDigits READ indexDigits NOTIFY changed)

public:
    using QObject::QObject;

    WalModel* log() const { return m_log; }
    void setLog(WalModel* log);
    QList<WalSpan> summary() const;
    QList<WalSpan> verdict() const;
    int hardStates() const;
    QStringList segmentNames() const;
    QStringList segmentSizes() const;
    int segment() const;
    QString reserved() const;
    int lastEntry() const;
    int offsetDigits() const;
    int indexDigits() const;

    Q_INVOKABLE int firstRecordOf(int segment) const;
    // Returns a short name for each path: its last part, or as many parts as it takes to tell the paths apart.
    Q_INVOKABLE QStringList folderNames(const QStringList& paths) const;

signals:
    void logChanged();
    void changed();

private:
    std::vector<inspect::WalSegmentInfo> segments(bool reserved = false) const;

    QPointer<WalModel> m_log;
    bool m_brief = false;
};

}  // namespace raftarium::gui

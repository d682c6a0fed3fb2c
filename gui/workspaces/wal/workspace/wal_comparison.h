// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WalComparison says what the other nodes' WALs have at the selected entry's index. It reads them only while the
// workspace is visible.
#pragma once

#include "gui/workspaces/wal/wal_model.h"

namespace raftarium::gui {

// These nodes have the same thing at the index.
struct WalGroup {
    Q_GADGET
    QML_VALUE_TYPE(walGroup)
    Q_PROPERTY(QString label MEMBER label CONSTANT)
    Q_PROPERTY(double term MEMBER term CONSTANT)        // 0 if they have no entry, or it is unknown
    Q_PROPERTY(QList<int> nodes MEMBER nodes CONSTANT)  // positions in the member switch

public:
    QString label;
    double term = 0;
    QList<int> nodes;
    friend bool operator==(const WalGroup&, const WalGroup&) = default;
};

class WalComparison : public QObject {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::WalModel* log READ log WRITE setLog NOTIFY changed)
    Q_PROPERTY(double index MEMBER m_index NOTIFY changed)    // 0 if there is nothing to compare
    Q_PROPERTY(bool available READ available NOTIFY changed)  // there are several nodes
    Q_PROPERTY(raftarium::gui::Rows* groups READ groups CONSTANT)

public:
    using QObject::QObject;
    ~WalComparison() override;

    WalModel* log() const { return m_log; }
    void setLog(WalModel* log);
    bool available() const { return m_logs.size() > 1; }
    Rows* groups() { return &m_groups; }

signals:
    void changed();

private:
    QStringList folders() const;
    void readLogs(const QStringList& folders);
    WalGroup groupOf(const WalLog& log, const observe::EntryRef& entry) const;
    void refresh();

    QPointer<WalModel> m_log;
    QStringList m_folders;
    std::vector<std::shared_ptr<WalLog>> m_logs;
    RowModel<WalGroup> m_groups{this};
    double m_index = 0;
    bool m_isReading = false;
};

}  // namespace raftarium::gui

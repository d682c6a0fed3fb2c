// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// UnplacedVersions lists the writes to a key that its history cannot show, because their outcome or revision is
// unknown.
#pragma once

#include "gui/session/models/row_model.h"
#include "gui/workspaces/keys/source/history_model.h"
#include "gui/workspaces/keys/value/value_pair.h"

namespace raftarium::gui {

struct UnplacedRow {
    Q_GADGET
    QML_VALUE_TYPE(unplacedRow)
    Q_PROPERTY(QString text MEMBER text CONSTANT)
    Q_PROPERTY(QString user MEMBER user CONSTANT)

public:
    QString text{};
    QString user{};  // the etcd user; empty if it is not recorded
    friend bool operator==(const UnplacedRow&, const UnplacedRow&) = default;
};

class UnplacedVersions : public raftarium::gui::HistoryModel {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(QByteArray key MEMBER m_key NOTIFY keyChanged)
    Q_PROPERTY(raftarium::gui::Rows* rows READ rows CONSTANT)  // newest first
    Q_PROPERTY(int rowsWithUser READ rowsWithUser NOTIFY rowsChanged)
    Q_PROPERTY(int current READ current WRITE setCurrent NOTIFY currentChanged)  // -1 for none
    Q_PROPERTY(raftarium::gui::ValuePair pair READ pair NOTIFY currentChanged)
    Q_PROPERTY(double entryIndex READ entryIndex NOTIFY currentChanged)  // of the current row; 0 if there is none

public:
    explicit UnplacedVersions(QObject* parent = nullptr);
    Rows* rows() { return &m_rows; }
    int rowsWithUser() const;
    int current() const { return m_current; }
    void setCurrent(int row);
    ValuePair pair() const;
    double entryIndex() const;

signals:
    void keyChanged();
    void rowsChanged();
    void currentChanged();

private:
    void compute() override;

    QByteArray m_key;
    inspect::SharedHistory m_history;  // owns the versions
    std::vector<const inspect::HistoryVersion*> m_versions;
    RowModel<UnplacedRow> m_rows{this};
    int m_current = -1;
};

}  // namespace raftarium::gui

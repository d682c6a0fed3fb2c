// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RankedTree is the key tree in descending order of size, writes or changed keys. Unlike KeyTree, it needs the whole
// history, and so it also has deleted keys.
#pragma once

#include "gui/workspaces/keys/changes/change_list.h"
#include "gui/workspaces/keys/overview/overview_rows.h"

#include <map>

namespace raftarium::gui {

class RankedTree : public raftarium::gui::HistoryModel {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(Order order MEMBER m_order NOTIFY orderChanged)
    Q_PROPERTY(raftarium::gui::ChangeList* changes READ changes WRITE setChanges NOTIFY orderChanged)
    Q_PROPERTY(raftarium::gui::Rows* rows READ rows CONSTANT)

public:
    enum Order { Size, Writes, Changes };
    Q_ENUM(Order)

    explicit RankedTree(QObject* parent = nullptr);
    ChangeList* changes() const { return m_changes; }
    void setChanges(ChangeList* changes);
    Rows* rows() { return &m_rows; }
    Q_INVOKABLE void setOpen(const QByteArray& branch, bool open);

signals:
    void orderChanged();

private:
    struct Builder;
    void compute() override;

    Order m_order = Size;
    QPointer<ChangeList> m_changes;
    std::map<std::string, bool> m_open;  // as the user chose
    RowModel<UsageRow> m_rows{this};
};

}  // namespace raftarium::gui

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// TermMap draws a whole WAL as a bar of terms, with its snapshots, its damage, the matches of the filter and the
// selected record. Short terms are widened so that they can be clicked.
#pragma once

#include "gui/kit/theme/shape_item.h"
#include "gui/workspaces/wal/workspace/record_list.h"

#include <QPointer>

namespace raftarium::gui {

class TermMap : public raftarium::gui::ShapeItem {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::RecordList* list READ list WRITE setList NOTIFY listChanged)

public:
    explicit TermMap(QQuickItem* parent = nullptr);
    RecordList* list() const { return m_list; }
    void setList(RecordList* list);
    Q_INVOKABLE int recordAt(qreal x) const;

signals:
    void listChanged();

protected:
    void draw(ShapeList& shapes) override;

private:
    struct Block {
        std::uint64_t term = 0;
        double first = 0, count = 0;  // records
        qreal x = 0, width = 0;
    };
    void followLog();
    void layOut(const WalLog& log);
    qreal xOf(double record) const;
    void drawTerm(ShapeList& shapes, const Block& block, const QRectF& bar, const WalLog& log) const;

    QPointer<RecordList> m_list;
    std::vector<Block> m_blocks;
};

}  // namespace raftarium::gui

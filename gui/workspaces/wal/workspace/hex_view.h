// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// HexView draws the visible lines of a record as hex and ASCII, 16 bytes per line. It marks the selection of its tree,
// and leaves out the ASCII column if it is too narrow.
#pragma once

#include "gui/kit/theme/shape_item.h"
#include "gui/workspaces/wal/workspace/record_tree.h"

namespace raftarium::gui {

class HexView : public raftarium::gui::ShapeItem {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::RecordTree* tree READ tree WRITE setTree NOTIFY treeChanged)
    Q_PROPERTY(raftarium::gui::RowWindow* lines READ lines CONSTANT)

public:
    explicit HexView(QQuickItem* parent = nullptr);
    RecordTree* tree() const { return m_tree; }
    void setTree(RecordTree* tree);
    RowWindow* lines() { return &m_lines; }

    Q_INVOKABLE int byteAt(qreal x, qreal y) const;  // in either column; -1 if there is none
    Q_INVOKABLE QRectF boxOf(int byte) const { return cell(m_hex, byte); }

signals:
    void treeChanged();

protected:
    void draw(ShapeList& shapes) override;

private:
    static constexpr int kLineBytes = 16;
    struct Column {
        qreal x = 0, cell = 0, gap = 0;  // the gap follows the eighth byte; a column without cells is not shown
    };

    void layOut();
    QRectF cell(const Column& column, int byte) const;
    void drawFields(ShapeList& shapes, int first, int end) const;
    void drawSelection(ShapeList& shapes, const Column& column, int first, int end) const;
    void drawByte(ShapeList& shapes, int byte) const;

    QPointer<RecordTree> m_tree;
    RowWindow m_lines{this};
    Column m_hex, m_ascii;
};

}  // namespace raftarium::gui

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// LogChart shows the aligned logs of a post-mortem, and has a cursor that selects a member and one of its entries.
#pragma once

#include "gui/kit/theme/shape_item.h"
#include "gui/workspaces/postmortem/logs/log_layout.h"
#include "gui/workspaces/postmortem/post_mortem.h"

#include <QPointer>

namespace raftarium::gui {

class LogChart : public raftarium::gui::ShapeItem {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::PostMortem* postMortem READ postMortem WRITE setPostMortem NOTIFY layoutChanged)
    Q_PROPERTY(qreal rowHeight MEMBER m_rowHeight NOTIFY rowHeightChanged)
    Q_PROPERTY(bool empty READ empty NOTIFY layoutChanged)
    // The first visible column and the number of visible columns, as shares of all columns.
    Q_PROPERTY(qreal scrollPosition READ scrollPosition NOTIFY scrolled)
    Q_PROPERTY(qreal scrollSize READ scrollSize NOTIFY scrolled)
    Q_PROPERTY(double columnWidth READ columnWidth NOTIFY scrolled)
    Q_PROPERTY(QString cursorText READ cursorText NOTIFY cursorMoved)

public:
    explicit LogChart(QQuickItem* parent = nullptr);

    PostMortem* postMortem() const { return m_postMortem; }
    void setPostMortem(PostMortem* postMortem);
    bool empty() const { return m_layout.columns.empty() || m_layout.members.empty(); }
    qreal scrollPosition() const { return shareOf(m_layout.first); }
    qreal scrollSize() const { return empty() ? 1 : shareOf(m_layout.end - m_layout.first); }
    double columnWidth() const {
        return (m_layout.width - m_layout.left) / std::max(1.0, static_cast<double>(m_layout.end - m_layout.first));
    }
    QString cursorText() const { return describe(cursorRow(), m_layout.columnOf(m_cursorIndex)); }

    Q_INVOKABLE void scrollTo(qreal position);
    Q_INVOKABLE void scrollBy(int columns);
    Q_INVOKABLE void moveCursor(int rows, int columns);  // stops at the edges
    Q_INVOKABLE bool moveCursorTo(QPointF point);        // returns false if there is no entry at the point
    Q_INVOKABLE void openCursor();                       // in the WAL workspace, if the member has the entry
    Q_INVOKABLE QString textAt(QPointF point) const;

signals:
    void rowHeightChanged();
    void layoutChanged();
    void scrolled();
    void cursorMoved();

protected:
    void draw(ShapeList& shapes) override;

private:
    void layOut();
    void showCursor(std::uint64_t index);
    void select(std::size_t row, std::size_t column);
    void scrollToColumn(qint64 column);
    qreal shareOf(std::size_t columns) const;
    std::size_t cursorRow() const;
    std::pair<std::size_t, std::size_t> cellAt(QPointF point) const;
    QString describe(std::size_t row, std::size_t column) const;

    QPointer<PostMortem> m_postMortem;
    std::shared_ptr<const inspect::PostMortemReport> m_report;  // the report that m_layout was made for
    LogLayout m_layout;
    qreal m_rowHeight = 36;
    std::uint64_t m_cursorIndex = 0;
};

}  // namespace raftarium::gui

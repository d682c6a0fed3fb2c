// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// MatrixItem shows the Logs view in the window, and adds scrolling, hovering and animation. It follows the newest entry
// until the user scrolls back.
#pragma once

#include "gui/logs/accessible_rows.h"
#include "gui/logs/matrix_frame.h"
#include "gui/models/session_item.h"
#include "gui/theme/shape_item.h"

#include <QElapsedTimer>
#include <QStringList>

#include <map>

namespace raftarium::gui {

// The base is named in full for the tools that read the types of QML: they do not look into namespaces for it.
class MatrixItem : public raftarium::gui::SessionItem {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::AccessibleRows* members READ members CONSTANT)
    Q_PROPERTY(qreal topReserve MEMBER m_top NOTIFY reserveChanged)
    Q_PROPERTY(qreal bottomReserve MEMBER m_bottom NOTIFY reserveChanged)
    Q_PROPERTY(bool following READ following NOTIFY changed)  // the newest entry is in view and stays there
    Q_PROPERTY(bool scrollable READ scrollable NOTIFY changed)
    Q_PROPERTY(QString rangeText READ rangeText NOTIFY changed)
    Q_PROPERTY(QStringList signs READ signs NOTIFY signsChanged)  // for the legend: what is on screen
    Q_PROPERTY(double term READ term NOTIFY changed)              // of the newest entry in view
    // Of the whole log, 0 to 1: the part in view.
    Q_PROPERTY(qreal shareFrom READ shareFrom NOTIFY changed)
    Q_PROPERTY(qreal shareTo READ shareTo NOTIFY changed)

public:
    explicit MatrixItem(QQuickItem* parent = nullptr);

    AccessibleRows* members() { return &m_members; }
    bool following() const { return m_following; }
    bool scrollable() const;
    QString rangeText() const;
    QStringList signs() const { return m_signs; }
    double term() const;
    qreal shareFrom() const;
    qreal shareTo() const;
    const MatrixFrame& shown() const { return m_frame; }

    Q_INVOKABLE void hover(qreal x, qreal y);  // outside: nothing is at hand
    Q_INVOKABLE void press(qreal x, qreal y);  // selects the entry, or the member, that is there
    Q_INVOKABLE void scrollBy(qreal columns);
    Q_INVOKABLE void scrollTo(qreal share);  // of the whole log: the middle of what is in view then
    Q_INVOKABLE void followNewest();
    // Selects the entry so many columns away from the one at hand, in the log of the selected member or the leader.
    Q_INVOKABLE void moveBy(int columns);

signals:
    void reserveChanged();
    void changed();
    void signsChanged();

protected:
    void draw(ShapeList& shapes) override;
    void geometryChange(const QRectF& now, const QRectF& before) override;

private:
    void followSession() override;
    void frame();
    void arrange(qreal seconds, bool jumped);
    void placeRows(qreal share);
    void placeColumns(qreal share);
    double lastFirst() const;  // where the newest column is the last in view
    IndexRange wantedRange() const;
    QStringList signsInView() const;

    AccessibleRows m_members;
    QStringList m_signs;
    MatrixFrame m_frame;
    MatrixScroll m_scroll;
    std::map<observe::NodeId, qreal> m_places;  // tops of rows, by member
    QElapsedTimer m_sinceFrame;
    std::uint64_t m_jumps = 0, m_seen = 0;
    double m_wanted = 1;  // the leftmost index that the scroll moves to
    std::uint64_t m_hovered = 0;
    qreal m_top = 0, m_bottom = 0;
    bool m_following = true;
    bool m_moving = false;
    bool m_stale = true;  // the view may be the same, but something else has changed
};

}  // namespace raftarium::gui

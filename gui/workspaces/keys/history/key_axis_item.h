// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// KeyAxisItem draws the axis of a key's history. Compacted revisions are hatched, a generation is a band, a put a
// square, a deletion a crossed ring, and a lease a bar below. QML adds the labels.
#pragma once

#include "gui/kit/theme/shape_item.h"
#include "gui/workspaces/keys/history/axis_rows.h"
#include "gui/workspaces/keys/history/key_axis.h"
#include "gui/workspaces/keys/history/key_history.h"

#include <QPointer>

namespace raftarium::gui {

// The base is named in full for the tools that read the types of QML: they do not look into namespaces for it.
class KeyAxisItem : public raftarium::gui::ShapeItem {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::KeyHistory* history READ history WRITE setHistory NOTIFY changed)
    Q_PROPERTY(double line MEMBER m_line NOTIFY changed)  // y of the marks' middle
    Q_PROPERTY(double size MEMBER m_size NOTIFY changed)  // of a mark
    Q_PROPERTY(double digitWidth MEMBER m_digitWidth NOTIFY changed)
    Q_PROPERTY(int maxDigits READ maxDigits CONSTANT)  // a box grows up to this; longer numbers need a smaller font

    Q_PROPERTY(double pitch READ pitch WRITE setPitch NOTIFY axisChanged)
    Q_PROPERTY(raftarium::gui::Rows* marks READ marks CONSTANT)  // AxisMarkRow
    Q_PROPERTY(raftarium::gui::Rows* bands READ bands CONSTANT)  // AxisBandRow
    Q_PROPERTY(double horizon READ horizon NOTIFY axisChanged)   // -1: none
    Q_PROPERTY(double flag READ flag NOTIFY flagChanged)         // x of `asOf`; -1: the newest
    Q_PROPERTY(double older READ older NOTIFY axisChanged)       // changes that are left out at the left
    Q_PROPERTY(int shift READ shift NOTIFY axisChanged)          // and at the right

public:
    explicit KeyAxisItem(QQuickItem* parent = nullptr);
    KeyHistory* history() const { return m_history; }
    void setHistory(KeyHistory* history);
    int maxDigits() const { return 4; }
    Q_INVOKABLE double boxWidth(double version) const;
    double pitch() const { return m_pitch; }
    void setPitch(double pitch);
    Rows* marks() { return &m_marks; }
    Rows* bands() { return &m_bands; }
    double horizon() const { return m_axis.horizon; }
    double flag() const;
    double older() const { return static_cast<double>(m_axis.older); }
    int shift() const { return m_shift; }

    Q_INVOKABLE void scroll(int changes);  // the axis, to older ones (1) or newer ones (-1)
    Q_INVOKABLE double revisionAt(double x) const { return static_cast<double>(m_axis.revisionAt(x)); }

signals:
    void changed();
    void axisChanged();
    void flagChanged();

protected:
    void draw(ShapeList& shapes) override;

private:
    void layOut();
    void revealSelection();
    void showAxisRows();
    void drawMark(ShapeList& shapes, const KeyAxis::Mark& mark) const;

    QPointer<KeyHistory> m_history;
    double m_line = 40, m_size = 22, m_digitWidth = 8, m_pitch = 40;
    KeyAxis m_axis;
    RowModel<AxisMarkRow> m_marks{this};
    RowModel<AxisBandRow> m_bands{this};
    bool m_showsWindow = false;
    int m_shift = 0;
};

// What is left of a lease, as a ring.
class LeaseRing : public raftarium::gui::ShapeItem {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(double share MEMBER m_share NOTIFY changed)  // 0 to 1

public:
    explicit LeaseRing(QQuickItem* parent = nullptr);

signals:
    void changed();

protected:
    void draw(ShapeList& shapes) override;

private:
    double m_share = 1;
};

}  // namespace raftarium::gui

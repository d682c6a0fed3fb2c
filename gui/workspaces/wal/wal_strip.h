// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The used part of one segment as a strip: each record as wide as its bytes, entries in the colour of their term.
#pragma once

#include "gui/kit/theme/shape_item.h"
#include "gui/workspaces/wal/disk_moment.h"
#include "gui/workspaces/wal/wal_model.h"

#include <QPointer>

namespace raftarium::gui {

class WalStrip : public raftarium::gui::ShapeItem {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::WalModel* log READ log WRITE setLog NOTIFY changed)
    Q_PROPERTY(raftarium::gui::DiskMoment* moment READ moment WRITE setMoment NOTIFY changed)
    Q_PROPERTY(double segment READ segment WRITE setSegment NOTIFY changed)

public:
    explicit WalStrip(QQuickItem* parent = nullptr);
    WalModel* log() const { return m_log; }
    void setLog(WalModel* log);
    DiskMoment* moment() const { return m_moment; }
    void setMoment(DiskMoment* moment);
    double segment() const { return static_cast<double>(m_segment); }
    void setSegment(double segment);
    Q_INVOKABLE double offsetAt(qreal x) const;  // of the bytes there

signals:
    void changed();

protected:
    void draw(ShapeList& shapes) override;

private:
    QColor colorOf(const inspect::WalMark& mark) const;
    void drawRecords(ShapeList& shapes, const inspect::WalMarkList& marks, std::size_t first, std::size_t end);

    QPointer<WalModel> m_log;
    QPointer<DiskMoment> m_moment;
    std::uint64_t m_segment = 0;
};

}  // namespace raftarium::gui

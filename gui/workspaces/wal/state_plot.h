// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// How the hard state went on through the records of a log: the commit index as a line in the colour of the term, below
// it a band of terms. After the end of what was on the disk, dotted, what only memory had.
#pragma once

#include "gui/kit/theme/shape_item.h"
#include "gui/workspaces/wal/disk_moment.h"
#include "gui/workspaces/wal/wal_model.h"

#include <QPointer>

namespace raftarium::gui {

class StatePlot : public raftarium::gui::ShapeItem {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::WalModel* log READ log WRITE setLog NOTIFY changed)
    Q_PROPERTY(raftarium::gui::DiskMoment* moment READ moment WRITE setMoment NOTIFY changed)
    Q_PROPERTY(QString summary READ summary NOTIFY changed)  // of the last HardState
    // These commit indexes label the ends of the scale. They are empty if the log has no HardState.
    Q_PROPERTY(QString firstCommit READ firstCommit NOTIFY changed)
    Q_PROPERTY(QString lastCommit READ lastCommit NOTIFY changed)

public:
    explicit StatePlot(QQuickItem* parent = nullptr);
    WalModel* log() const { return m_log; }
    void setLog(WalModel* log);
    DiskMoment* moment() const { return m_moment; }
    void setMoment(DiskMoment* moment);
    QString summary() const;
    QString firstCommit() const { return m_bends.empty() ? QString() : QString::number(m_bends.front().commit); }
    QString lastCommit() const { return m_bends.empty() ? QString() : QString::number(m_bends.back().commit); }
    Q_INVOKABLE double recordAt(qreal x) const;

signals:
    void changed();

protected:
    void draw(ShapeList& shapes) override;

private:
    // Where the line bends: at a record, and as high as its commit index.
    struct Bend {
        std::size_t record = 0;
        std::uint64_t commit = 0, term = 0, vote = 0;
    };
    static constexpr std::size_t kBendsMost = 8192;  // far more than there are pixels
    void read();
    void thin();
    qreal xOf(double record) const;
    void drawLine(ShapeList& shapes, qreal base, qreal rise) const;

    QPointer<WalModel> m_log;
    QPointer<DiskMoment> m_moment;
    std::vector<Bend> m_bends;
    std::size_t m_bendsMost = kBendsMost;  // more where terms are many
    std::size_t m_read = 0;                // records looked at
};

}  // namespace raftarium::gui

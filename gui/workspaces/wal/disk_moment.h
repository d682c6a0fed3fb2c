// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// DiskMoment reports how much of a node's log was durable at the playhead, and what was only in memory when the node
// stopped. It reports nothing for a node that is running now, because that node's writes are about to be synced.
#pragma once

#include "gui/session/widgets/playhead_follower.h"
#include "gui/workspaces/wal/wal_model.h"

#include <QPointer>
#include <QStringList>
#include <QtQml/qqmlregistration.h>

namespace raftarium::gui {

class DiskMoment : public raftarium::gui::PlayheadFollower {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::WalModel* log READ log WRITE setLog NOTIFY logChanged)
    Q_PROPERTY(bool any READ any NOTIFY changed)      // there is something to say
    Q_PROPERTY(bool ended READ ended NOTIFY changed)  // the member does not run at that instant
    Q_PROPERTY(QString text READ text NOTIFY changed)
    // The end of what was synced: a place in the log.
    Q_PROPERTY(double segment READ segment NOTIFY changed)
    Q_PROPERTY(double offset READ offset NOTIFY changed)
    Q_PROPERTY(QStringList memory READ memory NOTIFY changed)  // what only memory had, a sentence each
    Q_PROPERTY(double commit READ commit NOTIFY changed)       // as memory had it; 0: no more than the disk

public:
    static constexpr std::size_t kListedMax = 3;

    using PlayheadFollower::PlayheadFollower;
    WalModel* log() const { return m_log; }
    void setLog(WalModel* log);
    bool any() const { return m_shown.any; }
    bool ended() const { return m_shown.ended; }
    QString text() const { return m_shown.text; }
    double segment() const { return static_cast<double>(m_shown.segment); }
    double offset() const { return static_cast<double>(m_shown.offset); }
    QStringList memory() const { return m_shown.memory; }
    double commit() const { return static_cast<double>(m_shown.commit); }

signals:
    void logChanged();
    void changed();

private:
    struct Shown {
        bool any = false, ended = false;
        QString text;
        std::uint64_t segment = 0, offset = 0, commit = 0;
        QStringList memory;
        friend bool operator==(const Shown&, const Shown&) = default;
    };
    void followLog();
    void refresh() override;
    Shown momentOf(const observe::NodeState& node) const;
    void addMemory(const observe::NodeState& node, Shown& shown) const;

    QPointer<WalModel> m_log;
    Shown m_shown;
};

}  // namespace raftarium::gui

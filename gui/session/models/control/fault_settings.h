// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What is done to links and disks, as the controls show and set it: of all links or of the one between two nodes, and
// of the disk of the selected node. What links do not have in common is shown as different, never as one link's value
// for all. Lives on the GUI thread.
#pragma once

#include "gui/session/models/control/actions.h"
#include "gui/session/models/roster.h"

#include <QObject>
#include <QString>
#include <QtQml/qqmlregistration.h>

namespace raftarium::gui {

class FaultSettings : public QObject {
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("belongs to the session")
    // The link between two nodes; both are empty while all links are meant.
    Q_PROPERTY(QString from READ from NOTIFY changed)
    Q_PROPERTY(QString to READ to NOTIFY changed)
    Q_PROPERTY(Way way READ way WRITE setWay NOTIFY changed)
    Q_PROPERTY(int delayMs READ delayMs NOTIFY changed)
    Q_PROPERTY(int jitterMs READ jitterMs NOTIFY changed)
    Q_PROPERTY(int lossPercent READ lossPercent NOTIFY changed)
    Q_PROPERTY(int repeatPercent READ repeatPercent NOTIFY changed)
    Q_PROPERTY(int held READ held NOTIFY changed)
    Q_PROPERTY(int cut READ cut NOTIFY changed)
    Q_PROPERTY(int diskDelayMs READ diskDelayMs NOTIFY changed)
    Q_PROPERTY(bool diskFails READ diskFails NOTIFY changed)

public:
    enum Way { BothWays, Forth, Back };  // of the link between two nodes
    Q_ENUM(Way)
    static constexpr int kDifferent = -1;  // the links have not all the same value

    FaultSettings(Actions& actions, const Roster& roster, QObject* parent = nullptr);

    void clear();
    void refresh(const observe::ClusterState& view);  // once a frame

    QString from() const { return m_from; }
    QString to() const { return m_to; }
    Way way() const { return m_way; }
    int delayMs() const { return m_shown.delayMs; }  // the pace's own delay included
    int jitterMs() const { return m_shown.jitterMs; }
    int lossPercent() const { return m_shown.lossPercent; }
    int repeatPercent() const { return m_shown.repeatPercent; }
    int held() const { return m_shown.held; }  // 0 or 1, as cut()
    int cut() const { return m_shown.cut; }
    int diskDelayMs() const { return m_shown.diskDelayMs; }
    bool diskFails() const { return m_shown.diskFails; }

    Q_INVOKABLE void showAll();
    Q_INVOKABLE void showLink(const QString& from, const QString& to);  // anything, if they are the same node
    void setWay(Way way);

    // Of the links that are shown.
    Q_INVOKABLE void setDelay(int ms, int jitterMs);
    Q_INVOKABLE void setLoss(int percent);
    Q_INVOKABLE void setRepeat(int percent);
    Q_INVOKABLE void setHeld(bool held);
    Q_INVOKABLE void setCut(bool cut);
    Q_INVOKABLE void heal();
    Q_INVOKABLE void slowDisk(const QString& node, int ms);  // 0: it works as it should again
    // Of the disk of the selected node.
    Q_INVOKABLE void setDiskDelay(int ms);
    Q_INVOKABLE void setAllDiskDelays(int ms);
    Q_INVOKABLE void failDisk();

signals:
    void changed();

private:
    struct Shown {
        int delayMs = 0, jitterMs = 0, lossPercent = 0, repeatPercent = 0, held = 0, cut = 0;
        int diskDelayMs = 0;
        bool diskFails = false;
        friend bool operator==(const Shown&, const Shown&) = default;
    };
    // As actions name them.
    struct Link {
        std::string from, to;
        bool bothWays = false;
    };
    Link link() const;
    bool isShown(observe::NodeId from, observe::NodeId to) const;

    Actions& m_actions;
    const Roster& m_roster;
    QString m_from, m_to;
    Way m_way = BothWays;
    Shown m_shown;
};

}  // namespace raftarium::gui

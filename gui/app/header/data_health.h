// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// DataHealth says what is wrong with the nodes' data at the playhead: stores that differ, stores that were damaged on
// purpose, and CORRUPT alarms. Raft's safety properties can all hold meanwhile, so Invariants does not cover this.
// It also says when the hashes could not be compared.
#pragma once

#include "gui/session/models/session_model.h"

#include <QStringList>
#include <QtQml/qqmlregistration.h>

#include <vector>

namespace raftarium::gui {

class DataHealth : public raftarium::gui::SessionModel {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(QString verdict READ verdict NOTIFY changed)      // two or three words; empty if nothing is wrong
    Q_PROPERTY(QStringList reasons READ reasons NOTIFY changed)  // whole sentences
    Q_PROPERTY(QString gap READ gap NOTIFY changed)       // says what was not compared; empty if nothing was left out
    Q_PROPERTY(bool unknown READ unknown NOTIFY changed)  // no hashes were compared at all
    Q_PROPERTY(bool canCompare MEMBER m_canCompare NOTIFY changed)  // the cluster is hashed only by compare()
    Q_PROPERTY(bool comparing MEMBER m_comparing NOTIFY changed)
    Q_PROPERTY(QString match MEMBER m_match NOTIFY changed)  // the last result of compare(), if it found no difference
public:
    explicit DataHealth(QObject* parent = nullptr) : SessionModel(parent) {}

    QString verdict() const { return m_verdict; }
    QStringList reasons() const { return m_reasons; }
    QString gap() const { return m_gap; }
    bool unknown() const { return m_unknown; }

    Q_INVOKABLE void compare();

signals:
    void changed();

private:
    void followSession() override;
    void collect(const std::vector<observe::Event>& events);
    void refresh();
    QString lastMatch() const;

    std::vector<observe::Event> m_events;  // those that StoreFindings needs, in the order of time
    QString m_verdict;
    QStringList m_reasons;
    QString m_gap, m_match;
    bool m_unknown = false, m_canCompare = false, m_comparing = false;
};

}  // namespace raftarium::gui

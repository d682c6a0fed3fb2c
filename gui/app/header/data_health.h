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
public:
    explicit DataHealth(QObject* parent = nullptr) : SessionModel(parent) {}

    QString verdict() const { return m_verdict; }
    QStringList reasons() const { return m_reasons; }
    QString gap() const { return m_gap; }
    bool unknown() const { return m_unknown; }

signals:
    void changed();

private:
    void followSession() override;
    void collect(const std::vector<observe::Event>& events);
    void refresh();

    std::vector<observe::Event> m_events;  // those that StoreFindings needs, in the order of time
    QString m_verdict;
    QStringList m_reasons;
    QString m_gap;
    bool m_unknown = false;
};

}  // namespace raftarium::gui

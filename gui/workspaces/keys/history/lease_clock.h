// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// LeaseClock reports the remaining TTL of a lease at the playhead, according to the leader. It changes once a second.
#pragma once

#include "gui/session/models/session_model.h"

#include <QObject>
#include <QQmlEngine>
#include <QString>

namespace raftarium::gui {

class LeaseClock : public raftarium::gui::SessionModel {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(QString lease READ lease WRITE setLease NOTIFY changed)  // hex; empty: none
    Q_PROPERTY(double seconds READ seconds NOTIFY changed)              // -1: nobody says it
    Q_PROPERTY(double share READ share NOTIFY changed)                  // of the whole time

public:
    using SessionModel::SessionModel;
    QString lease() const { return m_lease; }
    void setLease(const QString& lease) {
        if (lease == m_lease) return;
        m_lease = lease;
        read();
        emit changed();
    }
    double seconds() const { return m_seconds; }
    double share() const { return m_whole > 0 ? m_seconds / m_whole : 1; }

    // Returns null unless the telemetry has the lease's deadline at the playhead.
    static const observe::Lease* countedLease(const Session& session, std::int64_t id) {
        const observe::Lease* counted = nullptr;
        for (const auto& [member, node] : session.view().nodes) {
            const auto found = node.leases.find(id);
            if (found == node.leases.end() || found->second.deadlineNs == 0) continue;
            // A former leader may still have its own deadline.
            if (!counted || member == session.view().leader) counted = &found->second;
        }
        return counted;
    }

signals:
    void changed();

private:
    void followSession() override {
        if (session()) connect(session(), &Session::frameAdvanced, this, &LeaseClock::read);
        read();
        emit changed();
    }
    void read() {
        const auto id = static_cast<std::int64_t>(m_lease.toULongLong(nullptr, 16));
        const observe::Lease* lease = session() ? countedLease(*session(), id) : nullptr;
        double seconds = -1;
        if (lease) {
            const auto leftNs = lease->deadlineNs - session()->player()->atNs();
            seconds = std::max<double>(0, static_cast<double>((leftNs + 999'999'999) / 1'000'000'000));
            m_whole = static_cast<double>(lease->ttlSeconds);
        }
        if (seconds == m_seconds) return;
        m_seconds = seconds;
        emit changed();
    }

    QString m_lease;
    double m_seconds = -1, m_whole = 0;
};

}  // namespace raftarium::gui

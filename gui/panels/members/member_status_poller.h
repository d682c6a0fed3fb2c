// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// MemberStatusPoller periodically requests each member's version and store size, which telemetry does not report. It
// lives on the GUI thread and runs one poll at a time on a pool thread.
#pragma once

#include "gui/panels/status_reader.h"

#include <QElapsedTimer>
#include <QObject>

#include <cstdint>
#include <map>
#include <memory>
#include <vector>

namespace raftarium::gui {

class MemberStatusPoller : public QObject {
    Q_OBJECT

public:
    struct Status {
        QString version;
        std::int64_t bytes = 0;
        std::uint64_t raftIndex = 0;
        friend bool operator==(const Status&, const Status&) = default;
    };
    static constexpr int kIntervalMs = 2000, kRemoteIntervalMs = 10'000;

    using QObject::QObject;
    // Does nothing if the last poll was recent. Unreachable members are skipped, as are those that denied access.
    void poll(const Roster& roster, const observe::ClusterState& live);
    const Status* of(const QString& member) const;  // null if the member has not responded
    void clear();

signals:
    void changed();

private:
    using Statuses = std::map<QString, Status>;
    static Statuses read(StatusReader& clients, const std::vector<Roster::Endpoint>& members);

    std::shared_ptr<StatusReader> m_clients = std::make_shared<StatusReader>();  // used by one poll at a time
    Statuses m_statuses;
    QElapsedTimer m_sincePoll;
    bool m_polling = false;
};

}  // namespace raftarium::gui

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/keys/write/write_target.h"

#include "cluster/control/store/servers.h"

#include <algorithm>

namespace raftarium::gui {

void WriteTarget::followSession() {
    if (session()) connect(session(), &Session::phaseChanged, this, &WriteTarget::useOpenCluster);
    useOpenCluster();
}

bool WriteTarget::isOpenCluster() const { return !m_other && session() && session()->controllable(); }

QString WriteTarget::name() const {
    if (m_other) return m_other->name;
    return isOpenCluster() ? session()->clusterName() : QString();
}

WriteTarget::Connection WriteTarget::connection() const {
    const auto isLocal = [](const Roster::Endpoint& member) { return member.can().localProcess; };
    Connection connection = m_other ? *m_other
                                    : Connection{name(), session()->api()->clientOptions(),
                                                 std::ranges::all_of(session()->roster()->endpoints(), isLocal)};
    connection.servers.requestTimeoutMs = control::kWriteWithinMs;
    return connection;
}

void WriteTarget::use(Connection other) {
    m_other = std::move(other);
    emit changed();
}

void WriteTarget::useOpenCluster() {
    m_other.reset();
    emit changed();
}

}  // namespace raftarium::gui

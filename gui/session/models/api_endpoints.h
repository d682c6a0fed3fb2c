// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file chooses the nodes that receive the app's client requests.
#pragma once

#include "cluster/observe/cluster_state.h"
#include "gui/session/models/roster.h"

#include <QStringList>

#include <vector>

namespace raftarium::gui {

// Returns the addresses of the nodes that can serve requests, in the order in which to try them.
//
// In a local cluster the leader comes first, because it has the newest keys. In a remote cluster the order of `inUse`
// is kept, so that an election causes no new connections.
QStringList apiEndpoints(const std::vector<Roster::Endpoint>& members, const observe::ClusterState& live,
                         const QStringList& inUse);

}  // namespace raftarium::gui

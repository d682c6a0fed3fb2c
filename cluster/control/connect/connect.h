// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function connects to a running cluster as a plain client. Unlike joining (join/join.h), connecting adds no
// member, and nothing is stored on disk.
#pragma once

#include "cluster/control/connect/connect_types.h"

namespace raftarium::control {

// Returns the request's URLs in canonical form, with credentials that are read-only and have a rate limit.
base::Result<client::Servers> serversToConnect(const ConnectRequest& request);

// Blocks for a few seconds at most. The cluster's spec has `joined` set with `hasLearner` false, no directory, and only
// foreign nodes. A node's `clientUrls` holds the URL at which that member has responded from here, which may be one of
// the request's; it is empty if there is none. Clients get their credentials from ClusterSpec::credentials().
//
// The cluster is read-only until Cluster::allowWrites(). Key and lease actions work after that. All other actions are
// rejected with a reason.
ConnectResult connectCluster(const ConnectRequest& request);

}  // namespace raftarium::control

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions describe requests and their results as a telemetry::ClientStatus.
#pragma once

#include "cluster/common/telemetry/client_status.h"
#include "cluster/control/action/action.h"
#include "cluster/control/requests/request_sender.h"

#include <optional>

namespace raftarium::control {

// Returns the request that has the same effect as a simple action on a key or a lease. It names no node.
std::optional<ClientRequest> requestOf(const Action& action);

// Returns what any other action on the store writes to the log. A transaction stands for all writes of keys.
std::optional<telemetry::OperationKind> operationKindOf(const Action& action);

// Returns the write, read or watch that continues this status. It is nothing if the status has only a part of the key
// or the value.
std::optional<ClientRequest> requestOf(const telemetry::ClientStatus& status);

// Returns nothing for requests that the stage does not show, such as asking for the store's size.
std::optional<telemetry::ClientStatus> waitingStatus(const ClientRequest& request);

void addResponse(telemetry::ClientStatus& status, const ClientResponse& response);
// `maybeSent` is false only if the request certainly never left the client.
void addFailure(telemetry::ClientStatus& status, const base::Error& error, bool maybeSent);
void addWatchUpdate(telemetry::ClientStatus& status, const client::WatchUpdate& update);

}  // namespace raftarium::control

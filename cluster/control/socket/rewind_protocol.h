// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This header has the part of the supervisor's protocol that concerns rewinding. See supervisor_protocol.h.
#pragma once

#include "cluster/control/controller.h"

#include <nlohmann/json_fwd.hpp>

namespace raftarium::control {

nlohmann::json pastToJson(const Past& past);
base::Result<Past> pastFromJson(const nlohmann::json& object);

// In the response to a rewind, the protocol's code "exists" means Errc::needsConfirmation, and nothing else.
base::Status rewindStatusToProtocol(const base::Status& status);
base::Status rewindStatusFromProtocol(const base::Status& status);

// Returns nothing if the request has another operation. It throws nlohmann::json::exception if a field is wrong.
std::optional<base::Result<nlohmann::json>> answerRewindRequest(Cluster& cluster, const nlohmann::json& request);

}  // namespace raftarium::control

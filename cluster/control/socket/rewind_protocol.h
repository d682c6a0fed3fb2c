// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This header has the part of the supervisor's protocol that concerns rewinding. See supervisor_protocol.h.
#pragma once

#include "cluster/control/controller.h"

#include <nlohmann/json_fwd.hpp>

namespace raftarium::control {

nlohmann::json pastToJson(const Past& past);
base::Result<Past> pastFromJson(const nlohmann::json& object);

// Returns nothing if the request has another operation. It throws nlohmann::json::exception if a field is wrong.
std::optional<base::Result<nlohmann::json>> answerRewindRequest(Cluster& cluster, const nlohmann::json& request);

}  // namespace raftarium::control

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions explain why connecting to a cluster has failed, in a form that lets the app ask for what is missing.
#pragma once

#include "cluster/control/connect/connect_types.h"

#include <optional>
#include <string>

namespace raftarium::control {

// `error` comes from MemberProbe::identify() at the canonical `url`. This may probe the port for a few more seconds.
ConnectResult explainNoResponse(const std::string& url, const client::Credentials& credentials,
                                const base::Error& error);

// Returns nullopt unless the cluster has rejected the user.
std::optional<ConnectResult> explainRejection(const std::string& url, const client::Credentials& credentials,
                                              const base::Error& error);

}  // namespace raftarium::control

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This header defines how telemetry marks a transaction whose compare failed. The client gets a normal response, so the
// ClientRequest has the phase `answered` and a revision, and its `error` holds this string.
#pragma once

#include <string_view>

namespace raftarium::telemetry {

inline constexpr std::string_view kCompareFailed = "compare failed";

}  // namespace raftarium::telemetry

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A node exits when it learns of its removal. This header lets observers recognize that exit by its last message.
#pragma once

#include <string_view>

namespace raftarium::telemetry {

inline constexpr std::string_view kRemovedText = "has been removed from the cluster";

inline bool exitedAsRemoved(std::string_view message) { return message.find(kRemovedText) != std::string_view::npos; }

}  // namespace raftarium::telemetry

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This migration explains the cutoff reasons that are no longer produced, but whose numbers are in saved runs.
#pragma once

#include "cluster/common/base/text.h"

#include <optional>

namespace raftarium::control {

// Returns the text of a retired reason, and nothing for any other.
std::optional<base::Text> migrateCutoffReason(int stored);

}  // namespace raftarium::control

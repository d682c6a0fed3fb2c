// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Older nodes and supervisors described operations and process exits only as text, and their recordings must still
// open. This is the only code that parses that text.
#pragma once

#include "cluster/common/telemetry/operation.h"

#include <string>
#include <string_view>

namespace raftarium::telemetry {

// Parses a summary such as "put x = 5". summaryOf() returns the same text for the result, even if its kind is unknown.
// A put is split at the first " = ", so the end of a key can be mistaken for a value, but a value never for a key.
Operation parseOldSummary(std::string_view summary);

// Returns the process's own message in a status such as "exited with 1: disk full".
std::string parseOldProcessMessage(std::string_view status);

}  // namespace raftarium::telemetry

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function describes the other states that a doubtful key may have had.
#pragma once

#include "cluster/base/text.h"
#include "cluster/inspect/offline_values.h"

namespace raftarium::inspect {

// Returns a list such as: "good" (WAL entry 83), absent, or a value that the files do not show. It shortens long
// values, and gives only the size of a value that may be a Kubernetes Secret.
base::Text otherStatesText(const KeyDoubt& doubt);

}  // namespace raftarium::inspect

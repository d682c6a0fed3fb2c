// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions describe the other states that a doubtful key may have had, and where they get lost.
#pragma once

#include "cluster/common/base/text.h"
#include "cluster/inspect/offline_values.h"

namespace raftarium::inspect {

// Returns a list such as: "good" (WAL entry 83), absent, or a value that the files do not show. It shortens long
// values, and gives only the size of a Kubernetes object or a secret.
base::Text otherStatesText(const KeyDoubt& doubt);
// Returns true for the caveat that names a store's doubtful keys, which is right only for its latest revision.
bool listsLatestDoubts(const base::Text& caveat);
// Returns the caveats that cast doubt on a store as a whole, and not only on the keys that it lists as doubtful.
std::vector<base::Text> storeDoubts(const OfflineInfo& info);
// Returns the warning for a snapshot that is written from a store with doubtful keys.
base::Text snapshotLosesDoubtsText();

}  // namespace raftarium::inspect

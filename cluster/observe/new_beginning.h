// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// When the data of all members is deleted or replaced, a new cluster begins under the old names and ids. What was known
// of the old one says nothing about it.
#pragma once

#include "cluster/observe/event.h"

namespace raftarium::observe {

// By the actions' names in recordings (control/action/action_words.h), which stay as they are.
inline bool isNewBeginning(const Event& event) {
    const auto* const taken = std::get_if<ActionTaken>(&event.kind);
    if (taken == nullptr || taken->outcome != ActionOutcome::done) return false;
    return taken->json == R"({"action":"wipeNode","node":"*"})" ||
           taken->json.starts_with(R"({"action":"switchRule")") ||
           taken->json.starts_with(R"({"action":"restoreCluster")");
}

}  // namespace raftarium::observe

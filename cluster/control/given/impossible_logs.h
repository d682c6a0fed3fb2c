// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#pragma once

#include "cluster/common/base/text.h"
#include "cluster/control/given/given_logs.h"

#include <optional>

namespace raftarium::control {

struct GivenCell {
    std::size_t row = 0;
    std::uint64_t index = 0;  // it may lie beyond the end of that log
    friend bool operator==(const GivenCell&, const GivenCell&) = default;
};

// An Impossibility proves that Raft cannot reach a state while its membership stays the same.
struct Impossibility {
    base::Text reason;  // it names the rule
    std::vector<GivenCell> cells{};

    base::Text text() const;  // the verdict, followed by the reason
};

// Returns the first broken rule. A state that breaks none may still have no history.
std::optional<Impossibility> findImpossibility(const GivenLogs& logs);

}  // namespace raftarium::control

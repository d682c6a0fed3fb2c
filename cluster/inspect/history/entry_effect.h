// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// EntryEffect lists the keys that one log entry created, changed or deleted, with their values before and after.
#pragma once

#include "cluster/inspect/history/read_history.h"

namespace raftarium::inspect {

struct KeyEffect {
    enum class Kind : std::uint8_t { created, changed, deleted, written };  // a written key may be new

    std::string key;
    Kind kind = Kind::written;
    std::optional<std::string> before{}, after{};  // nothing if there was no value, or if it is unknown
    std::int64_t revision = 0;                     // 0 if it is unknown
    bool isCertain = true;                         // otherwise the write may not have happened
};

class EntryEffect {
public:
    EntryEffect() = default;
    // The history must come from the same log as the outcome. This takes time in proportion to the history.
    EntryEffect(SharedHistory history, const EntryOutcome& outcome);

    std::size_t size() const { return m_versions.size(); }
    base::Result<KeyEffect> at(std::size_t position) const;  // in key order
    bool isComplete() const { return m_isComplete; }         // otherwise the entry may have changed more keys

private:
    SharedHistory m_history;
    std::vector<std::size_t> m_versions;  // positions among all versions
    bool m_isComplete = false;
};

}  // namespace raftarium::inspect

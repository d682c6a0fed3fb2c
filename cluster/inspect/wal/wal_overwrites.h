// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Which entries of a log were written again later: a new leader replaces what the old one could not commit. Kept while
// the log is read once, in as much memory as there are such places that still count.
#pragma once

#include <algorithm>
#include <cstdint>
#include <utility>
#include <vector>

namespace raftarium::inspect {

class WalOverwrites {
public:
    using Place = std::pair<std::uint64_t, std::uint64_t>;  // segment, offset

    // Each entry, in the order of the log.
    void add(const Place& place, std::uint64_t index) {
        if (index <= m_lastIndex) {
            // What an earlier place ended from a higher index on, this one ends, too.
            while (!m_ends.empty() && m_ends.back().second >= index) m_ends.pop_back();
            m_ends.emplace_back(place, index);
        }
        m_lastIndex = index;
    }
    std::uint64_t lastIndex() const { return m_lastIndex; }  // of the log as it ended

    // The lowest index that is written again behind the place comes first there.
    bool isOverwritten(const Place& place, std::uint64_t index) const {
        const auto next = std::upper_bound(m_ends.begin(), m_ends.end(), place,
                                           [](const Place& at, const auto& end) { return at < end.first; });
        return next != m_ends.end() && next->second <= index;
    }

private:
    std::uint64_t m_lastIndex = 0;
    std::vector<std::pair<Place, std::uint64_t>> m_ends;  // both rise
};

}  // namespace raftarium::inspect

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/flight_stretch.h"

#include <algorithm>

namespace raftarium::observe {

namespace {
constexpr TimeNs kAround = 6'000'000'000;  // longer than a message is waited for
// Under full load a second has more events than can be gone over in a frame. Messages take milliseconds then.
constexpr std::uint64_t kSideMax = 8 * Journal::kBlock;
constexpr std::uint64_t kKept = 256 * Journal::kBlock;  // before it begins anew
}  // namespace

void FlightStretch::note(const Event& event) {
    if (const auto* process = std::get_if<ProcessChanged>(&event.kind)) {
        m_processes.push_back({event.atNs, event.node, 0, ProcessChanged{process->state, {}, 0, 0, {}}});
    } else if (const auto* full = std::get_if<Shared<FullState>>(&event.kind)) {
        FullState slim;  // the index needs only to know whether the node's messages are observed
        slim.evidence = (*full)->evidence;
        m_processes.push_back({event.atNs, event.node, 0, Shared<FullState>(std::move(slim))});
    }
}

const FlightIndex& FlightStretch::around(const Journal& journal, TimeNs from, TimeNs to) {
    const std::uint64_t first = journal.after(from, true), last = journal.after(to);
    const std::uint64_t begin = std::max(journal.after(from - kAround, true), first - std::min(first, kSideMax));
    const std::uint64_t end = std::min(journal.after(to + kAround), last + kSideMax);
    if (begin < m_begin || begin > m_end || end > m_begin + kKept) {
        m_index = {};
        m_begin = m_end = begin;
        const TimeNs beginNs = begin < journal.end() ? journal.at(begin).atNs : to;
        for (const Event& event : m_processes)
            if (event.atNs < beginNs) m_index.add(event);
    }
    for (; m_end < end; ++m_end) m_index.add(journal.at(m_end));
    return m_index;
}

}  // namespace raftarium::observe

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "tests/e2e/declared_gaps.h"

#include "cluster/common/base/clock.h"

namespace raftarium::e2e {

void DeclaredGaps::add(const observe::Event& event) {
    if (const auto* appended = std::get_if<observe::LogAppended>(&event.kind)) {
        // An append lists only its newest entries.
        const std::uint64_t count = appended->lastIndex + 1 - appended->firstIndex - appended->entries.size();
        if (count > 0) m_entries.push_back({appended->firstIndex, appended->firstIndex + count - 1, count});
    } else if (const auto* applied = std::get_if<observe::Applied>(&event.kind)) {
        addRevision(event.atNs, applied->revision);
    } else if (const auto* full = std::get_if<observe::Shared<observe::FullState>>(&event.kind)) {
        addRevision(event.atNs, (*full)->revision);
    } else if (const auto* lost = std::get_if<observe::Lost>(&event.kind)) {
        addLost(event.atNs, lost->count);
    }
}

void DeclaredGaps::addRevision(observe::TimeNs atNs, std::int64_t revision) {
    if (revision == 0) return;  // a proxy does not always know it
    m_revisions.push_back({atNs, static_cast<std::uint64_t>(revision)});
    while (m_closedChanges < m_changes.size()) m_changes[m_closedChanges++].last = m_revisions.back().revision;
}

// A Lost event ends the batch from which events were left out, and the stream does not mark where a batch begins. A
// batch lasts 20 ms. If the node stalled before publishing it, it can also hold one older Applied event.
void DeclaredGaps::addLost(observe::TimeNs atNs, std::uint64_t count) {
    constexpr observe::TimeNs kMaxBatchNs = 100 * base::kMillisecond;
    std::size_t before = m_revisions.size() - 1;
    while (before > 0 && m_revisions[before].atNs > atNs - kMaxBatchNs) --before;
    if (before > 0) --before;
    m_changes.push_back({m_revisions[before].revision + 1, m_revisions.back().revision, count});
}

bool DeclaredGaps::excuse(std::vector<Gap>& gaps, std::uint64_t position) {
    for (Gap& gap : gaps) {
        if (position < gap.first || position > gap.last || gap.count == 0) continue;
        --gap.count;
        return true;
    }
    return false;
}

std::string DeclaredGaps::describe() const {
    std::string text;
    const auto list = [&text](const std::vector<Gap>& gaps, const char* unit) {
        for (const Gap& gap : gaps)
            text += " [" + std::to_string(gap.count) + unit + std::to_string(gap.first) + " to " +
                    std::to_string(gap.last) + "]";
    };
    list(m_entries, " at indexes ");
    list(m_changes, " at revisions ");
    return text.empty() ? "no declared gaps" : "declared gaps:" + text;
}

}  // namespace raftarium::e2e

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/wal/log_chain.h"

#include <algorithm>
#include <set>

namespace raftarium::inspect {
namespace {

bool canContinue(const LogChain& chain, raft::Term term, const MemberLog& log) {
    const raft::Index index = chain.lastIndex;
    if (index + 1 < log.firstIndex || index >= log.lastIndex) return false;
    const MemberLog* previous = chain.spans.empty() ? nullptr : chain.spans.back().log;
    if (const raft::Index conflict = previous ? firstConflict(*previous, log) : 0; conflict != 0 && conflict <= index)
        return false;
    if (log.termAt(index) != 0) return term == 0 || log.termAt(index) == term;
    // Without an overlap, a later leader's entry is certain to follow only an entry that was committed.
    return log.termAt(index + 1) == term ||
           (log.termAt(index + 1) > term && (!previous || index <= previous->state.commit));
}

}  // namespace

raft::Index firstConflict(const MemberLog& a, const MemberLog& b) {
    const raft::Index first = std::max(a.firstIndex, b.firstIndex);
    for (raft::Index index = first - 1; index <= std::min(a.lastIndex, b.lastIndex); ++index) {
        const raft::Term term = a.termAt(index), other = b.termAt(index);
        if (term == 0 || other == 0) continue;
        // Each member writes the entries of term 1 by itself, so their bytes can differ.
        if (term != other ||
            (term > 1 && index >= first && a.checksums[index - a.firstIndex] != b.checksums[index - b.firstIndex]))
            return index;
    }
    return 0;
}

LogChain LogChain::after(raft::Index index, raft::Term term, const std::vector<const MemberLog*>& logs) {
    LogChain chain{{}, index};
    // The log of a restored cluster starts at index 1, but not with an empty store.
    if (index == 0 && std::ranges::any_of(logs, &MemberLog::restored)) return chain;
    while (true) {
        const MemberLog* best = nullptr;
        for (const MemberLog* log : logs)
            if ((!best || log->logEnd() > best->logEnd()) && canContinue(chain, term, *log)) best = log;
        if (!best) return chain;
        raft::Index last = best->lastIndex;
        for (const MemberLog* newer : logs) {
            const raft::Index conflict = newer->lastTerm() > best->lastTerm() ? firstConflict(*best, *newer) : 0;
            if (conflict > best->state.commit) last = std::min(last, conflict - 1);
        }
        if (last <= chain.lastIndex) return chain;
        chain.spans.push_back({best, chain.lastIndex + 1, last});
        chain.lastIndex = last;
        term = best->termAt(last);
    }
}

LogChain LogChain::through(raft::Index index, const std::vector<const MemberLog*>& logs) {
    std::set<raft::Index> starts;
    for (const MemberLog* log : logs)
        starts.insert(std::max<raft::Index>(log->firstIndex - 1, 1));  // entry 1 adds a member
    for (const raft::Index start : starts)
        if (LogChain chain = after(start, 0, logs); start < index && chain.lastIndex >= index) return chain;
    return {};
}

raft::Index LogChain::firstLeadingTo(raft::Index index) const {
    raft::Index first = spans.empty() ? index + 1 : spans.front().first;
    for (const auto& [from, to] : discarded())
        if (from <= index) first = std::max(first, to + 1);
    return first;
}

std::map<raft::Index, raft::Index> LogChain::discarded() const {
    std::map<raft::Index, raft::Index> all;
    for (const LogSpan& span : spans)
        all.insert(span.log->discarded.lower_bound(span.first), span.log->discarded.upper_bound(span.last));
    return all;
}

base::Status LogChain::visitEntries(raft::Index first, raft::Index last,
                                    const std::function<bool(const raft::Entry&)>& visit) const {
    bool more = true;
    for (const LogSpan& span : spans) {
        auto visited = span.log->visitEntries(std::max(first, span.first), std::min(last, span.last),
                                              [&](const raft::Entry& entry) { return more = visit(entry); });
        if (!visited || !more) return visited;
    }
    return {};
}

}  // namespace raftarium::inspect

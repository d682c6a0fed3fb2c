// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/checks/log_checks.h"

#include "cluster/common/telemetry/operation_text.h"
#include "cluster/observe/entry_content.h"

#include <algorithm>
#include <functional>

namespace raftarium::observe {

namespace {

// Of the entries before the first that is told, the term is known if both their neighbours have the same.
void extend(TermRuns& log, std::uint64_t first, std::uint64_t last, std::uint64_t lastTerm,
            const std::vector<LogEntry>& entries) {
    const std::uint64_t told = entries.empty() ? last : entries.front().index;
    const std::uint64_t toldTerm = entries.empty() ? lastTerm : entries.front().term;
    if (told > first) {
        const bool same = log.last() + 1 == first && log.lastTerm() == toldTerm;
        log.extend(first, told - 1, same ? toldTerm : 0);
    }
    if (entries.empty()) log.extend(last, last, lastTerm);
    for (const LogEntry& entry : entries)
        if (entry.index == log.last() + 1 || log.empty()) log.extend(entry.index, entry.index, entry.term);
}

std::uint64_t contentOf(const LogEntry& entry) {
    // The summary is hashed because it is the same whether an older or a newer node reported the entry.
    const Operation& operation = *entry.operation;
    const bool hasUrls = containsUrls(operation);
    std::uint64_t mixed = std::hash<std::string>()(hasUrls ? summaryOf(withoutUrls(operation)) : summaryOf(operation));
    for (const std::uint64_t value :
         {std::uint64_t{entry.type}, std::uint64_t{hasUrls ? 0 : entry.bytes}, entry.requestId})
        mixed = (mixed ^ value) * 0x9E3779B97F4A7C15ULL;
    return mixed | 1;
}

base::Text matchingRule() {
    return {RAFTARIUM_TEXT(
                "Checks",
                "If two logs have an entry with the same index and term, the logs are identical up to that entry."),
            {}};
}

Fact beginFact(const EventRef& by, const std::string& name, const TermRun& run, std::uint64_t termBefore) {
    if (!run.begins)
        return {by, {RAFTARIUM_TEXT("Checks", "{0} has entry {1} of term {2}."), {name, run.first, run.term}}};
    if (run.first == 1)
        return {by, {RAFTARIUM_TEXT("Checks", "{0}’s log begins with an entry of term {1}."), {name, run.term}}};
    return {by,
            {RAFTARIUM_TEXT("Checks", "On {0}, entry {1} of term {2} follows an entry of term {3}."),
             {name, run.first, run.term, termBefore}}};
}

MaybeViolation leaderRemoved(const CheckedMember& member, const CheckedMember::Cut& cut, const NameOf& nameOf) {
    const std::string name = nameOf(member.id);
    return violationOf(
        Property::leaderAppendOnly,
        {RAFTARIUM_TEXT("Checks", "A leader only appends to its log. It never removes or replaces an entry."), {}},
        {member.leadsBy, {RAFTARIUM_TEXT("Checks", "{0} is the leader in term {1}."), {name, member.term}}},
        {cut.by, {RAFTARIUM_TEXT("Checks", "{0} removes entries {1} to {2} from its log."), {name, cut.from, cut.to}}});
}

}  // namespace

MaybeViolation LogChecks::compareRun(const CheckedMember& member, std::size_t place, const EventRef& by,
                                     const NameOf& nameOf) {
    const TermRun& run = member.log.runs()[place];
    if (run.term == 0) return std::nullopt;
    const std::uint64_t before = place == 0 ? 0 : member.log.runs()[place - 1].term;
    const auto [found, first] = m_begins.try_emplace(run.term, Begin{run, before, by, member.id});
    if (first) {
        if (m_begins.size() > kTermsMax) m_begins.erase(m_begins.begin());
        return std::nullopt;
    }
    Begin& known = found->second;
    const bool fits = run.begins && known.run.begins ? run.first == known.run.first && before == known.termBefore
                      : run.begins                   ? run.first <= known.run.first
                      : known.run.begins             ? run.first >= known.run.first
                                                     : true;
    if (!fits) {
        return violationOf(Property::logMatching, matchingRule(),
                           beginFact(known.by, nameOf(known.node), known.run, known.termBefore),
                           beginFact(by, nameOf(member.id), run, before));
    }
    const bool tellsMore = !known.run.begins && (run.begins || run.first < known.run.first);
    if (tellsMore) known = {run, before, by, member.id};
    return std::nullopt;
}

MaybeViolation LogChecks::compareFrom(const CheckedMember& member, std::uint64_t first, const EventRef& by,
                                      const NameOf& nameOf) {
    const auto& runs = member.log.runs();
    std::size_t place = runs.size();
    while (place > 0 && runs[place - 1].first >= first) --place;
    for (; place < runs.size(); ++place)
        if (auto violation = compareRun(member, place, by, nameOf)) return violation;
    return std::nullopt;
}

MaybeViolation LogChecks::compareContent(const std::vector<LogEntry>& entries, const EventRef& by,
                                         const NameOf& nameOf) {
    if (m_prints.empty()) m_prints.resize(kPrints);
    for (const LogEntry& entry : entries) {
        Print& print = m_prints[(entry.index + entry.term * 0x9E3779B1) & (kPrints - 1)];
        const std::uint64_t content = contentOf(entry);
        if (print.index != entry.index || print.term != entry.term) {
            print = {entry.index, entry.term, content, by};
            continue;
        }
        if (print.content == content) {
            m_compared += print.by.node != by.node;
            continue;
        }
        return violationOf(Property::logMatching, matchingRule(),
                           {print.by,
                            {RAFTARIUM_TEXT("Checks", "{0} stored entry {1} of term {2} with different content."),
                             {nameOf(print.by.node), entry.index, entry.term}}},
                           {by,
                            {RAFTARIUM_TEXT("Checks", "{0} stored entry {1} of term {2}: {3}"),
                             {nameOf(by.node), entry.index, entry.term, summaryOf(*entry.operation)}}});
    }
    return std::nullopt;
}

// What was cut off made room for entries of another term.
MaybeViolation LogChecks::replaced(CheckedMember& member, const EventRef& by, const NameOf& nameOf) {
    if (!member.cut) return std::nullopt;
    const CheckedMember::Cut cut = *member.cut;
    member.cut.reset();
    if (member.isInferred()) {
        const bool stillLeads = member.leads && member.term == cut.leaderTerm;
        if (!stillLeads || member.log.termAt(cut.from) != member.term) return std::nullopt;
        return leaderRemoved(member, cut, nameOf);
    }
    if (cut.term == 0 || member.log.termAt(cut.from) != cut.term) return std::nullopt;
    const std::string name = nameOf(member.id);
    return violationOf(
        Property::leaderCompleteness,
        {RAFTARIUM_TEXT("Checks", "A node removes entries only if they conflict with the leader’s log."), {}},
        {cut.by,
         {RAFTARIUM_TEXT("Checks",
                         "{0} removes its entries from index {1} onward. The first removed entry is from term {2}."),
          {name, cut.from, cut.term}}},
        {by,
         {RAFTARIUM_TEXT("Checks", "The new entry that {0} stores at index {1} is also from term {2}."),
          {name, cut.from, cut.term}}});
}

MaybeViolation LogChecks::appended(CheckedMember& member, const Event& event, const LogAppended& appended,
                                   const NameOf& nameOf) {
    const EventRef by = refOf(event);
    member.log.cutFrom(appended.firstIndex);
    member.durable = std::min(member.durable, member.log.last());
    if (member.log.empty()) member.log.clear(appended.firstIndex - 1);
    extend(member.log, appended.firstIndex, appended.lastIndex, appended.lastTerm, appended.entries);
    const std::uint64_t count = appended.lastIndex + 1 - appended.firstIndex;
    m_entries += count;
    if (member.leads) m_byLeaders += count;
    if (auto violation = replaced(member, by, nameOf)) return violation;
    if (auto violation = compareFrom(member, appended.firstIndex, by, nameOf)) return violation;
    return compareContent(appended.entries, by, nameOf);
}

MaybeViolation LogChecks::truncated(CheckedMember& member, const Event& event, const LogTruncated& cut,
                                    const NameOf& nameOf) {
    const EventRef by = refOf(event);
    // An inferred node may have stepped down unseen. The entries that it appends next decide that.
    if (member.leads && !member.isInferred()) return leaderRemoved(member, {cut.fromIndex, 0, by, cut.toIndex}, nameOf);
    const bool seemsToLead = member.leads && member.log.lastTerm() == member.term;
    // Two cuts before the next entries come: what stood there in between is not told.
    const bool again = member.cut.has_value();
    member.cut =
        CheckedMember::Cut{cut.fromIndex, again ? 0 : cut.fromTerm, by, cut.toIndex, seemsToLead ? member.term : 0};
    member.log.cutFrom(cut.fromIndex);
    member.durable = std::min(member.durable, member.log.last());
    return std::nullopt;
}

MaybeViolation LogChecks::restored(CheckedMember& member, const Event& event, const FullState& full,
                                   const NameOf& nameOf) {
    const EventRef by = refOf(event);
    member.cut.reset();
    const std::uint64_t first = full.tail.empty() ? full.lastIndex + 1 : full.tail.front().index;
    // What was known of the entries before stays if the log goes on as it did.
    const bool goesOn = !full.tail.empty() && member.log.termAt(first) == full.tail.front().term;
    if (goesOn)
        member.log.cutFrom(first);
    else
        member.log.clear(first - 1);
    if (!full.tail.empty()) extend(member.log, first, full.lastIndex, full.tail.back().term, full.tail);
    if (auto violation = compareFrom(member, first, by, nameOf)) return violation;
    return compareContent(full.tail, by, nameOf);
}

}  // namespace raftarium::observe

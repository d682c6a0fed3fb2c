// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/checks/store_checks.h"

#include <functional>
#include <iterator>
#include <string_view>

namespace raftarium::observe {

namespace {

base::Text sameStoreRule() {
    return {RAFTARIUM_TEXT("Checks", "Nodes that have applied the same entries have identical stores."), {}};
}

// Hashes the first `bytes` of the value, and everything else but the key.
std::uint64_t changeContent(const KeyChanged& change, std::size_t bytes, std::uint64_t index) {
    std::uint64_t mixed = std::hash<std::string_view>()(change.value.view().substr(0, bytes));
    for (const std::uint64_t value : {std::uint64_t{change.valueSize}, std::uint64_t{change.deleted}, index,
                                      static_cast<std::uint64_t>(change.version)})
        mixed = (mixed ^ value) * 0x9E3779B97F4A7C15ULL;
    return mixed | 1;
}

}  // namespace

void StoreChecks::storeBegins(CheckedMember& member, std::int64_t revision) {
    member.revisionAtStart = revision;
    member.revisionCounts = false;
}

MaybeViolation StoreChecks::revisionFits(std::uint64_t index, const Revision& mine, const NameOf& nameOf) {
    const auto fact = [&](std::uint64_t at, const Revision& one) {
        return Fact{one.by,
                    {RAFTARIUM_TEXT("Checks", "After applying entry {1}, {0}’s store is at revision {2}."),
                     {nameOf(one.by.node), at, one.revision}}};
    };
    const auto next = m_revisions.lower_bound(index);
    if (next != m_revisions.end()) {
        const bool fits =
            next->first == index ? next->second.revision == mine.revision : next->second.revision >= mine.revision;
        if (!fits)
            return violationOf(Property::stateMachineSafety, sameStoreRule(), fact(next->first, next->second),
                               fact(index, mine));
        if (next->first == index) return std::nullopt;
    }
    if (next != m_revisions.begin()) {
        const auto before = std::prev(next);
        if (before->second.revision > mine.revision)
            return violationOf(Property::stateMachineSafety, sameStoreRule(), fact(before->first, before->second),
                               fact(index, mine));
    }
    m_revisions.emplace_hint(next, index, mine);
    if (m_revisions.size() > kRevisionsMax) m_revisions.erase(m_revisions.begin());
    return std::nullopt;
}

MaybeViolation StoreChecks::applied(CheckedMember& member, const Event& event, const Applied& applied,
                                    const NameOf& nameOf) {
    // Status reads the applied index and the revision at different moments. Only the log can pair them.
    if (!member.evidence.has(Facet::log)) return std::nullopt;
    const EventRef by = refOf(event);
    if (member.told && !member.isInferred() && member.commit != 0 && applied.lastIndex > member.commit) {
        const std::string name = nameOf(member.id);
        return violationOf(
            Property::stateMachineSafety, {RAFTARIUM_TEXT("Checks", "A node applies only committed entries."), {}},
            {member.commitBy, {RAFTARIUM_TEXT("Checks", "{0}’s commit index is {1}."), {name, member.commit}}},
            {by, {RAFTARIUM_TEXT("Checks", "{0} applies entry {1}."), {name, applied.lastIndex}}});
    }
    m_entries += applied.lastIndex + 1 - applied.firstIndex;
    if (applied.revision == 0) return std::nullopt;
    if (!member.revisionCounts) {
        if (member.revisionAtStart < 0) member.revisionAtStart = applied.revision;
        if (applied.revision <= member.revisionAtStart) return std::nullopt;
        member.revisionCounts = true;
    }
    return revisionFits(applied.lastIndex, {applied.revision, by}, nameOf);
}

bool StoreChecks::agree(const Change& a, const Change& b) {
    // A watch on a prefix does not see all changes of a transaction, so it numbers them differently than a node does.
    if (a.key != b.key) return (a.exactContent == 0) != (b.exactContent == 0);
    return a.exactContent == 0 || b.exactContent == 0 ? a.content == b.content : a.exactContent == b.exactContent;
}

MaybeViolation StoreChecks::changed(const Event& event, const KeyChanged& change, const NameOf& nameOf) {
    if (change.main == 0) return std::nullopt;
    if (m_changes.empty()) m_changes.resize(kChanges);
    Change& known = m_changes[static_cast<std::size_t>(change.main + change.sub * 8191) & (kChanges - 1)];
    constexpr std::size_t kBytesInEveryPreview = 16;
    const Change mine{
        change.main,
        change.sub,
        std::hash<std::string_view>()(change.key.view()),
        changeContent(change, kBytesInEveryPreview, 0),
        event.source == Source::reported ? changeContent(change, std::string_view::npos, change.index) : 0,
        refOf(event)};
    if (known.main != mine.main || known.sub != mine.sub || agree(known, mine)) {
        known = mine;
        return std::nullopt;
    }
    const auto fact = [&](const Change& one) {
        return Fact{
            one.by,
            {RAFTARIUM_TEXT("Checks", "{0} applies the change at revision {1}."), {nameOf(one.by.node), one.main}}};
    };
    return violationOf(Property::stateMachineSafety, sameStoreRule(), fact(known), fact(mine));
}

}  // namespace raftarium::observe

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

std::uint64_t changeContent(const KeyChanged& change) {
    const std::hash<std::string_view> hash;
    std::uint64_t mixed = hash(change.key.view());
    for (const std::uint64_t value :
         {std::uint64_t{hash(change.value.view())}, std::uint64_t{change.valueSize}, std::uint64_t{change.deleted},
          change.index, static_cast<std::uint64_t>(change.version)})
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
    const EventRef by = refOf(event);
    if (member.told && member.commit != 0 && applied.lastIndex > member.commit) {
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

MaybeViolation StoreChecks::changed(const Event& event, const KeyChanged& change, const NameOf& nameOf) {
    if (change.main == 0) return std::nullopt;
    if (m_changes.empty()) m_changes.resize(kChanges);
    Change& known = m_changes[static_cast<std::size_t>(change.main + change.sub * 8191) & (kChanges - 1)];
    const Change mine{change.main, change.sub, changeContent(change), refOf(event)};
    if (known.main != mine.main || known.sub != mine.sub || known.content == mine.content) {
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

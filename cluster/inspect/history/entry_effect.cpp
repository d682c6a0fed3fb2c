// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/history/entry_effect.h"

#include <algorithm>

namespace raftarium::inspect {

namespace entry_effect {
namespace {

bool hasExactRevision(const EntryOutcome& outcome) {
    return outcome.changedKeys && !outcome.mayChangeKeys && !outcome.mayBeRejected && outcome.knowsRevision();
}

bool listsAllWrites(const HistoryInfo& info, const EntryOutcome& outcome) {
    if (info.partial || !info.gaps.empty() || !hasExactRevision(outcome)) return false;
    return outcome.revision > info.compactRevision ||
           (outcome.revision > info.completeFrom &&
            std::ranges::count(info.untracedDeletions, outcome.index, &UntracedDeletion::index) == 0);
}

}  // namespace
}  // namespace entry_effect

EntryEffect::EntryEffect(SharedHistory history, const EntryOutcome& outcome) : m_history(std::move(history)) {
    // A stored row names its entry only if the history could prove it, and a replay may know more.
    const std::int64_t revision = entry_effect::hasExactRevision(outcome) ? outcome.revision : 0;
    std::size_t position = 0;
    for (const HistoryVersion& version : m_history->versions(m_history->find({}, true))) {
        if (version.entryId != 0 ? m_history->entryIndex(version) == outcome.index
                                 : version.exact() && version.revision == revision)
            m_versions.push_back(position);
        ++position;
    }
    m_isComplete = !m_versions.empty() && entry_effect::listsAllWrites(m_history->info(), outcome);
}

base::Result<KeyEffect> EntryEffect::at(std::size_t position) const {
    const StoreHistory::Versions all = m_history->versions(m_history->find({}, true));
    const HistoryVersion& version = all[m_versions[position]];
    const HistoryVersion* const earlierWrite = position > 0 ? &all[m_versions[position - 1]] : nullptr;
    StoreHistory::KeyState before{nullptr, false};
    if (earlierWrite != nullptr && earlierWrite->keyId == version.keyId)  // of the same transaction
        before = {earlierWrite->deleted ? nullptr : earlierWrite, !earlierWrite->uncertain && !version.uncertain};
    else if (version.exact())
        before = m_history->stateAt(version.keyId, version.revision - 1);
    // A key that keeps only its newest versions may have lost the one before.
    if (before.put != nullptr && before.put->version > 0 && version.version > 0 &&
        before.put->version + 1 != version.version)
        before = {nullptr, false};

    KeyEffect effect{.key = std::string(m_history->key(version.keyId)),
                     .revision = version.exact() ? version.revision : 0,
                     .isCertain = !version.uncertain};
    if (version.deleted)
        effect.kind = KeyEffect::Kind::deleted;
    else if (version.existed || (before.certain && before.put != nullptr))
        effect.kind = KeyEffect::Kind::changed;
    else if (version.version == 1 || before.certain)
        effect.kind = KeyEffect::Kind::created;
    for (const auto& [source, value] :
         {std::pair(before.certain ? before.put : nullptr, &effect.before), std::pair(&version, &effect.after)}) {
        if (source == nullptr || !source->hasValue()) continue;
        auto bytes = m_history->value(*source);
        if (!bytes) return bytes.error();
        *value = std::move(*bytes);
    }
    return effect;
}

}  // namespace raftarium::inspect

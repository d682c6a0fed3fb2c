// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file holds the rules of Inference that replay the log on partly known keys.
#include "cluster/inspect/outcomes/inference.h"

#include <algorithm>

namespace raftarium::inspect {

void Inference::forward() {
    m_keys = PossibleKeys(m_table.keyCount());
    m_previousOldRevocation = 0;
    for (std::uint32_t position = 1; position < m_entries.size() && !m_contradiction; ++position) {
        WriteEntry& entry = m_entries[position];
        const WriteEntry& before = m_entries[position - 1];
        countRevisions(position);
        if (before.minRevision >= m_compactRevision || m_entries[0].maxRevision == 1) entry.untraced = 0;
        for (std::uint32_t op = before.endOp; op < entry.endOp; ++op) refreshKey(m_ops[op].keyId, position);
        if ((entry.outcomes & kFailure) != 0 || entry.hasOneCompare) decideBranch(position);
        decideEffects(position);
        countRevisions(position);
        for (std::uint32_t op = before.endOp; op < entry.endOp && !m_contradiction;) {
            const std::uint32_t first = op;
            PossibleKey after{.mayBeAbsent = false, .mayExist = false};
            BranchEffect unused;
            for (const std::uint8_t outcome : {kSuccess, kFailure, kRejected})
                if ((entry.outcomes & outcome) != 0) after.include(applyToKey(op = first, outcome, unused));
            after.entry = position;
            m_keys[m_ops[first].keyId] = after;
            if (m_isLastUse[op - 1]) m_keys.release(m_ops[first].keyId);
        }
        if (entry.revokesOldLease && entry.untraced != 0 && entry.changed != Known::no)
            m_previousOldRevocation = position;
    }
    m_lastOldRevocation = m_previousOldRevocation;
    m_keys = PossibleKeys();
}

// Brings a key's state up to the start of an entry. The database knows it exactly, if the entry is recent enough.
void Inference::refreshKey(std::uint32_t keyId, std::uint32_t entry) {
    PossibleKey& key = m_keys[keyId];
    if (key.entry == entry) return;
    if (key.entry == 0) key.maxModRevision = m_entries[0].maxRevision;
    if (key.maxModRevision < 2) key.mayExist = false;
    if (key.mayHaveOldLease && m_previousOldRevocation > key.entry) key.mayBeAbsent = true;
    const WriteEntry& before = m_entries[entry - 1];
    const auto all = m_rows[keyId], later = rowsAfter(keyId, before.minRevision);
    const HistoryVersion* next = later.empty() ? nullptr : &m_versions[later.front()];
    if (!next || next->revision > before.maxRevision) {
        if (later.size() < all.size()) {
            key = PossibleKey::of(m_versions[all[all.size() - later.size() - 1]]);
        } else if (before.minRevision >= m_compactRevision) {
            key = PossibleKey::absent();
        } else if (next && !next->deleted && next->createRevision <= before.minRevision) {
            key.mayBeAbsent = false;
            key.createRevision = next->createRevision;
        }
    }
    key.entry = entry;
}

// After an earlier write required the same revision, the key cannot have it, whether that write succeeded or not.
bool Inference::guardWasUsed(const KeyOp& compare) const {
    if (compare.target != mvcc::CompareTarget::mod || compare.result != mvcc::CompareResult::equal ||
        compare.number <= 0)
        return false;
    const auto earlier = writesBefore(compare.keyId, compare.entry);
    for (std::size_t back = 1; back <= std::min(earlier.size(), kMaxLookback); ++back) {
        const std::uint32_t op = earlier[earlier.size() - back];
        if (canCreate(op, compare.number, nullptr)) return false;
        const WriteEntry& entry = m_entries[m_ops[op].entry];
        if (guardOf(op) == compare.number && !m_ops[op].nested && entry.hasOneCompare &&
            (entry.outcomes & kRejected) == 0)
            return true;
    }
    return false;
}

void Inference::decideBranch(std::uint32_t entry) {
    bool allHold = !m_entries[entry].hasRangeCompare;
    for (std::uint32_t i = m_entries[entry - 1].endOp; i < m_entries[entry].endOp; ++i) {
        const KeyOp& op = m_ops[i];
        if (op.kind != KeyOp::Kind::compare) continue;
        const Known holds = m_keys[op.keyId].satisfies(op, leaseOf(m_keys[op.keyId]));
        if (holds == Known::no || (holds == Known::maybe && guardWasUsed(op)))
            return keepOutcomes(entry, kFailure | kRejected);
        allHold = allHold && holds == Known::yes;
    }
    if (allHold) keepOutcomes(entry, kSuccess | kRejected);
}

void Inference::decideEffects(std::uint32_t position) {
    const WriteEntry& entry = m_entries[position];
    const std::uint32_t first = m_entries[position - 1].endOp;
    bool mayChange = false, mustChange = true;
    for (const std::uint8_t outcome : {kSuccess, kFailure, kRejected}) {
        if ((entry.outcomes & outcome) == 0) continue;
        BranchEffect effect{.mayChange = (entry.untraced & outcome) != 0};
        for (std::uint32_t op = first; op < entry.endOp;) applyToKey(op, outcome, effect);
        if (!effect.possible || (entry.changed == Known::yes && !effect.mayChange) ||
            (entry.changed == Known::no && effect.mustChange)) {
            keepOutcomes(position, ~unsigned{outcome});
            continue;
        }
        mayChange = mayChange || effect.mayChange;
        mustChange = mustChange && effect.mustChange;
    }
    if (mustChange || !mayChange) setChanged(position, mayChange ? Known::yes : Known::no);
    std::uint32_t writers = 0, writer = 0;
    for (std::uint32_t i = first; i < entry.endOp; ++i) {
        KeyOp& op = m_ops[i];
        if (op.mayWrite() && (entry.changed == Known::no || (entry.outcomes & op.branch()) == 0))
            setChanged(op, Known::no);
        if (!op.mayWrite()) continue;
        const PossibleKey& key = m_keys[op.keyId];
        op.found.mustBeDeletedInLog = !key.mayBeAbsent && (!key.mayHaveOldLease || m_lastOldRevocation < position);
        ++writers;
        writer = i;
    }
    if (writers == 1 && entry.changed == Known::yes && (entry.untraced & entry.outcomes) == 0)
        setChanged(m_ops[writer], Known::yes);
}

// Returns a key's state if its entry has this outcome, and advances `op` past the entry's operations on that key.
PossibleKey Inference::applyToKey(std::uint32_t& op, std::uint8_t outcome, BranchEffect& effect) {
    const std::uint32_t keyId = m_ops[op].keyId;
    const WriteEntry& entry = m_entries[m_ops[op].entry];
    PossibleKey key = m_keys[keyId];
    for (; op < entry.endOp && m_ops[op].keyId == keyId; ++op) {
        KeyOp& each = m_ops[op];
        if (each.kind != KeyOp::Kind::compare) {
            if (each.branch() == outcome) applyWrite(each, key, effect);
        } else if (outcome == kSuccess || (outcome == kFailure && entry.hasOneCompare)) {
            key.assume(each, outcome == kSuccess, leaseOf(key));
            effect.possible = effect.possible && (key.mayExist || key.mayBeAbsent);
        }
    }
    return key;
}

void Inference::applyWrite(KeyOp& op, PossibleKey& key, BranchEffect& effect) {
    const bool isPut = op.kind == KeyOp::Kind::put, revokes = op.cause == DeletionCause::lease;
    const bool needsKey = !isPut || op.value == nullptr || op.keepsLease;
    const bool hasOtherLease = revokes && key.leaseId != op.leaseId && key.leaseId != PossibleKey::kUnknown;
    const bool applies = !op.nested && (!revokes || key.leaseId == op.leaseId);
    const bool mustChange = applies && (isPut || key.exists() == Known::yes);
    op.found.existed = key.exists();
    // etcd checks ignore_value and ignore_lease against the key as it was before the transaction.
    if (hasOtherLease || (needsKey && !(isPut ? m_keys[op.keyId] : key).mayExist)) setChanged(op, Known::no);
    if (mustChange && !op.mayWrite())
        effect.possible = false;
    else if (mustChange && m_entries[op.entry].outcomes == op.branch())
        setChanged(op, Known::yes);
    effect.mayChange = effect.mayChange || op.mayWrite();
    effect.mustChange = effect.mustChange || mustChange;

    PossibleKey written = isPut ? key : PossibleKey::absent();
    if (isPut) written.put(op, minCreated(op.entry), maxCreated(op.entry));
    if (applies || op.found.changed == Known::yes)
        key = written;
    else if (op.mayWrite())
        key.include(written);
}

}  // namespace raftarium::inspect

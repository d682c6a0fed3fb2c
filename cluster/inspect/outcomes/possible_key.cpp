// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/outcomes/possible_key.h"

#include <algorithm>

namespace raftarium::inspect {

namespace {

Known compareRange(const KeyOp& compare, std::int64_t min, std::int64_t max) {
    const auto verdict = [](bool always, bool never) { return always ? Known::yes : never ? Known::no : Known::maybe; };
    const std::int64_t number = compare.number;
    const bool equal = min == number && max == number, unequal = number < min || number > max;
    switch (compare.result) {
        case mvcc::CompareResult::equal:
            return verdict(equal, unequal);
        case mvcc::CompareResult::notEqual:
            return verdict(unequal, equal);
        case mvcc::CompareResult::greater:
            return verdict(min > number, max <= number);
        case mvcc::CompareResult::less:
            return verdict(max < number, min >= number);
        default:
            return Known::maybe;
    }
}

Known holdsIfAbsent(const KeyOp& compare) {
    if (compare.target == mvcc::CompareTarget::unknown) return Known::maybe;
    return compare.target == mvcc::CompareTarget::value ? Known::no : compareRange(compare, 0, 0);
}

Known holdsIfPresent(const KeyOp& compare, const PossibleKey& key, std::int64_t lease) {
    const auto exactOrUpTo = [&](std::int64_t exact, std::int64_t max) {
        return exact > 0 ? compareRange(compare, exact, exact) : compareRange(compare, 1, max);
    };
    switch (compare.target) {
        case mvcc::CompareTarget::version:
            return exactOrUpTo(key.version, INT64_MAX);
        case mvcc::CompareTarget::create:
            return exactOrUpTo(key.createRevision, key.maxModRevision);
        case mvcc::CompareTarget::mod:
            return compareRange(compare, key.minModRevision, key.maxModRevision);
        case mvcc::CompareTarget::lease:
            return key.leaseId == PossibleKey::kUnknown ? Known::maybe : compareRange(compare, lease, lease);
        case mvcc::CompareTarget::value: {
            const bool wantsEqual = compare.result == mvcc::CompareResult::equal;
            if (key.valueBytes == PossibleKey::kUnknown ||
                (!wantsEqual && compare.result != mvcc::CompareResult::notEqual))
                return Known::maybe;
            return (key.valueBytes == compare.valueBytes && key.valueHash == compare.valueHash) == wantsEqual
                       ? Known::yes
                       : Known::no;
        }
        default:
            return Known::maybe;
    }
}

}  // namespace

PossibleKey PossibleKey::of(const HistoryVersion& stored) {
    if (stored.deleted) return absent();
    return {stored.revision,
            stored.revision,
            stored.createRevision,
            stored.version,
            stored.valueBytes,
            stored.valueHash,
            stored.leaseId,
            0,
            false,
            true,
            false};
}

void PossibleKey::include(const PossibleKey& other) {
    const bool eitherAbsent = mayBeAbsent || other.mayBeAbsent;
    if (!mayExist) *this = other;
    mayBeAbsent = eitherAbsent;
    if (!other.mayExist) return;
    minModRevision = std::min(minModRevision, other.minModRevision);
    maxModRevision = std::max(maxModRevision, other.maxModRevision);
    if (createRevision != other.createRevision) createRevision = 0;
    if (version != other.version) version = 0;
    if (valueBytes != other.valueBytes || valueHash != other.valueHash) valueBytes = kUnknown;
    if (leaseId != other.leaseId) leaseId = kUnknown;
    mayHaveOldLease = mayHaveOldLease || other.mayHaveOldLease;
}

Known PossibleKey::satisfies(const KeyOp& compare, std::int64_t lease) const {
    if (!mayExist) return holdsIfAbsent(compare);
    const Known ifPresent = holdsIfPresent(compare, *this, lease);
    return !mayBeAbsent || holdsIfAbsent(compare) == ifPresent ? ifPresent : Known::maybe;
}

void PossibleKey::assume(const KeyOp& compare, bool holds, std::int64_t lease) {
    const Known excluded = holds ? Known::no : Known::yes;
    if (holdsIfAbsent(compare) == excluded) mayBeAbsent = false;
    if (holdsIfPresent(compare, *this, lease) == excluded) mayExist = false;
}

void PossibleKey::put(const KeyOp& op, std::int64_t minRevision, std::int64_t maxRevision) {
    if (!mayExist) {
        version = 1;
        createRevision = minRevision == maxRevision ? minRevision : 0;
    } else if (mayBeAbsent) {
        createRevision = version = 0;
    } else if (version > 0) {
        ++version;
    }
    minModRevision = minRevision;
    maxModRevision = maxRevision;
    if (op.value != nullptr) {
        valueBytes = op.valueBytes;
        valueHash = op.valueHash;
    }
    if (!op.keepsLease) {
        leaseId = op.leaseId;
        mayHaveOldLease = false;
    }
    mayBeAbsent = false;
    mayExist = true;
}

PossibleKey& PossibleKeys::operator[](std::uint32_t keyId) {
    std::uint32_t& slot = m_slotOfKey[keyId];
    if (slot != PossibleKey::kUnknown) return m_slots[slot];
    if (m_freeSlots.empty()) {
        slot = static_cast<std::uint32_t>(m_slots.size());
        return m_slots.emplace_back();
    }
    slot = m_freeSlots.back();
    m_freeSlots.pop_back();
    return m_slots[slot] = {};
}

}  // namespace raftarium::inspect

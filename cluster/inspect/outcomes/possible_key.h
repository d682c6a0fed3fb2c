// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// PossibleKey covers all the states that a key may be in at one point of a log. The default covers every state.
#pragma once

#include "cluster/inspect/outcomes/write_log.h"

namespace raftarium::inspect {

struct PossibleKey {
    static constexpr std::uint32_t kUnknown = UINT32_MAX;

    static PossibleKey absent() { return {.mayExist = false, .mayHaveOldLease = false}; }
    static PossibleKey of(const HistoryVersion& stored);

    Known exists() const { return !mayExist ? Known::no : mayBeAbsent ? Known::maybe : Known::yes; }
    void include(const PossibleKey& other);
    // `lease` is the lease that `leaseId` refers to.
    Known satisfies(const KeyOp& compare, std::int64_t lease) const;
    void assume(const KeyOp& compare, bool holds, std::int64_t lease);
    void put(const KeyOp& op, std::int64_t minRevision, std::int64_t maxRevision);

    // These describe the key if it exists. The third and fourth are 0 if they are unknown.
    std::int64_t minModRevision = 2, maxModRevision = INT64_MAX, createRevision = 0;
    std::uint32_t version = 0, valueBytes = kUnknown, valueHash = 0, leaseId = kUnknown;
    std::uint32_t entry = 0;  // the position in the log that this state is for
    bool mayBeAbsent = true, mayExist = true;
    bool mayHaveOldLease =
        true;  // from before the log, so no operation would record that its revocation deleted the key
};

// PossibleKeys holds the states of many keys, and reuses the memory of those that are released.
class PossibleKeys {
public:
    explicit PossibleKeys(std::size_t keyCount = 0) : m_slotOfKey(keyCount, PossibleKey::kUnknown) {}
    PossibleKey& operator[](std::uint32_t keyId);
    void release(std::uint32_t keyId) { m_freeSlots.push_back(m_slotOfKey[keyId]); }  // for good

private:
    std::vector<std::uint32_t> m_slotOfKey, m_freeSlots;
    std::deque<PossibleKey> m_slots;
};

}  // namespace raftarium::inspect

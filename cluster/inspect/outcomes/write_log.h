// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WriteLog is a compact form of the log entries that can change keys, with what is known about their outcomes.
#pragma once

#include "cluster/common/base/api_error.h"
#include "cluster/inspect/outcomes/history_version.h"
#include "cluster/server/mvcc/txn/operations.h"

#include <deque>
#include <map>

namespace raftarium::inspect {

enum class Known : std::uint8_t { maybe, yes, no };

inline constexpr std::int64_t kMaxLeaseTtlSeconds = 9'000'000'000;

// An entry's possible outcomes are a set of these. A request that is not a transaction has only the success branch.
inline constexpr std::uint8_t kSuccess = 1, kFailure = 2, kRejected = 4;

// KeyOp is a comparison or a write of one key. A range deletion or a revocation has one for each key that it may
// delete.
struct KeyOp {
    enum class Kind : std::uint8_t { compare, put, deletion };
    struct Findings {
        Known changed : 2 = Known::maybe;
        Known existed : 2 = Known::maybe;     // the key, assuming that this operation ran
        bool mustBeDeletedInLog : 1 = false;  // the key exists here, and only a listed operation can delete it
    };

    union {
        const char* value = nullptr;  // of a put; null with ignore_value
        std::int64_t number;          // of a comparison
    };
    std::uint32_t valueBytes = 0, valueHash = 0, keyId = 0, leaseId = 0, entry = 0;
    Kind kind : 2 = Kind::put;
    DeletionCause cause : 2 = DeletionCause::unknown;
    bool inFailure : 1 = false;
    bool nested : 1 = false;  // so it may not run even if its branch does
    bool keepsLease : 1 = false;
    mvcc::CompareTarget target : 3 = mvcc::CompareTarget::unknown;
    mvcc::CompareResult result : 3 = mvcc::CompareResult::unknown;
    Findings found{};

    std::uint8_t branch() const { return inFailure ? kFailure : kSuccess; }
    bool mayWrite() const { return kind != Kind::compare && found.changed != Known::no; }
};

struct WriteEntry {
    std::int64_t minRevision = 1, maxRevision = 1;  // of the store after the entry
    std::uint32_t entryId = 0;
    std::uint32_t endOp = 0;  // its operations follow those of the entry before, ordered by key
    std::uint16_t userId = 0;
    std::uint8_t outcomes = kSuccess;
    std::uint8_t untraced = 0;     // the branches that may delete keys for which there is no operation
    Known changed = Known::maybe;  // it created a revision
    std::uint8_t error = 0;        // the base::ApiError of an entry that is known to have been rejected
    bool isTxn : 1 = false, hasOneCompare : 1 = false, hasRangeCompare : 1 = false;
    bool probablyRejected : 1 = false, revokes : 1 = false;
    bool revokesOldLease : 1 = false;  // which keys may have had before the log
};

struct WriteLog {
    std::deque<WriteEntry> entries{WriteEntry()};  // the first one represents the store before the log
    std::deque<KeyOp> ops;
    std::multimap<std::uint32_t, UntracedDeletion> untraced;  // by position in `entries`
};

}  // namespace raftarium::inspect

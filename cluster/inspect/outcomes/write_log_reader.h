// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WriteLogReader turns consecutive log entries into a WriteLog.
#pragma once

#include "cluster/inspect/outcomes/rejection_tracker.h"
#include "cluster/inspect/outcomes/version_table.h"
#include "cluster/server/wire/requests.h"

#include <set>
#include <unordered_map>

namespace raftarium::inspect {

class WriteLogReader {
public:
    static constexpr std::size_t kMaxOps = 20'000'000;

    // Without `keepsValues`, a put has only the size and the checksum of its value.
    WriteLogReader(VersionTable& table, const LogEvidence& evidence, RejectionTracker& rejections, bool keepsValues);

    base::Status add(std::uint32_t entryId, const wire::DecodedRequest& request);
    // Notes an entry that is not judged, but which may separate the later store's users, alarms and leases from the
    // log's.
    void noteLater(std::uint32_t entryId, const wire::DecodedRequest& request);
    base::Result<WriteLog> finish();

    // walkTxn() calls these three.
    base::Status enter(const mvcc::TxnOp& txn);
    base::Status visit(const mvcc::Operation& operation, bool success);
    void leave(const mvcc::TxnOp& txn, bool success);

private:
    struct Grant {
        std::uint32_t entryId = 0, leaseId = 0;
        bool isNew = false;  // the server chose the ID, so no older lease had it
        bool mayFail = false;
    };
    struct Lease {
        Known exists = Known::maybe;
        bool mayBeOld = true;
        std::vector<std::uint32_t> keys;  // that may be attached
        // If one user attached all of them with the same permissions, then that user may write them all.
        std::optional<std::pair<std::uint16_t, std::uint32_t>> user{};
        bool hasSeveralUsers = false;
    };

    base::Status addPut(const mvcc::PutOp& put, KeyOp op);
    void addDeletion(const mvcc::KeyRange& range, KeyOp op);
    void judge(WriteEntry& entry, std::size_t opCount, const RejectionTracker::Check& check);
    void applyGrantsBefore(std::uint32_t entryId);
    void expandPut(const KeyOp& op);
    void expandRange(KeyOp op, WriteEntry& entry);
    void expandRevocation(KeyOp op, WriteEntry& entry);

    VersionTable& m_table;
    RejectionTracker& m_rejections;
    const bool m_keepsValues;
    std::deque<std::pair<RejectionTracker::Check, std::uint32_t>> m_checks;  // each with the number of entries in a row
    WriteLog m_log;
    std::deque<KeyOp> m_pending;  // before ranges and revocations are expanded
    std::deque<UntracedDeletion> m_ranges;
    std::deque<Grant> m_grants;
    std::unordered_map<std::uint32_t, Lease> m_leases;
    std::set<std::pair<std::string, std::string>> m_clearedRanges;
    std::string m_mayExist;  // a flag for each key, in key order
    std::vector<std::uint32_t> m_rank;
    std::size_t m_depth = 0, m_firstNestedOp = 0;
};

}  // namespace raftarium::inspect

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WriteLogReader turns consecutive log entries into a WriteLog.
#pragma once

#include "cluster/inspect/history/history_builder.h"
#include "cluster/inspect/outcomes/offline_store.h"
#include "cluster/inspect/outcomes/write_log.h"
#include "cluster/wire/requests.h"

#include <set>
#include <unordered_map>

namespace raftarium::inspect::history {

class WriteLogReader {
public:
    static constexpr std::size_t kMaxOps = 20'000'000;

    // `store` is the state after the last entry that is passed to add() or noteLater().
    WriteLogReader(HistoryBuilder& builder, const OfflineStore& store);

    base::Status add(std::uint32_t entryId, const wire::DecodedRequest& request);
    // Notes an entry whose outcome is known, but which may separate the store's users, alarms and leases from earlier
    // ones.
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
    struct Period {
        bool contains(std::uint32_t entryId) const { return entryId >= first.value_or(0) && entryId <= last; }
        std::optional<std::uint32_t> first;
        std::uint32_t last = 0;
    };
    struct Lease {
        Known exists = Known::maybe;
        bool mayBeOld = true;
        std::vector<std::uint32_t> keys;  // that may be attached
    };

    base::Status addPut(const mvcc::PutOp& put, KeyOp op);
    void addDeletion(const mvcc::KeyRange& range, KeyOp op);
    bool mayBeDenied(const wire::DecodedRequest& request, std::size_t firstOp) const;
    void applyGrantsBefore(std::uint32_t entryId);
    void expandPut(const KeyOp& op);
    void expandRange(KeyOp op, WriteEntry& entry);
    void expandRevocation(KeyOp op, WriteEntry& entry);

    HistoryBuilder& m_builder;
    const OfflineStore& m_store;
    WriteLog m_log;
    std::deque<KeyOp> m_pending;  // before ranges and revocations are expanded
    std::deque<UntracedDeletion> m_ranges;
    std::deque<Grant> m_grants;
    std::unordered_map<std::uint32_t, Lease> m_leases;
    std::set<std::pair<std::string, std::string>> m_clearedRanges;
    std::string m_mayExist;  // a flag for each key, in key order
    std::vector<std::uint32_t> m_rank;
    Period m_alarms, m_authChanges;       // in which any write may have been rejected
    std::vector<std::uint32_t> m_denied;  // positions of the entries that the latest permissions reject
    bool m_authEnabled = false;
    std::size_t m_depth = 0, m_firstNestedOp = 0;
};

}  // namespace raftarium::inspect::history

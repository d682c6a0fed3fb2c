// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/listing/wal_filter_context.h"

#include "cluster/inspect/database/member_database.h"
#include "cluster/inspect/history/read_history.h"
#include "cluster/inspect/outcomes/outcome_replay.h"
#include "cluster/mvcc/index/key_index.h"
#include "cluster/mvcc/txn/txn_walk.h"
#include "cluster/wire/requests.h"

#include <algorithm>

namespace raftarium::inspect {

struct LeasedKeys::TxnPuts {
    static base::Status enter(const mvcc::TxnOp&) { return {}; }
    static void leave(const mvcc::TxnOp&, bool) {}
    base::Status visit(const mvcc::Operation& operation, bool) const {
        if (const auto* put = std::get_if<mvcc::PutOp>(&operation.op)) keys.attach(put->key, put->lease);
        return {};
    }
    LeasedKeys& keys;
};

void LeasedKeys::attach(std::string_view key, std::int64_t lease) {
    if (lease == 0 || key.find(m_text) == std::string_view::npos) return;
    m_leases.emplace(key, lease);
    ++m_keyCounts[lease];
}

void LeasedKeys::addFromDatabase(const std::string& walDirectory) {
    const auto files = findMemberFiles(walDirectory);
    if (!files || OutcomeReplay::hasFirstSegment(walDirectory)) return;
    const auto database = openMemberDatabase(*files, DatabaseMode::readable);
    if (!database) return;
    std::map<std::string, std::int64_t, std::less<>> current;
    (*database)->scan(mvcc::Bucket::key, {}, {}, [&](std::string_view, std::string_view record) {
        mvcc::KeyValueView kv;
        if (!mvcc::decodeKeyValue(record, kv) || kv.key.find(m_text) == std::string_view::npos) return true;
        if (const auto known = current.find(kv.key); known != current.end()) {
            if (kv.version == 0) attach(kv.key, known->second);
            current.erase(known);
        }
        if (kv.lease != 0) current.emplace(kv.key, kv.lease);
        return true;
    });
    for (const auto& [key, lease] : current) attach(key, lease);
}

bool LeasedKeys::follow(const EntryPayload& entry) {
    wire::RequestDecoder decoder;
    const mvcc::Request& request = decoder.decode(entry.type == raft::EntryType::normal ? entry.data : "").store;
    const auto detach = [this](const mvcc::KeyRange& range) {
        for (auto key = m_leases.lower_bound(range.key); key != m_leases.end() && mvcc::contains(range, key->first);
             key = m_leases.erase(key))
            if (const auto count = m_keyCounts.find(key->second); count != m_keyCounts.end() && --count->second == 0)
                m_keyCounts.erase(count);
    };
    if (const auto* put = std::get_if<mvcc::PutOp>(&request); put && !put->ignoreLease) {
        detach({put->key, {}});
        attach(put->key, put->lease);
    }
    if (const auto* deletion = std::get_if<mvcc::DeleteOp>(&request)) detach(deletion->range);
    if (TxnPuts puts{*this}; const auto* txn = std::get_if<mvcc::TxnOp>(&request)) (void)mvcc::walkTxn(*txn, puts);
    const auto* revocation = std::get_if<mvcc::LeaseRevokeOp>(&request);
    return revocation && m_keyCounts.contains(revocation->id);
}

base::Status EntryRevisions::update(const std::string& walDirectory, std::uint64_t lastIndex,
                                    std::shared_ptr<const OfflineStore> store) {
    if (lastIndex <= m_lastIndex) return {};
    if (m_lastIndex == 0 && OutcomeReplay::hasFirstSegment(walDirectory)) {
        m_table = std::make_shared<OutcomeTable>();
        m_replay = std::make_shared<OutcomeReplay>(walDirectory, m_table);
    }
    if (m_replay) {
        if (auto replayed = m_replay->catchUp({}); !replayed) return replayed;
        m_lastIndex = std::max(lastIndex, m_table->coverage().lastIndex);
        if (m_table->coverage().firstIndex == 1) return {};
        m_replay.reset();
    }
    if (!store) {
        auto loaded = OfflineStore::load(walDirectory);
        if (!loaded)
            return base::sayError(loaded.error().code,
                                  {RAFTARIUM_TEXT("History", "rev: needs the whole WAL or the member’s database: {0}"),
                                   {reasonOf(loaded.error())}});
        store = std::move(*loaded);
    }
    const auto read = readHistory(store, {});
    if (!read) return read.error();
    const StoreHistory& history = **read;
    m_inferred.clear();
    for (const HistoryVersion& version : history.versions(history.find({}, true)))
        if (version.entryId != 0)
            m_inferred.emplace_back(history.entryIndex(version), Range(version.revision, version.maxRevision()));
    for (const UntracedDeletion& deletion : history.info().untracedDeletions)
        m_inferred.emplace_back(deletion.index, Range(deletion.minRevision, deletion.maxRevision));
    std::ranges::sort(m_inferred);
    m_termStarts = history.info().termStarts;
    m_lastIndex = std::max(lastIndex, store->info().lastIndex);
    return {};
}

std::optional<EntryRevisions::Range> EntryRevisions::of(const WalMark& entry) const {
    if (m_replay) {
        const auto outcome = m_table->termAt(entry.index) == entry.term ? m_table->outcome(entry.index) : std::nullopt;
        return outcome && outcome->changedKeys ? std::optional(Range(outcome->revision, outcome->revision))
                                               : std::nullopt;
    }
    const auto term = m_termStarts.upper_bound(entry.index);
    const auto found =
        std::ranges::partition_point(m_inferred, [&](const auto& each) { return each.first <= entry.index; });
    if (found == m_inferred.begin() || found[-1].first != entry.index ||
        (term != m_termStarts.begin() && std::prev(term)->second != entry.term))
        return std::nullopt;
    return found[-1].second;
}

}  // namespace raftarium::inspect

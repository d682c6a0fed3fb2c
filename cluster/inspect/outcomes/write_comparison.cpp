// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file implements compareWithWrites(). Without the store at the start of the log, the outcome of a transaction is
// unknown, so the check collects the values that each key can have.
#include "cluster/inspect/database/row_comparison.h"
#include "cluster/mvcc/index/key_index.h"
#include "cluster/mvcc/txn/txn_walk.h"
#include "cluster/wire/requests.h"

#include <map>

namespace raftarium::inspect {
namespace {

class PossibleValues {
public:
    // An alarm or a permission can make any write fail.
    explicit PossibleValues(bool writesCanFail) : m_writesCanFail(writesCanFail) {}

    void add(const wire::DecodedRequest& request) {
        constexpr std::size_t kMaxKeys = 600'000;  // large transactions can exceed this, so the check starts later
        if (m_keys.size() > kMaxKeys) *this = PossibleValues(m_writesCanFail);
        m_writesCanFail = m_writesCanFail || !request.caller.user.empty();
        if (request.kind != wire::DecodedRequest::Kind::store) return;
        const auto* alarm = std::get_if<mvcc::AlarmOp>(&request.store);
        m_writesCanFail = m_writesCanFail || (alarm != nullptr && alarm->action != mvcc::AlarmAction::get);
        if (const auto* put = std::get_if<mvcc::PutOp>(&request.store)) addPut(*put, true);
        if (const auto* deletion = std::get_if<mvcc::DeleteOp>(&request.store)) addDeletion(deletion->range, true);
        if (const auto* txn = std::get_if<mvcc::TxnOp>(&request.store)) (void)mvcc::walkTxn(*txn, *this);
    }

    // These three are called by walkTxn().
    static base::Status enter(const mvcc::TxnOp&) { return {}; }
    static void leave(const mvcc::TxnOp&, bool) {}
    base::Status visit(const mvcc::Operation& operation, bool) {
        if (const auto* put = std::get_if<mvcc::PutOp>(&operation.op)) addPut(*put, false);
        if (const auto* deletion = std::get_if<mvcc::DeleteOp>(&operation.op)) addDeletion(deletion->range, false);
        return {};
    }

    void addRow(const mvcc::KeyValueView& kv) {
        const auto key = m_keys.find(kv.key);
        if (key == m_keys.end()) {
            m_beforeLog = std::max(m_beforeLog, kv.modRevision);
            return;
        }
        key->second.revision = kv.version != 0 ? kv.modRevision : 0;
        key->second.stored = digestOf(kv.value);
    }

    std::optional<RowDifferences> differences() const {
        // Once a row has come from the log, all later rows must have come from it too.
        std::int64_t inLog = std::numeric_limits<std::int64_t>::max();
        for (const auto& [name, key] : m_keys)
            if (key.revision > m_beforeLog && key.matches()) inLog = std::min(inLog, key.revision);
        std::optional<RowDifferences> found;
        for (const auto& [name, key] : m_keys) {
            const bool known = key.written && !m_writesCanFail;
            const bool resembles = key.revision > inLog && !key.keptValue &&
                                   std::ranges::count(key.values, key.stored.first, &Digest::first) > 0;
            if (!known && !resembles) continue;
            if (!found) found.emplace();
            if (key.revision == 0 ? !key.mayBeDeleted : known ? !key.matches(key.firstPossible) : !key.matches())
                found->add(name, key.revision);
        }
        return found;
    }

private:
    using Digest = std::pair<std::size_t, std::size_t>;  // size and hash
    struct Key {
        bool matches(std::size_t first = 0) const {
            return std::find(values.begin() + static_cast<std::ptrdiff_t>(first), values.end(), stored) != values.end();
        }

        std::vector<Digest> values;
        std::size_t firstPossible = 0;  // the earlier values were overwritten unconditionally
        bool written = false;           // unconditionally, so the value from before the log is gone
        bool mayBeDeleted = false, keptValue = false;
        std::int64_t revision = 0;  // in the database; 0 if it does not have the key
        Digest stored;
    };

    static Digest digestOf(std::string_view value) { return {value.size(), std::hash<std::string_view>()(value)}; }

    void addPut(const mvcc::PutOp& put, bool unconditional) {
        Key& key = m_keys[std::string(put.key)];
        if (unconditional && put.lease == 0 && !put.ignoreValue && !put.ignoreLease) {
            key.written = true;
            key.firstPossible = key.values.size();
            key.mayBeDeleted = false;
        }
        key.mayBeDeleted = key.mayBeDeleted || put.lease != 0;
        key.keptValue = key.keptValue || put.ignoreValue;
        if (!put.ignoreValue) key.values.push_back(digestOf(put.value));
        m_live.insert(m_keys.find(put.key)->first);
    }

    void addDeletion(const mvcc::KeyRange& range, bool unconditional) {
        for (auto name = m_live.lower_bound(range.key); name != m_live.end() && mvcc::contains(range, *name);
             name = m_live.erase(name)) {
            Key& key = m_keys.find(*name)->second;
            key.mayBeDeleted = true;
            key.written = key.written || unconditional;
            if (unconditional) key.firstPossible = key.values.size();
        }
    }

    bool m_writesCanFail;
    std::map<std::string, Key, std::less<>> m_keys;
    std::set<std::string_view> m_live;  // put since their last deletion, so that repeated deletions take no time
    std::int64_t m_beforeLog = 0;       // the newest revision that is known to precede the log
};

}  // namespace

base::Result<std::optional<RowDifferences>> compareWithWrites(DatabaseFile& database,
                                                              const std::vector<const MemberLog*>& logs,
                                                              const ProgressCallback& progress) {
    constexpr raft::Index kMaxEntries = 500'000;  // bounds the memory
    const raft::Index last = database.consistentIndex();
    const LogChain chain = LogChain::through(last, logs);
    if (chain.spans.empty()) return std::optional<RowDifferences>();
    raft::Index first = std::max(chain.spans.front().first, last - std::min(last, kMaxEntries));
    for (const auto& [from, to] : chain.discarded())
        if (from <= last) first = std::max(first, to + 1);

    bool writesCanFail = database.get(mvcc::Bucket::auth, "authEnabled") == "\1";
    database.scan(mvcc::Bucket::alarm, {}, {},
                  [&](std::string_view, std::string_view) { return writesCanFail = true; });
    PossibleValues possible(writesCanFail);
    wire::RequestDecoder decoder;
    bool canceled = false;
    const base::Status read = chain.visitEntries(first, last, [&](const raft::Entry& entry) {
        if (entry.type == raft::EntryType::normal) possible.add(decoder.decode(entry.data.view()));
        canceled = progress && !progress({LoadPhase::replaying, entry.index - first, last - first + 1});
        return !canceled;
    });
    if (canceled || !read) return canceled ? loadCanceled() : read.error();
    const base::Status scanned = database.withProgress(progress, [&] {
        database.scan(mvcc::Bucket::key, {}, {}, [&](std::string_view, std::string_view record) {
            if (mvcc::KeyValueView kv; mvcc::decodeKeyValue(record, kv)) possible.addRow(kv);
            return true;
        });
        return base::Status();
    });
    if (!scanned) return scanned.error();
    return possible.differences();
}

}  // namespace raftarium::inspect

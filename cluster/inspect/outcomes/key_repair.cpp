// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/outcomes/key_repair.h"

#include "cluster/mvcc/index/key_index.h"
#include "cluster/mvcc/txn/txn_walk.h"

#include <algorithm>
#include <map>

namespace raftarium::inspect {
namespace {

class KeyRepair {
public:
    explicit KeyRepair(ReplayedStore& store) : m_store(store) {}

    // The first pass finds the last write of each key.
    void note(raft::Index index, const wire::DecodedRequest& request) {
        m_index = index;
        const auto* alarm = std::get_if<mvcc::AlarmOp>(&request.store);
        if (alarm != nullptr && alarm->action == mvcc::AlarmAction::activate) m_alarmed = true;
        if (alarm != nullptr && alarm->action == mvcc::AlarmAction::deactivate) {
            m_alarmed = false;
            m_trustedFrom = index;  // the alarm may have rejected any earlier write
        }
        if (!m_alarmed) m_trustedTo = index;
        const Write write = writeOf(request);
        if (write.guard) return noteSwap(write, *write.guard);
        if (write.put) m_puts[std::string(write.key)] = {index};
        if (write.deletion) forget(write.deletion->range);
        if (const auto* txn = std::get_if<mvcc::TxnOp>(&request.store)) (void)mvcc::walkTxn(*txn, *this);
    }

    // The second pass repeats those writes where the store disagrees.
    void repair(raft::Index index, const wire::DecodedRequest& request) {
        if (index > m_replayed && (std::holds_alternative<mvcc::LeaseGrantOp>(request.store) ||
                                   std::holds_alternative<mvcc::LeaseRevokeOp>(request.store)))
            m_store.applyOutsideLog(request.store);
        const Write write = writeOf(request);
        if (index < m_trustedFrom || index > m_trustedTo || (m_store.authEnabled() && request.caller.user != "root"))
            return;
        const auto lastWriteOf = [this](std::string_view key) {
            const auto put = m_puts.find(key), other = m_others.find(key);
            return std::max(put == m_puts.end() ? 0 : put->second.index,
                            other == m_others.end() ? 0 : other->second.index);
        };
        if ((!write.put && !write.deletion) || ((write.put || write.guard) && lastWriteOf(write.key) != index)) return;
        const auto stored = m_store.store().range(
            {.range = write.put ? mvcc::KeyRange{write.key, {}} : write.deletion->range, .keysOnly = !write.put});
        if (!stored || (write.guard && !stored->kvs.empty() && stored->kvs.front().modRevision > *write.guard)) return;
        const auto apply = [&](const mvcc::Request& change) {
            if (!m_store.applyOutsideLog(change)) return;  // its lease may have been revoked
            ++result.keys;
            result.assumed += write.guard ? 1 : 0;
        };
        if (write.put && !write.put->ignoreValue &&
            (stored->kvs.empty() || stored->kvs.front().value != write.put->value))
            apply(*write.put);
        for (const mvcc::KeyValue& kv : stored->kvs)
            if (write.deletion && lastWriteOf(kv.key) <= index) apply(mvcc::DeleteOp{{kv.key, {}}});
    }

    // walkTxn() calls these three. Any other transaction leaves its keys as the store has them.
    static base::Status enter(const mvcc::TxnOp&) { return {}; }
    static void leave(const mvcc::TxnOp&, bool) {}
    base::Status visit(const mvcc::Operation& operation, bool) {
        if (const auto* put = std::get_if<mvcc::PutOp>(&operation.op)) m_puts[std::string(put->key)] = {m_index};
        if (const auto* deletion = std::get_if<mvcc::DeleteOp>(&operation.op)) forget(deletion->range);
        return {};
    }

    KeyRepairs result;

private:
    struct Write {
        const mvcc::PutOp* put = nullptr;
        const mvcc::DeleteOp* deletion = nullptr;
        std::string_view key{};
        std::optional<std::int64_t> guard{};  // the key's revision that a compare-and-swap expects
    };
    struct LastWrite {
        raft::Index index = 0;
        std::int64_t guard = 0;
    };

    static Write writeIn(const auto& variant) {
        Write write{std::get_if<mvcc::PutOp>(&variant), std::get_if<mvcc::DeleteOp>(&variant)};
        write.key = write.put ? write.put->key : write.deletion ? write.deletion->range.key : "";
        return write;
    }

    // Recognizes a plain write, and the compare-and-swap of one key that Kubernetes uses for all writes.
    static Write writeOf(const wire::DecodedRequest& request) {
        const auto* txn = std::get_if<mvcc::TxnOp>(&request.store);
        if (txn == nullptr) return writeIn(request.store);
        const auto reads = [](const mvcc::Operation& each) { return std::holds_alternative<mvcc::RangeOp>(each.op); };
        if (txn->compares.size() != 1 || txn->success.size() != 1 || !std::ranges::all_of(txn->failure, reads))
            return {};
        const mvcc::Compare& compare = txn->compares.front();
        Write write = writeIn(txn->success.front().op);
        write.guard = compare.number;
        const bool oneKey = compare.range.key == write.key && compare.range.end.empty() &&
                            (write.put || (write.deletion && write.deletion->range.end.empty()));
        return oneKey && compare.target == mvcc::CompareTarget::mod && compare.result == mvcc::CompareResult::equal
                   ? write
                   : Write();
    }

    // Of the writes that expect the same revision, only the first can succeed.
    void noteSwap(const Write& write, std::int64_t guard) {
        const auto put = m_puts.find(write.key);
        if (put != m_puts.end() ? guard <= put->second.guard : guard != 0 && m_others.contains(write.key)) return;
        if (put != m_puts.end()) m_puts.erase(put);
        (write.put ? m_puts : m_others)[std::string(write.key)] = {m_index, guard};
    }

    void forget(const mvcc::KeyRange& range) {
        for (auto put = m_puts.lower_bound(range.key); put != m_puts.end() && mvcc::contains(range, put->first);
             put = m_puts.erase(put))
            m_others[put->first] = {m_index};
    }

    ReplayedStore& m_store;
    raft::Index m_replayed = m_store.store().consistentIndex();
    std::map<std::string, LastWrite, std::less<>> m_puts, m_others;  // the second has the keys that may be deleted
    raft::Index m_index = 0, m_trustedFrom = 0, m_trustedTo = 0;
    bool m_alarmed = false;
};

}  // namespace

base::Result<KeyRepairs> repairKeys(ReplayedStore& store, const LogChain& chain, const ProgressCallback& progress) {
    KeyRepair repair(store);
    wire::RequestDecoder decoder;
    const raft::Index first = chain.spans.front().first;
    for (const auto pass : {&KeyRepair::note, &KeyRepair::repair}) {
        bool canceled = false;
        const base::Status read = chain.visitEntries(first, chain.lastIndex, [&](const raft::Entry& entry) {
            const wire::DecodedRequest& request =
                decoder.decode(entry.type == raft::EntryType::normal ? entry.data.view() : "");
            if (request.kind == wire::DecodedRequest::Kind::store) (repair.*pass)(entry.index, request);
            canceled = progress && !progress({LoadPhase::replaying, entry.index - first, chain.lastIndex - first + 1});
            return !canceled;
        });
        if (canceled || !read) return canceled ? loadCanceled() : read.error();
    }
    if (!store.backend().status()) return store.backend().status().error();
    return repair.result;
}

}  // namespace raftarium::inspect

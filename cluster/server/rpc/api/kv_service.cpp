// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/api/kv_service.h"

#include "cluster/server/mvcc/store_scanner.h"
#include "cluster/server/mvcc/txn/api_error.h"
#include "cluster/server/mvcc/txn/request_check.h"
#include "cluster/server/rpc/api/paused_calls.h"
#include "cluster/server/rpc/api/range_stream.h"
#include "cluster/server/rpc/api/response_encoding.h"
#include "cluster/server/wire/request_readers.h"

#include <algorithm>
#include <utility>

namespace raftarium::rpc {
namespace {

constexpr std::int64_t kPutOverheadBytes = 256;
// The largest read on the edge thread, which serves all clients.
constexpr std::int64_t kReadHereMax = 1000;  // keys
constexpr std::size_t kReadHereBytesMax = 1 << 20;
// A range counts all its keys, whatever its limit. Counting reads only the index, so more keys are allowed.
constexpr std::size_t kCountHereMax = 10'000;

// Forwards pairs until they are too many bytes; then the answer is not used.
class ShortRead final : public mvcc::KeyValueSink {
public:
    explicit ShortRead(RangeResponseWriter& writer) : m_writer(writer) {}
    void add(const mvcc::KeyValueView& kv) override {
        if (m_bytes > kReadHereBytesMax) return;
        m_writer.add(kv);
        m_bytes += kv.key.size() + kv.value.size();
        m_modRevision = kv.modRevision;
    }
    std::int64_t modRevision() const { return m_modRevision; }  // of the last pair; 0: none was found
    bool tooLong() const { return m_bytes > kReadHereBytesMax; }

private:
    RangeResponseWriter& m_writer;
    std::size_t m_bytes = 0;
    std::int64_t m_modRevision = 0;
};

// With an order or a filter every key of the range is read, whatever the limit.
bool readsAll(const mvcc::RangeOp& op) {
    return op.sortOrder != mvcc::SortOrder::none || op.minModRevision != 0 || op.maxModRevision != 0 ||
           op.minCreateRevision != 0 || op.maxCreateRevision != 0;
}

// Reads the call's request; if it is none, the call has failed.
template <typename Op>
bool readRequest(UnaryCall& call, Op& op) {
    if (wire::read(call.request(), op)) return true;
    call.fail(malformedMessage());
    return false;
}

// The same for a single operation that may be refused.
template <typename Op>
bool readValid(UnaryCall& call, Op& op) {
    if (!readRequest(call, op)) return false;
    const base::Status valid = mvcc::check(op);
    if (!valid) call.fail(valid.error());
    return valid.ok();
}

template <typename Holds>
bool allOperations(const mvcc::TxnOp& txn, Holds holds) {
    return std::all_of(txn.success.begin(), txn.success.end(), holds) &&
           std::all_of(txn.failure.begin(), txn.failure.end(), holds);
}
// A nested txn counts as a write, whatever it does.
bool isReadOnly(const mvcc::TxnOp& txn) {
    return allOperations(txn,
                         [](const mvcc::Operation& each) { return std::holds_alternative<mvcc::RangeOp>(each.op); });
}
// Of one that is read-only: needs no consensus.
bool isSerializable(const mvcc::TxnOp& txn) {
    return allOperations(txn,
                         [](const mvcc::Operation& each) { return std::get<mvcc::RangeOp>(each.op).serializable; });
}

}  // namespace

void KvService::registerMethods(MethodTable& table) {
    const auto bind = [this](void (KvService::*handler)(UnaryCall&)) {
        return [this, handler](UnaryCall& call) { (this->*handler)(call); };
    };
    table.add({.path = "/etcdserverpb.KV/Range",
               .onLearner = OnLearner::reads,
               .permission = Permission::keys,
               .handle = bind(&KvService::range)});
    registerRangeStream(table, m_context, m_streamReads);
    table.add({.path = "/etcdserverpb.KV/Put",
               .permission = Permission::keys,
               .quota = Quota::adds,
               .handle = bind(&KvService::put)});
    table.add({.path = "/etcdserverpb.KV/DeleteRange",
               .permission = Permission::keys,
               .handle = bind(&KvService::deleteRange)});
    table.add({.path = "/etcdserverpb.KV/Txn",
               .permission = Permission::keys,
               .quota = Quota::adds,
               .handle = bind(&KvService::txn)});
    table.add(
        {.path = "/etcdserverpb.KV/Compact", .permission = Permission::admin, .handle = bind(&KvService::compact)});
}

void KvService::whenReadable(UnaryCall& call, bool serializable, void (KvService::*next)(UnaryCall&)) {
    if (serializable) {
        (this->*next)(call);
        return;
    }
    reportReadIfPaused(m_context.node(), call);
    struct Waiting {
        KvService* service;
        UnaryCall* call;
        void (KvService::*next)(UnaryCall&);
    };
    const Waiting waiting{this, &call, next};
    m_context.node().linearizableRead(
        [waiting](const base::Status& status) {
            if (!status) {
                waiting.call->fail(status.error());
                return;
            }
            waiting.call->resume([waiting](UnaryCall& ready) {
                if (ready.abandoned()) return ready.fail(clientLeft());
                (waiting.service->*waiting.next)(ready);
            });
        },
        call.info().appKey);
}

void KvService::range(UnaryCall& call) {
    mvcc::RangeOp op;
    if (!readRequest(call, op)) return;
    if (CallStatus refused = m_context.admitRead(call.info(), op.serializable); !refused.ok())
        return call.fail(std::move(refused));
    if (const base::Status valid = mvcc::check(op); !valid) return call.fail(valid.error());
    call.askedNs = !op.serializable && m_reports.wanted() ? m_context.node().clock().stamp() : 0;
    whenReadable(call, op.serializable, &KvService::readRange);
}

base::Result<mvcc::RangeResult> KvService::readKeys(const UnaryCall& call, const mvcc::RangeOp& op,
                                                    const mvcc::Store& store, mvcc::KeyValueSink& sink) const {
    const base::Status allowed = m_context.callers().checkKeys(call.info(), auth::Access::read, op.range);
    if (!allowed) return allowed.error();
    const base::Nanoseconds began = monotonicNow();
    base::Result<mvcc::RangeResult> result = store.range(op, sink);
    node::Figures& figures = m_context.node().figures();
    (result ? figures.ranges : figures.rangesFailed).observeNs(monotonicNow() - began);
    return result;
}

void KvService::readRange(UnaryCall& call) {
    mvcc::RangeOp op;
    if (!readRequest(call, op)) return;
    const bool one = op.range.end.empty() || op.countOnly;
    if (!one && readsAll(op)) return m_largeReads.add(call, [this, &call] { readLargeRange(call); });
    // The size is unknown before. If it is too large, another thread begins again.
    const bool bounded = one || (op.limit > 0 && op.limit <= kReadHereMax);
    if (!bounded) op.limit = kReadHereMax;
    RangeResponseWriter writer;
    ShortRead sink(writer);
    std::optional<base::Result<mvcc::RangeResult>> result;
    m_context.node().read([&](const mvcc::Store& store) {
        if (op.range.end.empty() || mvcc::StoreScanner::hasAtMost(store, op.range, kCountHereMax))
            result.emplace(readKeys(call, op, store, sink));
    });
    if (!result) return (bounded ? m_countingReads : m_largeReads).add(call, [this, &call] { readLargeRange(call); });
    if (*result && (sink.tooLong() || (!bounded && (*result)->more)))
        return m_largeReads.add(call, [this, &call] { readLargeRange(call); });
    m_keyReads.report(call.info(), op, *result);
    if (!*result) return call.fail(result->error());
    if (call.askedNs != 0 && op.range.end.empty() && op.revision <= 0 && !op.countOnly && !readsAll(op)) {
        m_reports.served({call.askedNs, base::Bytes::copyOf(op.range.key), sink.modRevision(), (*result)->revision},
                         m_context.node().clock());
    }
    replyRange(call, writer, **result);
}

void KvService::readLargeRange(UnaryCall& call) {
    mvcc::RangeOp op;
    if (!readRequest(call, op)) return;
    RangeResponseWriter writer;
    const base::Nanoseconds began = monotonicNow();
    const auto result = mvcc::StoreScanner::of(m_context.node()).range(op, writer, [&](const mvcc::Store&) {
        return m_context.callers().checkKeys(call.info(), auth::Access::read, op.range);
    });
    node::Figures& figures = m_context.node().figures();
    (result ? figures.ranges : figures.rangesFailed).observeNs(monotonicNow() - began);
    m_keyReads.report(call.info(), op, result);
    if (!result) return call.fail(result.error());
    replyRange(call, writer, *result);
}

void KvService::replyRange(UnaryCall& call, RangeResponseWriter& writer, const mvcc::RangeResult& found) {
    const HeaderValues header{m_context.clusterId(), m_context.memberId(), found.revision,
                              m_context.node().status().term};
    call.reply(writer.finish(header, found.more, found.count));
}

void KvService::put(UnaryCall& call) {
    mvcc::PutOp op;
    if (!readValid(call, op)) return;
    const auto cost = kPutOverheadBytes + static_cast<std::int64_t>(op.key.size() + op.value.size());
    if (m_context.admitAdding(call, wire::RequestField::put, op, cost))
        m_context.proposeRead(call, wire::RequestField::put);
}

void KvService::deleteRange(UnaryCall& call) {
    mvcc::DeleteOp op;
    if (readValid(call, op)) m_context.proposeRead(call, wire::RequestField::deleteRange);
}

void KvService::txn(UnaryCall& call) {
    mvcc::Request request;
    const auto& txn = request.emplace<mvcc::TxnOp>();
    if (!readRequest(call, std::get<mvcc::TxnOp>(request))) return;
    std::optional<base::Status> valid;
    m_context.node().read([&](const mvcc::Store& store) {
        valid.emplace(store.validate(request));
        // Where they are applied, nested puts pass (mvcc::growsOpenly).
        if (*valid && store.noSpaceRaised() && mvcc::quotaCost(request) > 0)
            valid.emplace(mvcc::makeError(mvcc::ApiError::noSpace));
    });
    if (!*valid) return call.fail(valid->error());
    if (isReadOnly(txn)) return whenReadable(call, isSerializable(txn), &KvService::readTxn);
    // The encoded size stands for what the puts of either branch would add.
    const auto cost = kPutOverheadBytes + static_cast<std::int64_t>(call.request().size());
    if (m_context.admitAdding(call, wire::RequestField::txn, request, cost))
        m_context.proposeRead(call, wire::RequestField::txn);
}

void KvService::readTxn(UnaryCall& call) {
    mvcc::TxnOp op;
    if (!readRequest(call, op)) return;
    std::optional<base::Result<mvcc::TxnResult>> result;
    m_context.node().read([&](const mvcc::Store& store) {
        if (!mvcc::StoreScanner::readsAtMost(store, op, kReadHereMax, kReadHereBytesMax)) return;
        const base::Status allowed = m_context.callers().checkTxn(call.info(), op, store);
        result.emplace(allowed ? store.readOnlyTxn(op) : allowed.error());
    });
    if (!result) return m_largeReads.add(call, [this, &call] { readLargeTxn(call); });
    replyTxn(call, *result);
}

void KvService::readLargeTxn(UnaryCall& call) {
    mvcc::TxnOp op;
    if (!readRequest(call, op)) return;
    replyTxn(call, mvcc::StoreScanner::of(m_context.node()).readOnlyTxn(op, [&](const mvcc::Store& store) {
        return m_context.callers().checkTxn(call.info(), op, store);
    }));
}

void KvService::replyTxn(UnaryCall& call, const base::Result<mvcc::TxnResult>& result) {
    if (!result) return call.fail(result.error());
    const HeaderValues header{m_context.clusterId(), m_context.memberId(), result->revision,
                              m_context.node().status().term};
    call.reply(encodeTxnResponse(header, *result));
}

void KvService::compact(UnaryCall& call) { m_context.propose(call, wire::RequestField::compaction); }

}  // namespace raftarium::rpc

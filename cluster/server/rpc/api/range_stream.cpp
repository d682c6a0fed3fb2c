// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/api/range_stream.h"

#include "cluster/common/base/protobuf_fields.h"
#include "cluster/server/mvcc/store_scanner.h"
#include "cluster/server/mvcc/txn/request_check.h"
#include "cluster/server/rpc/api/response_encoding.h"
#include "cluster/server/wire/request_readers.h"

#include <memory>
#include <optional>
#include <utility>

namespace raftarium::rpc {
namespace {

using etcdserverpb::RangeResponse;

// Collects the key-value pairs of one part as fields of a RangeResponse.
struct RangePart final : mvcc::KeyValueSink {
    static constexpr std::int64_t kKeysMax = 1000;
    static constexpr std::size_t kBytesMax = 256 << 10;

    void add(const mvcc::KeyValueView& kv) override {
        appendKeyValue(fields, RangeResponse::kKvsFieldNumber, kv);
        ++keys;
        if (full()) lastKey = kv.key;
    }
    bool full() const override { return keys >= kKeysMax || fields.size() >= kBytesMax; }

    std::string fields, lastKey;
    std::int64_t keys = 0;
};

CallStatus checkStreamable(const mvcc::RangeOp& op) {
    if (const base::Status valid = mvcc::check(op); !valid) return toStatus(valid.error());
    // A sort target without an order also sorts. etcd accepts that and sorts each part separately.
    if (op.sortTarget != mvcc::SortTarget::key || op.sortOrder == mvcc::SortOrder::descend)
        return {StatusCode::unimplemented, "RangeStream does not support custom sort orders"};
    if (op.minModRevision != 0 || op.maxModRevision != 0 || op.minCreateRevision != 0 || op.maxCreateRevision != 0)
        return {StatusCode::unimplemented, "RangeStream does not support revision filters"};
    return {};
}

class RangeStream final : public StreamCall {
public:
    RangeStream(const ApiContext& context, WorkThread& work) : m_context(context), m_work(work) {}

private:
    void opened() override { read(); }
    void halfClosed() override {
        if (m_request.empty()) finish({StatusCode::internal, "expected exactly one RangeRequest"});
    }
    // Lets other calls run between the parts.
    void written() override {
        m_waiting = true;
        edge().post([this] { resume({}); });
    }
    void release() override {
        m_released = true;
        if (!m_waiting) delete this;
    }

    void received(std::string_view message) override {
        m_request = message;
        if (!wire::read(m_request, m_rest)) return finish(malformedMessage());
        if (CallStatus refused = checkStreamable(m_rest); !refused.ok()) return finish(std::move(refused));
        m_rest.sortOrder = mvcc::SortOrder::none;
        if (m_rest.serializable && !m_context.callers().isAhead(info())) return sendPart();
        m_waiting = true;
        m_context.node().linearizableRead(
            [this](const base::Status& status) { edge().post([this, status] { resume(status); }); });
    }

    void resume(const base::Status& status) {
        m_waiting = false;
        if (m_released)
            delete this;
        else if (!status)
            finish(toStatus(status.error()));
        else if (!finished())
            sendPart();
    }

    // A part may have to count or skip any number of keys, so the parts of a large range are read on the work thread.
    void sendPart() {
        const auto part = std::make_shared<RangePart>();
        std::optional<base::Result<mvcc::RangeResult>> found;
        m_context.node().read([&](const mvcc::Store& store) {
            // Permissions are checked once, for the whole range.
            base::Status allowed;
            if (m_revision == 0) allowed = m_context.callers().checkKeys(info(), auth::Access::read, m_rest.range);
            if (!allowed)
                found.emplace(allowed.error());
            else if (mvcc::StoreScanner::hasAtMost(store, m_rest.range, RangePart::kKeysMax))
                found.emplace(store.range(m_rest, *part));
        });
        if (found) return writePart(*part, *found);
        m_waiting = true;
        m_work.run(
            [this, part] {
                auto scanned = mvcc::StoreScanner::of(m_context.node()).range(m_rest, *part);
                edge().post([this, part, scanned = std::move(scanned)] { partScanned(*part, scanned); });
            },
            [this] { edge().post([this] { resume(mvcc::makeError(mvcc::ApiError::stopped)); }); });
    }

    void partScanned(RangePart& part, const base::Result<mvcc::RangeResult>& found) {
        m_waiting = false;
        if (m_released)
            delete this;
        else if (!finished())
            writePart(part, found);
    }

    void writePart(RangePart& part, const base::Result<mvcc::RangeResult>& found) {
        if (!found) return finish(toStatus(found.error()));
        if (m_revision == 0) m_revision = found->revision;
        m_count += found->count;
        const bool last = !found->more || part.keys == m_rest.limit;
        if (last) {
            appendHeader(part.fields,
                         {m_context.clusterId(), m_context.memberId(), m_revision, m_context.node().status().term});
            base::putVarintUnlessZero(part.fields, RangeResponse::kMoreFieldNumber, found->more ? 1 : 0);
            base::putVarintUnlessZero(part.fields, RangeResponse::kCountFieldNumber, m_count);
        } else {
            m_nextKey = part.lastKey + '\0';
            m_rest.range.key = m_nextKey;
            if (m_rest.revision <= 0) m_rest.revision = m_revision;
            if (m_rest.limit > 0) m_rest.limit -= part.keys;
        }
        std::string message;
        base::putBytesField(message, etcdserverpb::RangeStreamResponse::kRangeResponseFieldNumber, part.fields);
        write(std::move(message));
        if (last) finish({});
    }

    const ApiContext& m_context;
    WorkThread& m_work;
    std::string m_request, m_nextKey;
    mvcc::RangeOp m_rest;         // the remaining range; its keys are views of the two strings
    std::int64_t m_revision = 0;  // the store's revision when the first part was read
    std::int64_t m_count = 0;
    bool m_waiting = false;  // resume() or partScanned() will be called
    bool m_released = false;
};

}  // namespace

void registerRangeStream(MethodTable& table, const ApiContext& context, WorkThread& work) {
    table.add({.path = "/etcdserverpb.KV/RangeStream",
               .kind = MethodKind::serverStream,
               .permission = Permission::keys,
               .open = [&context, &work] { return std::make_unique<RangeStream>(context, work); }});
}

}  // namespace raftarium::rpc

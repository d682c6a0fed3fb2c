// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/api/key_read_reports.h"

#include "cluster/common/telemetry/secret_key.h"
#include "cluster/server/rpc/api/api_context.h"

#include <utility>
#include <vector>

namespace raftarium::rpc {
namespace {

telemetry::ReadOutcome readOutcomeOf(const base::Result<mvcc::RangeResult>& result) {
    using telemetry::ReadOutcome;
    if (result) return result->count > 0 ? ReadOutcome::found : ReadOutcome::absent;
    const mvcc::ApiError error = mvcc::apiErrorOf(result.error());
    if (error == mvcc::ApiError::compacted) return ReadOutcome::compacted;
    return error == mvcc::ApiError::futureRevision ? ReadOutcome::future : ReadOutcome::unknown;
}

}  // namespace

bool KeyReadReports::admit(base::Nanoseconds now) {
    const std::lock_guard lock(m_mutex);
    if (now - m_secondStartNs >= base::kSecond) {
        m_secondStartNs = now;
        m_readsInSecond = 0;
    }
    return ++m_readsInSecond <= kMaxPerSecond;
}

void KeyReadReports::publish(const mvcc::RangeOp& op, const base::Result<mvcc::RangeResult>& result) {
    telemetry::KeyRead read;
    read.outcome = readOutcomeOf(result);
    if (read.outcome == telemetry::ReadOutcome::unknown || !admit(monotonicNow())) return;
    read.key = base::Bytes::copyOf(op.range.key);
    if (!op.range.end.empty()) read.rangeEnd = base::Bytes::copyOf(op.range.end);
    read.requestedRevision = std::max<std::int64_t>(op.revision, 0);
    read.serializable = op.serializable;
    read.count = result ? result->count : 0;
    m_node.read([&](const mvcc::Store& store) {
        read.revision = result ? result->revision : store.revision();
        // Counting uses only the index, so it reads no row.
        if (read.count == 0 || op.countOnly) return;
        const std::int64_t revision = op.revision > 0 ? op.revision : read.revision;
        if (revision < store.compactRevision()) return;  // compacted since the read
        auto row = store.firstRow(op.range, revision);
        if (!row) return;
        read.main = row->revision.main;
        read.sub = row->revision.sub;
        if (!telemetry::isSecret(row->kv.key, row->kv.value)) read.value = base::Bytes(std::move(row->kv.value));
        read.valueSize = static_cast<std::uint32_t>(row->valueSize);
    });
    std::vector<telemetry::Event> events;
    events.push_back({m_node.clock().stamp(), 0, 0, std::move(read)});
    m_hub.publish(events);
}

}  // namespace raftarium::rpc

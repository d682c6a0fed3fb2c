// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/outcomes/rewound_view.h"

#include "cluster/common/base/coding.h"
#include "cluster/common/base/protobuf_fields.h"

namespace raftarium::inspect {

base::Result<std::unique_ptr<mvcc::ReadView>> RewoundView::of(ReplayedStore& store, std::int64_t revision) {
    constexpr std::string_view kAll("\0", 1);
    std::unique_ptr<RewoundView> view(new RewoundView(store, std::min(revision, store.store().revision())));
    if (const auto read = store.store().range({.range = {kAll, kAll}, .revision = revision}, *view); !read)
        return read.error();
    return std::unique_ptr<mvcc::ReadView>(std::move(view));
}

void RewoundView::add(const mvcc::KeyValueView& kv) {
    constexpr std::uint64_t kTtlSeconds = 3600;
    std::string id, lease;
    base::putFixed64Be(id, static_cast<std::uint64_t>(kv.lease));
    if (kv.lease == 0 || m_withLeases.get(mvcc::Bucket::lease, id)) return;
    base::putVarintUnlessZero(lease, 1, static_cast<std::uint64_t>(kv.lease));
    base::putVarintUnlessZero(lease, 2, kTtlSeconds);
    m_withLeases.put(mvcc::Bucket::lease, id, lease);
}

std::optional<std::string_view> RewoundView::get(mvcc::Bucket bucket, std::string_view key) {
    return bucket == mvcc::Bucket::key && key >= m_end.view() ? std::nullopt : m_withLeases.get(bucket, key);
}

void RewoundView::scan(mvcc::Bucket bucket, std::string_view from, std::string_view to, const Visitor& visit) {
    if (bucket == mvcc::Bucket::key && (to.empty() || to > m_end.view())) to = m_end.view();
    m_withLeases.scan(bucket, from, to, visit);
}

}  // namespace raftarium::inspect

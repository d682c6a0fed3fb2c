// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/database/overlay_backend.h"

#include "cluster/server/mvcc/index/row_key.h"

#include <algorithm>

namespace raftarium::inspect {
namespace {

class OverlayView final : public mvcc::ReadView {
public:
    explicit OverlayView(OverlayBackend& backend) : m_backend(backend) {}
    std::optional<std::string_view> get(mvcc::Bucket bucket, std::string_view key) override {
        return m_backend.get(bucket, key);
    }
    void scan(mvcc::Bucket bucket, std::string_view from, std::string_view to, const Visitor& visit) override {
        m_backend.scan(bucket, from, to, visit);
    }

private:
    OverlayBackend& m_backend;
};

template <typename Row>
mvcc::RowKey rowKeyOf(const Row& row) {
    return {{row.main, row.sub}, row.tombstone != 0};
}

}  // namespace

std::unique_ptr<mvcc::ReadView> OverlayBackend::readView() { return std::make_unique<OverlayView>(*this); }

void OverlayBackend::put(mvcc::Bucket bucket, std::string_view key, std::string_view value) {
    const auto row = bucket == mvcc::Bucket::key ? mvcc::decodeRevision(key) : std::nullopt;
    if (!row) {
        Changes& changes = changesOf(bucket);
        const auto existing = changes.find(key);
        (existing != changes.end() ? existing->second : changes[std::string(key)]) = value;
        return;
    }
    const auto stored = m_arena.add(value);
    if (!stored) {
        m_status = stored.error();
        return;
    }
    m_newRows.push_back({row->revision.main, static_cast<std::uint32_t>(row->revision.sub),
                         static_cast<std::uint32_t>(value.size()) & 0x7fffffffU, row->tombstone, stored->data()});
}

void OverlayBackend::remove(mvcc::Bucket bucket, std::string_view key) { changesOf(bucket)[std::string(key)].reset(); }

std::deque<OverlayBackend::NewRow>::const_iterator OverlayBackend::firstNewRowFrom(std::string_view key) const {
    return std::partition_point(m_newRows.begin(), m_newRows.end(),
                                [&](const NewRow& row) { return rowKeyOf(row).view() < key; });
}

std::string_view OverlayBackend::valueOf(const NewRow& row, std::size_t overheadBytes) {
    if (m_budget.spend(overheadBytes + row.size)) m_arena.releasePages();
    return {row.data, row.size};
}

std::optional<std::string_view> OverlayBackend::get(mvcc::Bucket bucket, std::string_view key) {
    const Changes& changes = changesOf(bucket);
    if (const auto change = changes.find(key); change != changes.end()) return change->second;
    if (bucket == mvcc::Bucket::key) {
        const auto row = firstNewRowFrom(key);
        if (row != m_newRows.end() && rowKeyOf(*row).view() == key)
            return valueOf(*row, ResidentBudget::kPointReadBytes);
    }
    return m_database != nullptr ? m_database->get(bucket, key) : std::nullopt;
}

// Visits the database's rows and then the new rows, which have later revisions.
void OverlayBackend::scanUnchanged(mvcc::Bucket bucket, std::string_view from, std::string_view to,
                                   const mvcc::ReadView::Visitor& visit) {
    bool more = true;
    if (m_database != nullptr)
        m_database->scan(bucket, from, to,
                         [&](std::string_view key, std::string_view value) { return more = visit(key, value); });
    if (bucket != mvcc::Bucket::key) return;
    for (auto row = firstNewRowFrom(from); more && row != m_newRows.end(); ++row) {
        const mvcc::RowKey key = rowKeyOf(*row);
        more = (to.empty() || key.view() < to) && visit(key.view(), valueOf(*row, 0));
    }
}

void OverlayBackend::scan(mvcc::Bucket bucket, std::string_view from, std::string_view to,
                          const mvcc::ReadView::Visitor& visit) {
    const Changes& changes = changesOf(bucket);
    if (changes.empty()) return scanUnchanged(bucket, from, to, visit);
    auto change = changes.lower_bound(from);
    bool more = true;
    const auto visitChangesBefore = [&](std::string_view end) {
        for (; more && change != changes.end() && (end.empty() || change->first < end); ++change) {
            if (change->second) more = visit(change->first, *change->second);
        }
    };
    scanUnchanged(bucket, from, to, [&](std::string_view key, std::string_view value) {
        visitChangesBefore(key);
        const bool changed = change != changes.end() && change->first == key;
        if (more && !changed) more = visit(key, value);
        return more;
    });
    visitChangesBefore(to);
}

}  // namespace raftarium::inspect

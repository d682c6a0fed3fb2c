// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// OverlayBackend lets mvcc::Store write on top of a database that must not change. Nothing is ever committed, and a
// read view shows later writes too, so the caller must keep reads and writes apart.
#pragma once

#include "cluster/inspect/database/database_file.h"
#include "cluster/inspect/database/row_arena.h"
#include "cluster/server/mvcc/backend/backend.h"

#include <array>
#include <deque>
#include <map>
#include <optional>
#include <string>

namespace raftarium::inspect {

class OverlayBackend final : public mvcc::Backend {
public:
    explicit OverlayBackend(mvcc::ReadView* database) : m_database(database) {}  // null for an empty database

    void put(mvcc::Bucket bucket, std::string_view key, std::string_view value) override;
    void remove(mvcc::Bucket bucket, std::string_view key) override;
    std::optional<std::string_view> get(mvcc::Bucket bucket, std::string_view key) override;
    void scan(mvcc::Bucket bucket, std::string_view from, std::string_view to,
              const mvcc::ReadView::Visitor& visit) override;
    std::unique_ptr<mvcc::ReadView> readView() override;

    void commitAsync(std::function<void(base::Status)> done) override { done({}); }
    base::Status commit() override { return {}; }
    std::size_t pendingOperations() const override { return 0; }
    mvcc::BackendSize size() const override { return {}; }
    base::Status defragment() override { return {}; }

    mvcc::ReadView* database() const { return m_database; }  // without the changes
    void releasePages() { m_arena.releasePages(); }
    const base::Status& status() const { return m_status; }  // fails once a row could not be stored

private:
    // The key bucket only grows at its end, so its new rows need no tree and take 24 bytes each.
    struct NewRow {
        std::int64_t main = 0;
        std::uint32_t sub = 0;
        std::uint32_t size : 31 = 0;
        std::uint32_t tombstone : 1 = 0;
        const char* data = nullptr;
    };
    using Changes = std::map<std::string, std::optional<std::string>, std::less<>>;  // nullopt marks a removal

    Changes& changesOf(mvcc::Bucket bucket) { return m_changes[static_cast<std::size_t>(bucket)]; }
    std::deque<NewRow>::const_iterator firstNewRowFrom(std::string_view key) const;
    void scanUnchanged(mvcc::Bucket bucket, std::string_view from, std::string_view to,
                       const mvcc::ReadView::Visitor& visit);
    std::string_view valueOf(const NewRow& row, std::size_t overheadBytes);

    mvcc::ReadView* m_database;
    std::array<Changes, static_cast<std::size_t>(mvcc::Bucket::count_)> m_changes;
    std::deque<NewRow> m_newRows;
    RowArena m_arena;
    ResidentBudget m_budget;
    base::Status m_status;
};

}  // namespace raftarium::inspect

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/database/row_comparison.h"

#include "cluster/common/base/byte_text.h"
#include "cluster/server/mvcc/index/key_index.h"

#include <unordered_map>

namespace raftarium::inspect {
namespace {

// RowCursor turns a view's scan into an iterator, by reading a batch of rows at a time.
class RowCursor {
public:
    RowCursor(mvcc::ReadView& view, std::int64_t lastRevision) : m_view(view), m_end({lastRevision + 1, 0}, false) {
        read({});
    }

    bool done() const { return m_rows.empty(); }
    std::string_view key() const { return done() ? m_end.view() : m_rows[m_next].first.view(); }
    std::string_view record() const { return m_rows[m_next].second; }
    void advance() {
        if (++m_next == m_rows.size()) read(std::string(m_rows.back().first.view()) + '\0');
    }

private:
    void read(const std::string& from) {
        constexpr std::size_t kBatchBytes = 256 << 10;
        m_rows.clear();
        m_next = 0;
        std::size_t bytes = 0;
        m_view.scan(mvcc::Bucket::key, from, m_end.view(), [&](std::string_view key, std::string_view record) {
            // `snapshot restore --bump-revision` writes an empty row.
            if (const auto row = mvcc::decodeRevision(key); row && !record.empty())
                m_rows.push_back({{row->revision, row->tombstone}, record});
            return (bytes += record.size()) < kBatchBytes;
        });
    }

    mvcc::ReadView& m_view;
    mvcc::RowKey m_end;
    std::vector<DatabaseFile::Row> m_rows;
    std::size_t m_next = 0;
};

std::string_view keyInRecord(std::string_view record) {
    mvcc::KeyValueView kv;
    return mvcc::decodeKeyValue(record, kv) ? kv.key : std::string_view();
}

}  // namespace

std::string keyListText(const std::vector<std::string>& keys) {
    constexpr std::size_t kMaxKeyBytes = 120;
    std::string list;
    for (std::size_t i = 0; i < std::min(keys.size(), kMaxListedKeys); ++i)
        list += (i > 0 ? ", " : "") + base::byteTextEnds(keys[i], kMaxKeyBytes);
    return list + (keys.size() > kMaxListedKeys ? ", …" : "");
}

RowDifferences compareRows(mvcc::ReadView& a, mvcc::ReadView& b, const ComparedRevisions& revisions) {
    RowDifferences differences;
    std::array cursors{RowCursor(a, revisions.last), RowCursor(b, revisions.last)};
    // These are each store's puts that the other one lacks, and that nothing has overwritten so far.
    std::array<std::unordered_map<std::string, std::int64_t>, 2> unmatched;
    while ((!cursors[0].done() || !cursors[1].done()) && differences.keys.size() < RowDifferences::kMaxKeys) {
        const int order = cursors[0].key().compare(cursors[1].key());
        const bool changed = order == 0 && cursors[0].record() != cursors[1].record();
        differences.equalRows += order == 0 && !changed ? 1 : 0;
        for (std::size_t side = order > 0 ? 1 : 0; side < (order < 0 ? 1U : 2U); ++side) {
            const auto row = mvcc::decodeRevision(cursors[side].key()).value_or(mvcc::DecodedRevision());
            const bool compacted = row.revision.main <= revisions.compacted, missing = order != 0 && revisions.complete;
            const auto key = [&] { return std::string(keyInRecord(cursors[side].record())); };
            if (compacted && !unmatched[side].empty()) unmatched[side].erase(key());
            if (changed || (missing && !compacted)) {
                differences.add(key(), row.revision.main);
            } else if (missing && !row.tombstone) {
                unmatched[side][key()] = row.revision.main;
            }
            cursors[side].advance();
        }
    }
    for (const auto& puts : unmatched)
        for (const auto& [key, revision] : puts) differences.add(key, revision);
    return differences;
}

}  // namespace raftarium::inspect

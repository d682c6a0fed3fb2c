// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/storage/backend/live_rows.h"

#include "cluster/server/storage/backend/lmdb_environment.h"
#include "cluster/server/storage/backend/lmdb_rows.h"

#include <algorithm>
#include <string_view>
#include <utility>
#include <vector>

namespace raftarium::storage {
namespace {

constexpr std::size_t kRowsAtOnce = 4096;
constexpr std::size_t kBytesAtOnce = 1 << 20;  // but one row at least

// Copies of consecutive rows.
struct CopiedRows {
    std::string bytes;
    std::vector<std::pair<std::size_t, std::size_t>> sizes;  // of key and value

    void add(std::string_view key, std::string_view value) {
        bytes.append(key).append(value);
        sizes.emplace_back(key.size(), value.size());
    }
    bool full() const { return sizes.size() >= kRowsAtOnce || bytes.size() >= kBytesAtOnce; }
    void clear() {
        bytes.clear();
        sizes.clear();
    }
};

// As it is stored: of a long key its beginning (lmdb_rows.h).
std::string lastStoredKey(MDB_txn* transaction, MDB_dbi database) {
    MDB_cursor* cursor = nullptr;
    if (mdb_cursor_open(transaction, database, &cursor) != 0) return {};
    MDB_val key{}, value{};
    std::string last;
    if (mdb_cursor_get(cursor, &key, &value, MDB_LAST) == 0) last = lmdbBytes(key);
    mdb_cursor_close(cursor);
    return last;
}

}  // namespace

base::Result<std::unique_ptr<LiveRows>> LiveRows::open(const std::string& path) {
    auto environment = LmdbEnvironment::openForReading(path);
    if (!environment) return environment.error();
    return std::unique_ptr<LiveRows>(new LiveRows(std::move(*environment)));
}

base::Status LiveRows::scan(mvcc::Bucket bucket, Part part, const mvcc::ReadView::Visitor& visit) {
    const MDB_dbi database = m_environment->database(bucket);
    std::string next, last;
    CopiedRows rows;
    for (bool more = true; more;) {
        rows.clear();
        const auto transaction = m_environment->beginRead();
        if (!transaction) return transaction.error();
        if (next.empty()) last = lastStoredKey(*transaction, database);
        {
            LmdbCursor cursor(*transaction, database, next);
            for (; cursor.valid() && cursor.key().substr(0, last.size()) <= last && !rows.full(); cursor.next())
                rows.add(cursor.key(), part == Part::whole ? cursor.value() : std::string_view());
            more = rows.full();
        }
        m_environment->endRead(*transaction);
        std::string_view rest = rows.bytes, key;
        for (const auto& [keyBytes, valueBytes] : rows.sizes) {
            key = rest.substr(0, keyBytes);
            if (!visit(key, rest.substr(keyBytes, valueBytes))) return {};
            rest.remove_prefix(keyBytes + valueBytes);
        }
        next = std::string(key) + '\0';
    }
    return {};
}

}  // namespace raftarium::storage

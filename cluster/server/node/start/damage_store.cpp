// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/node/start/damage_store.h"

#include "cluster/server/mvcc/txn/operations.h"
#include "cluster/server/node/start/log_lock.h"
#include "cluster/server/node/start/member_paths.h"
#include "cluster/server/storage/backend/lmdb_backend.h"

namespace raftarium::node {
namespace {

struct Row {
    std::string key;
    std::string record;
    std::int64_t revision = 0;
};

}  // namespace

base::Result<std::int64_t> damageStore(base::FileSystem& fs, const std::string& dataDir, std::string_view key) {
    Config config;
    config.dataDir = dataDir;
    const MemberPaths paths = memberPaths(config);
    const auto lock = lockLog(fs, paths.wal);
    if (!lock) return lock.error();
    if (!fs.exists(paths.backend)) return base::Error{base::Errc::notFound, paths.backend + ": store not found"};
    const auto backend = storage::openLmdbBackend(paths.backend, {});
    if (!backend) return backend.error();
    Row newest;
    (*backend)->scan(mvcc::Bucket::key, {}, {}, [&](std::string_view row, std::string_view record) {
        mvcc::KeyValueView kv;
        if (mvcc::decodeKeyValue(record, kv) && kv.key == key && !kv.value.empty()) {
            newest = {std::string(row), std::string(record), kv.modRevision};
            // The value is a view into the record.
            newest.record[static_cast<std::size_t>(kv.value.data() - record.data())] ^= 1;
        }
        return true;
    });
    if (newest.revision == 0)
        return base::Error{base::Errc::notFound, paths.backend + ": the key \"" + std::string(key) + "\" has no value"};
    (*backend)->put(mvcc::Bucket::key, newest.key, newest.record);
    if (auto status = (*backend)->commit(); !status) return status.error();
    return newest.revision;
}

}  // namespace raftarium::node

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file implements compareWithWrites(). The database is under suspicion here, so the model gets neither its rows
// nor any assumption.
#include "cluster/common/base/coding.h"
#include "cluster/inspect/outcomes/backup_fit.h"
#include "cluster/inspect/outcomes/log_model.h"
#include "cluster/server/mvcc/index/key_index.h"

#include <algorithm>

namespace raftarium::inspect {
namespace comparison {
namespace {

struct Row {
    bool hasSizeOf(const KeyOp* op) const { return op->kind == KeyOp::Kind::put && op->valueBytes == valueBytes; }
    bool isResultOf(const KeyOp* op) const {
        if (revision == 0) return op->kind == KeyOp::Kind::deletion || op->keepsLease;
        return hasSizeOf(op) && op->value != nullptr && op->valueHash == valueHash;
    }

    std::int64_t revision = 0;  // 0 if the database does not have the key
    std::uint32_t valueBytes = 0, valueHash = 0;
};

// `beforeLog` is the newest revision of any key that the log does not mention.
std::optional<RowDifferences> compare(const LogModel& model, const VersionTable& table, const std::vector<Row>& rows,
                                      std::int64_t beforeLog) {
    const auto isLogged = [&](std::uint32_t id, const LogModel::LastWrites& last) {
        return std::ranges::any_of(last.ops, [&](const KeyOp* op) { return rows[id].isResultOf(op); });
    };
    // Once a row has come from the log, all later rows must have come from it too.
    std::int64_t inLog = INT64_MAX;
    for (std::uint32_t id = 0; id < rows.size(); ++id)
        if (rows[id].revision > beforeLog && isLogged(id, model.lastWrites(id)))
            inLog = std::min(inLog, rows[id].revision);

    std::optional<RowDifferences> found;
    for (std::uint32_t id = 0; id < rows.size(); ++id) {
        const LogModel::LastWrites last = model.lastWrites(id);
        // An older row can equal a logged value by chance, so a later row is blamed only if it also has a logged size.
        const bool resembles =
            rows[id].revision > inLog &&
            std::ranges::none_of(
                last.ops, [](const KeyOp* op) { return op->value == nullptr && op->kind == KeyOp::Kind::put; }) &&
            std::ranges::any_of(last.ops, [&](const KeyOp* op) { return rows[id].hasSizeOf(op); });
        const bool wasPut = std::ranges::any_of(model.inference().writesOf(id), [&](std::uint32_t op) {
            return model.log().ops[op].kind == KeyOp::Kind::put;
        });
        if (!wasPut || (last.mayBeOlder && !resembles)) continue;
        if (!found) found.emplace();
        if (!isLogged(id, last)) found->add(table.key(id), rows[id].revision);
    }
    return found;
}

KeyDoubt loggedStates(const LogModel& model, VersionTable& table, const std::string& key) {
    const LogModel::LastWrites last = model.lastWrites(table.findKey(key).value_or(0));
    KeyDoubt doubt{key, {}, last.mayBeOlder};
    for (const KeyOp* op : last.ops) {
        if (op->kind == KeyOp::Kind::deletion)
            doubt.others.push_back({std::nullopt, model.indexOf(*op)});
        else if (op->value != nullptr)
            doubt.others.push_back({std::string(op->value, op->valueBytes), model.indexOf(*op)});
    }
    doubt.mayBeUnknown = doubt.mayBeUnknown || doubt.others.empty();
    return doubt;
}

}  // namespace
}  // namespace comparison

base::Result<std::optional<RowDifferences>> compareWithWrites(DatabaseFile& database,
                                                              const std::vector<const MemberLog*>& logs,
                                                              const ProgressCallback& progress,
                                                              std::map<std::string, KeyDoubt>* logged) {
    // The values are kept only in a second pass, because a database seldom differs.
    if (logged != nullptr)
        if (auto found = compareWithWrites(database, logs, progress); !found || !*found || (*found)->keys.empty())
            return found;
    constexpr raft::Index kMaxEntries = 500'000;  // bounds the memory
    const raft::Index last = database.consistentIndex();
    const LogChain chain = LogChain::through(last, logs);
    if (chain.spans.empty()) return std::optional<RowDifferences>();

    VersionTable table;
    table.setLastIndex(chain.lastIndex);
    LogModel model(table, {.later = LogEvidence::withoutKeys(&database), .assumes = false}, logged != nullptr);
    const raft::Index first = std::max(chain.firstLeadingTo(last), last - std::min(last, kMaxEntries));
    if (const base::Status read = model.read(chain, first, last, progress); !read) {
        if (read.error().code == base::Errc::noSpace) return std::optional<RowDifferences>();
        return read.error();
    }
    if (const auto inferred = model.infer(progress); !inferred) return inferred.error();

    std::vector<comparison::Row> rows(table.keyCount());
    std::int64_t beforeLog = 0;
    const base::Status scanned = database.withProgress(progress, [&] {
        database.scan(mvcc::Bucket::key, {}, {}, [&](std::string_view, std::string_view record) {
            mvcc::KeyValueView kv;
            if (!mvcc::decodeKeyValue(record, kv)) return true;
            if (const auto id = table.findKey(kv.key))
                rows[*id] = {kv.version != 0 ? kv.modRevision : 0, static_cast<std::uint32_t>(kv.value.size()),
                             base::crc32c(0, kv.value)};
            else
                beforeLog = std::max(beforeLog, kv.modRevision);
            return true;
        });
        return base::Status();
    });
    if (!scanned) return scanned.error();
    std::optional<RowDifferences> found = comparison::compare(model, table, rows, beforeLog);
    if (logged != nullptr && found)
        for (const std::string& key : found->keys) (*logged)[key] = comparison::loggedStates(model, table, key);
    return found;
}

}  // namespace raftarium::inspect

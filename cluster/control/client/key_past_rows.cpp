// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The past of a key from the rows of the backend. etcd's API tells it only by a watch on all that has happened since
// the last compaction, which takes seconds where that is much.
#include "cluster/common/base/protobuf_fields.h"
#include "cluster/control/client/etcd_client.h"
#include "cluster/control/client/key_past.h"
#include "cluster/control/client/store_reader.h"

#include <algorithm>

namespace raftarium::client {

namespace {

constexpr std::size_t kRevisionBytes = 17;  // main (8), '_', sub (8); a deletion has one more
// Fields of mvccpb.KeyValue.
constexpr std::uint32_t kCreated = 2, kModified = 3, kVersion = 4, kLease = 6;

// The numbers of a record, of which there may be only the beginning: then without its lease.
void readRecord(const std::string& record, KeyValue& out) {
    for (base::FieldReader fields(record); fields.next();) {
        const auto value = static_cast<std::int64_t>(fields.integer());
        if (fields.number() == kCreated) out.createRevision = value;
        if (fields.number() == kModified) out.modRevision = value;
        if (fields.number() == kVersion) out.version = value;
        if (fields.number() == kLease) out.lease = value;
    }
}

}  // namespace

KeyPast pastOfRows(EtcdClient& client, const std::string& key, const KeyRows& rows, std::size_t max,
                   const KeyPast* known) {
    KeyPast out;
    out.whole = rows.rows.size() < max;
    for (auto row = rows.rows.rbegin(); row != rows.rows.rend(); ++row) {
        if (row->key.size() < kRevisionBytes) continue;
        KeyValue change;
        change.key = key;
        change.modRevision = static_cast<std::int64_t>(base::readFixed64Be(row->key.data()));
        const bool put = row->key.size() == kRevisionBytes;
        if (put) readRecord(row->value, change);
        if (put && row->value.size() < row->valueSize) {
            const auto before = [&](const KeyValue& one) { return one.modRevision == change.modRevision; };
            const KeyValue* read = nullptr;
            if (known)
                if (const auto it = std::find_if(known->changes.begin(), known->changes.end(), before);
                    it != known->changes.end())
                    read = &*it;
            RangeOptions at;
            at.revision = change.modRevision;
            at.serializable = true;  // not keys-only, which has no lease on etcd 3.7
            const auto found = read ? base::Result<RangeResult>(RangeResult()) : client.range(key, at);
            if (found && !found->kvs.empty()) read = &found->kvs.front();
            if (read) change = {key, {}, read->createRevision, read->modRevision, read->version, read->lease};
        }
        if (put) change.version = std::max<std::int64_t>(1, change.version);  // 0 would be a deletion
        out.changes.push_back(std::move(change));
    }
    return out;
}

}  // namespace raftarium::client

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/wal/wal_request.h"

#include "cluster/common/base/protobuf_fields.h"
#include "cluster/server/wire/members/membership_json.h"
#include "cluster/server/wire/request_operation.h"

#include <algorithm>

namespace raftarium::inspect {

namespace {

constexpr int kNestedTxnsMax = 64;

// `kind` is a field number of etcdserverpb.RequestOp: 1 range, 2 put, 3 delete or 4 txn.
void addKeyAccesses(std::uint32_t kind, std::string_view request, int depth, std::vector<KeyAccess>& out) {
    if (kind == 1 || kind == 3) out.push_back({protoBytes(request, 1), protoBytes(request, 2), {}});
    if (kind == 2) out.push_back({protoBytes(request, 1), {}, protoBytes(request, 2)});
    if (kind != 4 || depth > kNestedTxnsMax) return;
    for (base::FieldReader txn(request); txn.next();) {
        const std::string_view item = txn.bytes();
        if (txn.number() == 1) {
            out.push_back({protoBytes(item, 3), protoBytes(item, 64), protoBytes(item, 7)});
            continue;
        }
        for (base::FieldReader op(item); op.next();) addKeyAccesses(op.number(), op.bytes(), depth + 1, out);
    }
}

// Returns the member that publishes its attributes in this request, or 0. etcd 3.5 still uses a v2 request for it.
std::uint64_t publishingMember(std::string_view request) {
    for (base::FieldReader fields(request); fields.next();) {
        if (fields.number() == 1301) return protoInteger(fields.bytes(), 1);
        if (fields.number() != 2) continue;
        const std::string_view v2 = fields.bytes() == "PUT" ? request : fields.bytes();
        return wire::attributesPathMember(protoBytes(v2, 3)).value_or(0);
    }
    return 0;
}

}  // namespace

std::string_view protoBytes(std::string_view message, std::uint32_t number) {
    std::string_view bytes;
    for (base::FieldReader field(message); field.next();)
        if (field.isBytes() && field.number() == number) bytes = field.bytes();
    return bytes;
}

std::uint64_t protoInteger(std::string_view message, std::uint32_t number) {
    std::uint64_t integer = 0;
    for (base::FieldReader field(message); field.next();)
        if (field.isVarint() && field.number() == number) integer = field.integer();
    return integer;
}

EntryPayload entryPayload(std::string_view entry) {
    return {static_cast<raft::EntryType>(protoInteger(entry, 1)), protoBytes(entry, 4)};
}

std::vector<KeyAccess> keyAccesses(const EntryPayload& payload) {
    std::vector<KeyAccess> accesses;
    if (payload.type != raft::EntryType::normal) return accesses;
    for (base::FieldReader fields(payload.data); fields.next();) {
        if (fields.number() == 2) break;  // a v2 request, whose fields have other meanings
        // InternalRaftRequest has the requests of RequestOp in the same order, starting at field 3.
        if (fields.number() > 2) addKeyAccesses(fields.number() - 2, fields.bytes(), 0, accesses);
    }
    return accesses;
}

RequestKeys requestKeys(const EntryPayload& payload) {
    constexpr std::uint32_t kTxnField = 6, kCompareField = 1;
    RequestKeys keys;
    const std::vector<KeyAccess> accesses = keyAccesses(payload);
    if (accesses.empty()) return keys;
    const auto isFirstKey = [&](const KeyAccess& each) {
        return each.key == accesses.front().key && each.rangeEnd.empty();
    };
    if (std::ranges::all_of(accesses, isFirstKey)) keys.onlyKey = accesses.front().key;
    for (base::FieldReader fields(protoBytes(payload.data, kTxnField)); fields.next();) {
        if (fields.number() == kCompareField && std::ranges::count(keys.compared, fields.bytes()) == 0)
            keys.compared.emplace_back(fields.bytes());
    }
    return keys;
}

void collectMemberName(std::string_view entry, MemberNames& names) {
    const EntryPayload payload = entryPayload(entry);
    const bool normal = payload.type == raft::EntryType::normal;
    const std::uint64_t publisher = normal ? publishingMember(payload.data) : 0;
    if (normal && publisher == 0) return;
    const telemetry::Operation operation = wire::operationOfEntry(payload.type, payload.data);
    if (!operation.name.empty()) names[normal ? publisher : operation.member] = operation.name;
}

}  // namespace raftarium::inspect

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/listing/wal_schema.h"

#include "cluster/common/base/lease_id.h"
#include "proto/etcd/etcdserver.pb.h"
#include "proto/etcd/raft.pb.h"
#include "proto/etcd/raft_internal.pb.h"
#include "proto/etcd/wal.pb.h"

#include <algorithm>

namespace raftarium::inspect {

using google::protobuf::Descriptor;
using google::protobuf::FieldDescriptor;

const Descriptor* nestedType(const FieldDescriptor& field, const Descriptor* entryData) {
    if (field.cpp_type() == FieldDescriptor::CPPTYPE_MESSAGE) return field.message_type();
    return field.full_name() == "raftpb.Entry.Data" ? entryData : nullptr;
}

const Descriptor* recordDataType(WalRecordKind kind) {
    switch (kind) {
        case WalRecordKind::metadata:
            return etcdserverpb::Metadata::descriptor();
        case WalRecordKind::entry:
            return raftpb::Entry::descriptor();
        case WalRecordKind::state:
            return raftpb::HardState::descriptor();
        case WalRecordKind::snapshot:
            return walpb::Snapshot::descriptor();
        default:
            return nullptr;
    }
}

// An entry says by its type what it holds. etcd 3.4 still writes some requests in their old form.
const Descriptor* entryDataType(WalRecordKind kind, std::string_view data) {
    if (kind != WalRecordKind::entry) return nullptr;
    for (base::FieldReader fields(data); fields.next();) {
        if (fields.number() == 1 && fields.integer() == raftpb::EntryConfChange)
            return raftpb::ConfChange::descriptor();
        if (fields.number() == 1 && fields.integer() == raftpb::EntryConfChangeV2)
            return raftpb::ConfChangeV2::descriptor();
        if (fields.number() != 4 || !fields.isBytes()) continue;
        base::FieldReader request(fields.bytes());
        // Its second field is the method, a short word; of a new request it is an old one as a whole.
        while (request.next())
            if (request.number() == 2 && request.isBytes() && request.bytes().size() <= 6)
                return etcdserverpb::Request::descriptor();
    }
    return etcdserverpb::InternalRaftRequest::descriptor();
}

const std::vector<const FieldDescriptor*>& allWalFields() {
    static const auto kFields = [] {
        std::vector<const Descriptor*> types{etcdserverpb::Metadata::descriptor(),
                                             raftpb::Entry::descriptor(),
                                             raftpb::HardState::descriptor(),
                                             walpb::Snapshot::descriptor(),
                                             raftpb::ConfChange::descriptor(),
                                             raftpb::ConfChangeV2::descriptor(),
                                             etcdserverpb::InternalRaftRequest::descriptor()};
        std::vector<const FieldDescriptor*> fields;
        for (std::size_t next = 0; next < types.size(); ++next) {
            for (int i = 0; i < types[next]->field_count(); ++i) {
                fields.push_back(types[next]->field(i));
                const Descriptor* const nested = fields.back()->message_type();
                if (nested != nullptr && std::ranges::count(types, nested) == 0) types.push_back(nested);
            }
        }
        return fields;
    }();
    return kFields;
}

std::string schemaNameOf(const FieldDescriptor& field) {
    return std::string(field.containing_type()->name()) + '.' + std::string(field.name());
}

bool isMemberId(const FieldDescriptor& field) {
    static constexpr std::string_view kNames[] = {"vote",   "NodeID",   "node_id",         "memberID",     "member_ID",
                                                  "voters", "learners", "voters_outgoing", "learners_next"};
    return std::ranges::count(kNames, field.name()) > 0;
}

bool isLeaseId(const FieldDescriptor& field) {
    return field.name() == "lease" || (field.name() == "ID" && field.containing_type()->name().starts_with("Lease"));
}

std::string numberText(const FieldDescriptor* field, std::uint64_t number) {
    if (field == nullptr) return std::to_string(number);
    const auto asSigned = static_cast<std::int64_t>(number);
    if (isLeaseId(*field)) return base::leaseIdText(asSigned);
    if (isMemberId(*field) || field->name() == "ID" || field->name() == "id" || field->name() == "ClusterID")
        return base::hexId(number);
    if (field->cpp_type() == FieldDescriptor::CPPTYPE_BOOL) return number != 0 ? "true" : "false";
    const bool isSigned =
        field->cpp_type() == FieldDescriptor::CPPTYPE_INT64 || field->cpp_type() == FieldDescriptor::CPPTYPE_INT32;
    return isSigned ? std::to_string(asSigned) : std::to_string(number);
}

bool hasField(WalRecordKind kind, std::string_view data, const FieldTest& test) {
    const Descriptor* const entryData = entryDataType(kind, data);
    std::vector<std::pair<const Descriptor*, std::string_view>> messages{{recordDataType(kind), data}};
    while (!messages.empty()) {
        const auto [type, bytes] = messages.back();
        messages.pop_back();
        for (base::FieldReader read(bytes); type != nullptr && read.next();) {
            const FieldDescriptor* const field = type->FindFieldByNumber(static_cast<int>(read.number()));
            if (field == nullptr) continue;
            if (test(*field, read)) return true;
            if (read.isBytes()) messages.emplace_back(nestedType(*field, entryData), read.bytes());
        }
    }
    return false;
}

}  // namespace raftarium::inspect

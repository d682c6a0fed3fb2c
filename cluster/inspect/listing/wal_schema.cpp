// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/listing/wal_schema.h"

#include "cluster/base/protobuf_fields.h"
#include "proto/etcd/etcdserver.pb.h"
#include "proto/etcd/raft.pb.h"
#include "proto/etcd/raft_internal.pb.h"
#include "proto/etcd/wal.pb.h"

namespace raftarium::inspect {

using google::protobuf::Descriptor;
using google::protobuf::FieldDescriptor;

const Descriptor* nestedType(const FieldDescriptor& field, const Descriptor* entryData) {
    if (field.cpp_type() == FieldDescriptor::CPPTYPE_MESSAGE) return field.message_type();
    return field.full_name() == "raftpb.Entry.Data" ? entryData : nullptr;
}

const Descriptor* recordDataType(const WalRecordInfo& record) {
    switch (record.kind) {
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
const Descriptor* entryDataType(const WalRecordInfo& record) {
    if (record.kind != WalRecordKind::entry) return nullptr;
    for (base::FieldReader fields(record.dataBytes()); fields.next();) {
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

}  // namespace raftarium::inspect

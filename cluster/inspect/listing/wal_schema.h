// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions find the protobuf types of the messages in a WAL record, which the format leaves implicit.
#pragma once

#include "cluster/common/base/protobuf_fields.h"
#include "cluster/inspect/wal/wal_values.h"

#include <google/protobuf/descriptor.h>

#include <functional>

namespace raftarium::inspect {

// Each returns null if there is no such message. `data` is the data field of the record.
const google::protobuf::Descriptor* recordDataType(WalRecordKind kind);
const google::protobuf::Descriptor* entryDataType(WalRecordKind kind, std::string_view data);
const google::protobuf::Descriptor* nestedType(const google::protobuf::FieldDescriptor& field,
                                               const google::protobuf::Descriptor* entryData);

const std::vector<const google::protobuf::FieldDescriptor*>& allWalFields();
std::string schemaNameOf(const google::protobuf::FieldDescriptor& field);  // "PutRequest.key"
bool isMemberId(const google::protobuf::FieldDescriptor& field);
bool isLeaseId(const google::protobuf::FieldDescriptor& field);
// IDs are written in hex. `field` is null for a field that the schema does not know.
std::string numberText(const google::protobuf::FieldDescriptor* field, std::uint64_t number);

// Returns true if `test` accepts one of the record's fields, at any depth. It does not look into stored values.
using FieldTest = std::function<bool(const google::protobuf::FieldDescriptor&, const base::FieldReader&)>;
bool hasField(WalRecordKind kind, std::string_view data, const FieldTest& test);

}  // namespace raftarium::inspect

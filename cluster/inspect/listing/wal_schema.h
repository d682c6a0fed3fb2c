// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions find the protobuf types of the messages in a WAL record, which the format leaves implicit.
#pragma once

#include "cluster/inspect/wal/wal_values.h"

#include <google/protobuf/descriptor.h>

namespace raftarium::inspect {

// Each returns null if there is no such message.
const google::protobuf::Descriptor* recordDataType(const WalRecordInfo& record);
const google::protobuf::Descriptor* entryDataType(const WalRecordInfo& record);
const google::protobuf::Descriptor* nestedType(const google::protobuf::FieldDescriptor& field,
                                               const google::protobuf::Descriptor* entryData);

}  // namespace raftarium::inspect

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/api/message_schema.h"

namespace raftarium::rpc {

google::protobuf::FileDescriptorProto describe(const google::protobuf::FileDescriptor& file) {
    google::protobuf::FileDescriptorProto description;
    file.CopyTo(&description);
    for (auto& message : *description.mutable_message_type()) {
        for (auto& field : *message.mutable_field()) {
            if (!field.options().has_deprecated()) continue;
            field.set_type(google::protobuf::FieldDescriptorProto::TYPE_STRING);
            field.clear_options();
        }
    }
    return description;
}

}  // namespace raftarium::rpc

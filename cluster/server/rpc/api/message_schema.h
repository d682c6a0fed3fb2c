// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions describe the API's messages as etcd declares them. Our generated classes use bytes where etcd uses
// string, so that they accept invalid UTF-8; `deprecated = false` marks these fields (proto/CMakeLists.txt).
#pragma once

#include <google/protobuf/descriptor.h>
#include <google/protobuf/descriptor.pb.h>

namespace raftarium::rpc {

// True if etcd declares the field as a string.
inline bool isText(const google::protobuf::FieldDescriptor& field) {
    return field.type() == google::protobuf::FieldDescriptor::TYPE_STRING || field.options().has_deprecated();
}

// Returns the file descriptor with etcd's field types.
google::protobuf::FileDescriptorProto describe(const google::protobuf::FileDescriptor& file);

}  // namespace raftarium::rpc

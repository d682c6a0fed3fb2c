// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/wire/go_messages.h"

#include "cluster/server/wire/go_fields.h"

#include <google/protobuf/message.h>

namespace raftarium::wire {
namespace {

using google::protobuf::Descriptor;
using google::protobuf::FieldDescriptor;

// Calls itself as deep as the types are nested: none of these holds one of its own kind.
bool isSound(const Descriptor& type, std::string_view message) {
    GoFields fields(message);
    while (fields.next()) {
        const FieldDescriptor* field = type.FindFieldByNumber(fields.number());
        if (field == nullptr) continue;
        const bool packed = field->is_repeated() && fields.isBytes();
        if (field->cpp_type() == FieldDescriptor::CPPTYPE_MESSAGE) {
            if (!isSound(*field->message_type(), fields.bytes())) return false;
        } else if (packed || field->cpp_type() == FieldDescriptor::CPPTYPE_STRING) {
            (void)fields.bytes();
        } else if (field->cpp_type() != FieldDescriptor::CPPTYPE_DOUBLE) {  // etcd's messages have none
            (void)fields.integer();
        }
    }
    return fields.ok();
}

}  // namespace

bool parse(std::string_view bytes, google::protobuf::Message& out) {
    return isSound(*out.GetDescriptor(), bytes) && out.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()));
}

}  // namespace raftarium::wire

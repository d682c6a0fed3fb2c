// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file converts etcd's messages to and from JSON as etcd's gateway does. Fields use their .proto names, bytes are
// base64, 64-bit numbers are strings, and enums use their names. Requests may also use lowerCamelCase fields, plain
// numbers and numeric enums. Zero and empty values are omitted, and unknown fields are ignored. Any thread.
#pragma once

#include "cluster/common/base/result.h"

#include <google/protobuf/descriptor.h>

#include <optional>
#include <string>
#include <string_view>

namespace raftarium::rpc {

// Reads the consecutive JSON values in a request body, with or without whitespace between them.
class JsonRequests {
public:
    // Deeper requests are rejected, because protobuf could not encode the response (30 levels of nested transactions).
    static constexpr std::size_t kDepthMax = 96;
    // Limits the memory that parsing one request takes. The HTTP server limits the size of the text.
    static constexpr std::size_t kValuesMax = 500'000;

    explicit JsonRequests(std::string_view body) : m_left(body) {}
    // Returns the next value as a serialized message of this type, or nothing at the end. Common errors use the same
    // text as etcd's gateway.
    base::Result<std::optional<std::string>> next(const google::protobuf::Descriptor& type);
    // For text that is still arriving: whether more text could no longer change the result of next().
    bool hasNext() const;
    std::string_view unread() const { return m_left; }

private:
    std::string_view m_left;
};

// Appends the serialized message to `out` as JSON. Returns false if it cannot be converted.
bool appendJson(const google::protobuf::Descriptor& type, std::string_view bytes, std::string& out);
// Returns the text as a quoted JSON string.
std::string jsonText(std::string_view text);

}  // namespace raftarium::rpc

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// etcd's messages in JSON, as its gateway takes and gives them: fields by their names in the .proto files, in requests
// also as lowerCamel; bytes in base64; numbers of 64 bits as text, in requests also as numbers; enums by name, in
// requests also by number. What is zero or empty is left out. Unknown fields are ignored. Any thread.
#pragma once

#include "cluster/base/result.h"

#include <google/protobuf/descriptor.h>

#include <optional>
#include <string>
#include <string_view>

namespace raftarium::rpc {

// The values of a request's body, one after the other, with or without spaces between them.
class JsonRequests {
public:
    // Deeper ones are refused, because protobuf could not write the answer to a transaction that is nested so deep (30
    // levels of transactions).
    static constexpr std::size_t kDepthMax = 96;
    // Limits the memory that parsing one request takes. The HTTP server limits the size of the text.
    static constexpr std::size_t kValuesMax = 500'000;

    explicit JsonRequests(std::string_view body) : m_left(body) {}
    // The next value as a message of this type, on the wire. Nothing: there is none. Errors have the texts of etcd's
    // gateway where users meet them often.
    base::Result<std::optional<std::string>> next(const google::protobuf::Descriptor& type);
    // For text that is still arriving: whether more text could no longer change the result of next().
    bool hasNext() const;
    std::string_view unread() const { return m_left; }

private:
    std::string_view m_left;
};

// Appends the message with these bytes. False: it cannot be written.
bool appendJson(const google::protobuf::Descriptor& type, std::string_view bytes, std::string& out);
// A text with its quotes.
std::string jsonText(std::string_view text);

}  // namespace raftarium::rpc

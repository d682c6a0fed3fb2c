// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The bytes of one message of a response. Many responses may share the same last bytes (events that go to many
// watchers), which are then not copied for each.
#pragma once

#include <cstddef>
#include <memory>
#include <string>
#include <utility>

namespace google::protobuf {
class Message;
class MessageLite;
}  // namespace google::protobuf

namespace raftarium::rpc {

struct Payload {
    Payload() = default;
    Payload(std::string bytes) : head(std::move(bytes)) {}  // NOLINT(google-explicit-constructor)
    Payload(std::string first, std::shared_ptr<const std::string> shared)
        : head(std::move(first)), tail(std::move(shared)) {}

    std::size_t size() const { return head.size() + (tail ? tail->size() : 0); }
    std::string joined() && { return tail ? head + *tail : std::move(head); }

    std::string head;
    std::shared_ptr<const std::string> tail;  // follows the head; may be null
};

Payload encode(const google::protobuf::MessageLite& message);

}  // namespace raftarium::rpc

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Generated messages, for requests that are not read into the store's and the users' own values (request_readers.h).
#pragma once

#include <string_view>

namespace google::protobuf {
class Message;
}

namespace raftarium::wire {

// False where a member of etcd would not read these bytes as such a message. Protobuf alone takes a field of another
// kind for an unknown one, and would forward it.
bool parse(std::string_view bytes, google::protobuf::Message& out);

}  // namespace raftarium::wire

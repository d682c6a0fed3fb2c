// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Why TLS with a server fails. gRPC says little of it: an alert of the server reaches its caller as a closed
// connection. Internal to this layer.
#pragma once

#include "cluster/control/client/credentials.h"

#include <string>

namespace raftarium::client {

// Tries the handshake once more, for at most two seconds, and says what went wrong, as a phrase with the server as its
// subject: "its certificate is not trusted ...". Empty if it succeeds, or if nobody can be reached at `target`
// ("127.0.0.1:2379").
// If the client's own files cannot be used any more, it says that.
std::string whyTlsFails(const std::string& target, const Credentials& credentials);

}  // namespace raftarium::client

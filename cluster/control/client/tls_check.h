// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Tries TLS with any server, to say beforehand whether it will do.
#pragma once

#include "cluster/control/client/credentials.h"

#include <string>

namespace raftarium::client {

// What goes wrong in a handshake with the server at an https:// URL, as a phrase with the server as its subject: "its
// certificate is not trusted ...". Empty if nothing does, or if nobody can be reached. Blocks for a few seconds at
// most.
std::string tlsProblem(const std::string& url, const Credentials& credentials);

}  // namespace raftarium::client

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What the commands about users and roles have in common.
#pragma once

#include "cluster/control/client/users_client.h"
#include "cluster/tools/ctl/ctl_command.h"

#include <functional>
#include <string>

namespace raftarium::tools {

// Prints `done` when it is done, or its header in other formats. A format that the answer cannot have is refused before
// anything is changed.
using UsersChange = std::function<base::Result<client::Header>(client::UsersClient&)>;
base::Status changeUsers(const Commands& commands, const std::string& done, const UsersChange& change);

using UsersQuestion = std::function<Formatter::Text(client::UsersClient&, const Formatter&)>;
base::Status showUsers(const Commands& commands, const UsersQuestion& ask);

}  // namespace raftarium::tools

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Names and passwords of users, given with the flags or asked for, as etcdctl does both.
#pragma once

#include "cluster/common/base/result.h"

#include <optional>
#include <string>

namespace raftarium::tools {

// "NAME:PASSWORD" apart; without a colon there is no password. Only the first colon separates.
struct UserArgument {
    std::string name;
    std::optional<std::string> password;
};
UserArgument parseUser(const std::string& text);

// Asks at the terminal, which does not show what is typed. Without a terminal the next line of the input is the answer.
// The error: it was interrupted, or there is nothing more to read.
base::Result<std::string> askPassword(const std::string& question);
// Asks twice for the password that a user shall have; not empty.
base::Result<std::string> askNewPassword(const std::string& user);
// For --interactive=false: the first word of the next line of the input, without a question.
std::string readPassword();

}  // namespace raftarium::tools

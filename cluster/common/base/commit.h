// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The commit that a program was built from. In a library of its own (raftarium_commit) that only the programs link, so
// that a new commit compiles one line and links them.
#pragma once

#include <string>
#include <string_view>

namespace raftarium::base {

// Abbreviated, as git prints it; empty where the source was no checkout and the build was not told (RAFTARIUM_COMMIT).
std::string_view builtCommit();

// "Git SHA: 4abed1c" and a line's end, as etcd's programs say it; empty if it is not known.
std::string commitLine();

}  // namespace raftarium::base

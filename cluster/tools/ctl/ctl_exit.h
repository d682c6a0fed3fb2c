// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions determine the name under which the program was invoked, and its exit code. raftariumctl exits with 2
// for invalid arguments and 1 for other errors. As etcdctl or etcdutl, it uses their exit codes.
#pragma once

#include "cluster/common/base/result.h"

#include <cstdint>
#include <string>
#include <string_view>

namespace raftarium::tools {

enum class Program : std::uint8_t { raftariumctl, etcdctl, etcdutl };
Program programFromPath(std::string_view path);  // `path` is argv[0], which may be a link
const char* nameOf(Program program);

// etcdctl's exit codes.
enum class Exit : std::uint8_t {
    failed = 1,
    noConnection = 2,
    badInput = 3,
    unsupported = 4,  // a flag has an unsupported value
    interrupted = 5,
    badArguments = 128,
};

// Returns an error for invalid arguments.
base::Error usage(const std::string& text, Exit exit = Exit::badArguments);
bool isUsage(const base::Error& error);
// Returns the same error, with the code that etcdctl exits with.
base::Error exitingWith(base::Error error, Exit exit);
// Returns an error that passes on the exit code of a child program, regardless of our own name.
base::Error programEnded(int code, const std::string& text);

int exitCode(const base::Error& error, Program program);

}  // namespace raftarium::tools

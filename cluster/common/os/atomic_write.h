// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions write a file so that an interruption never leaves part of it under its name.
#pragma once

#include "cluster/common/base/result.h"

#include <functional>
#include <string>
#include <string_view>

namespace raftarium::os {

struct WriteOptions {
    bool durable = false;    // the file also survives a power failure, so it cannot be a device or a pipe
    bool isPrivate = false;  // only its owner may read it. Otherwise, it keeps the permissions of the file it replaces
};

// Lets `write` create or truncate PATH.part-NUMBER, and renames that to `path` if it succeeds. A device or a pipe is
// written directly.
base::Status writeAtomically(const std::string& path, const std::function<base::Status(const std::string&)>& write,
                             WriteOptions options = {});
base::Status writeTextAtomically(const std::string& path, std::string_view text, WriteOptions options = {});
// From now on, SIGINT, SIGTERM and SIGHUP delete the partial file before they end the process. A signal that is ignored
// or already has a handler is left alone.
void deletePartialFileOnSignals();

// Makes the names in a directory durable. It skips a directory that is write-only, or whose file system cannot do that.
base::Status syncDirectory(const std::string& path);

}  // namespace raftarium::os

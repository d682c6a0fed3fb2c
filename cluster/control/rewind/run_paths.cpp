// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/rewind/run_paths.h"

#include "cluster/control/spec/paths.h"

#include <filesystem>

namespace raftarium::control {

base::Status removeTree(const std::string& path) {
    std::error_code error;
    std::filesystem::remove_all(path, error);
    return error ? base::Status(ioError("cannot delete " + path, error.value())) : base::Status();
}

}  // namespace raftarium::control

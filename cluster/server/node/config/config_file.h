// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The file of --config-file: YAML (or JSON, which is YAML, too) with the names of flags as keys, as etcd's
// etcd.conf.yml. Sections group some of them under shorter names: client-transport-security, peer-transport-security,
// socket-options, discovery-config.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/server/node/config/flag.h"

#include <string>
#include <string_view>
#include <vector>

namespace raftarium::node {

struct FileSetting {
    const Flag* flag = nullptr;  // null: no flag is called so
    std::string shown;           // where it stands: "peer-transport-security: cert-file"
    std::string value;           // as on the command line
};

// In the order of the file, without settings that have no value. Errors name the file and, if it is no YAML, the line.
base::Result<std::vector<FileSetting>> readConfigFile(const std::string& path);
// The same for the content of a file. `path` is only used in errors.
base::Result<std::vector<FileSetting>> parseConfigFile(std::string_view bytes, const std::string& path);

}  // namespace raftarium::node

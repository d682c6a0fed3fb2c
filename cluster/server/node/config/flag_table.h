// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The flag table lists the flags of etcd 3.4, 3.5 and 3.6, plus our own. It drives the command line, the environment,
// --config-file, --feature-gates, --help, the man page, the completions and the tests.
#pragma once

#include "cluster/server/node/config/flag.h"

#include <string>
#include <string_view>
#include <vector>

namespace raftarium::node {

const std::vector<Flag>& flagTable();
// Finds a flag by any of its names. Returns null if there is none.
const Flag* findFlag(std::string_view name);
// Returns the flag that an environment variable sets, such as "data-dir" for ETCD_DATA_DIR.
std::string flagOfVariable(std::string_view variable);
// Returns the flag's one-line help text, including its aliases.
std::string describe(const Flag& flag);

// One item of --feature-gates ("Name=true,Other=false"), with its equivalent flag. A gate that no etcd version has
// produces a warning.
struct FeatureGate {
    std::string name;
    std::string flag;
    std::string value;
};
base::Result<std::vector<FeatureGate>> readFeatureGates(const std::string& value, std::vector<std::string>& warnings);

}  // namespace raftarium::node

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function reads the "cluster" key of a lesson or exercise file.
#pragma once

#include "cluster/control/controller.h"
#include "cluster/teaching/lesson/yaml_reader.h"

namespace raftarium::lesson {

void readCluster(YamlReader& yaml, const YAML::Node& node, control::CreateOptions& options);  // `node` may be missing

}  // namespace raftarium::lesson

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This header makes YamlReader available to the readers of lessons and the glossary without its namespace.
#pragma once

#include "cluster/common/yaml/yaml_reader.h"

namespace raftarium::lesson {

using yaml::YamlReader;

}  // namespace raftarium::lesson

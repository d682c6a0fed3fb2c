// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions print a decoded value as YAML or JSON, the way kubectl does.
#pragma once

#include "cluster/inspect/values/decoded_value.h"

#include <string>
#include <vector>

namespace raftarium::inspect {

struct YamlLine {
    std::string text;             // indented, without a line break
    std::string path;             // of the field on this line, such as "spec.containers[0].image"
    bool folded = false;          // the line is inside a field that starts folded
    bool secret = false;          // the line shows a secret value. A viewer hides the text from `valueColumn` on
    std::size_t valueColumn = 0;  // the byte at which the value starts; text.size() if the line has no value
};

std::vector<YamlLine> yamlLines(const DecodedValue& value);
std::string valueAsYaml(const DecodedValue& value);
std::string valueAsJson(const DecodedValue& value);  // indented by two spaces

}  // namespace raftarium::inspect

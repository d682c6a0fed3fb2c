// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions write UTF-8 strings and numbers so that YAML 1.1, YAML 1.2 and JSON parsers read them back unchanged.
#pragma once

#include <string>
#include <string_view>

namespace raftarium::inspect::values {

// The result is valid in both JSON and YAML.
std::string doubleQuoted(std::string_view text);

// Adds quotes only if they are needed.
std::string yamlString(std::string_view text);

// YAML 1.1 reads 1e5 as a string, so that becomes 1.0e+5.
std::string yamlLiteral(std::string_view literal);

// Returns true if the text has several lines that a literal block ("|") preserves.
bool fitsYamlBlock(std::string_view text);

}  // namespace raftarium::inspect::values

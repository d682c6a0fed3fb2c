// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions convert file names to UTF-8. A zip archive from Chinese Windows has its names in GB18030, and so can
// the folder that it is extracted into.
#pragma once

#include <optional>
#include <string>

namespace raftarium::archive {

// Returns a UTF-8 name unchanged, and converts any other name from GB18030. Returns nothing if that fails.
std::optional<std::string> fileNameAsUtf8(std::string bytes);

// Returns the same, but escapes the bytes of a name that cannot be converted.
std::string decodeFileName(const std::string& bytes);

}  // namespace raftarium::archive

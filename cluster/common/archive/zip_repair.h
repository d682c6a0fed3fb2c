// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// libzip rejects a whole archive if one name is flagged as UTF-8 but is not. This function makes a copy without those
// flags, so that the archive can still be read.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace raftarium::archive {

struct RepairedZip {
    std::shared_ptr<char[]> bytes;  // null if the file cannot be read
    std::size_t size = 0;
};

// Copies `content`, or else the file at `path`, and clears the UTF-8 flags in the copy's central directory.
RepairedZip copyWithoutUtf8Flags(const std::string& path, std::optional<std::string_view> content);

}  // namespace raftarium::archive

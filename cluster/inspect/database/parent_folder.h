// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// checkMemberPath() is archive::checkFileKind() for a reader of one member's files. Given a folder above the data
// directories, such as an unpacked archive, it fails with Errc::notFound and names them.
#pragma once

#include "cluster/archive/file_use.h"
#include "cluster/inspect/database/member_files.h"

#include <algorithm>
#include <filesystem>

namespace raftarium::inspect {

// The returned paths start with `folder` as it was typed, unless a link leads elsewhere.
inline std::vector<std::string> dataDirectoriesBelow(const std::filesystem::path& folder) {
    std::error_code error;
    const std::string real = std::filesystem::canonical(folder, error) / "";
    std::vector<std::string> below;
    for (const std::string& found : findDataDirectories(folder)) {
        if (real.starts_with(found + "/")) continue;  // the folder is part of this data directory
        below.push_back(found.starts_with(real) ? (folder / found.substr(real.size())).string() : found);
    }
    return below;
}

inline base::Status checkMemberPath(const std::string& path, archive::FileUse use) {
    constexpr std::size_t kMaxNamed = 9;
    const archive::FileType type = archive::detectFile(path);
    const bool mayBeParent = type.kind == archive::FileKind::folder || type.kind == archive::FileKind::clusterFolder;
    const auto below = mayBeParent ? dataDirectoriesBelow(path) : std::vector<std::string>();
    if (below.empty()) return archive::checkFileKind(path, type, use);
    std::string names = below.front();
    for (std::size_t i = 1; i < std::min(below.size(), kMaxNamed); ++i) names += ", " + below[i];
    if (below.size() > kMaxNamed) names += ", ...";
    return base::sayError(
        base::Errc::notFound,
        {below.size() == 1
             ? RAFTARIUM_TEXT("Offline", "{0} is {1} that contains a data directory; use {2} instead")
             : RAFTARIUM_TEXT("Offline", "{0} is {1} that contains several data directories; use one of them: {2}"),
         {path, archive::describeFile(type), names}});
}

}  // namespace raftarium::inspect

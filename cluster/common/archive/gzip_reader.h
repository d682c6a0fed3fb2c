// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// readGzip() streams the content of a gzip file.
#pragma once

#include "cluster/common/base/result.h"

#include <functional>
#include <string>
#include <string_view>

namespace raftarium::archive {

// A ChunkSink receives content in chunks of kChunkBytes, except for the last one. Its error ends the reading.
using ChunkSink = std::function<base::Status(std::string_view)>;
inline constexpr unsigned kChunkBytes = 1 << 20;

// Fails with Errc::corruption if the file is truncated or its checksum is wrong.
base::Status readGzip(const std::string& path, const ChunkSink& sink);

}  // namespace raftarium::archive

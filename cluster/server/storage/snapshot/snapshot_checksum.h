// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function verifies the checksum of a snapshot file in steps, for callers that show progress or can be canceled.
#pragma once

#include "cluster/common/base/file_system.h"
#include "cluster/common/base/result.h"

#include <cstdint>
#include <functional>
#include <string>

namespace raftarium::storage {

// Is called once per MiB. An error ends the verification and becomes its result.
using ChecksumProgress = std::function<base::Status(std::uint64_t doneBytes, std::uint64_t totalBytes)>;

// Fails with Errc::corruption if the checksum is wrong, and with Errc::notFound if the file has none.
base::Status verifySnapshotChecksum(base::FileSystem& fs, const std::string& path, const ChecksumProgress& progress);

}  // namespace raftarium::storage

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>

namespace raftarium::storage {

// Address space for the file of a store. LMDB maps the file at once as large as it may become, and a write that finds
// no room in the map fails; no memory and no disk is used for it.
struct MapBytes {
    std::uint64_t wanted = 0;
    std::uint64_t least = 0;  // if there is no more (ulimit -v, small address spaces)

    // `quotaBytes` as --quota-backend-bytes: 0 = 2 GiB, negative = none. The file may become larger than its quota: by
    // what is deleted and compacted then, and by pages that readers still need.
    static MapBytes ofQuota(std::int64_t quotaBytes);
};

struct LmdbOptions {
    std::uint64_t mapBytes = 64ULL << 30;  // MapBytes::wanted; a file that exists gets at least twice its size
    bool fsync = true;
    std::size_t bufferBytesMax = 64 << 20;                      // above it, put() waits for the running commit
    std::shared_ptr<std::atomic<std::int64_t>> openViews = {};  // counts the views that exist; may be null
    // Called around each commit of the file, on the thread that makes it; the result of `committing` goes to
    // `committed`. Both or none.
    std::function<std::int64_t()> committing = {};
    std::function<void(std::int64_t)> committed = {};
    std::uint64_t mapBytesLeast = 4ULL << 30;  // MapBytes::least
};

}  // namespace raftarium::storage

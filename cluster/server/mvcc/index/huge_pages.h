// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function reserves a large array in huge pages. Random access to such an array has far fewer TLB misses.
#pragma once

#include <cstddef>
#include <cstdint>
#include <sys/mman.h>
#include <vector>

namespace raftarium::mvcc {

template <typename Item>
void reserveInHugePages(std::vector<Item>& items, std::size_t count) {
    items.reserve(count);
#ifdef MADV_HUGEPAGE
    constexpr std::size_t kHugePageBytes = 2 << 20;
    const std::size_t bytes = count * sizeof(Item);
    if (bytes < 2 * kHugePageBytes) return;
    char* begin = reinterpret_cast<char*>(items.data());
    const std::size_t unaligned = -reinterpret_cast<std::uintptr_t>(begin) % kHugePageBytes;
    ::madvise(begin + unaligned, (bytes - unaligned) / kHugePageBytes * kHugePageBytes, MADV_HUGEPAGE);
#endif
}

}  // namespace raftarium::mvcc

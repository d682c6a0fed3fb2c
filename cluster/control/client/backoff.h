// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function says how long to wait before retrying a server that has failed.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <random>

namespace raftarium::client {

// The delay starts at `first` and doubles with each further failure, up to `max`. Up to a third is taken off at random,
// so that clients that failed together do not retry together.
inline std::chrono::milliseconds backoffDelay(std::size_t failures, std::chrono::milliseconds first,
                                              std::chrono::milliseconds max) {
    constexpr std::size_t kMaxDoublings = 20;
    thread_local std::minstd_rand random(std::random_device{}());
    const std::size_t doublings = std::clamp<std::size_t>(failures, 1, kMaxDoublings + 1) - 1;
    const std::int64_t full = std::min<std::int64_t>(first.count() << doublings, max.count());
    return std::chrono::milliseconds(full - std::uniform_int_distribution<std::int64_t>(0, full / 3)(random));
}

}  // namespace raftarium::client

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function adds what real nodes report about their store, watchers and WAL to the events of the model cluster.
#pragma once

#include "cluster/observe/event.h"

#include <cstdint>
#include <vector>

namespace raftarium::testing {

struct SyntheticStorage {
    std::uint64_t keys = 10;     // the nodes report this many at their start, and the puts are spread over all of them
    std::uint64_t watchers = 2;  // on each node; watcher 1 covers all keys, and each other watcher covers one
};

// `events` comes from synthesize(). Each log entry takes 512 bytes of the WAL.
std::vector<observe::Event> withStorageEvents(std::vector<observe::Event> events, const SyntheticStorage& options);

}  // namespace raftarium::testing

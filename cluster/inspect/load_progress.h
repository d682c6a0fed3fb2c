// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Long reads of a data directory report their progress through a callback, which can also cancel them.
#pragma once

#include "cluster/common/base/result.h"

#include <cstdint>
#include <functional>

namespace raftarium::inspect {

enum class LoadPhase : std::uint8_t { readingDatabase, readingWal, replaying };

struct LoadProgress {
    LoadPhase phase = LoadPhase::readingDatabase;
    std::uint64_t done = 0, total = 0;  // bytes while reading, and entries while replaying
};

// The callback runs on the loading thread at the start of each phase and then every few milliseconds. If it returns
// false, the load fails with Errc::aborted. An empty callback never cancels.
using ProgressCallback = std::function<bool(const LoadProgress&)>;

inline base::Error loadCanceled() {
    return base::sayError(base::Errc::aborted, {RAFTARIUM_TEXT("Offline", "loading was canceled"), {}});
}

// Returns the error as translatable text, if it has any.
inline base::TextValue reasonOf(const base::Error& error) {
    return error.said ? base::TextValue(*error.said) : base::TextValue(error.text);
}

}  // namespace raftarium::inspect

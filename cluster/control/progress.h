// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// How far an action on many keys is, told to whoever waits for it, and asked back whether to go on. It holds for the
// thread that applies the action; over the supervisor's socket it goes along.
#pragma once

#include <cstdint>
#include <functional>

namespace raftarium::control {

// `all` is 0 while the keys are still being counted. False: stop; what was written stays.
using Progress = std::function<bool(std::int64_t done, std::int64_t all)>;

// Returns 0 while `all` is not known.
inline int percentDone(std::int64_t done, std::int64_t all) { return all > 0 ? static_cast<int>(100 * done / all) : 0; }

// From here on to the end of this object.
class ProgressTold {
public:
    explicit ProgressTold(Progress progress);
    ~ProgressTold();
    ProgressTold(const ProgressTold&) = delete;
    ProgressTold& operator=(const ProgressTold&) = delete;

private:
    Progress m_progress;
    const Progress* const m_before;
};

bool isProgressAsked();
// May be called for each key: passes on ten times a second.
bool tellProgress(std::int64_t done, std::int64_t all);

}  // namespace raftarium::control

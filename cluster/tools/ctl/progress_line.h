// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ProgressLine shows the progress of long work on standard error, if that is a terminal, and erases it afterward.
#pragma once

#include "cluster/inspect/load_progress.h"

#include <array>
#include <chrono>
#include <cstdio>
#include <unistd.h>

namespace raftarium::tools {

class ProgressLine {
public:
    ProgressLine() = default;
    ProgressLine(const ProgressLine&) = delete;
    ProgressLine& operator=(const ProgressLine&) = delete;
    ~ProgressLine() {
        if (m_shown) std::fputs("\r\033[K", stderr);
    }

    // The result must not outlive this object.
    inspect::ProgressCallback callback() {
        if (::isatty(STDERR_FILENO) == 0) return {};
        return [this](const inspect::LoadProgress& progress) {
            constexpr std::array kPhases{"Reading a database", "Reading a WAL", "Replaying the log"};
            if (progress.total > 0)
                show(kPhases[static_cast<std::size_t>(progress.phase)],
                     static_cast<int>(100 * progress.done / progress.total));
            return true;
        };
    }

    void show(const char* work, int percent) {
        if (startUpdate()) std::fprintf(stderr, "\r\033[K%s: %d%%", work, percent);
    }
    void showCount(const char* work, long long count) {  // for work whose total is unknown
        if (startUpdate()) std::fprintf(stderr, "\r\033[K%s: %lld", work, count);
    }

private:
    bool startUpdate() {
        const auto now = std::chrono::steady_clock::now();
        if (now - m_last < std::chrono::milliseconds(300)) return false;
        m_last = now;
        m_shown = ::isatty(STDERR_FILENO) != 0;
        return m_shown;
    }

    std::chrono::steady_clock::time_point m_last = std::chrono::steady_clock::now();
    bool m_shown = false;
};

}  // namespace raftarium::tools

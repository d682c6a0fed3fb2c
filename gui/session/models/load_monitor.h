// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// LoadMonitor connects a thread that reads files with the GUI thread, which polls the progress and can cancel the work.
#pragma once

#include "cluster/inspect/load_progress.h"

#include <atomic>
#include <cstdlib>

#ifdef __GLIBC__
#include <malloc.h>
#endif

namespace raftarium::gui {

class LoadMonitor {
public:
    // The callback must not outlive the monitor.
    inspect::ProgressCallback callback() {
        return [this](const inspect::LoadProgress& progress) {
            m_phase = progress.phase;
            m_fraction =
                progress.total == 0 ? 0 : static_cast<double>(progress.done) / static_cast<double>(progress.total);
            return !m_canceled;
        };
    }
    void cancel() { m_canceled = true; }

    bool canceled() const { return m_canceled; }
    inspect::LoadPhase phase() const { return m_phase; }
    double fraction() const { return m_fraction; }  // of the phase

private:
    std::atomic<bool> m_canceled = false;
    std::atomic<inspect::LoadPhase> m_phase = inspect::LoadPhase::readingDatabase;
    std::atomic<double> m_fraction = 0;
};

// Call this between two large stores. Each pool thread has its own heap, so it cannot reuse what another one freed.
inline void releaseFreeMemory() {
#ifdef __GLIBC__
    malloc_trim(0);
#endif
}

}  // namespace raftarium::gui

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Progress is everything that a student sees of one attempt. Each attempt also keeps it in a small file, so that a
// window can follow an exercise that was started in a terminal, and so that an attempt survives a crash.
#pragma once

#include "cluster/control/supervisor/cluster_lock.h"
#include "cluster/teaching/exercise/grader.h"
#include "cluster/teaching/exercise/seal.h"

#include <cstdint>
#include <functional>
#include <string>
#include <utility>
#include <vector>

namespace raftarium::exercise {

struct Progress {
    enum class Phase : std::uint8_t {
        preparing,  // the cluster exists, but is not ready for the student
        working,
        finished,  // the result is final, and the recording is complete
    };
    Phase phase = Phase::preparing;
    std::string cluster;        // the name to pass to control::joinCluster()
    std::string recording;      // an absolute path
    Seal seal;                  // names the exercise and the student; `startNs` is 0 while preparing
    observe::TimeNs endNs = 0;  // once finished: a time just before the nodes are stopped

    LocalizedText title;
    // The remaining fields are empty while preparing. Their placeholders are filled in.
    LocalizedText task;
    std::vector<LocalizedText> hints;
    std::vector<std::string> forbidden;
    std::vector<GoalResult> goals;
    LocalizedText violation;  // the `never` condition or forbidden action that ended the attempt, if any

    bool passed() const { return !goals.empty() && goals.back().reached; }
};

// ProgressFile publishes the progress of one attempt. Other processes consider the attempt alive while it exists.
class ProgressFile {
public:
    static base::Result<ProgressFile> create(const std::string& cluster);
    base::Status write(const Progress& progress) const;
    void discard() const;
    // If saveSubmission() is waiting in any process, this calls `flush`, and lets it go on if that returns true.
    void serveFlushRequests(const std::function<bool()>& flush) const;

private:
    ProgressFile(std::string directory, control::ClusterLock lock)
        : m_directory(std::move(directory)), m_lock(std::move(lock)) {}

    std::string m_directory;
    control::ClusterLock m_lock;
};

// Fails with Errc::notFound if the cluster does not belong to an exercise. The file is small enough to poll. It shows
// Phase::finished before the nodes are stopped, and outlives the cluster by at least a day. An attempt whose process
// crashed counts as finished.
base::Result<Progress> readProgress(const std::string& cluster);

// Writes a sealed copy of the attempt so far to `path`, replacing any file there. The attempt may belong to another
// process, and it continues. This blocks until the latest events have been recorded.
base::Status saveSubmission(const Progress& progress, const std::string& path);

// Seals the recordings of attempts whose process crashed, deletes their clusters, and returns those attempts. Each one
// is returned only once.
std::vector<Progress> recoverAttempts();

}  // namespace raftarium::exercise

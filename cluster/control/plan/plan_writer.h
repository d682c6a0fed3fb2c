// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// writePlan() performs the writes of a WritePlan, in transactions that fit etcd's limits. Each transaction compares the
// mod revision of every key that it touches, so it never replaces what another client wrote after the preview. A move
// writes the copy and deletes the source in one transaction, so a key is never lost between the two.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/client/etcd_types.h"
#include "cluster/control/plan/write_plan.h"
#include "cluster/control/progress.h"

namespace raftarium::control {

enum class OnConflict : std::uint8_t { skipKey, stop };

struct WriteResult {
    base::Status status{};      // why the run ended early; skipped conflicts are not an error
    bool canceled = false;      // `progress` ended it
    std::int64_t revision = 0;  // of the store after the last transaction
};

// Returns the reason why writePlan() would write nothing, such as a file without values that would erase some.
base::Status checkWritable(const WritePlan& plan);

// Blocks, and sets the outcome of each step. To repeat an interrupted run, make a new plan.
WriteResult writePlan(WritePlan& plan, const client::ClientOptions& servers, const Progress& progress = {},
                      OnConflict onConflict = OnConflict::skipKey);

// Fails if the cluster would reject the plan's largest write for its size. It writes nothing.
base::Status checkRequestSize(const WritePlan& plan, const client::ClientOptions& servers);

}  // namespace raftarium::control

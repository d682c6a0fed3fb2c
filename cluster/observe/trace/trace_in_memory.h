// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This header declares a writer that keeps a recording in memory instead of a file.
#pragma once

#include "cluster/observe/trace/caption.h"
#include "cluster/observe/trace/trace_file.h"

#include <memory>
#include <string>
#include <vector>

namespace raftarium::observe {

// The writer appends to `out`, which must outlive it. The records are not packed, so readers do not need zstd.
// If `captions` is not null, the writer also appends each caption to it, exactly as the recording has it.
std::unique_ptr<TraceWriter> createMemoryWriter(std::string& out, const TraceHead& head,
                                                std::vector<Caption>* captions = nullptr);

}  // namespace raftarium::observe

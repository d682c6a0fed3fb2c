// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// An InputFile is a submitted file that is either on disk or was extracted from a zip archive into memory.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/observe/trace/trace_records.h"

#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace raftarium::exercise {

struct InputFile {
    std::string name;                         // the path to open, unless `content` is set
    std::optional<std::string_view> content;  // must outlive this object and every reader opened from it

    base::Result<std::unique_ptr<observe::TraceRecords>> openRecords() const;
};

// Returns true for a recording or an archive, which results must not overwrite.
bool mayBeSubmission(const std::string& path);

}  // namespace raftarium::exercise

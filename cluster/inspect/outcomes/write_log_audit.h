// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These audits check what Inference has concluded about a log. They hold for any log and any database, because files
// that contradict each other end the inference before it is audited.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/inspect/outcomes/write_log.h"

#include <deque>

namespace raftarium::inspect {

// Once no rule applies any more, revisions never decrease. An entry that changed a key creates exactly one revision,
// and an entry that changed none creates none.
base::Status auditRevisions(const std::deque<WriteEntry>& entries);
// More evidence never widens a range of revisions, or brings back an outcome that was ruled out.
base::Status auditNarrowing(const std::deque<WriteEntry>& before, const std::deque<WriteEntry>& after);

}  // namespace raftarium::inspect

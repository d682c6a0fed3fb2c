// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A recording that may be given away: keys, sizes and revisions stay, values do not.
#pragma once

#include "cluster/observe/trace/caption.h"
#include "cluster/observe/trace/trace_file.h"

#include <memory>

namespace raftarium::observe {

// What is added to the result reaches `writer` without the values of keys: those of changes, of log entries and
// requests ("put x = 5" becomes "put x = …"), and of writes that a person made. The compares and branches of a
// transaction lose their values too, and a summary that cannot be parsed is removed entirely. Reads lose their
// values, and WAL records keep only their length word and type.
// tests/observe/test_redacted_fields.cpp lists the fields that stay.
std::unique_ptr<TraceWriter> withoutValues(std::unique_ptr<TraceWriter> writer);

// Removes the values from what a caption points at. The sentences that the lesson's author wrote stay.
Caption withoutValues(Caption caption);

}  // namespace raftarium::observe

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// addEncodedRecord() copies a record from one recording to another without decoding it.
#pragma once

#include "cluster/common/base/result.h"

#include <string_view>

namespace raftarium::observe {

class TraceWriter;

// `record` is what TraceRecords::next() returned. This fails for a writer that filters its records.
base::Status addEncodedRecord(TraceWriter& to, std::string_view record);

}  // namespace raftarium::observe

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions describe how a value changed. Secret values never appear.
#pragma once

#include "cluster/base/text.h"

namespace raftarium::inspect {

// Returns one line, such as "replicas 3 → 5, image → 1.9.0 (+3 more)". For a Kubernetes object, the spec comes before
// the status and the metadata.
base::Text summarizeChange(const std::string& before, const std::string& after);
// Returns the removed and added lines, each after "- " or "+ ", and the lines next to them. Null means no value.
std::vector<std::string> diffLines(const std::string* before, const std::string* after);

}  // namespace raftarium::inspect

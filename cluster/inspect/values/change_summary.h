// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions describe how a value changed. Secret values appear only on request.
#pragma once

#include "cluster/common/base/text.h"

namespace raftarium::inspect {

// Returns one line, such as "replicas 3 → 5, image → 1.9.0 (+3 more)". For a Kubernetes object, the spec comes before
// the status and the metadata.
base::Text summarizeChange(std::string_view key, const std::string& before, const std::string& after);
// Returns the removed and added lines, each after "- " or "+ ", and the lines next to them. Null means no value.
std::vector<std::string> diffLines(std::string_view key, const std::string* before, const std::string* after,
                                   bool showsSecrets = false);

}  // namespace raftarium::inspect

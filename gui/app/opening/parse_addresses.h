// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file parses cluster addresses as users type or paste them, such as "10.0.0.5" or "https://a:2379/, b:2379".
// Addresses may be separated by spaces, commas or newlines, or given as etcdctl's endpoints setting.
#pragma once

#include "cluster/common/base/result.h"

#include <QString>

#include <string>
#include <vector>

namespace raftarium::gui {

// Returns at least one endpoint. The default port is 2379. A missing scheme is not added, because it depends on the
// other settings. An error names the invalid address and the reason.
base::Result<std::vector<std::string>> parseAddresses(const QString& typed);

}  // namespace raftarium::gui

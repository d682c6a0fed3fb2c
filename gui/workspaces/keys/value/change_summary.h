// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// summarizeChange() describes in one line how a value changed, such as "replicas 3 → 5, image → 1.9.0 (+3 more)". For a
// Kubernetes object, the spec comes before the status and the metadata. Secret values never appear. It is thread-safe.
#pragma once

#include <QString>

#include <string>

namespace raftarium::gui {

QString summarizeChange(const std::string& before, const std::string& after);

}  // namespace raftarium::gui

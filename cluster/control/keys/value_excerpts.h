// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions shorten the values of a WritePlan for its preview, in the app and in raftariumctl.
#pragma once

#include "cluster/control/plan/write_plan.h"

namespace raftarium::keys {

// True if a value of the step is a secret, which a preview masks by default.
bool hidesValues(const control::WriteStep& step);

struct ValueExcerpts {
    std::optional<base::Text> chosen;
    std::optional<base::Text> current;  // the target's value, if it has one and that differs
};
// Returns the values in quotes, or only the kind of a Kubernetes object. Long values are shown from shortly before
// their first difference.
ValueExcerpts valueExcerpts(const control::WriteStep& step, std::size_t maxBytes, bool showsSecrets = false);

}  // namespace raftarium::keys

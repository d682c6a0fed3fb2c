// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// compareFields() lists the fields that differ between two decoded values.
#pragma once

#include "cluster/inspect/values/decoded_value.h"

#include <string>
#include <vector>

namespace raftarium::inspect {

struct FieldChange {
    char sign = ' ';            // '+' if the field was added, '-' if it was removed
    std::string path;           // "spec.containers[app].image"
    std::string name;           // "image", or "env[MODE]" for an item of a list
    std::string before, after;  // empty for a map or a list
    bool secret = false;        // the values must not be shown until the user reveals them
    bool folded = false;        // inside a field that starts folded, such as managedFields
};

// Items of a list are matched by their "name" or "type" field if they have one, and otherwise by position.
std::vector<FieldChange> compareFields(const DecodedValue& before, const DecodedValue& after);

}  // namespace raftarium::inspect

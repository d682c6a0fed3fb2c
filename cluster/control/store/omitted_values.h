// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// resolveOmittedValues() tells keys with empty values from the output of --keys-only, as far as that is possible.
#pragma once

#include "cluster/control/store/key_file.h"

#include <algorithm>

namespace raftarium::control {

// `rows` are the positions of keys that one command printed. If any of them has a value, the command did not use
// --keys-only, so the other values are really empty and lose their `valueOmitted` mark.
inline void resolveOmittedValues(std::vector<StoredKey>& keys, const std::vector<std::size_t>& rows) {
    const auto hasValue = [&keys](std::size_t row) {
        return !keys[row].valueOmitted && !keys[row].deleted && !keys[row].valueUnknown;
    };
    if (std::ranges::none_of(rows, hasValue)) return;
    for (const std::size_t row : rows) keys[row].valueOmitted = false;
}

}  // namespace raftarium::control

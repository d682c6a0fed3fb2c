// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The app learns of a revision from the fastest node, so the node that it reads from may not have applied it yet.
#pragma once

#include "cluster/common/base/api_error.h"
#include "cluster/control/keys/key_page.h"

#include <string>

namespace raftarium::keys {

// Repeats a serializable read as a linearizable one, which waits for the node to catch up, if the node is behind.
inline base::Result<client::RangeResult> readAfterCatchUp(const RangeCall& range, const std::string& key,
                                                          client::RangeOptions options) {
    auto result = range(key, options);
    if (result || !options.serializable || !base::isApiError(result.error(), base::ApiError::futureRevision))
        return result;
    options.serializable = false;
    return range(key, options);
}

}  // namespace raftarium::keys

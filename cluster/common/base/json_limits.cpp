// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/base/json_limits.h"

#include <string>

namespace raftarium::base {

Status checkJsonLimits(std::string_view text) {
    if (text.size() > kJsonBytesMax)
        return Error{Errc::invalidArgument, "the JSON is larger than " + std::to_string(kJsonBytesMax >> 20) + " MiB"};
    int depth = 0;
    std::size_t values = 1;
    bool inString = false;
    for (std::size_t i = 0; i < text.size(); ++i) {
        const char c = text[i];
        if (c == '"') inString = !inString;
        if (inString) {
            if (c == '\\') ++i;
            continue;
        }
        const bool opens = c == '[' || c == '{';
        if (c == ']' || c == '}') --depth;
        if (opens && ++depth > kJsonDepthMax)
            return Error{Errc::invalidArgument,
                         "the JSON is nested more than " + std::to_string(kJsonDepthMax) + " levels deep"};
        if ((opens || c == ',') && ++values > kJsonValuesMax)
            return Error{Errc::invalidArgument, "the JSON has more than " + std::to_string(kJsonValuesMax) + " values"};
    }
    return {};
}

}  // namespace raftarium::base

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// objectJson() writes a small Kubernetes object named "x". Its arguments use single quotes, to be readable.
#pragma once

#include <algorithm>
#include <string>

namespace raftarium::fixture {

inline std::string objectJson(const std::string& type, const std::string& rest, const std::string& metadata = {}) {
    std::string json = "{'apiVersion':'" + type.substr(0, type.find(' ')) + "','kind':'" +
                       type.substr(type.find(' ') + 1) + "','metadata':{'name':'x','uid':'1'" + metadata + "}" + rest +
                       "}";
    std::ranges::replace(json, '\'', '"');
    return json;
}

}  // namespace raftarium::fixture

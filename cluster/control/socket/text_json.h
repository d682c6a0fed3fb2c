// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The supervisor sends a Text as its template and values, so that the app can still translate it.
#pragma once

#include "cluster/common/base/text.h"

#include <nlohmann/json_fwd.hpp>

#include <optional>

namespace raftarium::control {

nlohmann::json textToJson(const base::Text& text);
std::optional<base::Text> textFromJson(const nlohmann::json& object);  // throws if a field is wrong

}  // namespace raftarium::control

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions encode data for the scripts of a handout page and of a live class.
#pragma once

#include "cluster/common/base/localized_text.h"
#include "cluster/observe/view_names.h"

#include <nlohmann/json.hpp>

namespace raftarium::page {

std::string gzipped(std::string_view bytes);
std::string base64(std::string_view bytes);
nlohmann::ordered_json textJson(const base::LocalizedText& words);
nlohmann::ordered_json viewJson(const observe::ViewChoice& choice);

}  // namespace raftarium::page

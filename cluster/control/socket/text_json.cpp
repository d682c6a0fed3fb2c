// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/socket/text_json.h"

#include <nlohmann/json.hpp>

#include <mutex>
#include <set>

namespace raftarium::control {

namespace {

constexpr std::size_t kTemplatesMax = 2000;

// A template's strings live as long as the program. Those of the other side are kept once each; a supervisor that sent
// more of them than there are sentences would be none of ours, and is answered in English.
const char* keptForever(const std::string& text) {
    static std::mutex mutex;
    static std::set<std::string> kept;
    const std::lock_guard lock(mutex);
    if (kept.size() >= kTemplatesMax && !kept.contains(text)) return nullptr;
    return kept.insert(text).first->c_str();
}

}  // namespace

nlohmann::json textToJson(const base::Text& text) {
    nlohmann::json values = nlohmann::json::array();
    for (const base::TextValue& value : text.values)
        values.push_back(value.text ? textToJson(*value.text) : nlohmann::json(value.plain));
    return {{"context", text.pattern.context}, {"source", text.pattern.source}, {"values", values}};
}

std::optional<base::Text> textFromJson(const nlohmann::json& object) {
    const char* const context = keptForever(object.at("context").get<std::string>());
    const char* const source = keptForever(object.at("source").get<std::string>());
    if (context == nullptr || source == nullptr) return std::nullopt;
    base::Text text{{context, source}, {}};
    for (const nlohmann::json& value : object.at("values")) {
        if (value.is_string()) {
            text.values.emplace_back(value.get<std::string>());
            continue;
        }
        auto inner = textFromJson(value);
        if (!inner) return std::nullopt;
        text.values.emplace_back(std::move(*inner));
    }
    return text;
}

}  // namespace raftarium::control

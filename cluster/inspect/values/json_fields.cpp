// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/values/json_fields.h"

#include "cluster/common/base/json_limits.h"

#include <nlohmann/json.hpp>

namespace raftarium::inspect::values {
namespace {

class JsonFieldBuilder final : public nlohmann::json_sax<nlohmann::json> {
public:
    JsonFieldBuilder(DecodeContext& context, bool topLevelOnly) : m_context(context), m_topLevelOnly(topLevelOnly) {}

    bool null() override { return add(literalField("null")); }
    bool boolean(bool value) override { return add(literalField(value ? "true" : "false")); }
    bool number_integer(number_integer_t value) override { return add(literalField(std::to_string(value))); }
    bool number_unsigned(number_unsigned_t value) override { return add(literalField(std::to_string(value))); }
    bool number_float(number_float_t, const string_t& text) override {
        // The parser has replaced the decimal point with that of the C locale.
        std::string digits = text;
        if (const auto point = digits.find_first_not_of("0123456789+-eE"); point != std::string::npos)
            digits[point] = '.';
        return add(literalField(std::move(digits)));
    }
    bool string(string_t& value) override {
        DecodedField field;
        field.value = std::move(value);
        return add(std::move(field));
    }
    bool binary(binary_t&) override { return false; }
    bool key(string_t& name) override {
        m_name = std::move(name);
        return true;
    }
    bool start_object(std::size_t) override { return open(FieldType::map); }
    bool start_array(std::size_t) override { return open(FieldType::list); }
    bool end_object() override { return close(); }
    bool end_array() override { return close(); }
    bool parse_error(std::size_t, const std::string&, const nlohmann::json::exception&) override { return false; }

    DecodedField root;

private:
    bool add(DecodedField field) {
        field.name = std::exchange(m_name, {});
        if (!m_topLevelOnly || m_open.size() == 1) m_open.back().children.push_back(std::move(field));
        return m_context.countField();
    }
    bool open(FieldType type) {
        m_open.push_back(parentField(type));
        m_open.back().name = std::exchange(m_name, {});
        return m_open.size() <= base::kJsonDepthMax;
    }
    bool close() {
        DecodedField field = std::move(m_open.back());
        m_open.pop_back();
        if (field.type == FieldType::map) removeDuplicateNames(field.children);
        if (m_open.empty()) {
            root = std::move(field);
            return true;
        }
        m_name = std::move(field.name);
        return add(std::move(field));
    }

    DecodeContext& m_context;
    bool m_topLevelOnly;
    Fields m_open;
    std::string m_name;
};

}  // namespace

std::optional<DecodedField> parseJsonFields(std::string_view text, DecodeContext& context, bool topLevelOnly) {
    const std::size_t start = text.find_first_not_of(" \t\r\n");
    if (start == std::string_view::npos || (text[start] != '{' && text[start] != '[')) return std::nullopt;
    // The parser would stop at a zero byte and ignore the rest.
    if (text.find('\0') != std::string_view::npos) return std::nullopt;
    JsonFieldBuilder builder(context, topLevelOnly);
    if (!nlohmann::json::sax_parse(text.begin(), text.end(), &builder)) return std::nullopt;
    return std::move(builder.root);
}

}  // namespace raftarium::inspect::values

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These helpers give parts of a base::Text a style. A viewer shows the words of a template as prose and its values as
// code, unless they are wrapped by styled(). Text::english() ignores the styles.
#pragma once

#include "cluster/common/base/text.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

namespace raftarium::inspect {

enum class TextStyle : std::uint8_t { prose, code, key, name, good, bad };

inline constexpr std::array<const char*, 6> kTextStyleContexts = {"#prose", "#code", "#key", "#name", "#good", "#bad"};

inline base::Text styled(TextStyle style, base::TextValue value) {
    return {{kTextStyleContexts[static_cast<std::size_t>(style)], "{0}"}, {std::move(value)}};
}

inline std::optional<TextStyle> textStyleOf(const base::Text& text) {
    for (std::size_t i = 0; i < kTextStyleContexts.size(); ++i)
        if (std::string_view(text.pattern.context) == kTextStyleContexts[i]) return static_cast<TextStyle>(i);
    return std::nullopt;
}

// `pattern` is a string literal that needs no translation, such as "{0} = {1}".
inline base::Text untranslated(const char* pattern, std::vector<base::TextValue> values = {}) {
    return {{"", pattern}, std::move(values)};
}

}  // namespace raftarium::inspect

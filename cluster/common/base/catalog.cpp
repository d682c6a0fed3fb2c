// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/base/catalog.h"

#include "cluster/common/base/han_spacing.h"

namespace raftarium::base {

LocalizedText localize(TextTemplate pattern, const std::vector<LocalizedValue>& values) {
    LocalizedText result;
    const auto fill = [&](std::string_view language, std::string_view source) {
        std::string sentence(source);
        std::vector<std::string> filled;
        filled.reserve(values.size());
        for (const LocalizedValue& value : values) {
            filled.push_back(value.text.in(language));
            if (!value.text.translations().empty()) closeUp(sentence, filled.size() - 1, filled.back());
        }
        result.set(language, expand(sentence, filled));
    };
    fill(kEnglish, pattern.source);
    for (const CatalogEntry& entry : embeddedCatalog())
        if (entry.source == pattern.source && entry.context == pattern.context) fill(entry.language, entry.translation);
    return result;
}

LocalizedText localizeText(const Text& text) {
    std::vector<LocalizedValue> values;
    values.reserve(text.values.size());
    for (const TextValue& value : text.values)
        values.push_back(value.text ? LocalizedValue(localizeText(*value.text)) : LocalizedValue(value.plain));
    return localize(text.pattern, values);
}

}  // namespace raftarium::base

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// localize() translates a Text for code that runs without Qt, such as grading. The build embeds some contexts of
// every file in resources/translations, so a new language needs no code.
#pragma once

#include "cluster/common/base/localized_text.h"
#include "cluster/common/base/text.h"

#include <span>

namespace raftarium::base {

// A value may be a string, or a text that is already localized.
struct LocalizedValue {
    LocalizedValue(std::string plain) : text(std::move(plain), {}) {}
    LocalizedValue(LocalizedText localized) : text(std::move(localized)) {}
    LocalizedText text;
};

LocalizedText localize(TextTemplate pattern, const std::vector<LocalizedValue>& values = {});
LocalizedText localizeText(const Text& text);

struct CatalogEntry {
    std::string_view language, context, source, translation;
};
std::span<const CatalogEntry> embeddedCatalog();  // defined by embed_catalog.cmake

}  // namespace raftarium::base

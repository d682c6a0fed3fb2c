// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions write the part of a page that needs no script: the title, the captions, the questions and the
// pictures. The player hides this document while it runs.
#pragma once

#include "cluster/web/page/sections.h"

#include <string>
#include <string_view>
#include <vector>

namespace raftarium::page {

// Escapes text for an HTML or SVG element or a quoted attribute.
std::string escapeMarkup(std::string_view text);
// Returns the value of a "lang" attribute for base::kEnglish or base::kChinese.
std::string_view htmlLanguage(std::string_view language);

// Returns one list item per section. Times are shown relative to `beginNs`.
std::string sectionsHtml(const std::vector<Section>& sections, observe::TimeNs beginNs, std::string_view language);
// `sections` is the result of sectionsHtml().
std::string documentHtml(const observe::Said& title, std::string_view sections, std::string_view language);

}  // namespace raftarium::page

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The stage's views need Qt, which raftariumctl does not link, so this function has the app draw a page's pictures.
#pragma once

#include "cluster/web/page/page.h"

#include <string>

namespace raftarium::tools {

// Returns PageContent::sectionsHtml. If the app is missing or fails, it prints a warning and returns an empty string.
std::string drawSectionsWithApp(const page::PageContent& content);

}  // namespace raftarium::tools

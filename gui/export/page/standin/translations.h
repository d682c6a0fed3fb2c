// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#pragma once

#include <string_view>

namespace raftarium::page {

// Installs the translations for the reader's language (join_player.py builds the table). Each record holds a context, a
// source and a translation, separated by U+001F and terminated by U+001E. Plural forms (%n) are separated by U+001D.
// Strings that are not in the table stay in English.
void setTranslations(std::string_view table);

}  // namespace raftarium::page

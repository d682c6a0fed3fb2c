// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Text as etcdctl writes it: quoting, sizes, durations, tables.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace raftarium::tools {

std::string base64(std::string_view bytes);
// Go's %q: in double quotes, what cannot be printed escaped.
std::string goQuoted(std::string_view bytes);
// \x78\x79, as etcdctl --hex.
std::string hexBytes(std::string_view bytes);
// 20480 -> "20 kB", 1234567 -> "1.2 MB" (powers of 1000, one digit after the point below 10).
std::string humanBytes(std::uint64_t bytes);
// Go's time.Duration: 4432322 ns -> "4.432322ms".
std::string goDuration(std::int64_t ns);

// "200ms", "1.5s", "1m30s" in nanoseconds; nullopt for anything else, also without a unit.
std::optional<std::int64_t> parseDuration(std::string_view text);
std::vector<std::string> split(std::string_view text, char separator);
std::string_view trimmed(std::string_view text);  // without blanks and line ends around it
// A list as people type it: commas between, blanks around them, perhaps one at the end.
std::vector<std::string> splitList(std::string_view text);
// What goQuoted() wrote, or a person by the same rules; nullopt if an escape is none of Go's, or a quote is missing.
std::optional<std::string> goUnquoted(std::string_view text);

// Lines around each cell, headings centred, cells to the right.
std::string table(const std::vector<std::string>& headings, const std::vector<std::vector<std::string>>& rows);
// Columns with two spaces between, to the left; for our own listings.
std::string columns(const std::vector<std::vector<std::string>>& rows);

}  // namespace raftarium::tools

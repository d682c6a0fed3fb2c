// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/node/config/flag_values.h"

#include "cluster/common/base/url.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_replace.h>
#include <absl/strings/str_split.h>
#include <absl/time/time.h>

#include <algorithm>
#include <arpa/inet.h>
#include <charconv>
#include <limits>
#include <optional>
#include <string_view>

namespace raftarium::node {
namespace {

// The digits of a number behind its sign, without their prefix, which says the base.
std::string_view digitsOf(std::string_view text, int& base) {
    base = 10;
    if (text.size() < 2 || text.front() != '0') return text;
    const char kind = absl::ascii_tolower(static_cast<unsigned char>(text[1]));
    base = kind == 'x' ? 16 : kind == 'b' ? 2 : 8;
    return text.substr(kind == 'x' || kind == 'b' || kind == 'o' ? 2 : 1);
}

std::optional<std::int64_t> parseGoInteger(std::string_view text) {
    const bool negative = text.starts_with('-');
    if (negative || text.starts_with('+')) text.remove_prefix(1);
    int base = 10;
    const std::string_view written = digitsOf(text, base);
    // An underscore stands between two digits, or behind the prefix.
    if (written.ends_with('_') || written.find("__") != std::string_view::npos || text.starts_with('_')) return {};
    const std::string digits = absl::StrReplaceAll(std::string(written), {{"_", ""}});
    std::uint64_t value = 0;
    const char* const end = digits.data() + digits.size();
    const auto parsed = std::from_chars(digits.data(), end, value, base);
    if (parsed.ec != std::errc() || parsed.ptr != end) return {};
    // Larger ones are as good as this one.
    const auto bounded = static_cast<std::int64_t>(
        std::min(value, static_cast<std::uint64_t>(std::numeric_limits<std::int64_t>::max())));
    return negative ? -bounded : bounded;
}

}  // namespace

std::vector<std::string> splitList(const std::string& text) {
    std::vector<std::string> out;
    for (const absl::string_view item : absl::StrSplit(text, ',')) {
        const absl::string_view trimmed = absl::StripAsciiWhitespace(item);
        if (!trimmed.empty()) out.emplace_back(trimmed);
    }
    return out;
}

base::Result<std::int64_t> parseWholeNumber(const std::string& text, std::int64_t low, std::int64_t high) {
    const auto number = parseGoInteger(text);
    if (!number || *number < low || *number > high)
        return wants("must be an integer in the range " + std::to_string(low) + " to " + std::to_string(high));
    return *number;
}

std::string withSchemeInLowerCase(const std::string& url) {
    const std::size_t mark = std::min(url.find("://"), url.size());
    return absl::AsciiStrToLower(url.substr(0, mark)) + url.substr(mark);
}

base::Status checkUrl(const std::string& url, UrlUse use) {
    const auto parsed = base::Url::parse(url);
    if (!parsed) return parsed.error();
    if (use == UrlUse::peers || use == UrlUse::clients || parsed->isUnix()) return {};
    in6_addr address{};
    if (parsed->host == "localhost" || inet_pton(AF_INET, parsed->host.c_str(), &address) == 1 ||
        inet_pton(AF_INET6, parsed->host.c_str(), &address) == 1)
        return {};
    return wants("the listen URL must contain an IP address, not a host name (\"" + url + "\")");
}

base::Result<bool> parseBoolean(const std::string& text) {
    for (const char* yes : {"1", "t", "T", "true", "TRUE", "True"})
        if (text == yes) return true;
    for (const char* no : {"0", "f", "F", "false", "FALSE", "False"})
        if (text == no) return false;
    return wants("must be true or false");
}

base::Result<base::Nanoseconds> parseDurationNs(const std::string& text) {
    absl::Duration duration;
    // Abseil also takes "inf", and makes it of what is too long for it.
    // Both signs for micro that Go takes.
    const std::string plain = absl::StrReplaceAll(text, {{"\u00b5s", "us"}, {"\u03bcs", "us"}});
    if (!absl::ParseDuration(plain, &duration) ||
        absl::AbsDuration(duration) >= absl::Nanoseconds(std::numeric_limits<std::int64_t>::max()))
        return wants("must be a duration such as 100ms, 5s or 1h");
    return absl::ToInt64Nanoseconds(duration);
}

}  // namespace raftarium::node

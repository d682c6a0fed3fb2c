// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/tools/ctl/ctl_text.h"

#include <absl/strings/escaping.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <clocale>
#include <cmath>
#include <cwchar>
#include <format>

namespace raftarium::tools {
namespace {

// Length of the valid UTF-8 sequence at the beginning, 0 if there is none.
std::size_t utf8Length(std::string_view text) {
    const auto byte = [&](std::size_t i) { return static_cast<unsigned char>(text[i]); };
    const unsigned char lead = byte(0);
    const std::size_t length = lead < 0x80                   ? 1
                               : lead >= 0xC2 && lead < 0xE0 ? 2
                               : (lead & 0xF0) == 0xE0       ? 3
                               : lead >= 0xF0 && lead < 0xF5 ? 4
                                                             : 0;
    if (length == 0 || text.size() < length) return 0;
    for (std::size_t i = 1; i < length; ++i) {
        if ((byte(i) & 0xC0) != 0x80) return 0;
    }
    if (lead == 0xE0 && byte(1) < 0xA0) return 0;
    if (lead == 0xED && byte(1) >= 0xA0) return 0;
    if (lead == 0xF0 && byte(1) < 0x90) return 0;
    if (lead == 0xF4 && byte(1) >= 0x90) return 0;
    return length;
}

void appendUtf8(std::uint32_t point, std::string& out) {
    const auto more = [&](int shift) { out += static_cast<char>(0x80 | (point >> shift & 0x3F)); };
    if (point < 0x80) {
        out += static_cast<char>(point);
    } else if (point < 0x800) {
        out += static_cast<char>(0xC0 | point >> 6);
        more(0);
    } else if (point < 0x10000) {
        out += static_cast<char>(0xE0 | point >> 12);
        more(6), more(0);
    } else {
        out += static_cast<char>(0xF0 | (point >> 18 & 7));
        more(12), more(6), more(0);
    }
}

std::string withoutTrailingZeros(std::string text) {
    if (text.find('.') == std::string::npos) return text;
    text.erase(text.find_last_not_of('0') + 1);
    if (text.back() == '.') text.pop_back();
    return text;
}

std::string padded(const std::string& text, std::size_t left, std::size_t right) {
    return std::string(left, ' ') + text + std::string(right, ' ');
}

// The cells of a terminal that this takes: two for a Chinese character, one for a byte that is no character.
std::size_t widthOf(std::string_view text) {
    static const auto kUtf8 = ::newlocale(LC_CTYPE_MASK, "C.UTF-8", nullptr);
    const auto before = ::uselocale(kUtf8);
    std::size_t width = 0;
    while (!text.empty()) {
        const std::size_t length = std::max<std::size_t>(utf8Length(text), 1);
        std::mbstate_t state{};
        wchar_t character = 0;
        const int cells = std::mbrtowc(&character, text.data(), length, &state) == length ? ::wcwidth(character) : -1;
        width += cells < 0 ? 1 : static_cast<std::size_t>(cells);
        text.remove_prefix(length);
    }
    ::uselocale(before);
    return width;
}

}  // namespace

std::string base64(std::string_view bytes) { return absl::Base64Escape({bytes.data(), bytes.size()}); }

std::string goQuoted(std::string_view bytes) {
    static constexpr std::string_view kNamed = "\a\b\f\n\r\t\v\\\"";
    static constexpr std::string_view kNames = "abfnrtv\\\"";
    std::string out = "\"";
    while (!bytes.empty()) {
        const std::size_t length = utf8Length(bytes);
        const std::size_t named = kNamed.find(bytes[0]);
        const auto byte = static_cast<unsigned char>(bytes[0]);
        if (named != std::string_view::npos) {
            out += '\\';
            out += kNames[named];
        } else if (length == 0 || byte < 0x20 || byte == 0x7f) {
            out += hexBytes(bytes.substr(0, 1));
        } else {
            out += bytes.substr(0, length);
        }
        bytes.remove_prefix(std::max<std::size_t>(length, 1));
    }
    return out + "\"";
}

std::string hexBytes(std::string_view bytes) {
    static constexpr char kDigits[] = "0123456789abcdef";
    std::string out;
    for (const char c : bytes) {
        const auto byte = static_cast<unsigned char>(c);
        out += "\\x";
        out += kDigits[byte >> 4];
        out += kDigits[byte & 15];
    }
    return out;
}

std::string humanBytes(std::uint64_t bytes) {
    static constexpr std::array<const char*, 7> kUnits{"B", "kB", "MB", "GB", "TB", "PB", "EB"};
    if (bytes < 10) return std::to_string(bytes) + " B";
    auto value = static_cast<double>(bytes);
    const auto exponent = static_cast<std::size_t>(std::floor(std::log(value) / std::log(1000.0)));
    value = std::floor(value / std::pow(1000.0, static_cast<double>(exponent)) * 10 + 0.5) / 10;
    return std::format("{:.{}f} {}", value, value < 10 ? 1 : 0, kUnits[exponent]);
}

std::string goDuration(std::int64_t ns) {
    if (ns == 0) return "0s";
    if (ns < 0) return "-" + goDuration(-ns);
    const auto value = static_cast<double>(ns);
    if (ns < 1'000) return std::to_string(ns) + "ns";
    if (ns < 1'000'000) return withoutTrailingZeros(std::format("{:.3f}", value / 1e3)) + "\u00b5s";
    if (ns < 1'000'000'000) return withoutTrailingZeros(std::format("{:.6f}", value / 1e6)) + "ms";
    const std::int64_t minutes = ns / 60'000'000'000;
    std::string out;
    if (minutes >= 60) out += std::to_string(minutes / 60) + "h";
    if (minutes > 0) out += std::to_string(minutes % 60) + "m";
    return out + withoutTrailingZeros(std::format("{:.9f}", static_cast<double>(ns % 60'000'000'000) / 1e9)) + "s";
}

std::optional<std::int64_t> parseDuration(std::string_view text) {
    static constexpr std::array<std::pair<std::string_view, double>, 7> kUnits{
        {{"ns", 1}, {"us", 1e3}, {"\u00b5s", 1e3}, {"ms", 1e6}, {"s", 1e9}, {"m", 6e10}, {"h", 3.6e12}}};
    if (text == "0") return 0;
    if (text.empty()) return std::nullopt;
    double total = 0;
    while (!text.empty()) {
        double number = 0;
        const auto [end, error] =
            std::from_chars(text.data(), text.data() + text.size(), number, std::chars_format::fixed);
        if (error != std::errc() || number < 0) return std::nullopt;
        text.remove_prefix(static_cast<std::size_t>(end - text.data()));
        std::size_t unitLength = 0;
        while (unitLength < text.size() && text[unitLength] != '.' &&
               (text[unitLength] < '0' || text[unitLength] > '9'))
            ++unitLength;
        const auto unit = std::find_if(kUnits.begin(), kUnits.end(),
                                       [&](const auto& known) { return known.first == text.substr(0, unitLength); });
        if (unit == kUnits.end()) return std::nullopt;
        total += number * unit->second;
        text.remove_prefix(unitLength);
    }
    if (!(total < 9e18)) return std::nullopt;
    return static_cast<std::int64_t>(std::llround(total));
}

std::vector<std::string> split(std::string_view text, char separator) {
    std::vector<std::string> out;
    while (true) {
        const std::size_t end = text.find(separator);
        out.emplace_back(text.substr(0, end));
        if (end == std::string_view::npos) return out;
        text.remove_prefix(end + 1);
    }
}

std::string_view trimmed(std::string_view text) {
    constexpr std::string_view kBlanks = " \t\r\n\v\f";
    const std::size_t begin = text.find_first_not_of(kBlanks);
    if (begin == std::string_view::npos) return {};
    return text.substr(begin, text.find_last_not_of(kBlanks) - begin + 1);
}

std::vector<std::string> splitList(std::string_view text) {
    std::vector<std::string> out;
    for (const std::string& part : split(text, ','))
        if (const std::string_view word = trimmed(part); !word.empty()) out.emplace_back(word);
    return out;
}

std::optional<std::string> goUnquoted(std::string_view text) {
    static constexpr std::string_view kNamed = "\a\b\f\n\r\t\v\\\"'";
    static constexpr std::string_view kNames = "abfnrtv\\\"'";
    if (text.size() < 2 || text.front() != '"' || text.back() != '"') return std::nullopt;
    text = text.substr(1, text.size() - 2);
    std::string out;
    while (!text.empty()) {
        if (text.front() == '"') return std::nullopt;
        if (text.front() != '\\') {
            out += text.front();
            text.remove_prefix(1);
            continue;
        }
        if (text.size() < 2) return std::nullopt;
        const char kind = text[1];
        if (const std::size_t named = kNames.find(kind); named != std::string_view::npos) {
            out += kNamed[named];
            text.remove_prefix(2);
            continue;
        }
        const bool octal = kind >= '0' && kind <= '3';
        const std::size_t skip = octal ? 1 : 2, digits = octal         ? 3
                                                         : kind == 'x' ? 2
                                                         : kind == 'u' ? 4
                                                         : kind == 'U' ? 8
                                                                       : 0;
        if (digits == 0 || text.size() < skip + digits) return std::nullopt;
        const char* const begin = text.data() + skip;
        std::uint32_t value = 0;
        if (std::from_chars(begin, begin + digits, value, octal ? 8 : 16).ptr != begin + digits) return std::nullopt;
        if (octal || kind == 'x')
            out += static_cast<char>(value);
        else
            appendUtf8(value, out);
        text.remove_prefix(skip + digits);
    }
    return out;
}

std::string table(const std::vector<std::string>& headings, const std::vector<std::vector<std::string>>& rows) {
    std::vector<std::size_t> widths;
    for (std::size_t column = 0; column < headings.size(); ++column) {
        widths.push_back(widthOf(headings[column]));
        for (const auto& row : rows) widths[column] = std::max(widths[column], widthOf(row[column]));
    }
    std::string line = "+";
    for (const std::size_t width : widths) line += std::string(width + 2, '-') + "+";
    line += "\n";
    std::string out = line + "|";
    for (std::size_t column = 0; column < headings.size(); ++column) {
        const std::size_t gap = widths[column] - widthOf(headings[column]);
        out += " " + padded(headings[column], gap / 2, gap - gap / 2) + " |";
    }
    out += "\n" + line;
    for (const auto& row : rows) {
        out += "|";
        for (std::size_t column = 0; column < row.size(); ++column) {
            out += " " + padded(row[column], widths[column] - widthOf(row[column]), 0) + " |";
        }
        out += "\n";
    }
    return out + line;
}

std::string columns(const std::vector<std::vector<std::string>>& rows) {
    std::vector<std::size_t> widths;
    for (const auto& row : rows) {
        widths.resize(std::max(widths.size(), row.size()));
        for (std::size_t column = 0; column < row.size(); ++column) {
            widths[column] = std::max(widths[column], widthOf(row[column]));
        }
    }
    std::string out;
    for (const auto& row : rows) {
        std::string line;
        for (std::size_t column = 0; column < row.size(); ++column) {
            line += padded(row[column], 0, widths[column] - widthOf(row[column]) + 2);
        }
        line.erase(line.find_last_not_of(' ') + 1);
        out += line + "\n";
    }
    return out;
}

}  // namespace raftarium::tools

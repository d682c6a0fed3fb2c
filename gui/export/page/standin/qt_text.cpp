// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/export/page/standin/qt_text.h"

#include "gui/export/page/standin/translations.h"

#include <algorithm>
#include <cmath>
#include <unordered_map>

namespace {

constexpr char kBetween = '\x1f', kForms = '\x1d', kLineEnd = '\x1e';

using Table = std::unordered_map<std::string, std::string>;
Table& table() {
    static Table one;
    return one;
}

std::string utf8Of(char32_t code) {
    if (code < 0x80) return {static_cast<char>(code)};
    std::string out;
    const int more = code < 0x800 ? 1 : code < 0x10000 ? 2 : 3;
    static constexpr unsigned char kFirst[] = {0, 0xc0, 0xe0, 0xf0};
    out += static_cast<char>(kFirst[more] | code >> (6 * more));
    for (int left = more - 1; left >= 0; --left) out += static_cast<char>(0x80 | (code >> (6 * left) & 0x3f));
    return out;
}

void replaceAll(std::string& text, std::string_view placeholder, const std::string& value) {
    for (std::size_t at = text.find(placeholder); at != std::string::npos; at = text.find(placeholder, at))
        text.replace(at, placeholder.size(), value);
}

}  // namespace

void raftarium::page::setTranslations(std::string_view lines) {
    table().clear();
    while (!lines.empty()) {
        const std::string_view line = lines.substr(0, lines.find(kLineEnd));
        lines.remove_prefix(std::min(lines.size(), line.size() + 1));
        const std::size_t end = line.rfind(kBetween);
        if (end != std::string_view::npos) table()[std::string(line.substr(0, end))] = line.substr(end + 1);
    }
}

QString QCoreApplication::translate(const char* context, const char* text, const char*, int number) {
    const auto found = table().find(std::string(context) + kBetween + text);
    std::string said = found == table().end() ? text : found->second;
    if (number >= 0) {
        const std::size_t one = said.find(kForms);
        if (one != std::string::npos) said = number == 1 ? said.substr(0, one) : said.substr(one + 1);
        std::string grouped = std::to_string(number);
        for (std::size_t end = grouped.size(); end > 3; end -= 3) grouped.insert(end - 3, ",");
        replaceAll(said, "%Ln", grouped);
        replaceAll(said, "%n", std::to_string(number));
    }
    return QString::fromStdString(said);
}

QString::QString(QChar one) : m_text(utf8Of(one.code())) {}

std::vector<char32_t> QString::characters() const {
    std::vector<char32_t> out;
    for (std::size_t i = 0; i < m_text.size();) {
        const auto first = static_cast<unsigned char>(m_text[i]);
        const std::size_t length = first < 0x80 ? 1 : first < 0xe0 ? 2 : first < 0xf0 ? 3 : 4;
        char32_t code = length == 1 ? first : first & (0x7fU >> length);
        for (std::size_t next = 1; next < length && i + next < m_text.size(); ++next)
            code = code << 6 | (static_cast<unsigned char>(m_text[i + next]) & 0x3f);
        out.push_back(code);
        i += length;
    }
    return out;
}

QString QString::number(double value, char, int decimals) {
    double scale = 1;
    for (int i = 0; i < decimals; ++i) scale *= 10;
    const auto units = static_cast<std::int64_t>(std::llround(std::abs(value) * scale));
    std::string digits = std::to_string(units);
    const auto least = static_cast<std::size_t>(decimals) + 1;
    if (digits.size() < least) digits.insert(0, least - digits.size(), '0');
    if (decimals > 0) digits.insert(digits.size() - static_cast<std::size_t>(decimals), ".");
    return QString((value < 0 && units != 0 ? "-" : "") + digits);
}

QString QString::number(std::uint64_t value, int base) {
    std::string digits;
    do {
        digits.insert(digits.begin(), "0123456789abcdef"[value % static_cast<unsigned>(base)]);
        value /= static_cast<unsigned>(base);
    } while (value > 0);
    return QString(digits);
}

QString QString::padded(const QString& text, int width, QLatin1Char fill) {
    const std::ptrdiff_t missing = width - text.size();
    return QString(std::string(static_cast<std::size_t>(std::max<std::ptrdiff_t>(0, missing)), fill.toLatin1()) +
                   text.m_text);
}

QString QString::filled(const std::vector<const QString*>& values) const {
    const auto placeAt = [this](std::size_t at) {
        return m_text[at] == '%' && at + 1 < m_text.size() && m_text[at + 1] >= '1' && m_text[at + 1] <= '9'
                   ? m_text[at + 1] - '0'
                   : 0;
    };
    std::vector<int> places;  // the placeholders found, in ascending order
    for (std::size_t at = 0; at < m_text.size(); ++at)
        if (const int place = placeAt(at); place > 0 && std::find(places.begin(), places.end(), place) == places.end())
            places.push_back(place);
    std::sort(places.begin(), places.end());
    std::string out;
    for (std::size_t at = 0; at < m_text.size(); ++at) {
        const auto found = std::find(places.begin(), places.end(), placeAt(at));
        const auto value = static_cast<std::size_t>(found - places.begin());
        if (found == places.end() || value >= values.size()) {
            out += m_text[at];
        } else {
            out += values[value]->m_text;
            ++at;
        }
    }
    return QString(out);
}

QString& QString::replace(QLatin1Char what, QChar with) {
    const std::string added = utf8Of(with.code());
    for (std::size_t at = m_text.find(what.toLatin1()); at != std::string::npos;
         at = m_text.find(what.toLatin1(), at + added.size()))
        m_text.replace(at, 1, added);
    return *this;
}

QString QStringList::join(const QString& between) const {
    QString out;
    for (std::size_t i = 0; i < size(); ++i) {
        if (i > 0) out += between;
        out += (*this)[i];
    }
    return out;
}

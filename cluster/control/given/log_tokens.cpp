// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/given/log_tokens.h"

#include "cluster/common/base/numbers.h"

#include <absl/strings/ascii.h>

#include <algorithm>
#include <optional>

namespace raftarium::control {
namespace {
namespace log_tokens {

constexpr char kOtherLetter = 'A';  // ASCII letters are converted to lowercase, so this one is free

char plainFormOf(char32_t code) {
    constexpr std::pair<std::u32string_view, char> kForms[] = {
        {U"\u00A0\u3000\u2002\u2003\u2007\u2009\u200B\u202F\uFEFF\"'`*“”‘’•", ' '},
        {U"[{【「〔〈《⟨", '('},
        {U"]}】」〕〉》⟩", ')'},
        {U"、;", ','},
        {U"。", '.'},
        {U"_–—−─∅", '-'},
        {U"\t│", '|'},
        {U"←", '='},
        {U"→", '>'},
        {U"∶﹕", ':'}};
    constexpr char32_t kFullWidthOffset = U'！' - U'!';
    if (code >= U'！' && code <= U'～') code -= kFullWidthOffset;
    for (const auto& [forms, plain] : kForms)
        if (forms.find(code) != std::u32string_view::npos) return plain;
    return code < 0x80 ? absl::ascii_tolower(static_cast<unsigned char>(code)) : kOtherLetter;
}

bool isNodeVariable(std::string word) {
    constexpr std::string_view kNames[] = {"term",         "currentterm", "任期",      "commit",     "committed",
                                           "commitindex",  "提交",        "已提交",    "提交索引",   "applied",
                                           "lastapplied",  "votedfor",    "nextindex", "matchindex", "lastindex",
                                           "lastlogindex", "lastlogterm", "role",      "state"};
    std::erase_if(word, [](char letter) { return letter == ' ' || letter == '_'; });
    return std::ranges::contains(kNames, word);
}

class Tokenizer {
public:
    explicit Tokenizer(std::string_view line) : m_line(line) {
        for (std::size_t at = 0; at < line.size();) {
            m_offsets.push_back(at);
            char32_t code = static_cast<unsigned char>(line[at++]);
            const int more = code >= 0xF0 ? 3 : code >= 0xE0 ? 2 : code >= 0xC0 ? 1 : 0;
            if (more > 0) code &= 0x3FU >> more;
            for (int i = 0; i < more; ++i) code = code << 6 | (static_cast<unsigned char>(line[at++]) & 0x3FU);
            m_plain += plainFormOf(code);
        }
        m_offsets.push_back(line.size());
        m_closers.resize(m_plain.size());
        std::vector<std::size_t> open;
        for (std::size_t at = 0; at < m_plain.size(); ++at) {
            if (m_plain[at] == '(') open.push_back(at);
            if (m_plain[at] != ')' || open.empty()) continue;
            m_closers[open.back()] = at;
            open.pop_back();
        }
    }

    LogTokens run() const {
        LogTokens tokens;
        for (std::size_t at = 0, end = 0; at < m_plain.size() && !startsComment(at); at = end) {
            end = at + 1;
            if (m_plain[at] == ' ') continue;
            if (auto write = !tokens.empty() && tokens.back().isNumber() ? writeAt(at) : std::nullopt) {
                tokens.push_back(std::move(*write));
                end = m_closers[at] + 1;
                continue;
            }
            if (const std::size_t last = !tokens.empty() && tokens.back().isNumber() ? endOfColonWrite(at) : 0) {
                const std::size_t sign = m_plain.find('=', at);
                tokens.push_back(
                    {LogToken::Kind::write, std::string(typed(at + 1, sign)), typed(at, last), typed(sign + 1, last)});
                end = last;
                continue;
            }
            const LogToken::Kind kind = kindAt(at);
            while (kind != LogToken::Kind::symbol && end < m_plain.size() && kindAt(end) == kind) ++end;
            std::string text;
            for (std::size_t i = at; i < end; ++i)
                text += m_plain[i] == kOtherLetter ? typed(i, i + 1) : std::string_view(&m_plain[i], 1);
            tokens.push_back({kind, std::move(text), typed(at, end), {}, at > 0 && m_plain[at - 1] != ' '});
        }
        return tokens;
    }

private:
    // "Server #1" and a spreadsheet's "#N/A, 2" have no comment, but "1 2 <- my log" has one.
    bool startsComment(std::size_t at) const {
        const bool isRemark = m_plain[at] == '#' && kindAt(at + 1) != LogToken::Kind::number &&
                              (m_plain.find_first_not_of(' ') == at || m_plain[at + 1] == ' ' ||
                               m_plain.find_first_of("0123456789/!?", at) == std::string::npos);
        return isRemark || m_plain.compare(at, 2, "//") == 0 ||
               (at > 0 && m_plain.compare(at - 1, 4, " <- ") == 0 && kindAt(at + 3) == LogToken::Kind::word);
    }

    LogToken::Kind kindAt(std::size_t at) const {
        const auto letter = static_cast<unsigned char>(m_plain[at]);
        if (absl::ascii_isdigit(letter)) return LogToken::Kind::number;
        return absl::ascii_isalpha(letter) ? LogToken::Kind::word : LogToken::Kind::symbol;
    }

    std::string_view typed(std::size_t from, std::size_t to) const {
        std::string_view text = m_line.substr(m_offsets[from], m_offsets[to] - m_offsets[from]);
        while (text.starts_with(' ')) text.remove_prefix(1);
        while (text.ends_with(' ')) text.remove_suffix(1);
        return text;
    }

    // Returns the end of the write in "2:x=5", or 0 if there is none.
    std::size_t endOfColonWrite(std::size_t colon) const {
        if (m_plain[colon] != ':' || m_plain[colon - 1] == ' ' || kindAt(colon + 1) != LogToken::Kind::word) return 0;
        const std::size_t end = std::min(m_plain.find_first_of(" |,():", colon + 1), m_plain.size());
        const std::size_t sign = std::string_view(m_plain).substr(0, end).find('=', colon);
        return sign != std::string::npos && !isNodeVariable(absl::AsciiStrToLower(std::string(typed(colon + 1, sign))))
                   ? end
                   : 0;
    }

    // Reads "(x=5)", "(x<-5)" or "(noop)".
    std::optional<LogToken> writeAt(std::size_t open) const {
        const std::size_t close = m_closers[open];
        if (close == 0) return std::nullopt;
        const std::string_view inside = std::string_view(m_plain).substr(open + 1, close - open - 1);
        if (inside == "noop" || inside == "no-op") return LogToken{LogToken::Kind::write, {}, typed(open, close + 1)};
        const std::size_t sign = m_plain.find_first_of("=<()", open + 1);
        const bool isArrow = m_plain.compare(sign, 2, "<-") == 0;
        const std::string key(typed(open + 1, sign));
        if ((!isArrow && m_plain[sign] != '=') || key.empty()) return std::nullopt;
        // In "S1 (term=5)" and "1 2 (commitIndex=2)", the parentheses describe the node.
        if (const std::string word = absl::AsciiStrToLower(key); word == "term" || word == "currentterm" ||
                                                                 word == "任期" ||
                                                                 (m_plain[open - 1] == ' ' && isNodeVariable(word)))
            return std::nullopt;
        return LogToken{LogToken::Kind::write, key, typed(open, close + 1), typed(sign + (isArrow ? 2 : 1), close)};
    }

    const std::string_view m_line;
    std::string m_plain;                 // one ASCII character for each character of the line
    std::vector<std::size_t> m_offsets;  // of each character in the line, and of its end
    std::vector<std::size_t> m_closers;  // of each opening bracket that has one, and otherwise 0
};

}  // namespace log_tokens
}  // namespace

bool LogToken::isWord(std::initializer_list<std::string_view> words) const {
    return isWord() && std::ranges::count(words, text) > 0;
}

std::uint64_t LogToken::number() const { return base::parseNumber<std::uint64_t>(text).value_or(UINT64_MAX); }

LogTokens tokenizeLogLine(std::string_view line) { return log_tokens::Tokenizer(line).run(); }

}  // namespace raftarium::control

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/base/typed_syntax.h"

#include "cluster/common/base/odd_characters.h"
#include "cluster/common/base/shell_word.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <utility>
#include <vector>

namespace raftarium::base {

namespace typed_syntax {
namespace {

// A Symbol is one byte, or one odd character with the ASCII that it resembles.
struct Symbol {
    std::string_view typed;
    char ascii = 0;  // 0 for an invisible character

    bool isOdd() const { return typed.size() > 1; }
    bool isQuote() const { return ascii == '"' || ascii == '\''; }
    bool isForeign() const { return static_cast<unsigned char>(ascii) >= 0x80; }
    bool isLetter() const { return !isForeign() && std::isalpha(ascii) != 0; }
};

char asciiOf(std::string_view odd) {
    constexpr std::pair<std::string_view, char> kLookAlikes[] = {
        {"\t\u00A0\u202F\u3000", ' '}, {"“”„", '"'}, {"‘’", '\''}, {"–—", '-'}, {"、", ','}};
    for (const auto& [characters, ascii] : kLookAlikes)
        if (characters.find(odd) != std::string_view::npos) return ascii;
    if (odd.starts_with("\xEF\xBC")) return static_cast<char>(static_cast<unsigned char>(odd[2]) - 0x60);
    return odd.starts_with("\xEF\xBD") ? static_cast<char>(static_cast<unsigned char>(odd[2]) - 0x20) : '\0';
}

bool isOneOf(std::string_view word, std::initializer_list<std::string_view> words) {
    return std::ranges::count(words, word) > 0;
}

// Corrector copies a line from left to right. Its caller says which parts are syntax.
class Corrector {
public:
    explicit Corrector(std::string_view text) {
        for (; !text.empty(); text.remove_prefix(m_symbols.back().typed.size())) {
            const auto odd = oddCharacterAt(text);
            m_symbols.push_back(odd ? Symbol{odd->bytes, asciiOf(odd->bytes)}
                                    : Symbol{text.substr(0, 1), text.front()});
        }
    }

    std::optional<SyntaxCorrection> result() const {
        const auto odd = oddCharacterAt(m_firstReplaced);
        return odd ? std::optional(SyntaxCorrection{m_line, odd->name}) : std::nullopt;
    }
    Symbol peek(std::size_t ahead = 0) const {
        return m_at + ahead < m_symbols.size() ? m_symbols[m_at + ahead] : Symbol{" ", ' '};
    }
    bool nextWord() {
        while (m_at < m_symbols.size() && (peek().ascii == ' ' || peek().ascii == 0)) takeAsSyntax();
        return m_at < m_symbols.size();
    }
    // Returns the number of dashes if a flag begins there, and otherwise 0.
    std::size_t dashesAt(std::size_t ahead) const {
        std::size_t count = 0;
        while (peek(ahead + count).ascii == '-') ++count;
        return peek(ahead + count).isLetter() ? count : 0;
    }
    void takeAsSyntax() { replace(1, peek().ascii == 0 ? std::string() : std::string(1, peek().ascii)); }

    // Takes a word up to a space or `end`, and returns it in ASCII.
    std::string takeName(char end = ' ') {
        const std::size_t start = m_line.size();
        while (peek().ascii != ' ' && peek().ascii != end && !peek().isQuote() && !peek().isForeign()) takeAsSyntax();
        return m_line.substr(start);
    }
    std::string takeFlag() {
        const std::size_t dashes = dashesAt(0);
        if (peek().isOdd() || peek(dashes - 1).isOdd()) replace(dashes, peek(dashes + 1).isLetter() ? "--" : "-");
        while (peek().ascii == '-') takeAsSyntax();
        return takeName('=');
    }
    // In a value with `wideSpaces`, such a space separates words only before a flag.
    void takeValue(bool wideSpaces = false) {
        if (takeCurlyQuoted()) return;
        for (char quote = 0; m_at < m_symbols.size(); keep()) {
            const Symbol symbol = peek();
            if (quote == 0 && symbol.ascii == ' ' && !(wideSpaces && symbol.isOdd() && dashesAt(1) == 0)) return;
            if (symbol.typed == "\\" && quote != '\'' && m_at + 1 < m_symbols.size())
                keep();
            else if (symbol.isQuote() && !symbol.isOdd() && (quote == 0 || quote == symbol.ascii))
                quote = quote == 0 ? symbol.ascii : '\0';
        }
    }

private:
    void keep() { m_line += m_symbols[m_at++].typed; }
    void replace(std::size_t count, const std::string& text) {
        for (; count > 0; --count, ++m_at)
            if (m_firstReplaced.empty() && peek().isOdd()) m_firstReplaced = peek().typed;
        m_line += text;
    }
    // Curly quotes are syntax only if they enclose the whole value.
    bool takeCurlyQuoted() {
        if (!peek().isQuote() || !peek().isOdd()) return false;
        std::string content;
        std::size_t end = 1;
        for (; m_at + end < m_symbols.size(); content += peek(end++).typed)
            if (peek(end).ascii == peek().ascii && (peek(end).isOdd() || peek(end + 1).ascii == ' ')) break;
        if (!peek(end).isQuote() || peek(end + 1).ascii != ' ') return false;
        replace(end + 1,
                content.find_first_of("\"$`\\") == std::string::npos ? '"' + content + '"' : shellQuoted(content));
        return true;
    }

    std::vector<Symbol> m_symbols;
    std::size_t m_at = 0;
    std::string m_line;
    std::string_view m_firstReplaced;
};

}  // namespace
}  // namespace typed_syntax

std::optional<SyntaxCorrection> correctCommand(std::string_view line) {
    using typed_syntax::isOneOf;
    typed_syntax::Corrector text(line);
    std::string command;
    int arguments = 0;
    for (bool hasFlags = true; text.nextWord();) {
        if (text.peek().typed == "-" && text.peek(1).typed == "-" && text.peek(2).ascii == ' ') {
            hasFlags = false;
        } else if (hasFlags && text.dashesAt(0) > 0) {
            const std::string flag = text.takeFlag();
            const bool takesName =
                isOneOf(flag, {"endpoints", "peer-urls", "rev", "w", "write-out", "lease", "limit", "consistency"});
            if (text.peek().ascii == '=')
                text.takeAsSyntax();
            else if (takesName || isOneOf(flag, {"user", "password", "cacert", "cert", "key"}))
                text.nextWord();
            if (takesName) text.takeName();
        } else if (isOneOf(command, {"", "etcdctl", "raftariumctl", "cluster"})) {
            command = text.takeName();
        } else if (isOneOf(command, {"alarm", "auth", "compact", "compaction", "endpoint", "lease", "move-leader",
                                     "partition"})) {
            text.takeName();
        } else {
            text.takeValue(command == "put" && ++arguments == 2);
        }
        text.takeValue();
    }
    return text.result();
}

std::optional<SyntaxCorrection> correctFilter(std::string_view filter) {
    typed_syntax::Corrector text(filter);
    while (text.nextWord()) {
        const std::size_t dashes = text.dashesAt(0);
        std::size_t end = dashes;
        while (text.peek(end).isLetter()) ++end;
        if (end > dashes && text.peek(end).ascii == ':') {
            const std::string name = text.takeName(':').substr(dashes);
            text.takeAsSyntax();
            if (!typed_syntax::isOneOf(name, {"key", "user", "field", "result"})) text.takeName();
        }
        text.takeValue();
    }
    return text.result();
}

}  // namespace raftarium::base

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/lesson/expression.h"

#include "cluster/common/base/byte_text.h"
#include "cluster/teaching/lesson/facts.h"

#include <absl/strings/ascii.h>
#include <absl/strings/numbers.h>

#include <algorithm>
#include <array>
#include <utility>

namespace raftarium::lesson {
namespace {

constexpr int kDepthMax = 40;  // of parentheses, because the parser is recursive

constexpr int kOperatorsMax = 1000;  // a chain of operators makes a tree as deep as it is long
constexpr std::size_t kQuotedBytesMax = 300;

// A node name such as n1 or n12 is a string even without quotes.
bool isMemberName(std::string_view word) {
    return word.size() >= 2 && word.size() <= 4 && word[0] == 'n' &&
           std::all_of(word.begin() + 1, word.end(), [](char c) { return absl::ascii_isdigit(c); });
}

std::int64_t numberOf(const Value& value) {
    const auto* number = std::get_if<std::int64_t>(&value);
    return number == nullptr ? 0 : *number;
}

// Wraps around rather than being undefined: the numbers come from a file.
std::int64_t calculate(char sign, std::int64_t a, std::int64_t b) {
    const auto x = static_cast<std::uint64_t>(a), y = static_cast<std::uint64_t>(b);
    switch (sign) {
        case '+':
            return static_cast<std::int64_t>(x + y);
        case '-':
            return static_cast<std::int64_t>(x - y);
        case '*':
            return static_cast<std::int64_t>(x * y);
        default:
            return b == 0 ? 0 : b == -1 ? static_cast<std::int64_t>(0 - x) : a / b;
    }
}

Value truthValue(bool value) { return std::int64_t{value}; }

Value applyOperator(const std::string& sign, const Value& left, const Value& right) {
    if (sign == "==") return truthValue(left == right);
    if (sign == "!=") return truthValue(left != right);
    if (sign == "<") return truthValue(numberOf(left) < numberOf(right));
    if (sign == ">") return truthValue(numberOf(left) > numberOf(right));
    if (sign == "<=") return truthValue(numberOf(left) <= numberOf(right));
    if (sign == ">=") return truthValue(numberOf(left) >= numberOf(right));
    return calculate(sign[0], numberOf(left), numberOf(right));
}

}  // namespace

class ExpressionReader {
public:
    using Kind = Expression::Kind;
    using Part = Expression::Part;

    explicit ExpressionReader(std::string_view text) : m_text(text) { next(); }

    base::Result<Expression> read() {
        Expression out;
        out.m_text = std::string(m_text);
        out.m_root = condition();
        if (m_problem.empty() && !m_word.empty()) fail("\"" + m_word + "\" is not expected here");
        if (!m_problem.empty())
            return base::Error{base::Errc::invalidArgument, "in \"" +
                                                                (out.m_text.size() > kQuotedBytesMax
                                                                     ? base::byteTextEnds(out.m_text, kQuotedBytesMax)
                                                                     : out.m_text) +
                                                                "\": " + m_problem};
        return out;
    }

private:
    static constexpr std::string_view kSigns = "()+-*/,<>=!";

    void fail(std::string text) {
        if (m_problem.empty()) m_problem = std::move(text);
        m_word.clear();
        m_at = m_text.size();
    }
    // The next word into m_word; empty at the end.
    void next() {
        while (m_at < m_text.size() && absl::ascii_isspace(m_text[m_at])) ++m_at;
        m_word.clear();
        if (m_at == m_text.size()) return;
        const char first = m_text[m_at];
        const std::size_t begin = m_at;
        if (first == '\'') {
            const std::size_t end = m_text.find('\'', m_at + 1);
            if (end == std::string_view::npos) return fail("a string is missing its closing quote");
            m_at = end + 1;
        } else if (kSigns.find(first) != std::string_view::npos) {
            const bool two = m_at + 1 < m_text.size() && m_text[m_at + 1] == '=' &&
                             std::string_view("<>=!").find(first) != std::string_view::npos;
            m_at += two ? 2 : 1;
        } else if (absl::ascii_isalnum(first) || first == '_') {
            while (m_at < m_text.size() && (absl::ascii_isalnum(m_text[m_at]) || m_text[m_at] == '_')) ++m_at;
        } else {
            return fail("the character at position " + std::to_string(m_at + 1) + " is not valid here");
        }
        m_word = std::string(m_text.substr(begin, m_at - begin));
    }
    bool take(std::string_view word) {
        if (m_word != word) return false;
        next();
        return true;
    }
    // Reads a left-associative chain of operators with the same precedence.
    template <typename Read>
    Part row(std::initializer_list<std::string_view> signs, Read read) {
        Part left = read();
        while (std::find(signs.begin(), signs.end(), m_word) != signs.end()) {
            Part both{Kind::operation, {}, m_word, {}};
            if (++m_operators > kOperatorsMax)
                fail("a condition can have at most " + std::to_string(kOperatorsMax) + " operators");
            next();
            both.parts.push_back(std::move(left));
            both.parts.push_back(read());
            left = std::move(both);
        }
        return left;
    }
    Part condition() {
        if (++m_depth > kDepthMax) fail("parentheses are nested too deeply");
        Part out = row({"or"}, [this] { return row({"and"}, [this] { return part(); }); });
        --m_depth;
        return out;
    }
    Part part() {
        bool negated = false;
        while (take("not")) negated = !negated;
        Part out = comparison();
        return negated ? Part{Kind::negation, {}, {}, {std::move(out)}} : out;
    }
    Part comparison() {
        Part left = sum();
        for (const std::string_view sign : {"==", "!=", "<=", ">=", "<", ">"}) {
            if (!take(sign)) continue;
            Part right = sum();
            return {Kind::operation, {}, std::string(sign), {std::move(left), std::move(right)}};
        }
        return left;
    }
    Part sum() {
        return row({"+", "-"}, [this] { return row({"*", "/"}, [this] { return value(); }); });
    }
    Part value() {
        const std::string word = m_word;
        if (word.empty()) {
            fail("the expression ends unexpectedly");
            return {};
        }
        if (take("(")) {
            Part inner = condition();
            if (!take(")")) fail("missing closing parenthesis");
            return inner;
        }
        if (kSigns.find(word[0]) != std::string_view::npos) {
            fail("expected a value before \"" + word + "\"");
            return {};
        }
        next();
        if (word[0] == '\'') return {Kind::value, word.substr(1, word.size() - 2), {}, {}};
        if (isMemberName(word)) return {Kind::value, word, {}, {}};
        if (absl::ascii_isdigit(word[0])) {
            std::int64_t number = 0;
            if (!absl::SimpleAtoi(word, &number)) fail("\"" + word + "\" is not a number");
            return {Kind::value, number, {}, {}};
        }
        return named(word);
    }
    Part named(const std::string& word) {
        const bool called = take("(");
        const Fact* fact = called || isReservedName(word) ? findFact(word) : nullptr;
        Part out{fact == nullptr ? Kind::name : Kind::fact, {}, word, {}};
        if (called) {
            if (fact == nullptr) fail("\"" + word + "\" is not a known cluster fact");
            do out.parts.push_back(condition());
            while (take(","));
            if (!take(")")) fail("missing closing parenthesis");
        }
        if (fact != nullptr && (out.parts.size() < fact->argumentsMin || out.parts.size() > fact->argumentsMax))
            fail("usage: " + std::string(fact->form));
        return out;
    }

    std::string_view m_text;
    std::size_t m_at = 0;
    int m_depth = 0, m_operators = 0;
    std::string m_word, m_problem;
};

base::Result<Expression> Expression::parse(std::string_view text) { return ExpressionReader(text).read(); }

Expression Expression::constant(bool value) {
    Expression out;
    out.m_text = value ? "1" : "0";
    out.m_root = {Kind::value, std::int64_t{value}, {}, {}};
    return out;
}

std::optional<Value> Expression::knownValue(const observe::ClusterState& state, const Names& names) const {
    return evaluate(m_root, state, names);
}

Value Expression::of(const observe::ClusterState& state, const Names& names) const {
    return knownValue(state, names).value_or(std::string());
}

std::vector<std::string> Expression::names() const {
    std::vector<std::string> out;
    collect(m_root, out);
    return out;
}

std::string Expression::written(const Part& part) {
    if (part.kind == Kind::value)
        return std::holds_alternative<std::string>(part.value) ? "'" + textOf(part.value) + "'" : textOf(part.value);
    std::string arguments;
    for (const Part& one : part.parts) arguments += (arguments.empty() ? "" : ", ") + written(one);
    return arguments.empty() ? part.word : part.word + "(" + arguments + ")";
}

void Expression::answer(const Part& part, const observe::ClusterState& state, const Names& names, std::string& out) {
    if (part.kind == Kind::fact || part.kind == Kind::name) {
        const std::string one = written(part) + " = " + textOf(evaluate(part, state, names).value_or("unknown"));
        if (out.find(one) == std::string::npos) out += (out.empty() ? "" : ", ") + one;
    }
    for (const Part& one : part.parts) answer(one, state, names, out);
}

std::string Expression::answers(const observe::ClusterState& state, const Names& names) const {
    std::string out;
    answer(m_root, state, names, out);
    return out;
}

void Expression::collect(const Part& part, std::vector<std::string>& names) {
    if (part.kind == Kind::name) names.push_back(part.word);
    for (const Part& inner : part.parts) collect(inner, names);
}

observe::FacetSet Expression::facetsOf(const Part& part) {
    observe::FacetSet facets = part.kind == Kind::fact ? findFact(part.word)->needs.facets : observe::FacetSet();
    for (const Part& inner : part.parts) facets |= facetsOf(inner);
    return facets;
}

std::optional<Value> Expression::evaluate(const Part& part, const observe::ClusterState& state, const Names& names) {
    if (part.kind == Kind::value) return part.value;
    if (part.kind == Kind::name) {
        const auto it = names.find(part.word);
        return it == names.end() ? Value(std::string()) : it->second;
    }
    const bool isLogical = part.kind == Kind::operation && (part.word == "and" || part.word == "or");
    const bool decisive = part.word == "or";
    std::vector<Value> operands;
    for (const Part& inner : part.parts) {
        std::optional<Value> operand = evaluate(inner, state, names);
        if (!operand) continue;
        if (isLogical && isTrue(*operand) == decisive) return truthValue(decisive);
        operands.push_back(std::move(*operand));
    }
    if (operands.size() < part.parts.size()) return std::nullopt;
    if (isLogical) return truthValue(!decisive);
    if (part.kind == Kind::negation) return truthValue(!isTrue(operands[0]));
    if (part.kind == Kind::operation) return applyOperator(part.word, operands[0], operands[1]);
    const Fact& fact = *findFact(part.word);
    if (!isKnown(fact, state, operands)) return std::nullopt;
    return fact.of(state, operands);
}

}  // namespace raftarium::lesson

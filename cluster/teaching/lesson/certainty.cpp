// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/lesson/certainty.h"

#include <algorithm>
#include <array>
#include <optional>
#include <string_view>
#include <utility>

namespace raftarium::lesson {
namespace {

// These facts are strings, and '' if they have no value. All others are numbers, and 0 if they have no value.
constexpr std::array<std::string_view, 11> kTextFacts{"leader", "follower", "candidate",         "newest",
                                                      "vote",   "role",     "process",           "progress",
                                                      "value",  "lease",    "newest_watcher_key"};
constexpr std::array<std::string_view, 6> kMayBeMissing{"leader", "follower", "candidate", "vote", "entry", "left"};

bool isAmong(const auto& words, std::string_view word) {
    return std::find(words.begin(), words.end(), word) != words.end();
}
std::int64_t wholeNumber(const Value& value) {
    const auto* number = std::get_if<std::int64_t>(&value);
    return number == nullptr ? 0 : *number;
}

}  // namespace

// A Guess is what is known about a value: the value itself, or only that there is one.
struct Certainty::Guess {
    std::optional<Value> value;
    bool isThere = false;  // neither '' nor 0

    static Guess of(bool truth) { return {std::int64_t{truth}, truth}; }
    static Guess of(Value value) {
        const bool there = isTrue(value);
        return {std::move(value), there};
    }
    std::optional<bool> truth() const {
        if (value) return isTrue(*value);
        return isThere ? std::optional(true) : std::nullopt;
    }
    bool isMissing() const { return value && !isTrue(*value); }
};

void Certainty::collect(const Expression::Part& part, std::vector<std::string>& out) {
    if (part.kind == Expression::Kind::fact && isAmong(kMayBeMissing, part.word)) {
        std::string written = Expression::written(part);
        if (!isAmong(out, written)) out.push_back(std::move(written));
    }
    for (const Expression::Part& inner : part.parts) collect(inner, out);
}

std::vector<std::string> Certainty::mayBeMissing(const Expression& expression) {
    std::vector<std::string> out;
    collect(expression.m_root, out);
    return out;
}

bool Certainty::canHoldWithout(const Expression& condition, const std::string& missing) {
    return guess(condition.m_root, missing).truth().value_or(true);
}

Certainty::Guess Certainty::guess(const Expression::Part& part, const std::string& missing) {
    using Kind = Expression::Kind;
    if (part.kind == Kind::value) return Guess::of(part.value);
    // A step does not remember a name until it has a value.
    if (part.kind == Kind::name) return {std::nullopt, true};
    if (part.kind == Kind::fact) {
        const Value nothing = isAmong(kTextFacts, part.word) ? Value(std::string()) : Value(std::int64_t{0});
        if (Expression::written(part) == missing) return Guess::of(nothing);
        // In a calm cluster, all nodes follow a leader.
        const bool ofLeader = missing == "leader" || missing.starts_with("follower");
        if (part.word == "calm" && ofLeader) return Guess::of(false);
        const bool ofNobody = std::any_of(part.parts.begin(), part.parts.end(), [&](const Expression::Part& one) {
            return one.kind == Kind::fact && guess(one, missing).isMissing();
        });
        return ofNobody ? Guess::of(nothing) : Guess{};
    }
    const Guess left = guess(part.parts[0], missing);
    if (part.kind == Kind::negation) return left.truth() ? Guess::of(!*left.truth()) : Guess{};
    const Guess right = guess(part.parts[1], missing);
    const std::string& sign = part.word;
    if (sign == "and" || sign == "or") {
        const bool decides = sign == "or";
        if (left.truth() == decides || right.truth() == decides) return Guess::of(decides);
        return left.truth() && right.truth() ? Guess::of(!decides) : Guess{};
    }
    if (sign == "==" || sign == "!=") {
        const bool same = sign == "==";
        if (left.value && right.value) return Guess::of((*left.value == *right.value) == same);
        const bool differ = (left.isMissing() && right.isThere) || (left.isThere && right.isMissing());
        return differ ? Guess::of(!same) : Guess{};
    }
    if (!left.value || !right.value) return {};
    const std::int64_t a = wholeNumber(*left.value), b = wholeNumber(*right.value);
    if (sign == "<") return Guess::of(a < b);
    if (sign == ">") return Guess::of(a > b);
    if (sign == "<=") return Guess::of(a <= b);
    if (sign == ">=") return Guess::of(a >= b);
    return {};  // no caption depends on the result of arithmetic
}

}  // namespace raftarium::lesson

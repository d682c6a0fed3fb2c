// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/lesson/placeholders.h"

#include <algorithm>
#include <functional>

namespace raftarium::lesson {
namespace {

// Replaces each placeholder with the result of `take`. Returns false if a brace is not closed.
bool replaceAll(std::string_view text, std::string& out, const std::function<std::string(std::string_view)>& take) {
    while (true) {
        const std::size_t begin = text.find('{');
        out += text.substr(0, begin);
        if (begin == std::string_view::npos) return true;
        const std::size_t end = text.find('}', begin);
        if (end == std::string_view::npos) {
            out += text.substr(begin);
            return false;
        }
        out += take(text.substr(begin + 1, end - begin - 1));
        text.remove_prefix(end + 1);
    }
}

}  // namespace

base::Result<std::vector<Expression>> placeholdersOf(std::string_view text) {
    std::vector<Expression> out;
    base::Status problem;
    std::string rest;
    const bool closed = replaceAll(text, rest, [&](std::string_view inner) {
        auto expression = Expression::parse(inner);
        if (expression)
            out.push_back(std::move(*expression));
        else if (problem)
            problem = expression.error();
        return std::string();
    });
    if (!closed) return base::Error{base::Errc::invalidArgument, "a { has no matching }"};
    if (!problem) return problem.error();
    return out;
}

std::string fillIn(std::string_view text, const observe::ClusterState& state, const Names& names) {
    std::string out;
    replaceAll(text, out, [&](std::string_view inner) {
        const auto expression = Expression::parse(inner);
        return expression ? textOf(expression->knownValue(state, names).value_or("?")) : "{" + std::string(inner) + "}";
    });
    return out;
}

std::string fillWith(std::string_view text, const std::vector<std::string>& words) {
    std::string out;
    std::size_t place = 0;
    replaceAll(text, out, [&](std::string_view) { return words[std::min(place++, words.size() - 1)]; });
    return out;
}

}  // namespace raftarium::lesson

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file finds the names in a condition that no cluster can have, such as 'Leader' or the fourth of three nodes.
#include "cluster/common/base/byte_text.h"
#include "cluster/teaching/lesson/expression.h"
#include "cluster/teaching/lesson/facts.h"

#include <absl/strings/str_join.h>

#include <map>

namespace raftarium::lesson {
namespace impossible_names {

using Words = std::vector<std::string>;
constexpr std::size_t kResult = SIZE_MAX;

// Returns what a fact can have as its argument at `position`, or as its result. Nothing means that anything is
// possible.
Words possibleWords(const std::string& fact, std::size_t position, int nodes) {
    static const Words kRoles{"follower", "pre-candidate", "candidate", "leader", "learner"};
    static const std::map<std::pair<std::string, std::size_t>, Words> kWords{
        {{"role", kResult}, kRoles},
        {{"roles", 0}, kRoles},
        {{"process", kResult}, {"starting", "running", "paused", "stopped", "unreachable"}},
        {{"progress", kResult}, {"probe", "replicate", "snapshot"}},
        {{"outcome", kResult}, {"waiting", "ok", "error"}},
        {{"read_result", kResult}, {"found", "absent"}},
        {{"watchers", 1}, {"synced", "unsynced", "victim", "canceled"}},
        {{"stalled", 1}, {"backend", "catch-up", "compaction"}}};
    static const Words kNodeFacts{"leader", "follower", "candidate", "newest", "vote", "forwarded", "rejected"};
    if (const auto known = kWords.find({fact, position}); known != kWords.end()) return known->second;
    const bool isNode = position == kResult ? std::ranges::count(kNodeFacts, fact) > 0
                                            : position == 0 && std::string_view(findFact(fact)->form).find("(NODE") !=
                                                                   std::string_view::npos;
    Words names;
    for (int number = 1; isNode && number <= nodes; ++number) names.push_back("n" + std::to_string(number));
    return names;
}

}  // namespace impossible_names

std::vector<std::string> Expression::impossibleNames(int nodes) const {
    constexpr std::size_t kMaxNameBytes = 60;
    std::vector<std::string> problems;
    const auto check = [&](const Part& fact, std::size_t position, const Part& literal) {
        if (fact.kind != Kind::fact || literal.kind != Kind::value) return;
        const std::string name = textOf(literal.value);
        const impossible_names::Words possible = impossible_names::possibleWords(fact.word, position, nodes);
        if (name.empty() || possible.empty() || std::ranges::count(possible, name) > 0) return;
        problems.push_back(fact.word +
                           (position == impossible_names::kResult ? "() is never '" : "() never matches '") +
                           base::byteTextEnds(name, kMaxNameBytes) + "'; use one of " + absl::StrJoin(possible, ", "));
    };
    std::vector<const Part*> parts{&m_root};
    for (std::size_t next = 0; next < parts.size(); ++next) {
        const Part& part = *parts[next];
        for (std::size_t i = 0; i < part.parts.size(); ++i) {
            parts.push_back(&part.parts[i]);
            check(part, i, part.parts[i]);
            if (part.word == "==" || part.word == "!=")
                check(part.parts[i], impossible_names::kResult, part.parts[1 - i]);
        }
    }
    return problems;
}

}  // namespace raftarium::lesson

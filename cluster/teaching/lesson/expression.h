// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// An Expression is a condition or a value that is computed from the state of the cluster:
//
//     leader != old and term > 3         commit(n2) >= last(n2)         role(follower) == 'candidate'
//
// A value is an integer or a string, and a node is represented by its name. True and false are 1 and 0. A missing
// value, such as the leader during an election, is '' or 0, so evaluation never fails. See facts.h for the facts.
//
// A fact is unknown if a node lacks a facet that the fact needs. Whatever is computed from an unknown value is unknown
// too, even its negation, unless the other side of an "and" or an "or" decides. An unknown condition does not hold.
//
//     condition  = both { "or" both }             comparison = sum [ ("==" | "!=" | "<" | "<=" | ">" | ">=") sum ]
//     both       = part { "and" part }            sum        = product { ("+" | "-") product }
//     part       = [ "not" ] comparison           product    = value { ("*" | "/") value }
//     value      = number | 'text' | n1 | fact [ "(" condition { "," condition } ")" ] | name | "(" condition ")"
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/observe/cluster_state.h"
#include "cluster/observe/facet_set.h"
#include "cluster/teaching/lesson/value.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace raftarium::lesson {

class Expression {
public:
    // The error says what is wrong and where.
    static base::Result<Expression> parse(std::string_view text);
    static Expression constant(bool value);

    std::optional<Value> knownValue(const observe::ClusterState& state, const Names& names) const;
    Value of(const observe::ClusterState& state, const Names& names) const;  // '' if the value is unknown
    bool holds(const observe::ClusterState& state, const Names& names) const { return isTrue(of(state, names)); }
    const std::string& text() const { return m_text; }
    // Lists the facts and names with their values, for authors: "leases(leader) = 1, left(lease) = 0".
    std::string answers(const observe::ClusterState& state, const Names& names) const;
    // The remembered names that it uses.
    std::vector<std::string> names() const;
    // Describes each role, state or node that it names, but that cannot occur. `nodes` is 0 if members may be added.
    std::vector<std::string> impossibleNames(int nodes) const;
    bool usesFacts() const { return hasFact(m_root); }  // otherwise its value does not depend on the cluster
    // The facets that its facts need.
    observe::FacetSet facets() const { return facetsOf(m_root); }

private:
    friend class ExpressionReader;
    friend class Certainty;
    enum class Kind : std::uint8_t { value, name, fact, negation, operation };
    struct Part {
        Kind kind = Kind::value;
        Value value;       // Kind::value
        std::string word;  // name, fact or operator
        std::vector<Part> parts;
    };
    static std::optional<Value> evaluate(const Part& part, const observe::ClusterState& state, const Names& names);
    static observe::FacetSet facetsOf(const Part& part);
    static bool hasFact(const Part& part) {
        return part.kind == Kind::fact || std::ranges::any_of(part.parts, hasFact);
    }
    static std::string written(const Part& part);
    static void answer(const Part& part, const observe::ClusterState& state, const Names& names, std::string& out);
    static void collect(const Part& part, std::vector<std::string>& names);

    std::string m_text;
    Part m_root;
};

}  // namespace raftarium::lesson

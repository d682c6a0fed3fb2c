// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/lesson/facts.h"

#include "cluster/lesson/exercise_facts.h"
#include "cluster/lesson/fact_tables.h"

#include <vector>

namespace raftarium::lesson {

std::span<const Fact> facts() {
    static const std::vector<Fact> all = [] {
        std::vector<Fact> out;
        const auto add = [&out](std::span<const Fact> table) { out.insert(out.end(), table.begin(), table.end()); };
        add(fact_tables::roleFacts());
        add(fact_tables::logFacts());
        add(fact_tables::storageFacts());
        add(fact_tables::keyFacts());
        add(exerciseFacts());
        return out;
    }();
    return all;
}

const Fact* findFact(std::string_view name) {
    for (const Fact& fact : facts())
        if (name == fact.name) return &fact;
    return nullptr;
}

bool isReservedName(std::string_view name) {
    const Fact* const fact = findFact(name);
    return fact != nullptr && !fact->sharesName;
}

}  // namespace raftarium::lesson

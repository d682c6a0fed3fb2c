// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Certainty works out what a condition guarantees, without a cluster. For example, "leader != old" also holds while
// there is no leader, so a caption that waits for it must not name the leader.
#pragma once

#include "cluster/teaching/lesson/expression.h"

#include <string>
#include <vector>

namespace raftarium::lesson {

class Certainty {
public:
    // Lists the facts in an expression that may have no value, as they are written: "leader", "follower(2)",
    // "entry(n1, 'put x = 5')".
    static std::vector<std::string> mayBeMissing(const Expression& expression);
    // Returns true if the condition can hold while the fact `missing` has no value.
    static bool canHoldWithout(const Expression& condition, const std::string& missing);

private:
    struct Guess;
    static Guess guess(const Expression::Part& part, const std::string& missing);
    static void collect(const Expression::Part& part, std::vector<std::string>& out);
};

}  // namespace raftarium::lesson

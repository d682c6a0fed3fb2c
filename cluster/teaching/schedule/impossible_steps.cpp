// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/schedule/impossible_steps.h"

#include <set>

namespace raftarium::schedule {

std::vector<std::pair<int, std::string>> findImpossibleSteps(const Schedule& schedule) {
    std::vector<std::pair<int, std::string>> out;
    std::set<std::string> dead, hanging;
    for (const Step& step : schedule.steps) {
        const auto requireRunning = [&](const std::string& node) {
            if (dead.contains(node)) out.emplace_back(step.fileLine, node + " is down at this step: start it first");
        };
        switch (step.act) {
            case Act::arrives:
            case Act::lost:
                if (dead.contains(step.message.from))
                    out.emplace_back(
                        step.fileLine,
                        step.message.from + " is down at this step, and its undelivered messages were lost with it");
                if (step.act == Act::arrives) requireRunning(step.message.to);
                break;
            case Act::starts:
                hanging.erase(step.node);
                if (dead.erase(step.node) == 0) out.emplace_back(step.fileLine, step.node + " is already running");
                break;
            case Act::dies:
                if (hanging.contains(step.node))
                    out.emplace_back(
                        step.fileLine,
                        "the disk of " + step.node +
                            " is frozen at this step, so it is unclear which writes survive: use \"forgets: " +
                            step.node + "\"");
                [[fallthrough]];
            case Act::forgets:
                requireRunning(step.node);
                dead.insert(step.node);
                break;
            case Act::hangs:
                hanging.insert(step.node);
                [[fallthrough]];
            case Act::timer:
            case Act::writes:
            case Act::reads:
            case Act::voters:
                requireRunning(step.node);
                break;
        }
    }
    return out;
}

}  // namespace raftarium::schedule

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/chaos/chaos_plan.h"

#include "cluster/common/base/rng.h"

#include <algorithm>
#include <map>

namespace raftarium::control {
namespace {

constexpr std::int64_t kShortestMs = 100;
constexpr std::int64_t kLongestMs = 24 * 3'600'000;

struct Harm {
    Action action;
    std::optional<Action> undo;  // none: it passes by itself
};

class Planner {
public:
    Planner(const std::vector<std::string>& nodes, const ChaosOptions& options)
        : m_nodes(nodes),
          m_options(options),
          m_most(options.anyNumber ? nodes.size() : minorityOf(nodes.size())),
          m_rng(options.seed) {}

    std::vector<ChaosAct> run() {
        for (std::int64_t now = about(m_options.everyMs) / 2; now < m_options.forMs; now += about(m_options.everyMs)) {
            std::erase_if(m_harmedUntil, [now](const auto& entry) { return entry.second <= now; });
            harmOne(now);
        }
        // What ends at a moment comes before what begins then.
        std::stable_sort(m_acts.begin(), m_acts.end(), [](const ChaosAct& a, const ChaosAct& b) {
            return a.atMs != b.atMs ? a.atMs < b.atMs : !a.undo && b.undo;
        });
        return std::move(m_acts);
    }

private:
    // Between half and one and a half of the mean.
    std::int64_t about(std::int64_t meanMs) {
        return std::max<std::int64_t>(
            1, meanMs / 2 + static_cast<std::int64_t>(m_rng.below(static_cast<std::uint64_t>(meanMs) + 1)));
    }
    std::int64_t between(std::int64_t low, std::int64_t high) {
        return low + static_cast<std::int64_t>(m_rng.below(static_cast<std::uint64_t>(high - low + 1)));
    }

    void harmOne(std::int64_t now) {
        std::vector<std::string> well;
        for (const std::string& node : m_nodes)
            if (!m_harmedUntil.contains(node)) well.push_back(node);
        if (well.empty()) return;
        const std::string node = well[m_rng.below(well.size())];
        // Drawn in any case, so that a timetable with another guard has the same kinds in the same order.
        Harm harm = draw(node);
        const std::int64_t until = std::min(now + about(m_options.lastsMs), m_options.forMs);
        if (!harm.undo) {
            m_acts.push_back({now, node, std::move(harm.action), std::nullopt});
            return;
        }
        if (m_harmedUntil.size() >= m_most) return;
        m_harmedUntil[node] = until;
        m_acts.push_back({now, node, std::move(harm.action), harm.undo});
        m_acts.push_back({until, node, std::move(*harm.undo), std::nullopt});
    }

    Harm draw(const std::string& node) {
        const std::int64_t amount = between(1, 10);
        switch (m_rng.below(9)) {
            case 0:
            case 1:
                return {KillNode{node}, StartNode{node}};
            case 2:
                return {PauseNode{node}, ResumeNode{node}};
            case 3:
            case 4:
                return {CutLink{node, "*", true}, CutLink{node, "*", true, false}};
            case 5:
                return {DropOnLink{node, "*", static_cast<double>(amount) / 20, true}, DropOnLink{node, "*", 0, true}};
            case 6:
                return {DelayLink{node, "*", m_options.linkDelayMs + amount * 40, amount * 40, true},
                        HealLink{node, "*", true}};
            case 7:
                return {SlowDisk{node, amount * 50}, HealDisk{node}};
            default:
                return {TransferLeadership{node}, std::nullopt};
        }
    }

    const std::vector<std::string>& m_nodes;
    const ChaosOptions& m_options;
    const std::size_t m_most;
    base::Rng m_rng;
    std::map<std::string, std::int64_t> m_harmedUntil;
    std::vector<ChaosAct> m_acts;
};

}  // namespace

ChaosOptions chaosFor(const PaceSpec& pace) {
    ChaosOptions options;
    options.everyMs = std::clamp<std::int64_t>(4 * pace.electionMs, 1'000, 8'000);
    options.lastsMs = std::clamp<std::int64_t>(8 * pace.electionMs, 2'000, 15'000);
    options.linkDelayMs = pace.linkDelayMs;
    return options;
}

base::Status checkChaos(std::size_t nodes, const ChaosOptions& options) {
    for (const std::int64_t time : {options.forMs, options.everyMs, options.lastsMs}) {
        if (time >= kShortestMs && time <= kLongestMs) continue;
        return base::sayError(
            base::Errc::invalidArgument,
            {RAFTARIUM_TEXT("Control", "chaos duration {0} ms: must be between 100 ms and one day"), {time}});
    }
    if (options.anyNumber || minorityOf(nodes) > 0) return {};
    return base::sayError(base::Errc::invalidArgument,
                          {RAFTARIUM_TEXT("Control",
                                          "a cluster of {0} nodes loses its quorum if any node fails: use three or "
                                          "more nodes, or allow faults on any number of nodes"),
                           {nodes}});
}

std::vector<ChaosAct> planChaos(const std::vector<std::string>& nodes, const ChaosOptions& options) {
    return Planner(nodes, options).run();
}

}  // namespace raftarium::control

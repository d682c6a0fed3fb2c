// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/tools/mutant/finder.h"

#include "cluster/common/base/check_handler.h"
#include "cluster/common/base/rng.h"
#include "cluster/tools/mutant/model.h"

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

namespace raftarium::tools {
namespace {

using schedule::Act;
using schedule::Schedule;
using schedule::Step;
using Steps = std::vector<Step>;

// The core's own assertions catch some bugs before a violation is visible. Such a walk is discarded.
struct CheckFailed {};
class WithoutAborts {
public:
    WithoutAborts() {
        base::setCheckHandler([] { throw CheckFailed(); });
    }
    ~WithoutAborts() { base::setCheckHandler(nullptr); }
    WithoutAborts(const WithoutAborts&) = delete;
    WithoutAborts& operator=(const WithoutAborts&) = delete;
};

const Step& oneOf(const Steps& steps, base::Rng& rng) { return steps[rng.below(steps.size())]; }

// Returns the messages sent by the last step. Delivering them first completes elections and commits, which random
// choices rarely do.
Steps sentSince(const Steps& before, Steps now) {
    std::erase_if(now, [&](const Step& one) { return std::find(before.begin(), before.end(), one) != before.end(); });
    return now;
}

// Performs one random walk. Most steps deliver messages, because otherwise nothing would progress. Without an initial
// leader the walk has only elections, because real leaders then write entries that the model does not know about.
std::optional<Steps> walk(const Schedule& begin, const FinderOptions& options, std::size_t longest,
                          std::uint64_t seed) try {
    base::Rng rng(seed);
    Model model(begin);
    Steps steps;
    int writes = 0;
    // Each walk has its own probabilities, in percent, because different bugs need different mixes.
    const std::uint64_t timers = 3 + rng.below(25), calls = 3 + rng.below(30), replies = 40 + rng.below(55);
    Steps waited;
    for (std::size_t turn = 0; steps.size() < longest && turn < 100 * longest; ++turn) {
        const Model::Choices now = model.choices(writes);
        const std::uint64_t dice = rng.below(100);
        const bool reads = begin.breaks == observe::Property::linearizability;
        const Steps* from = &now.messages;
        if (dice < timers || now.messages.empty()) from = &now.timers;
        if (options.faults && dice >= timers && dice < timers + 15) from = &now.faults;
        if (dice >= 100 - calls && !begin.leader.empty()) from = reads && dice % 2 == 0 ? &now.reads : &now.writes;
        if (options.changes && from == &now.writes && dice % 2 == 0) from = &now.changes;
        const Steps fresh = sentSince(waited, now.messages);
        if (!fresh.empty() && rng.below(100) < replies) from = &fresh;
        if (from->empty()) continue;
        Step step = oneOf(*from, rng);
        if (step.act == Act::writes && step.bytes != 0 && !options.large) continue;
        if (!model.perform(step)) continue;
        waited = now.messages;
        // Messages of one type on one link are numbered, so the highest number becomes free.
        const auto gone = std::find_if(waited.rbegin(), waited.rend(), [&](const Step& one) {
            return one.message.kind == step.message.kind && one.message.from == step.message.from &&
                   one.message.to == step.message.to;
        });
        if (gone != waited.rend()) waited.erase(std::next(gone).base());
        writes += step.act == Act::writes;
        steps.push_back(std::move(step));
        if (model.broke(*begin.breaks)) return steps;
    }
    return std::nullopt;
} catch (const CheckFailed&) {
    return std::nullopt;
}

// Returns the possible steps up to the first violation, or nullopt if there is none.
std::optional<Steps> replay(const Schedule& begin, const Steps& steps) try {
    Model model(begin);
    Steps done;
    for (const Step& step : steps) {
        if (!model.perform(step)) continue;
        done.push_back(step);
        if (model.broke(*begin.breaks)) return done;
    }
    return std::nullopt;
} catch (const CheckFailed&) {
    return std::nullopt;
}

Steps without(const Steps& steps, std::size_t one, std::size_t other) {
    Steps out;
    for (std::size_t i = 0; i < steps.size(); ++i)
        if (i != one && i != other) out.push_back(steps[i]);
    return out;
}

// Removes ranges first, then pairs and single steps, because a message and its response often have to go together.
Steps shrink(const Schedule& begin, Steps steps) {
    for (std::size_t length = steps.size() / 2; length > 1; length /= 2)
        for (std::size_t at = 0; at + length <= steps.size();) {
            Steps shorter(steps.begin(), steps.begin() + static_cast<std::ptrdiff_t>(at));
            shorter.insert(shorter.end(), steps.begin() + static_cast<std::ptrdiff_t>(at + length), steps.end());
            if (auto still = replay(begin, shorter); still && still->size() < steps.size())
                steps = std::move(*still);
            else
                ++at;
        }
    for (bool shorter = true; shorter;) {
        shorter = false;
        for (std::size_t one = 0; one < steps.size() && !shorter; ++one)
            for (std::size_t other = one; other < steps.size() && !shorter; ++other)
                if (auto still = replay(begin, without(steps, one, other)); still && still->size() < steps.size()) {
                    steps = std::move(*still);
                    shorter = true;
                }
    }
    return steps;
}

// Renumbers the members in order of appearance, starting with the leader.
Schedule named(const Schedule& begin, Steps steps) {
    std::map<std::string, std::string> names;
    const auto rename = [&names](std::string& name) {
        if (name.empty()) return;
        const auto next = names.try_emplace(name, "n" + std::to_string(names.size() + 1));
        name = next.first->second;
    };
    Schedule out = begin;
    rename(out.leader);
    for (std::string& voter : out.voters) rename(voter);
    for (Step& step : steps) {
        rename(step.node);
        for (std::string& voter : step.voters) rename(voter);
        rename(step.message.from);
        rename(step.message.to);
    }
    out.steps = std::move(steps);
    return out;
}

}  // namespace

std::optional<Schedule> findShortest(const Schedule& begin, const FinderOptions& options) {
    const WithoutAborts withoutAborts;
    std::optional<Steps> best;
    for (int one = 0; one < options.tries; ++one) {
        // A much longer walk rarely shrinks to a shorter schedule than the best so far.
        const auto longest = static_cast<std::size_t>(options.longest);
        auto found = walk(begin, options, best ? std::min(longest, 2 * best->size()) : longest,
                          options.seed + static_cast<std::uint64_t>(one));
        if (!found) continue;
        Steps small = shrink(begin, std::move(*found));
        if (!best || small.size() < best->size()) best = std::move(small);
    }
    if (!best) return std::nullopt;
    return named(begin, std::move(*best));
}

std::optional<Schedule> minimize(const Schedule& whole) {
    const WithoutAborts withoutAborts;
    auto steps = replay(whole, whole.steps);
    if (!steps) return std::nullopt;
    Schedule out = whole;
    out.steps = shrink(whole, std::move(*steps));
    return out;
}

}  // namespace raftarium::tools

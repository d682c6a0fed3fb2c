// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/tools/mutant/finder_main.h"

#include "cluster/common/base/numbers.h"
#include "cluster/teaching/schedule/schedule_file.h"
#include "cluster/tools/mutant/finder.h"
#include "cluster/tools/mutant/mutant_of.h"

#include <algorithm>
#include <cstdio>
#include <fstream>
#include <string_view>

namespace raftarium::tools {
namespace {

using schedule::MissingRule;
using schedule::Schedule;

constexpr int kNothingFound = 1, kBadArguments = 2;
constexpr std::size_t kMaxScheduleBytes = 16 << 20;

int fail(const std::string& text, int code) {
    std::fprintf(stderr, "%s\n", text.c_str());
    return code;
}

// Crashes and power failures are only enabled for rules about them, because they slow down the search.
FinderOptions optionsFor(MissingRule rule) {
    FinderOptions options;
    options.faults = rule == MissingRule::votesAreStored || rule == MissingRule::answerAfterDisk;
    options.large = rule == MissingRule::ownTermCommits || rule == MissingRule::commitWhatMatches;
    options.changes = rule == MissingRule::bothMajorities;
    return options;
}

std::optional<Schedule> shortest(MissingRule rule, const FinderOptions& options) {
    Schedule begin;
    begin.without = rule;
    begin.breaks = schedule::ruleInfo(rule).keeps;
    if (rule == MissingRule::learnersDoNotCount) {
        begin.members = 4;
        begin.leader = "n1";
        begin.voters = {"n1", "n2", "n3"};
        return findShortest(begin, options);
    }
    std::optional<Schedule> best;
    for (const char* leader : {"", "n1"}) {
        begin.leader = leader;
        auto found = findShortest(begin, options);
        if (found && (!best || found->steps.size() < best->steps.size())) best = std::move(found);
    }
    return best;
}

}  // namespace

int findSchedule(const std::vector<std::string>& arguments) {
    if (arguments.size() == 2 && arguments.front() == "--shorten") {
        std::ifstream file(arguments[1]);
        std::string text(kMaxScheduleBytes, '\0');
        file.read(text.data(), std::ssize(text));
        if (file) return fail(arguments[1] + " is too large for a schedule", kBadArguments);
        if (!file.eof()) return fail("cannot read " + arguments[1], kBadArguments);
        text.resize(static_cast<std::size_t>(file.gcount()));
        const auto whole = schedule::parseSchedule(text, arguments[1], "");
        if (!whole) return fail(whole.error().text, kBadArguments);
        if (!whole->breaks) return fail("this schedule does not demonstrate a safety violation", kBadArguments);
        raft::activeMutant = mutantOf(whole->without);
        const auto out = minimize(*whole);
        if (!out) return fail("this schedule does not violate any safety check", kNothingFound);
        std::fputs(writeSchedule(*out).c_str(), stdout);
        return 0;
    }
    const auto rule = arguments.empty() ? std::nullopt : schedule::missingRule(arguments.front());
    if (!rule || mutantOf(*rule) == raft::Mutant::none || !schedule::ruleInfo(*rule).keeps)
        return fail(
            "specify a rule that protects a safety property; run 'raftariumctl schedule rules' to list the rules",
            kBadArguments);
    FinderOptions options = optionsFor(*rule);
    for (std::size_t i = 1; i < arguments.size(); i += 2) {
        const auto number = i + 1 < arguments.size() ? base::parseNumber<std::uint32_t>(arguments[i + 1])
                                                     : std::optional<std::uint32_t>();
        if (!number || (arguments[i] != "--seed" && arguments[i] != "--tries"))
            return fail(arguments[i] + ": the options are --seed N and --tries N", kBadArguments);
        if (arguments[i] == "--seed")
            options.seed = *number;
        else
            options.tries = static_cast<int>(std::min<std::uint32_t>(*number, 100'000'000));
    }
    raft::activeMutant = mutantOf(*rule);
    const auto found = shortest(*rule, options);
    if (!found) return fail("no schedule was found; try a higher --tries", kNothingFound);
    std::fputs(writeSchedule(*found).c_str(), stdout);
    return 0;
}

}  // namespace raftarium::tools

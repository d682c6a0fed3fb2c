// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/rewind/branch_titles.h"

#include "cluster/common/clock/clock_file.h"
#include "cluster/control/rewind/run_files.h"
#include "cluster/control/rewind/run_recorder.h"

#include <absl/strings/str_format.h>

#include <algorithm>
#include <string_view>

namespace raftarium::control {

namespace branch_titles {
namespace {

// These are a run's milestones since a fork.
struct SinceFork {
    std::vector<Milestone> inputs, elections;
};

SinceFork sinceFork(const MilestoneLog& log, base::Nanoseconds forkNs) {
    SinceFork run;
    for (Milestone& milestone : log.from(forkNs)) {
        std::vector<Milestone>& list = milestone.kind == Milestone::Kind::election ? run.elections : run.inputs;
        list.push_back(std::move(milestone));
    }
    return run;
}

// Without its recording, only a branch's first command is known.
SinceFork branchSinceFork(const Branch& branch, const MilestoneLog& log, base::Nanoseconds forkNs) {
    SinceFork run = sinceFork(log, forkNs);
    if (log.isEmpty() && !branch.name.empty() && branch.name != kUnknownBranchName) {
        run.inputs.push_back(commandMilestone(branch.name));
        run.inputs.back().stampNs = branch.forkNs;
    }
    return run;
}

// Describes the first place where the lists differ, which later milestones cannot move.
std::optional<base::Text> firstMismatch(const std::vector<Milestone>& own, const std::vector<Milestone>& other) {
    constexpr base::Nanoseconds kNearlySameTimeNs = base::kSecond / 2;
    const auto next = std::ranges::mismatch(own, other, {}, &Milestone::text, &Milestone::text);
    if (next.in2 == other.end()) {
        if (next.in1 == own.end()) return std::nullopt;
        return next.in1->text;
    }
    if (next.in1 == own.end()) return next.in2->absentText;
    const Milestone& mine = *next.in1;
    const Milestone& theirs = *next.in2;
    if (mine.kind == Milestone::Kind::timeOut && theirs.kind == Milestone::Kind::timeOut)
        return base::Text{RAFTARIUM_TEXT("Branch", "{0} timed out first"), mine.text.values};
    const bool isSameSort = std::string_view(mine.text.pattern.source) == theirs.text.pattern.source;
    if (isSameSort || mine.stampNs <= theirs.stampNs + kNearlySameTimeNs) return mine.text;
    // The title must not deny something that this run did later.
    const bool happensLater = std::ranges::find(next.in1, own.end(), theirs.text, &Milestone::text) != own.end();
    return happensLater ? mine.text : theirs.absentText;
}

// For two runs with the same inputs, this describes the first input that came at another time.
std::optional<base::Text> differenceInTime(const SinceFork& own, const SinceFork& other, base::Nanoseconds originNs) {
    const auto instantOf = [](const Milestone& milestone) { return clock::instantAtOrBefore(milestone.stampNs); };
    const auto moved = std::ranges::mismatch(own.inputs, other.inputs, {}, instantOf, instantOf).in1;
    if (moved == own.inputs.end()) return std::nullopt;
    return base::Text{RAFTARIUM_TEXT("Branch", "{0} at {1} s"),
                      {moved->text, secondsText(instantOf(*moved) - originNs)}};
}

// Elections follow from the inputs, so they count only while the inputs are the same.
std::optional<base::Text> differenceOf(const SinceFork& own, const SinceFork& other, base::Nanoseconds originNs) {
    if (auto input = firstMismatch(own.inputs, other.inputs)) return input;
    if (auto moved = differenceInTime(own, other, originNs)) return moved;
    return firstMismatch(own.elections, other.elections);
}

// This describes a branch that does not differ from the run that replaced it.
base::Text summaryOf(const Branch& branch, const SinceFork& run) {
    if (branch.name == kUnknownBranchName) return {RAFTARIUM_TEXT("Branch", "a damaged branch"), {}};
    if (!run.inputs.empty()) return run.inputs.front().text;
    if (!run.elections.empty()) return run.elections.front().text;
    const double seconds = static_cast<double>(branch.endNs - branch.originNs) / static_cast<double>(base::kSecond);
    return {RAFTARIUM_TEXT("Branch", "the run that ended at {0} s"), {absl::StrFormat("%.1f", seconds)}};
}

}  // namespace
}  // namespace branch_titles

void BranchTitles::addBranch(int number, std::shared_ptr<const MilestoneLog> milestones) {
    const std::lock_guard lock(m_mutex);
    m_branches[number] = std::move(milestones);
}

void BranchTitles::describe(Past& past, const MilestoneLog* current) {
    const std::lock_guard lock(m_mutex);
    std::erase_if(m_branches, [&past](const auto& known) {
        return std::ranges::count(past.branches, known.first, &Branch::number) == 0;
    });
    const auto runOf = [this](const Branch& source, base::Nanoseconds forkNs) {
        std::shared_ptr<const MilestoneLog>& log = m_branches[source.number];
        if (!log) log = readMilestones(recordingOf(source.directory));
        return branch_titles::branchSinceFork(source, *log, forkNs);
    };
    for (Branch& branch : past.branches) {
        const branch_titles::SinceFork own = runOf(branch, branch.forkNs);
        const bool isSameSession = current != nullptr && branch.seed == past.seed;
        branch_titles::SinceFork other;
        if (isSameSession) other = branch_titles::sinceFork(*current, branch.forkNs);
        // The run that replaced this branch became the next branch, unless it is still the current run.
        const auto next = std::ranges::find_if(past.branches, [&branch](const Branch& each) {
            return each.number > branch.number && each.number - 1 == branch.number && each.seed == branch.seed;
        });
        const branch_titles::SinceFork replacement = next == past.branches.end() ? other : runOf(*next, branch.forkNs);
        branch.difference = branch_titles::differenceOf(own, replacement, branch.originNs)
                                .value_or(branch_titles::summaryOf(branch, own));
        branch.currentRunDifference = {RAFTARIUM_TEXT("Branch", "started separately"), {}};
        if (isSameSession)
            branch.currentRunDifference = branch_titles::differenceOf(other, own, branch.originNs)
                                              .value_or(base::Text{RAFTARIUM_TEXT("Branch", "the same so far"), {}});
    }
}

}  // namespace raftarium::control

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/rewind/branch_titles.h"

#include "cluster/clock/clock_file.h"
#include "cluster/control/rewind/run_files.h"
#include "cluster/control/rewind/run_recorder.h"

#include <algorithm>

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

// Returns the first of `own` that has no counterpart in `other`, at any time, or null.
const Milestone* firstUnmatched(const std::vector<Milestone>& own, const std::vector<Milestone>& other) {
    std::vector<const base::Text*> unused;
    unused.reserve(other.size());
    for (const Milestone& milestone : other) unused.push_back(&milestone.text);
    for (const Milestone& milestone : own) {
        const auto match =
            std::ranges::find_if(unused, [&milestone](const base::Text* text) { return *text == milestone.text; });
        if (match == unused.end()) return &milestone;
        unused.erase(match);
    }
    return nullptr;
}

base::Text cameFirst(const Milestone& milestone) {
    if (milestone.kind == Milestone::Kind::timeOut)
        return {RAFTARIUM_TEXT("Branch", "{0} timed out first"), milestone.text.values};
    return {RAFTARIUM_TEXT("Branch", "{0} first"), {milestone.text}};
}

// For two runs with the same inputs, this describes the first input that came at another time.
std::optional<base::Text> differenceInTime(const SinceFork& own, const SinceFork& other, base::Nanoseconds originNs) {
    const auto instantOf = [](const Milestone& milestone) { return clock::instantAtOrBefore(milestone.stampNs); };
    const auto moved = std::ranges::mismatch(own.inputs, other.inputs, {}, instantOf, instantOf).in1;
    if (moved == own.inputs.end()) return std::nullopt;
    return base::Text{RAFTARIUM_TEXT("Branch", "{0} at {1} s"),
                      {moved->text, secondsText(instantOf(*moved) - originNs)}};
}

// What the user did in this run says the most. Next come its elections, and last what happened only in the other run.
std::optional<base::Text> differenceOf(const SinceFork& own, const SinceFork& other, base::Nanoseconds originNs) {
    const Milestone* const extra = firstUnmatched(own.inputs, other.inputs);
    const Milestone* const absent = firstUnmatched(other.inputs, own.inputs);
    const auto next = std::ranges::mismatch(own.inputs, other.inputs, {}, &Milestone::text, &Milestone::text);
    const bool bothGoOn = next.in1 != own.inputs.end() && next.in2 != other.inputs.end();
    if (bothGoOn && &*next.in1 != extra && &*next.in2 != absent) return cameFirst(*next.in1);  // the order differs
    if (extra != nullptr) {
        const auto timeOut = std::ranges::find(own.inputs, Milestone::Kind::timeOut, &Milestone::kind);
        return timeOut != own.inputs.end() && &*timeOut == extra ? cameFirst(*extra) : extra->text;
    }
    if (absent == nullptr)
        if (auto moved = differenceInTime(own, other, originNs)) return moved;
    if (const Milestone* const election = firstUnmatched(own.elections, other.elections)) return election->text;
    if (absent != nullptr) return absent->absentText;
    if (const Milestone* const election = firstUnmatched(other.elections, own.elections)) return election->absentText;
    return std::nullopt;
}

// This describes a branch from which the current run does not differ yet.
base::Text summaryOf(const Branch& branch, const SinceFork& run) {
    if (branch.name == kUnknownBranchName) return {RAFTARIUM_TEXT("Branch", "a damaged branch"), {}};
    if (!run.inputs.empty()) return run.inputs.front().text;
    if (!run.elections.empty()) return run.elections.front().text;
    return {RAFTARIUM_TEXT("Branch", "the cluster ran undisturbed until {0} s"),
            {secondsText(branch.endNs - branch.originNs)}};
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
    for (Branch& branch : past.branches) {
        std::shared_ptr<const MilestoneLog>& log = m_branches[branch.number];
        if (!log) log = readMilestones(recordingOf(branch.directory));
        branch_titles::SinceFork own = branch_titles::sinceFork(*log, branch.forkNs), other;
        // Without its recording, only the branch's first command is known.
        if (log->isEmpty() && !branch.name.empty() && branch.name != kUnknownBranchName) {
            own.inputs.push_back(commandMilestone(branch.name));
            own.inputs.back().stampNs = branch.forkNs;
        }
        const bool isSameSession = current != nullptr && branch.seed == past.seed;
        if (isSameSession) other = branch_titles::sinceFork(*current, branch.forkNs);
        branch.difference =
            branch_titles::differenceOf(own, other, branch.originNs).value_or(branch_titles::summaryOf(branch, own));
        branch.currentRunDifference = {RAFTARIUM_TEXT("Branch", "another session"), {}};
        if (isSameSession)
            branch.currentRunDifference = branch_titles::differenceOf(other, own, branch.originNs)
                                              .value_or(base::Text{RAFTARIUM_TEXT("Branch", "the same so far"), {}});
    }
}

}  // namespace raftarium::control

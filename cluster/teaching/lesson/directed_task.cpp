// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/lesson/directed_task.h"

#include "cluster/teaching/lesson/action_kinds.h"

#include <absl/strings/str_split.h>

#include <algorithm>
#include <array>

namespace raftarium::lesson {
namespace directed_task {
namespace {

bool cuts(const Command& command, const std::string& from, const std::string& to) {
    if (const auto* partition = command.action<control::Partition>()) {
        const auto groupOf = [partition](const std::string& name) {
            return std::ranges::find_if(partition->groups,
                                        [&name](const auto& group) { return std::ranges::count(group, name) > 0; });
        };
        return groupOf(from) != groupOf(to);
    }
    const auto* cut = command.action<control::CutLink>();
    const auto covers = [cut](const std::string& a, const std::string& b) {
        return (cut->from == a || cut->from == "*") && (cut->to == b || cut->to == "*");
    };
    return cut != nullptr && cut->cut && (covers(from, to) || (cut->bothWays && covers(to, from)));
}

bool cutsNoOtherLink(const Command& taken, const Command& wanted, const observe::ClusterState& state) {
    for (const auto& from : state.nodes)
        for (const auto& to : state.nodes)
            if (from.first != to.first && cuts(taken, from.second.name, to.second.name) &&
                !cuts(wanted, from.second.name, to.second.name))
                return false;
    return true;
}

// The flags follow the other words, each joined to its value, because a flag can stand anywhere.
std::vector<std::string> comparableWords(const std::string& line) {
    const std::vector<std::string> all = absl::StrSplit(line, absl::ByAnyChar(" \t='\""), absl::SkipEmpty());
    std::vector<std::string> words, flags;
    for (std::size_t i = 0; i < all.size(); ++i) {
        const std::string word = all[i] == "--write-out" ? "-w" : all[i];
        if ((word == "-w" || word == "--rev") && i + 1 < all.size())
            flags.push_back(word + all[++i]);
        else if (word.starts_with('-'))
            flags.push_back(word);
        else if (i > 0 || (word != "etcdctl" && word != "raftariumctl"))
            words.push_back(word);
    }
    std::ranges::sort(flags);
    words.insert(words.end(), flags.begin(), flags.end());
    return words;
}

bool onlyReads(const std::vector<std::string>& words) {
    // After another command, such as put or lock, "list" and "status" are names.
    constexpr std::array kGroups{"alarm", "auth", "cluster", "endpoint", "lease", "member", "role", "snapshot", "user"};
    if (!words.empty() && (words[0] == "get" || words[0] == "help")) return true;
    return words.size() > 1 && std::ranges::count(kGroups, words[0]) > 0 &&
           (words[1] == "list" || words[1] == "status");
}

bool sendsRequest(const Command& command) {
    return command.request() != nullptr || isActionOf<control::Put, control::DeleteKey>(command);
}

}  // namespace
}  // namespace directed_task

bool contributesTo(const Command& command, const control::Action* action, const observe::ClusterState& state) {
    using namespace control;
    if (action == nullptr) return directed_task::sendsRequest(command);
    const Command taken(*action);
    if (directed_task::sendsRequest(taken)) return directed_task::sendsRequest(command);
    if (isActionOf<Partition, CutLink>(taken)) return directed_task::cutsNoOtherLink(taken, command, state);
    if (isActionOf<HealAll, HealLink>(taken)) return isActionOf<HealAll, HealLink>(command);
    if (const auto* link = taken.action<HoldLink>())
        return command.action<HoldLink>() != nullptr && *command.action<HoldLink>() == *link;
    if (const auto* added = taken.action<AddNode>())
        return command.action<AddNode>() != nullptr && *command.action<AddNode>() == *added;
    if (isActionOf<StartNode>(taken) && isActionOf<StartAll>(command)) return true;
    const auto* const wanted = std::get_if<Action>(&command.body);
    const bool startElections = isActionOf<TimeOut, Campaign>(taken) && isActionOf<TimeOut, Campaign>(command);
    return wanted != nullptr && (wanted->index() == action->index() || startElections) &&
           taken.nodeNames() == command.nodeNames();
}

bool isReadOnlyCommand(const std::string& line) {
    return directed_task::onlyReads(directed_task::comparableWords(line));
}

bool mayTypeInstead(const std::string& line, const std::string& wanted) {
    const auto words = directed_task::comparableWords(line), wantedWords = directed_task::comparableWords(wanted);
    return words == wantedWords || (directed_task::onlyReads(words) && !directed_task::onlyReads(wantedWords));
}

bool isDoneAlready(const Command& command, const observe::ClusterState& state) {
    using namespace control;
    if (!isActionOf<KillNode, StartNode, PauseNode, ResumeNode>(command)) return false;
    const auto fault =
        isActionOf<KillNode, StartNode>(command) ? observe::ProcessState::stopped : observe::ProcessState::paused;
    return std::ranges::any_of(state.nodes, [&](const auto& node) {
        return !node.second.left && command.nodeNames() == std::vector{node.second.name} &&
               (node.second.process == fault) == isActionOf<KillNode, PauseNode>(command);
    });
}

}  // namespace raftarium::lesson

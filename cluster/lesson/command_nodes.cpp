// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/lesson/command_nodes.h"

#include "cluster/control/action/action_words.h"

namespace raftarium::lesson {
namespace {

struct NodeNameCollector : control::NoFields {
    std::vector<std::string> names;

    void node(const char*, const char*, std::string& name) { names.push_back(name); }
    void nodeOption(const char*, const char*, const char*, std::string& name) { names.push_back(name); }
    void held(const char*, const char*, control::HeldName& message) { names.push_back(message.node); }
    void groups(const char*, const char*, std::vector<std::vector<std::string>>& all) {
        for (const std::vector<std::string>& group : all) names.insert(names.end(), group.begin(), group.end());
    }
};

}  // namespace

std::vector<std::string> nodesNamedIn(Doing command) {
    if (const auto* call = std::get_if<Call>(&command)) return {call->node};
    NodeNameCollector collector;
    if (auto* action = std::get_if<control::Action>(&command))
        std::visit([&collector](auto& kind) { control::describe(kind, collector); },
                   static_cast<control::ActionVariant&>(*action));
    return std::move(collector.names);
}

}  // namespace raftarium::lesson

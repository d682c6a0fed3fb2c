// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/action_names.h"

#include <charconv>
#include <optional>
#include <utility>

namespace raftarium::observe {
namespace action_names {
namespace {

using enum ActionKind;
constexpr std::pair<std::string_view, ActionKind> kKinds[] = {{"startAll", startAll},
                                                              {"stopAll", stopAll},
                                                              {"startNode", startNode},
                                                              {"stopNode", stopNode},
                                                              {"killNode", killNode},
                                                              {"powerOff", powerOff},
                                                              {"pauseNode", pauseNode},
                                                              {"resumeNode", resumeNode},
                                                              {"restartNode", restartNode},
                                                              {"wipeNode", wipeNode},
                                                              {"restoreCluster", restoreCluster},
                                                              {"forceNewCluster", forceNewCluster},
                                                              {"damageStore", damageStore},
                                                              {"checkpoint", checkpoint},
                                                              {"addNode", addNode},
                                                              {"promoteNode", promoteNode},
                                                              {"removeNode", removeNode},
                                                              {"updateNode", updateNode},
                                                              {"campaign", campaign},
                                                              {"timeOut", timeOut},
                                                              {"trimLog", trimLog},
                                                              {"transferLeadership", transferLeadership},
                                                              {"cutLink", cutLink},
                                                              {"healLink", healLink},
                                                              {"healAll", healAll},
                                                              {"partition", partition},
                                                              {"delayLink", delayLink},
                                                              {"dropOnLink", dropOnLink},
                                                              {"repeatOnLink", repeatOnLink},
                                                              {"holdLink", holdLink},
                                                              {"resolveHeld", resolveHeld},
                                                              {"setPace", setPace},
                                                              {"setProtocol", setProtocol},
                                                              {"switchRule", switchRule},
                                                              {"compact", compact},
                                                              {"defragment", defragment},
                                                              {"compareStores", compareStores},
                                                              {"reopened", reopened}};

// Returns the contents of the string that opens at `quote`, with its escapes left in.
std::string_view stringAt(std::string_view json, std::size_t quote) {
    std::size_t end = quote + 1;
    while (end < json.size() && json[end] != '"') end += json[end] == '\\' ? 2 : 1;
    return json.substr(quote + 1, end - quote - 1);
}

// Returns the value of a top-level field of a compact JSON object. The HTML player has no JSON library.
std::optional<std::string_view> fieldOf(std::string_view json, std::string_view name) {
    int depth = 0;
    for (std::size_t i = 0; i < json.size(); ++i) {
        if (json[i] == '{' || json[i] == '[') ++depth;
        if (json[i] == '}' || json[i] == ']') --depth;
        if (json[i] != '"') continue;
        const std::string_view key = stringAt(json, i);
        i += key.size() + 1;
        const std::size_t value = i + 2;
        if (depth != 1 || key != name || value >= json.size() || json[i + 1] != ':') continue;
        return json[value] == '"' ? stringAt(json, value) : json.substr(value, json.find_first_of(",}", value) - value);
    }
    return std::nullopt;
}

// A message is named "n1:42" or "n1:42@INCARNATION".
void decodeMessage(std::string_view name, RecordedAction& action) {
    const std::size_t colon = name.rfind(':');
    if (colon == std::string_view::npos) return;
    action.sender = name.substr(0, colon);
    const char* const end = name.data() + name.size();
    const char* const next = std::from_chars(name.data() + colon + 1, end, action.counter).ptr;
    if (next != end && *next == '@') std::from_chars(next + 1, end, action.incarnation);
}

}  // namespace
}  // namespace action_names

ActionKind actionKindOf(const ActionTaken& action) {
    const auto name = action_names::fieldOf(action.json, "action");
    for (const auto& [known, kind] : action_names::kKinds)
        if (name == known) return kind;
    return ActionKind::other;
}

RecordedAction decodeAction(const ActionTaken& action) {
    const auto field = [&action](std::string_view name) { return action_names::fieldOf(action.json, name); };
    RecordedAction decoded;
    decoded.kind = actionKindOf(action);
    decoded.from = field("from").value_or("");
    decoded.to = field("to").value_or("");
    action_names::decodeMessage(field("message").value_or(""), decoded);
    decoded.addsLearner = field("learner") == "true";
    decoded.duplicatesMessage = field("how") == "duplicate";
    decoded.targetsAllNodes = field("node") == "*";
    decoded.targetsTimers = decoded.to == "timers";
    decoded.hasValue = field("value").has_value();
    return decoded;
}

bool changesMembers(const ActionTaken& action) {
    const ActionKind kind = actionKindOf(action);
    return kind == ActionKind::addNode || kind == ActionKind::promoteNode || kind == ActionKind::removeNode ||
           kind == ActionKind::wipeNode;
}

}  // namespace raftarium::observe

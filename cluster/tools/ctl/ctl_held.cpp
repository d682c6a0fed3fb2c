// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// raftariumctl cluster held.
#include "cluster/common/base/coding.h"
#include "cluster/common/base/text.h"
#include "cluster/control/action/action_words.h"
#include "cluster/control/socket/supervisor_protocol.h"
#include "cluster/observe/feed/message_names.h"
#include "cluster/tools/ctl/ctl_command.h"
#include "cluster/tools/ctl/ctl_text.h"

#include <nlohmann/json.hpp>

namespace raftarium::tools {
namespace {

// How a person names a held message: its sender and the sender's count of messages, "n1:42".
// Messages of a real etcd are counted by whoever gets them: two receivers can hold one of the same number.
std::string heldName(const observe::Message& message, const std::vector<observe::Message>& all,
                     const std::vector<control::NodeStatus>& nodes) {
    control::HeldName name{base::hexId(message.key.sender), message.key.counter};
    for (const auto& node : nodes)
        if (node.spec.id == message.key.sender) name.node = node.spec.name;
    for (const observe::Message& other : all)
        if (other.key.sender == message.key.sender && other.key.counter == message.key.counter &&
            other.key.incarnation != message.key.incarnation)
            name.incarnation = message.key.incarnation;
    return control::heldText(name);
}

std::string heldText(const std::vector<observe::Message>& messages, const std::vector<control::NodeStatus>& nodes) {
    if (messages.empty()) return "no messages are held\n";
    const auto nameOf = [&](std::uint64_t id) {
        for (const auto& node : nodes)
            if (node.spec.id == id) return node.spec.name;
        return base::hexId(id);
    };
    std::vector<std::vector<std::string>> rows{{"ID", "FROM", "TO", "KIND", "TERM", "INDEX", "ENTRIES", "COMMIT"}};
    for (const observe::Message& message : messages) {
        rows.push_back({heldName(message, messages, nodes), nameOf(message.from), nameOf(message.to),
                        observe::nameOf(message.kind).english(), std::to_string(message.term),
                        std::to_string(message.index), std::to_string(message.entryCount),
                        std::to_string(message.commit)});
    }
    return columns(rows);
}

}  // namespace

void addHeldCommand(Commands& commands, CLI::App* cluster) {
    auto* held = cluster->add_subcommand(
        "held", RAFTARIUM_TEXT("Commands", "Lists the held messages, and during a pause also those in flight").source);
    commands.onRun(held, [&commands]() -> base::Status {
        const auto format = commands.format();
        if (!format) return format.error();
        auto joined = commands.joined();
        if (!joined) return joined.error();
        const auto messages = (*joined)->held();
        if (!messages) return messages.error();
        return print(*format == Format::json ? control::toLine(control::messagesToJson(*messages))
                                             : heldText(*messages, (*joined)->status().nodes));
    });
}

}  // namespace raftarium::tools

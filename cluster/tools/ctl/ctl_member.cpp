// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// raftariumctl member list|add|remove|update|promote, as etcdctl has them. They change the cluster's membership alone;
// to start a process for a new member, or to end that of a removed one, there is `raftariumctl cluster add|remove`.
#include "cluster/common/base/coding.h"
#include "cluster/common/base/text.h"
#include "cluster/control/client/cluster_calls.h"
#include "cluster/tools/ctl/ctl_command.h"
#include "cluster/tools/ctl/ctl_text.h"

#include <algorithm>
#include <functional>

namespace raftarium::tools {
namespace {

using Members = std::vector<client::MemberInfo>;

base::Status listMembers(const Commands& commands, const std::string& consistency) {
    if (consistency != "l" && consistency != "s")
        return usage("unknown consistency flag \"" + consistency + "\": use l (linearizable) or s (serializable)",
                     Exit::unsupported);
    const auto formatter = commands.formatter();
    if (!formatter) return formatter.error();
    auto options = commands.reach();
    if (!options) return options.error();
    if (consistency == "l" && options->clock->isPaused()) options->requestTimeoutMs = 0;  // it waits for a Step
    const auto members = consistency == "s" ? client::listMembersSerializable(*options)
                                            : client::EtcdClient::create(*options)->members();
    if (!members) return members.error();
    return print(formatter->members(members->first, members->second));
}

base::Result<std::uint64_t> memberId(const std::string& text) {
    if (const auto id = base::parseHexId(text)) return *id;
    return usage("bad member ID arg (strconv.ParseUint: parsing " + goQuoted(text) +
                 ": invalid syntax), expecting ID in Hex");
}

// What a new member is to be started with.
std::string startVariables(const std::string& name, std::uint64_t id, const std::string& urls, const Members& members) {
    std::string initial;
    for (const client::MemberInfo& member : members)
        for (const std::string& url : member.peerUrls)
            initial += (initial.empty() ? "" : ",") + (member.id == id ? name : member.name) + "=" + url;
    return "\nETCD_NAME=" + goQuoted(name) + "\nETCD_INITIAL_CLUSTER=" + goQuoted(initial) +
           "\nETCD_INITIAL_ADVERTISE_PEER_URLS=" + goQuoted(urls) + "\nETCD_INITIAL_CLUSTER_STATE=\"existing\"\n";
}

// A format that the answer cannot have is refused before anything is changed. `more`: printed behind the answer if it
// is one for people.
base::Status change(const Commands& commands, MemberVerb verb, std::uint64_t id,
                    const std::function<base::Result<Members>(client::EtcdClient&)>& ask,
                    const std::function<std::string(std::uint64_t, const Members&)>& more = {}) {
    const auto format = commands.format();
    if (!format) return format.error();
    const Formatter formatter(*format, false);
    if (const auto text = formatter.memberChanged(verb, id, {}, {}); !text) return text.error();
    const auto options = commands.reach();
    if (!options) return options.error();
    // The header is read first, because the change may cost the cluster its quorum or this endpoint.
    const auto before = client::listMembersSerializable(*options);
    if (!before) return before.error();
    auto members = ask(*client::EtcdClient::create(*options));
    if (!members) return members.error();
    if (verb == MemberVerb::add) id = members->front().id;
    std::ranges::sort(*members, {}, &client::MemberInfo::id);
    auto text = formatter.memberChanged(verb, id, before->first, *members);
    if (text && more && *format == Format::simple) *text += more(id, *members);
    return print(text);
}

void addAddCommand(Commands& commands, CLI::App* member) {
    struct New {
        std::string name, peerUrls;
        bool learner = false;
    };
    auto* add = member->add_subcommand("add", RAFTARIUM_TEXT("Commands", "Adds a member to the cluster").source);
    auto wanted = std::make_shared<New>();
    commands.needs(add, "member name not provided");
    add->add_option("name", wanted->name, "Member name")->required();
    add->add_option("--peer-urls", wanted->peerUrls, RAFTARIUM_TEXT("Commands", "Comma-separated peer URLs").source);
    add->add_flag(
        "--learner", wanted->learner,
        RAFTARIUM_TEXT("Commands",
                       "Add the member as a learner, which receives the log but cannot vote until it is promoted")
            .source);
    commands.onRun(add, [&commands, wanted]() -> base::Status {
        if (wanted->peerUrls.empty()) return usage("member peer urls not provided");
        return change(
            commands, MemberVerb::add, 0,
            [&](client::EtcdClient& client) { return client.memberAdd(splitList(wanted->peerUrls), wanted->learner); },
            [&](std::uint64_t id, const Members& members) {
                return startVariables(wanted->name, id, wanted->peerUrls, members);
            });
    });
}

void addChangeCommand(Commands& commands, CLI::App* member, MemberVerb verb, const char* name, const char* text,
                      base::Result<Members> (client::EtcdClient::*call)(std::uint64_t)) {
    auto* command = member->add_subcommand(name, text);
    auto id = std::make_shared<std::string>();
    commands.needs(command, "member ID is not provided");
    command->add_option("member", *id, "Member ID in hex")->required();
    commands.onRun(command, [&commands, verb, id, call]() -> base::Status {
        const auto number = memberId(*id);
        if (!number) return number.error();
        return change(commands, verb, *number, [&](client::EtcdClient& client) { return (client.*call)(*number); });
    });
}

void addUpdateCommand(Commands& commands, CLI::App* member) {
    auto* update = member->add_subcommand("update", RAFTARIUM_TEXT("Commands", "Updates a member's peer URLs").source);
    auto id = std::make_shared<std::string>(), peerUrls = std::make_shared<std::string>();
    commands.needs(update, "member ID is not provided");
    update->add_option("member", *id, "Member ID in hex")->required();
    update->add_option("--peer-urls", *peerUrls, RAFTARIUM_TEXT("Commands", "Comma-separated peer URLs").source);
    commands.onRun(update, [&commands, id, peerUrls]() -> base::Status {
        const auto number = memberId(*id);
        if (!number) return number.error();
        if (peerUrls->empty()) return usage("member peer urls not provided");
        return change(commands, MemberVerb::update, *number,
                      [&](client::EtcdClient& client) { return client.memberUpdate(*number, splitList(*peerUrls)); });
    });
}

}  // namespace

void addMemberCommands(Commands& commands) {
    auto* member =
        commands.app().add_subcommand("member", RAFTARIUM_TEXT("Commands", "Manages cluster membership").source);
    member->require_subcommand(1);
    auto* list = member->add_subcommand("list", RAFTARIUM_TEXT("Commands", "Lists all members in the cluster").source);
    auto consistency = std::make_shared<std::string>("l");
    list->add_option("--consistency", *consistency,
                     RAFTARIUM_TEXT("Commands", "Read consistency: l (linearizable) or s (serializable)").source);
    commands.onRun(list, [&commands, consistency] { return listMembers(commands, *consistency); });
    addAddCommand(commands, member);
    addChangeCommand(commands, member, MemberVerb::remove, "remove",
                     RAFTARIUM_TEXT("Commands", "Removes a member from the cluster").source,
                     &client::EtcdClient::memberRemove);
    addUpdateCommand(commands, member);
    addChangeCommand(commands, member, MemberVerb::promote, "promote",
                     RAFTARIUM_TEXT("Commands", "Promotes a learner to a voting member").source,
                     &client::EtcdClient::memberPromote);
}

}  // namespace raftarium::tools

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// raftariumctl alarm, compaction, move-leader, downgrade, version.
#include "cluster/common/base/coding.h"
#include "cluster/common/base/commit.h"
#include "cluster/common/base/numbers.h"
#include "cluster/common/base/text.h"
#include "cluster/common/base/version.h"
#include "cluster/control/client/cluster_calls.h"
#include "cluster/tools/ctl/ctl_command.h"
#include "cluster/tools/ctl/ctl_text.h"

#include <iterator>
#include <utility>

namespace raftarium::tools {
namespace {

constexpr const char* kApiVersion = "3.5";
constexpr const char* kEtcdVersion = "3.5.28";  // whose commands and formats these are

base::Status moveLeader(const Commands& commands, const std::string& text) {
    const auto target = base::parseHexId(text);
    if (!target) return usage("bad member ID \"" + text + "\", expecting ID in Hex");
    const auto formatter = commands.formatter();
    if (!formatter) return formatter.error();
    if (const auto possible = formatter->leaderMoved({}, 0, 0); !possible) return possible.error();
    const auto endpoints = commands.endpoints();
    if (!endpoints) return endpoints.error();
    // Only the leader itself can hand over.
    for (const std::string& endpoint : *endpoints) {
        auto client = commands.clientOf(endpoint);
        if (!client) return client.error();
        const auto status = (*client)->status();
        if (!status || status->leader != status->header.memberId) continue;
        const auto moved = (*client)->moveLeader(*target);
        if (!moved) return moved.error();
        return print(formatter->leaderMoved(*moved, status->leader, *target));
    }
    return exitingWith({base::Errc::unavailable, "no leader endpoint given: include the leader in --endpoints"},
                       Exit::badArguments);
}

base::Status alarms(const Commands& commands, bool disarm) {
    const auto formatter = commands.formatter();
    if (!formatter) return formatter.error();
    if (const auto possible = formatter->alarms({}, {}); !possible) return possible.error();
    const auto client = commands.client();
    if (!client) return client.error();
    const auto found = disarm ? (*client)->disarmAlarms() : (*client)->alarms();
    if (!found) return found.error();
    // The list comes without a header; a status of the same server has the same one. What was disarmed has none.
    client::Header header;
    if (!disarm && *commands.format() != Format::simple) {
        const auto status = (*client)->status();
        if (!status) return status.error();
        header = status->header;
    }
    return print(formatter->alarms(header, *found));
}

void addAlarmCommands(Commands& commands) {
    auto* alarm = commands.app().add_subcommand("alarm", RAFTARIUM_TEXT("Commands", "Lists and disarms alarms").source);
    alarm->require_subcommand(1);
    commands.onRun(alarm->add_subcommand("list", RAFTARIUM_TEXT("Commands", "Lists all alarms").source),
                   [&commands] { return alarms(commands, false); });
    commands.onRun(alarm->add_subcommand("disarm", RAFTARIUM_TEXT("Commands", "Disarms all alarms").source),
                   [&commands] { return alarms(commands, true); });
}

}  // namespace

void addMaintenanceCommands(Commands& commands) {
    addAlarmCommands(commands);
    CLI::App& app = commands.app();
    auto* compaction =
        app.add_subcommand("compaction", RAFTARIUM_TEXT("Commands", "Compacts the event history in etcd").source)
            ->alias("compact");
    auto revision = std::make_shared<std::string>();
    auto physical = std::make_shared<bool>(false);
    commands.needs(compaction, "compaction command needs 1 argument");
    compaction->add_option("revision", *revision, "Revision to compact up to; older versions are discarded")
        ->required();
    compaction->add_flag("--physical", *physical,
                         RAFTARIUM_TEXT("Commands", "Wait until the old versions are removed from the backend").source);
    commands.onRun(compaction, [&commands, revision, physical]() -> base::Status {
        const auto number = base::parseNumber<std::int64_t>(*revision);
        if (!number) return usage("bad revision \"" + *revision + "\"", Exit::failed);
        auto client = commands.client();
        if (!client) return client.error();
        const auto done = (*client)->compact(*number, *physical);
        if (!done) return done.error();
        return print("compacted revision " + std::to_string(*number) + "\n");
    });

    auto* move =
        app.add_subcommand("move-leader", RAFTARIUM_TEXT("Commands", "Transfers leadership to another member").source);
    auto target = std::make_shared<std::string>();
    commands.needs(move, "move-leader command needs 1 argument");
    move->add_option("member", *target, "Member ID in hex")->required();
    commands.onRun(move, [&commands, target] { return moveLeader(commands, *target); });
}

void addVersionCommand(Commands& commands) {
    commands.onRun(commands.app().add_subcommand("version", RAFTARIUM_TEXT("Commands", "Prints the version").source),
                   [&commands] { return print(versionText(commands.program()) + "\n"); });
}

std::string versionText(Program program) {
    // Scripts look for the version of etcd's programs; ours is that of the project.
    if (program != Program::raftariumctl)
        return std::string(nameOf(program)) + " version: " + kEtcdVersion + "\nAPI version: " + kApiVersion;
    std::string text =
        "raftariumctl version: " + std::string(base::raftariumVersion()) + "\nAPI version: " + kApiVersion + "\n";
    text += base::commitLine();
    text.pop_back();
    return text;
}

void addDowngradeCommands(Commands& commands) {
    auto* downgrade = commands.app().add_subcommand(
        "downgrade", RAFTARIUM_TEXT("Commands", "Downgrades the cluster to the previous version").source);
    downgrade->require_subcommand(1);
    static constexpr std::pair<const char*, const char*> kSteps[] = {
        {"validate", RAFTARIUM_TEXT("Commands", "Checks whether a downgrade is possible").source},
        {"enable",
         RAFTARIUM_TEXT("Commands", "Starts a downgrade so that members running the older version can join").source},
        {"cancel", RAFTARIUM_TEXT("Commands", "Cancels a downgrade").source}};
    for (std::size_t i = 0; i < std::size(kSteps); ++i) {
        const auto step = static_cast<client::DowngradeStep>(i);
        const std::string name = kSteps[i].first;
        auto* command = downgrade->add_subcommand(name, kSteps[i].second);
        auto version = std::make_shared<std::string>();
        commands.needs(command, "TARGET_VERSION not provided");
        if (step != client::DowngradeStep::cancel)
            command->add_option("target-version", *version, "Target version, such as 3.4")->required();
        commands.onRun(command, [&commands, step, name, version]() -> base::Status {
            const auto formatter = commands.formatter();
            if (!formatter) return formatter.error();
            const auto options = commands.reach();
            if (!options) return options.error();
            const auto done = client::downgrade(*options, step, *version);
            if (!done) return done.error();
            return print(formatter->downgraded(name, *done));
        });
    }
}

}  // namespace raftarium::tools

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// raftariumctl endpoint status|health|hashkv.
#include "cluster/common/base/api_error.h"
#include "cluster/common/base/clock.h"
#include "cluster/common/base/text.h"
#include "cluster/tools/ctl/ctl_command.h"
#include "cluster/tools/ctl/ctl_text.h"

#include <cstdio>
#include <future>

namespace raftarium::tools {
namespace {

// The given endpoints, or with --cluster those of all members.
base::Result<std::vector<std::string>> chosen(const Commands& commands, bool all) {
    if (all) return commands.endpointsOfAll();
    auto endpoints = commands.endpoints();
    for (const std::string& node : commands.leftOut())
        std::fprintf(stderr, "%s is not running, and is left out. Add --cluster to check all members.\n", node.c_str());
    return endpoints;
}

// Asks each endpoint; those that fail are named on standard error, and the command fails at the end.
template <typename Entry>
base::Status askEach(const Commands& commands, bool all, const char* what,
                     const std::function<base::Result<Entry>(client::EtcdClient&, const std::string&)>& ask,
                     const std::function<Formatter::Text(const Formatter&, const std::vector<Entry>&)>& show) {
    const auto formatter = commands.formatter();
    if (!formatter) return formatter.error();
    if (const auto possible = show(*formatter, {}); !possible) return possible.error();
    const auto endpoints = chosen(commands, all);
    if (!endpoints) return endpoints.error();
    std::vector<Entry> entries;
    base::Status last;
    for (const std::string& endpoint : *endpoints) {
        auto client = commands.clientOf(endpoint);
        if (!client) return client.error();
        auto entry = ask(**client, endpoint);
        if (entry) {
            entries.push_back(std::move(*entry));
        } else {
            std::fprintf(stderr, "Failed to get the %s of endpoint %s (%s)\n", what, endpoint.c_str(),
                         entry.error().text.c_str());
            last = entry.error();
        }
    }
    const auto printed = print(show(*formatter, entries));
    return printed ? last : printed;
}

std::string textOf(const base::Result<std::vector<client::AlarmInfo>>& alarms) {
    if (!alarms) return "Unable to fetch the alarm list";
    std::string out = alarms->empty() ? "" : "Active Alarm(s): ";
    for (const client::AlarmInfo& alarm : *alarms)
        out += alarm.type == 1 ? "NOSPACE " : alarm.type == 2 ? "CORRUPT " : "UNKNOWN ";
    return out;
}

// A linearizable read of some key, as etcdctl does: it needs a leader with a majority. Then the alarms.
EndpointHealth healthOf(const std::string& endpoint, client::EtcdClient& client) {
    const base::SystemClock clock;
    const auto begin = clock.monotonicNow();
    const auto result = client.range("health");
    const std::string took = goDuration(clock.monotonicNow() - begin);
    if (!result && !isApiError(result.error(), base::ApiError::permissionDenied))
        return {endpoint, false, took, result.error().text};
    const std::string alarms = textOf(client.alarms());
    return {endpoint, alarms.empty(), took, alarms};
}

base::Status health(const Commands& commands, bool all) {
    const auto formatter = commands.formatter();
    if (!formatter) return formatter.error();
    if (const auto possible = formatter->endpointHealth({}); !possible) return possible.error();
    const auto endpoints = chosen(commands, all);
    if (!endpoints) return endpoints.error();
    // All at once: those that are dead take their time.
    std::vector<std::unique_ptr<client::EtcdClient>> clients;
    for (const std::string& endpoint : *endpoints) {
        auto client = commands.clientOf(endpoint);
        if (!client) return client.error();
        clients.push_back(std::move(*client));
    }
    std::vector<std::future<EndpointHealth>> asked;
    for (std::size_t i = 0; i < clients.size(); ++i) {
        asked.push_back(std::async(std::launch::async, [&endpoint = (*endpoints)[i], &client = *clients[i]] {
            return healthOf(endpoint, client);
        }));
    }
    const bool simple = *commands.format() == Format::simple;
    std::vector<EndpointHealth> shown, sick;
    for (auto& each : asked) {
        EndpointHealth entry = each.get();
        if (!entry.healthy) sick.push_back(entry);
        if (entry.healthy || !simple) shown.push_back(std::move(entry));
    }
    if (auto printed = print(formatter->endpointHealth(shown)); !printed) return printed;
    if (sick.empty()) return {};
    if (simple) std::fputs(formatter->endpointHealth(sick)->c_str(), stderr);
    return base::Error{base::Errc::unavailable, "unhealthy cluster"};
}

}  // namespace

void addEndpointCommands(Commands& commands) {
    auto* endpoint = commands.app().add_subcommand(
        "endpoint", RAFTARIUM_TEXT("Commands", "Reports the health, status or hash of each endpoint").source);
    endpoint->require_subcommand(1);
    auto all = std::make_shared<bool>(false);
    endpoint->add_flag("--cluster", *all, RAFTARIUM_TEXT("Commands", "Use the endpoints of all members").source);
    // Here, as in etcdctl, --cluster means all members; a local cluster is chosen before the word "endpoint".
    auto* status = endpoint->add_subcommand(
        "status", RAFTARIUM_TEXT("Commands", "Prints each endpoint's version, size, leader, term and indexes").source);
    status->add_flag("--cluster", *all, RAFTARIUM_TEXT("Commands", "Use the endpoints of all members").source);
    commands.onRun(status, [&commands, all] {
        return askEach<EndpointStatus>(
            commands, *all, "status",
            [](client::EtcdClient& client, const std::string& name) -> base::Result<EndpointStatus> {
                auto answer = client.status();
                if (!answer) return answer.error();
                return EndpointStatus{name, std::move(*answer)};
            },
            [](const Formatter& formatter, const std::vector<EndpointStatus>& entries) {
                return formatter.endpointStatus(entries);
            });
    });

    auto* hash = endpoint->add_subcommand(
        "hashkv", RAFTARIUM_TEXT("Commands", "Prints a hash of each endpoint's key history").source);
    auto revision = std::make_shared<std::int64_t>(0);
    hash->add_flag("--cluster", *all, RAFTARIUM_TEXT("Commands", "Use the endpoints of all members").source);
    hash->add_option("--rev", *revision, "Hash up to this revision (0 for the latest)");
    commands.onRun(hash, [&commands, all, revision] {
        return askEach<EndpointHash>(
            commands, *all, "hash",
            [revision](client::EtcdClient& client, const std::string& name) -> base::Result<EndpointHash> {
                auto answer = client.hashKv(*revision);
                if (!answer) return answer.error();
                return EndpointHash{name, std::move(*answer)};
            },
            [](const Formatter& formatter, const std::vector<EndpointHash>& entries) {
                return formatter.endpointHash(entries);
            });
    });

    auto* healthy = endpoint->add_subcommand(
        "health", RAFTARIUM_TEXT("Commands", "Checks that each endpoint can commit a proposal").source);
    healthy->add_flag("--cluster", *all, RAFTARIUM_TEXT("Commands", "Use the endpoints of all members").source);
    commands.onRun(healthy, [&commands, all] { return health(commands, *all); });
}

}  // namespace raftarium::tools

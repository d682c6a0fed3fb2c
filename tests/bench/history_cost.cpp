// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "tests/bench/history_cost.h"

#include "cluster/control/client/etcd_client.h"
#include "cluster/control/load/load.h"
#include "tests/bench/server_process.h"

#include <chrono>
#include <fcntl.h>
#include <filesystem>
#include <spawn.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

namespace raftarium::bench {

namespace {

bool measureCommand(const char* name, std::vector<std::string> words, double etcdSeconds) {
    std::vector<char*> arguments(words.size() + 1);
    for (std::size_t i = 0; i < words.size(); ++i) arguments[i] = words[i].data();
    posix_spawn_file_actions_t quiet;
    posix_spawn_file_actions_init(&quiet);
    posix_spawn_file_actions_addopen(&quiet, STDOUT_FILENO, "/dev/null", O_WRONLY, 0);
    const auto start = std::chrono::steady_clock::now();
    pid_t child = 0;
    int status = posix_spawn(&child, arguments[0], &quiet, nullptr, arguments.data(), environ);
    posix_spawn_file_actions_destroy(&quiet);
    rusage used{};
    if (status != 0 || wait4(child, &status, 0, &used) != child || status != 0) return false;
    const double seconds = std::chrono::duration<double>(std::chrono::steady_clock::now() - start).count();
    std::printf("  %-28s %6.2f s, %5.2f times etcd's start; %ld MiB\n", name, seconds, seconds / etcdSeconds,
                used.ru_maxrss / 1024);
    return true;
}

}  // namespace

std::string measureHistory(const std::string& raftariumctl, const std::string& etcd, const std::string& directory,
                           std::uint64_t keys) {
    constexpr std::int64_t kTimeoutMs = 300'000;
    ServerGroup group;
    std::string error =
        ServerGroup::start(etcd, 1, directory, {"--max-wals=0", "--quota-backend-bytes=8000000000"}, group);
    if (!error.empty()) return error;
    load::LoadSpec fill;
    fill.kind = load::LoadKind::put;
    fill.endpoints = group.endpoints();
    fill.clients = 1000;
    fill.connections = 10;
    fill.keyBytes = 48;
    fill.valueBytes = 760;
    fill.total = keys + keys / 4;
    fill.keySpace = keys;
    fill.sequentialKeys = true;
    const auto report = load::runLoad(fill, {});
    if (!report || report->errors > 0) return report ? report->firstError : report.error().text;
    const auto compacted = client::EtcdClient::create({group.endpoints(), kTimeoutMs, kTimeoutMs})
                               ->compact(static_cast<std::int64_t>(fill.total), true);
    if (!compacted) return compacted.error().text;
    double seconds = 0;
    if (error = group.restart(seconds); !error.empty()) return error;
    std::printf("history of %s keys: etcd starts in %.2f s\n", std::to_string(keys).c_str(), seconds);
    group.stop();

    const std::string data = directory + "/n1";
    const std::vector<std::string> changes{raftariumctl, "db", "changes", data, "--from", std::to_string(keys)};
    const bool measured = measureCommand("db usage", {raftariumctl, "db", "usage", data}, seconds) &&
                          measureCommand("db changes, whole WAL", changes, seconds) &&
                          std::filesystem::remove(data + "/member/wal/0000000000000000-0000000000000000.wal") &&
                          measureCommand("db changes, purged WAL", changes, seconds);
    return measured ? "" : "raftariumctl failed";
}

}  // namespace raftarium::bench

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "tests/bench/preview_cost.h"

#include "cluster/control/connect/connect_types.h"
#include "cluster/control/plan/plan_comparison.h"
#include "cluster/control/plan/plan_sources.h"
#include "cluster/control/plan/plan_writer.h"
#include "cluster/control/store/key_file.h"
#include "tests/bench/server_process.h"

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <fcntl.h>
#include <filesystem>
#include <fstream>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

namespace raftarium::bench {
namespace {

using PlanSource = std::function<base::Result<control::WritePlan>(const client::ClientOptions&)>;

base::Result<double> medianSecondsOf(int rounds, const std::function<base::Status()>& work) {
    std::vector<double> seconds;
    for (int i = 0; i < rounds; ++i) {
        const auto start = std::chrono::steady_clock::now();
        if (auto done = work(); !done) return done.error();
        seconds.push_back(std::chrono::duration<double>(std::chrono::steady_clock::now() - start).count());
    }
    std::ranges::sort(seconds);
    return seconds[seconds.size() / 2];
}

base::Status getWithEtcdctl(const std::string& etcdctl, const std::string& endpoint) {
    std::vector<std::string> words{etcdctl, "--endpoints", endpoint, "--command-timeout=60s",
                                   "get",   "--prefix",    "app/"};
    std::vector<char*> arguments(words.size() + 1);
    for (std::size_t i = 0; i < words.size(); ++i) arguments[i] = words[i].data();
    posix_spawn_file_actions_t quiet;
    posix_spawn_file_actions_init(&quiet);
    posix_spawn_file_actions_addopen(&quiet, STDOUT_FILENO, "/dev/null", O_WRONLY, 0);
    pid_t child = 0;
    int status = posix_spawn(&child, arguments[0], &quiet, nullptr, arguments.data(), environ);
    posix_spawn_file_actions_destroy(&quiet);
    if (status == 0 && waitpid(child, &status, 0) == child && status == 0) return {};
    return base::Error{base::Errc::ioError, etcdctl + " failed"};
}

base::Result<control::WritePlan> previewOf(const PlanSource& source, const client::ClientOptions& servers, int keys) {
    auto plan = source(servers);
    if (!plan) return plan;
    plan->overwrite = true;
    if (auto compared = control::compareWithCluster(*plan, servers, false); !compared) return compared.error();
    if (std::ssize(plan->steps) != keys) return base::Error{base::Errc::internal, "the plan has the wrong keys"};
    return plan;
}

base::Result<std::int64_t> measurePlanWrite(const char* name, const PlanSource& source,
                                            const client::ClientOptions& servers, int keys) {
    auto plan = previewOf(source, servers, keys);
    if (!plan) return plan.error();
    control::WriteResult result;
    const auto seconds = medianSecondsOf(1, [&] { return (result = control::writePlan(*plan, servers)).status; });
    if (!seconds) return seconds.error();
    std::printf("  %-34s %6.2f s for %zu keys\n", name, *seconds, plan->counts().of(control::WriteOutcome::written));
    return result.revision;
}

base::Status measurePreviewsOn(const std::string& endpoint, const std::string& etcdctl, const std::string& file,
                               int keys, int rounds) {
    constexpr std::int64_t kTimeoutMs = 60'000;
    const client::ClientOptions unlimited{{endpoint}, kTimeoutMs, kTimeoutMs};
    const auto copyTo = [](const std::string& to, bool moves) -> PlanSource {
        return [=](const auto& servers) {
            return control::planCopy(control::clusterReader(servers, false), {"app/", to, true, moves});
        };
    };
    const PlanSource import = [&file](const auto&) { return control::planImport(file); };
    const auto revision = measurePlanWrite("write: import", import, unlimited, keys);
    if (!revision) return revision.error();
    if (auto copied = measurePlanWrite("write: copy", copyTo("copy/", false), unlimited, keys); !copied)
        return copied.error();
    const PlanSource restore = [&revision](const auto& servers) {
        return control::planRestore(control::clusterReader(servers, false), {{"app/", true}}, *revision);
    };

    // Every target key exists by now, which is the slower case, because its value must be read.
    const auto baseline = medianSecondsOf(rounds, [&] { return getWithEtcdctl(etcdctl, endpoint); });
    if (!baseline) return baseline.error();
    const double budget = 2 * *baseline + 1;
    std::printf("  %-34s %6.2f s; twice that plus 1 s is a budget of %.2f s\n", "etcdctl get --prefix", *baseline,
                budget);
    for (const int limit : {0, control::kDefaultRequestsPerSecond}) {
        client::ClientOptions servers = unlimited;
        servers.credentials.maxRequestsPerSecond = limit;
        for (const auto& each : {std::pair("import", import), {"copy", copyTo("copy/", false)}, {"restore", restore}}) {
            const auto seconds = medianSecondsOf(rounds, [&] {
                const auto plan = previewOf(each.second, servers, keys);
                return plan ? base::Status() : plan.error();
            });
            if (!seconds) return seconds.error();
            const std::string name = each.first + (limit > 0 ? ", " + std::to_string(limit) + " requests/s" : "");
            std::printf("  preview: %-25s %6.2f s, %.2f of the budget\n", name.c_str(), *seconds, *seconds / budget);
        }
    }
    const auto moved = measurePlanWrite("write: move", copyTo("moved/", true), unlimited, keys);
    return moved ? base::Status() : moved.error();
}

}  // namespace

std::string measurePreviews(const std::string& etcd, const std::string& directory, int keys, int rounds) {
    constexpr std::size_t kValueBytes = 256;
    ServerGroup group;
    if (std::string error = ServerGroup::start(etcd, 1, directory, {}, group); !error.empty()) return error;
    const std::string file = directory + "/keys.json";
    std::ofstream out(file);
    for (int i = 0; i < keys; ++i)
        out << control::keyFileLine("app/" + std::to_string(i % 100) + "/" + std::to_string(i),
                                    std::string(kValueBytes, static_cast<char>('a' + i % 26)), 0);
    out.close();
    std::printf("preview of %d keys:\n", keys);
    const base::Status measured = measurePreviewsOn(
        group.endpoints().front(), std::filesystem::path(etcd).replace_filename("etcdctl"), file, keys, rounds);
    std::fflush(stdout);
    return measured ? "" : measured.error().text;
}

}  // namespace raftarium::bench

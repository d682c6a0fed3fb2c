// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Our node, real etcd 3.4 and real etcd 3.5, in turn, under the same load; one table of ratios.
// Usage: ./dev bench [--only put] ...
#include "cluster/control/load/load.h"
#include "tests/bench/clock_cost.h"
#include "tests/bench/given_logs_cost.h"
#include "tests/bench/history_cost.h"
#include "tests/bench/limits.h"
#include "tests/bench/long_work.h"
#include "tests/bench/loop_stalls.h"
#include "tests/bench/open_keys.h"
#include "tests/bench/preview_cost.h"
#include "tests/bench/puzzle_cost.h"
#include "tests/bench/server_process.h"
#include "tests/bench/subscriber_process.h"
#include "tests/bench/telemetry_cost.h"

#include <CLI/CLI.hpp>

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <optional>
#include <sys/resource.h>
#include <thread>
#include <unistd.h>
#include <vector>

namespace raftarium {
namespace {

bool isSelected(std::string_view name, const std::vector<std::string>& filter) {
    return filter.empty() ||
           std::ranges::any_of(filter, [name](const std::string& part) { return name.find(part) != name.npos; });
}

struct Row {
    const char* name;
    int members;
    load::LoadSpec spec;
    bool tls = false;  // clients speak TLS
};

struct Measured {
    double perSecond = 0, p50Ms = 0, p99Ms = 0, cpuUs = 0, memoryMb = 0, bytesPerOp = 0, eventsPerSecond = 0;
    double generatorShare = 0;  // of all processors, taken by the load generator itself
};

// A program under measurement.
struct Peer {
    const char* name;
    std::string program;
    std::string proxyProgram = {};  // if set, each member has a proxy with one telemetry subscriber, as in the app
};

double ownCpuSeconds() {
    rusage usage{};
    getrusage(RUSAGE_SELF, &usage);
    return static_cast<double>(usage.ru_utime.tv_sec + usage.ru_stime.tv_sec) +
           static_cast<double>(usage.ru_utime.tv_usec + usage.ru_stime.tv_usec) / 1e6;
}

load::LoadSpec spec(load::LoadKind kind, int clients, int connections, std::uint64_t total) {
    load::LoadSpec s;
    s.kind = kind;
    s.clients = clients;
    s.connections = connections;
    s.total = total;
    return s;
}

std::vector<Row> rows(std::uint64_t scale) {
    using enum load::LoadKind;
    std::vector<Row> all;
    for (const int members : {1, 3}) {
        all.push_back({"put, 1 client", members, spec(put, 1, 1, 3'000 * scale)});
        all.push_back({"put, 100 clients / 10 connections", members, spec(put, 100, 10, 30'000 * scale)});
        // So many that the first call of each client, which waits for its connection, is not among the slowest 1 %.
        all.push_back({"put, 1000 / 100", members, spec(put, 1000, 100, (members == 1 ? 300'000 : 150'000) * scale)});
        all.push_back({"range linearizable, 100 / 10", members, spec(range, 100, 10, 30'000 * scale)});
        auto serializable = spec(range, 100, 10, 30'000 * scale);
        serializable.serializable = true;
        all.push_back({"range serializable, 100 / 10", members, serializable});
        all.push_back({"txn of 4 puts, 100 / 10", members, spec(txn, 100, 10, 10'000 * scale)});
        all.push_back({"lease grant, 100 / 10", members, spec(lease, 100, 10, 10'000 * scale)});
        auto watch = spec(load::LoadKind::watch, 20, 10, 2'000 * scale);
        watch.watchers = 100;
        all.push_back({"watch, 100 watchers", members, watch});
    }
    auto many = spec(load::LoadKind::watch, 4, 10, 150 * scale);
    many.watchers = 10'000;
    all.push_back({"watch, 10,000 watchers", 1, many});
    all.push_back({"put over TLS, 100 / 10", 1, spec(put, 100, 10, 30'000 * scale), true});
    all.push_back({"put over TLS, 1000 / 100", 1, spec(put, 1000, 100, 150'000 * scale), true});
    all.push_back({"range over TLS, 100 / 10", 1, spec(range, 100, 10, 30'000 * scale), true});
    return all;
}

// One round on members that are started anew. An error text or nothing.
std::string measureOnce(const Peer& peer, const Row& row, const std::string& directory, const bench::TlsFiles& tls,
                        Measured& out) {
    bench::ServerGroup group;
    group.useProxies(peer.proxyProgram);
    std::string error = bench::ServerGroup::start(peer.program, row.members, directory, {"--snapshot-count", "100000"},
                                                  group, false, row.tls ? &tls : nullptr);
    if (!error.empty()) return error;
    std::optional<bench::SubscriberProcess> subscriber;
    if (!peer.proxyProgram.empty() && !subscriber.emplace(group.adminAddresses()).waitOpen())
        return "a proxy's telemetry does not begin";
    auto load = row.spec;
    load.endpoints = group.endpoints();
    load.credentials = group.credentials();
    if (load.kind == load::LoadKind::range) {
        auto fill = spec(load::LoadKind::put, 100, 10, 20'000);
        fill.endpoints = load.endpoints;
        fill.credentials = load.credentials;
        (void)load::runLoad(fill, {});
    }
    sync();  // what the server before it left to be written would slow this one
    const auto before = group.usage();
    const double ownBefore = ownCpuSeconds();
    const auto report = load::runLoad(load, {});
    const double own = ownCpuSeconds() - ownBefore;
    const auto after = group.usage();
    if (!report) return report.error().text;
    if (report->errors > 0) return std::to_string(report->errors) + " errors, the first: " + report->firstError;
    const auto operations = static_cast<double>(report->operations);
    out = {report->perSecond(),
           static_cast<double>(report->latency.percentileNs(0.5)) / 1e6,
           static_cast<double>(report->latency.percentileNs(0.99)) / 1e6,
           (after.cpuSeconds - before.cpuSeconds) * 1e6 / operations,
           static_cast<double>(after.residentBytes) / 1e6,
           static_cast<double>(after.writtenBytes - before.writtenBytes) / operations,
           static_cast<double>(report->watchEvents) / report->seconds,
           own / report->seconds / std::max(1U, std::thread::hardware_concurrency())};
    return {};
}

Measured median(std::vector<Measured> all) {
    std::sort(all.begin(), all.end(), [](const auto& a, const auto& b) { return a.perSecond < b.perSecond; });
    return all[all.size() / 2];
}

// All peers in turn, round after round. False: our own failed.
bool compareRow(const std::vector<Peer>& peers, const Row& row, const std::string& directory,
                const bench::TlsFiles& tls, int rounds) {
    std::vector<std::vector<Measured>> results(peers.size());
    std::vector<std::string> errors(peers.size());
    for (int round = 0; round < rounds; ++round) {
        for (std::size_t i = 0; i < peers.size(); ++i) {
            Measured measured;
            if (errors[i].empty()) errors[i] = measureOnce(peers[i], row, directory, tls, measured);
            results[i].push_back(measured);
        }
    }
    const Measured ours = median(results.front());
    for (std::size_t i = 0; i < peers.size(); ++i) {
        if (!errors[i].empty()) {
            std::printf("%-29s %-8s %3d | failed: %s\n", row.name, peers[i].name, row.members, errors[i].c_str());
            continue;
        }
        const Measured m = median(results[i]);
        std::printf("%-29s %-8s %3d | %9.0f %8.2f %8.2f %8.1f %7.0f %8.0f %4.0f %%%c|", row.name, peers[i].name,
                    row.members, m.perSecond, m.p50Ms, m.p99Ms, m.cpuUs, m.memoryMb, m.bytesPerOp,
                    m.generatorShare * 100, m.generatorShare > 0.4 ? '*' : ' ');
        if (i > 0 && errors.front().empty())
            std::printf(" %5.2f %5.2f %5.2f", ours.perSecond / m.perSecond, ours.p99Ms / m.p99Ms, ours.cpuUs / m.cpuUs);
        std::printf("\n");
        if (m.eventsPerSecond > 0) {
            std::printf("%-42s | %9.0f events/s, %.2f us of server CPU each\n", "", m.eventsPerSecond,
                        m.cpuUs / row.spec.watchers);
        }
    }
    std::fflush(stdout);
    return errors.front().empty();
}

// Compares three members of `etcd` with and without proxies. The ratios are proxied to direct.
int compareProxied(const Peer& etcd, const std::string& node, const std::vector<std::string>& filter,
                   const std::string& directory, std::uint64_t scale, int rounds) {
    const std::string raftariumctl = std::filesystem::path(node).replace_filename("raftariumctl");
    const std::vector<Peer> peers = {{"proxied", etcd.program, raftariumctl}, etcd};
    int failures = 0;
    for (const Row& row : {Row{"proxy: put, 1 client", 3, spec(load::LoadKind::put, 1, 1, 3'000 * scale)},
                           Row{"proxy: put, 100 / 10", 3, spec(load::LoadKind::put, 100, 10, 30'000 * scale)}}) {
        if (!isSelected(row.name, filter)) continue;
        if (!compareRow(peers, row, directory, {}, rounds)) ++failures;
    }
    return failures;
}

// Rows in columns of their own.
int compareLongWork(const std::vector<Peer>& peers, const std::vector<std::string>& filter,
                    const std::string& directory, std::uint64_t scale, std::uint64_t stallKeys) {
    int failures = 0;
    const auto row = [&](const char* name, const auto& measure) {
        if (!isSelected(name, filter)) return;
        for (const Peer& peer : peers) {
            std::printf("%-29s %-8s %3d | ", name, peer.name, 1);
            if (const std::string error = measure(peer.program); !error.empty()) {
                std::printf("failed: %s\n", error.c_str());
                failures += &peer == &peers.front() ? 1 : 0;
            }
            std::fflush(stdout);
        }
    };
    row("put while 1M revs compact", [&](const std::string& program) {
        bench::CompactionCost cost;
        std::string error = bench::measureCompaction(program, directory, 1'000'000, cost);
        if (error.empty())
            std::printf("%.0f /s, p99 %.2f ms; before it %.0f /s, p99 %.2f ms\n", cost.busyPerSecond, cost.busyP99Ms,
                        cost.quietPerSecond, cost.quietP99Ms);
        return error;
    });
    row("Raft loop stalls",
        [&](const std::string& program) { return bench::printLoopStalls(program, directory, stallKeys); });
    row("database size after churn", [&](const std::string& program) {
        bench::Churn churn;
        std::string error = bench::measureChurn(program, directory, churn);
        if (error.empty()) std::printf("%.1f MB, %.1f MB of them in use\n", churn.sizeMb, churn.inUseMb);
        return error;
    });
    const auto rateRow = [&](const char* name, const auto& measure, std::uint64_t perClient) {
        row(name, [&](const std::string& program) {
            bench::ServiceRate rate;
            std::string error = measure(program, directory, static_cast<int>(perClient * scale), rate);
            if (error.empty()) std::printf("%.0f /s, %.1f us of server CPU\n", rate.perSecond, rate.serverCpuUs);
            return error;
        });
    };
    rateRow("lease kept alive, 50 streams", bench::measureKeepAlives, 400);
    rateRow("gateway put, 20 clients", bench::measureGateway, 1000);
    rateRow("lock and unlock, 20 clients", bench::measureLocks, 100);
    return failures;
}

// The last rows, in columns of their own: as transactions a million keys are 10,000 entries of the log, one by one a
// million, most of which are in a snapshot by then.
int compareOpening(const std::string& node, const std::string& etcd, const std::string& directory, bool alone,
                   int keysPerTxn) {
    constexpr std::uint64_t kKeys = 1'000'000;
    const char* const name = keysPerTxn > 1 ? "open 1M keys, 100 at a time" : "open 1M keys, one by one";
    const auto measured = [&](const char* who, const std::string& program, bench::OpenKeys& out) {
        const std::string error = bench::measureOpen(program, directory, kKeys, keysPerTxn, out);
        if (error.empty()) {
            std::printf("%-29s %-6s %3d | %9.2f s to start, %.0f MB; filled in %.1f s", name, who, 1, out.startSeconds,
                        out.residentMb, out.fillSeconds);
        } else {
            std::printf("%-29s %-6s %3d | failed: %s\n", name, who, 1, error.c_str());
        }
        std::fflush(stdout);
        return error.empty();
    };
    bench::OpenKeys ours, theirs;
    if (!measured("ours", node, ours)) return 1;
    std::printf("\n");
    if (alone || !measured("etcd", etcd, theirs)) return 0;
    std::printf(" | ratio: time %.2f, memory %.2f\n", ours.startSeconds / theirs.startSeconds,
                ours.residentMb / theirs.residentMb);
    return 0;
}

int comparePreviews(const Peer& etcd, const std::string& directory, int rounds) {
    int failures = 0;
    for (const int keys : {10'000, 100'000}) {
        const std::string error = bench::measurePreviews(etcd.program, directory, keys, rounds);
        if (error.empty()) continue;
        std::printf("preview failed: %s\n", error.c_str());
        ++failures;
    }
    return failures;
}

}  // namespace
}  // namespace raftarium

int main(int argc, char** argv) {
    using namespace raftarium;
    if (argc > 1 && std::string_view(argv[1]) == "--subscribe") return bench::runSubscriber({argv + 2, argv + argc});
    CLI::App app("Our node beside real etcd under the same load");
    std::string node, etcd = "/usr/bin/etcd", etcd35, earlier,
                      directory = std::filesystem::temp_directory_path() / "raftarium-bench";
    std::vector<std::string> filter;
    int rounds = 3;
    std::uint64_t scale = 1, stallKeys = 2'000'000;
    bool alone = false, telemetry = false, noLimits = false, no34 = false;
    app.add_option("--node", node, "path of raftarium-node")->required()->check(CLI::ExistingFile);
    if (const char* folder = std::getenv("RAFTARIUM_ETCD34")) etcd = std::string(folder) + "/etcd";
    app.add_option("--etcd", etcd, "path of etcd 3.4 (default: in the folder RAFTARIUM_ETCD34)");
    app.add_option("--etcd35", etcd35, "path of etcd 3.5 (default: in the folder RAFTARIUM_ETCD35)");
    app.add_option("--earlier", earlier, "path of an earlier raftarium-node, which is measured instead of etcd")
        ->check(CLI::ExistingFile);
    app.add_option("--directory", directory, "where the data directories go (the disk that is measured)");
    app.add_option("--only", filter, "Run only the rows whose names contain one of these strings");
    app.add_option("--rounds", rounds, "rounds a row; the median counts")->check(CLI::Range(1, 100));
    app.add_option("--scale", scale, "multiplies the number of operations")->check(CLI::Range(1, 1000));
    app.add_option("--stall-keys", stallKeys, "Number of keys for the row \"Raft loop stalls\"")
        ->check(CLI::Range(1000, 20'000'000));
    app.add_flag("--alone", alone, "only our node");
    app.add_flag("--no-etcd34", no34, "Compare with etcd 3.5 only");
    app.add_flag("--no-limits", noLimits, "without the machine's limits first");
    app.add_flag("--telemetry", telemetry, "what a subscriber of telemetry costs our node, and nothing else");
    CLI11_PARSE(app, argc, argv);
    if (!alone && !std::filesystem::exists(etcd)) {
        std::fprintf(stderr, "%s is missing (set RAFTARIUM_ETCD34): measuring our node alone\n", etcd.c_str());
        alone = true;
    }
    directory += "-" + std::to_string(getpid());
    if (telemetry) {
        for (const int members : {1, 3}) {
            const std::string error = bench::measureTelemetry(node, directory, members, rounds);
            if (error.empty()) continue;
            std::fprintf(stderr, "%s\n", error.c_str());
            return 1;
        }
        return 0;
    }

    if (const char* folder = std::getenv("RAFTARIUM_ETCD35"); etcd35.empty() && folder != nullptr)
        etcd35 = std::string(folder) + "/etcd";
    std::vector<Peer> peers = {{"ours", node}};
    if (!alone && !no34) peers.push_back({"etcd 3.4", etcd});
    if (!alone && std::filesystem::exists(etcd35)) peers.push_back({"etcd 3.5", etcd35});
    if (!earlier.empty()) peers = {peers.front(), {"earlier", earlier}};
    bench::TlsFiles tls;
    if (const std::string error = bench::TlsFiles::make(directory + "-tls", tls); !error.empty()) {
        std::fprintf(stderr, "no certificates: %s\n", error.c_str());
        return 1;
    }

    if (!noLimits) bench::printLimits(directory);
    std::printf("%-38s %3s | %9s %8s %8s %8s %7s %8s %6s | %s\n", "load", "n", "op/s", "p50 ms", "p99 ms", "CPU us",
                "MB", "B/op", "gen.", "ours to it: op/s, p99, CPU");
    std::printf(
        "CPU us is the servers' for each operation; gen. is the generator's share of all processors. Where it is over\n"
        "40 %% (*), the generator is the limit, and only the servers' CPU says something.\n");
    int failures = 0;
    for (const auto& row : rows(scale)) {
        if (!isSelected(row.name, filter)) continue;
        if (!compareRow(peers, row, directory, tls, rounds)) ++failures;
    }
    if (peers.size() > 1 && earlier.empty())
        failures += compareProxied(peers.back(), node, filter, directory, scale, rounds);
    failures += compareLongWork(peers, filter, directory, scale, stallKeys);
    std::filesystem::remove_all(directory + "-tls");
    for (const auto& [name, measure] : {std::pair{"cluster clock", &bench::measureClock},
                                        {"puzzles", &bench::measurePuzzles},
                                        {"given logs", &bench::measureGivenLogs}}) {
        if (const auto measured = isSelected(name, filter) ? measure(node) : base::Status(); !measured) {
            std::printf("%s failed: %s\n", name, measured.error().text.c_str());
            ++failures;
        }
    }
    if (isSelected("open 1M keys", filter))
        for (const int keysPerTxn : {100, 1}) failures += compareOpening(node, etcd, directory, alone, keysPerTxn);
    for (const std::uint64_t keys : {100'000U, 1'000'000U}) {
        if (peers.size() == 1 || !earlier.empty() || !isSelected("history", filter)) break;
        const std::string error = bench::measureHistory(std::filesystem::path(node).replace_filename("raftariumctl"),
                                                        peers.back().program, directory, keys);
        if (error.empty()) continue;
        std::printf("history failed: %s\n", error.c_str());
        ++failures;
    }
    if (peers.size() > 1 && earlier.empty() && isSelected("preview", filter))
        failures += comparePreviews(peers.back(), directory, rounds);
    return failures == 0 ? 0 : 1;
}

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// raftariumctl bench put|range|txn|watch|lease.
#include "cluster/control/load/load.h"
#include "cluster/tools/ctl/ctl_command.h"
#include "cluster/tools/ctl/ctl_text.h"

#include <nlohmann/json.hpp>

#include <cstdio>
#include <format>
#include <unistd.h>

namespace raftarium::tools {
namespace {

void showProgress(std::uint64_t done, std::uint64_t total) {
    constexpr int kWidth = 40;
    const int filled = total == 0 ? 0 : static_cast<int>(done * kWidth / total);
    std::fprintf(stderr, "\r[%s%s] %llu of %llu", std::string(static_cast<std::size_t>(filled), '#').c_str(),
                 std::string(static_cast<std::size_t>(kWidth - filled), ' ').c_str(),
                 static_cast<unsigned long long>(done), static_cast<unsigned long long>(total));
}

constexpr const char* kTimes =
    "Latency is the time from sending an operation to receiving its response (service time). With --rate, "
    "operations\nfollow an evenly spaced schedule, and an operation is sent late if a slow server keeps every client "
    "busy. That delay\nis reported as \"lateness\". The time from the scheduled start to the response is reported as "
    "\"from schedule\" and\nshows how long a user would have waited. Measuring latency alone can hide server stalls, a "
    "problem known as coordinated omission.";

std::string percentiles(const load::Histogram& histogram) {
    std::string out;
    for (const auto& [name, share] : {std::pair("p50", 0.5), {"p90", 0.9}, {"p99", 0.99}, {"p99.9", 0.999}})
        out += std::string(name) + " " + goDuration(histogram.percentileNs(share)) + "  ";
    return out + "max " + goDuration(histogram.maxNs()) + "\n";
}

nlohmann::ordered_json percentilesJson(const load::Histogram& histogram) {
    return {{"mean", histogram.meanNs()},
            {"p50", histogram.percentileNs(0.5)},
            {"p90", histogram.percentileNs(0.9)},
            {"p99", histogram.percentileNs(0.99)},
            {"p99.9", histogram.percentileNs(0.999)},
            {"max", histogram.maxNs()}};
}

std::string reportText(const load::LoadSpec& spec, const load::LoadReport& report) {
    std::string out = std::format("{}: {} in {:.2f} s: {:.0f} per second; errors: {}\n", load::loadKindName(spec.kind),
                                  report.operations, report.seconds, report.perSecond(), report.errors);
    if (!report.firstError.empty()) out += "first error: " + report.firstError + "\n";
    if (spec.kind == load::LoadKind::watch) out += "watch events: " + std::to_string(report.watchEvents) + "\n";
    for (const std::string& each : report.unreachable) out += "skipped: " + each + "\n";
    if (report.latency.count() == 0) return out;
    out += "latency        " + percentiles(report.latency);
    if (report.lateness.count() > 0) {
        out += "lateness       " + percentiles(report.lateness);
        out += "from schedule  " + percentiles(report.fromSchedule);
    }
    return out + report.latency.text();
}

// Latencies in nanoseconds, as numbers.
std::string reportJson(const load::LoadSpec& spec, const load::LoadReport& report) {
    nlohmann::ordered_json out{
        {"load", load::loadKindName(spec.kind)}, {"clients", spec.clients}, {"connections", spec.connections},
        {"operations", report.operations},       {"errors", report.errors}, {"seconds", report.seconds},
        {"per_second", report.perSecond()}};
    if (!report.firstError.empty()) out["first_error"] = report.firstError;
    if (spec.kind == load::LoadKind::watch) out["watch_events"] = report.watchEvents;
    if (!report.unreachable.empty()) out["unreachable"] = report.unreachable;
    out["latency_ns"] = percentilesJson(report.latency);
    if (report.lateness.count() > 0) {
        out["lateness_ns"] = percentilesJson(report.lateness);
        out["from_schedule_ns"] = percentilesJson(report.fromSchedule);
    }
    return out.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace) + "\n";
}

base::Status bench(const Commands& commands, load::LoadSpec& spec) {
    const auto format = commands.format();
    if (!format) return format.error();
    if (*format != Format::simple && *format != Format::json)
        return usage("bench supports only text output and -w json");
    auto servers = commands.servers();
    if (!servers) return servers.error();
    spec.endpoints = std::move(servers->endpoints);
    spec.credentials = std::move(servers->credentials);
    std::function<void(std::uint64_t)> progress;
    const bool shown = ::isatty(STDERR_FILENO) != 0;
    if (shown) progress = [&spec](std::uint64_t done) { showProgress(done, spec.total); };
    const auto report = load::runLoad(spec, progress);
    if (shown) std::fprintf(stderr, "\n");
    if (!report) return report.error();
    const auto text = *format == Format::json ? reportJson(spec, *report) : reportText(spec, *report);
    if (auto printed = print(text); !printed) return printed;
    if (report->operations > 0 || report->errors == 0) return {};
    return base::Error{base::Errc::unavailable, "no operation succeeded: " + report->firstError};
}

}  // namespace

void addBenchCommands(Commands& commands) {
    auto* app = commands.app().add_subcommand(
        "bench",
        RAFTARIUM_TEXT("Commands", "Benchmarks a Raftarium or etcd cluster (use -w json for JSON output)").source);
    app->require_subcommand(1);
    for (const auto kind : {load::LoadKind::put, load::LoadKind::range, load::LoadKind::txn, load::LoadKind::watch,
                            load::LoadKind::lease}) {
        auto* command = app->add_subcommand(load::loadKindName(kind),
                                            std::string("Benchmarks ") + load::loadKindName(kind) + " requests");
        command->footer(kTimes);
        auto spec = std::make_shared<load::LoadSpec>();
        spec->kind = kind;
        command->add_option("--clients", spec->clients, "Number of concurrent requests")
            ->capture_default_str()
            ->check(CLI::Range(1, 100'000));
        command->add_option("--conns", spec->connections, "Number of connections")
            ->capture_default_str()
            ->check(CLI::Range(1, 10'000));
        command->add_option("--key-size", spec->keyBytes, "Key size in bytes")
            ->capture_default_str()
            ->check(CLI::Range(1, 1'000'000));
        command->add_option("--val-size", spec->valueBytes, "Value size in bytes")
            ->capture_default_str()
            ->check(CLI::Range(0, 100'000'000));
        command->add_option("--total", spec->total, "Total number of operations")
            ->capture_default_str()
            ->check(CLI::Range(1, 2'000'000'000));
        command
            ->add_option("--rate", spec->ratePerSecond,
                         "Number of operations per second, sent at regular intervals (0 for no limit)")
            ->check(CLI::NonNegativeNumber);
        command->add_option("--key-space", spec->keySpace, "Number of distinct keys")
            ->capture_default_str()
            ->check(CLI::Range(1, 2'000'000'000));
        if (kind == load::LoadKind::put || kind == load::LoadKind::txn)
            command->add_flag("--sequential-keys", spec->sequentialKeys, "Use sequential keys instead of random ones");
        if (kind == load::LoadKind::range)
            command->add_flag("--serializable", spec->serializable,
                              "Use serializable reads, which each node serves from its own store");
        if (kind == load::LoadKind::txn)
            command->add_option("--txn-ops", spec->txnOps, "Number of puts per transaction")
                ->capture_default_str()
                ->check(CLI::Range(1, 128));
        if (kind == load::LoadKind::watch)
            command->add_option("--watchers", spec->watchers, "Number of watchers")
                ->capture_default_str()
                ->check(CLI::Range(1, 100'000));
        commands.onRun(command, [&commands, spec] { return bench(commands, *spec); });
    }
}

}  // namespace raftarium::tools

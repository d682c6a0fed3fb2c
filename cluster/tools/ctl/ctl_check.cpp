// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file implements "raftariumctl check perf" and "check datascale".
#include "cluster/tools/ctl/ctl_check.h"

#include "cluster/common/base/text.h"
#include "cluster/control/client/http_get.h"
#include "cluster/tools/ctl/ctl_command.h"
#include "cluster/tools/ctl/ctl_run.h"
#include "cluster/tools/ctl/ctl_text.h"

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <format>
#include <unistd.h>
#include <utility>

namespace raftarium::tools {
namespace {

// These match etcdctl's workloads. `perf` writes at a fixed rate for a minute; `datascale` writes a fixed number of
// keys as fast as possible.
struct Workload {
    std::string_view name, longName;
    int clients;
    double perSecond;
    std::uint64_t keys;
};
constexpr Workload kWorkloads[] = {{"s", "small", 50, 150, 10'000},
                                   {"m", "medium", 200, 1000, 100'000},
                                   {"l", "large", 500, 8000, 1'000'000},
                                   {"xl", "xLarge", 1000, 15'000, 3'000'000}};
constexpr int kSeconds = 60, kMostConnections = 100;

struct CheckArguments {
    std::string load = "s", prefix;
    bool compact = false, defragment = false;

    void add(CLI::App* command, const char* defaultPrefix) {
        prefix = defaultPrefix;
        command->add_option("--load", load, "Workload size: s (small), m (medium), l (large) or xl (extra large)")
            ->capture_default_str();
        command->add_option("--prefix", prefix, "Prefix for the test keys, which are deleted afterward")
            ->capture_default_str();
        command->add_flag("--auto-compact", compact, "Compact the store after the test");
        command->add_flag("--auto-defrag", defragment, "Defragment the endpoints after the test");
    }
    base::Result<Workload> workload() const {
        for (const Workload& each : kWorkloads)
            if (load == each.name || load == each.longName) return each;
        return usage("unknown load option " + load, Exit::unsupported);
    }
};

base::Status checkEmpty(client::EtcdClient& client, const std::string& prefix) {
    client::RangeOptions options;
    options.rangeEnd = client::prefixEnd(prefix);
    options.limit = 1;
    const auto found = client.range(prefix, options);
    if (!found) return found.error();
    if (found->kvs.empty()) return {};
    return usage("prefix " + goQuoted(prefix) + " has keys. Delete with 'etcdctl del --prefix " + prefix + "' first",
                 Exit::badInput);
}

base::Status defragmentAll(const Commands& commands) {
    const auto endpoints = commands.endpoints();
    if (!endpoints) return endpoints.error();
    for (const std::string& endpoint : *endpoints) {
        const auto client = commands.clientOf(endpoint);
        if (!client) return client.error();
        if (auto said = print("Defragmenting " + goQuoted(endpoint) + "\n"); !said) return said;
        if (const auto done = (*client)->defragment(); !done) return done.error();
        if (auto said = print("Defragmented " + goQuoted(endpoint) + "\n"); !said) return said;
    }
    return {};
}

base::Status cleanUp(const Commands& commands, client::EtcdClient& client, const CheckArguments& arguments) {
    const auto gone = client.remove(arguments.prefix, client::prefixEnd(arguments.prefix));
    if (!gone) return base::Error{gone.error().code, "Cleanup failed during key deletion: " + gone.error().text};
    const std::string revision = std::to_string(gone->header.revision);
    if (arguments.compact) {
        if (auto said = print("Compacting with revision " + revision + "\n"); !said) return said;
        if (const auto done = client.compact(gone->header.revision, true); !done) return done.error();
        if (auto said = print("Compacted with revision " + revision + "\n"); !said) return said;
    }
    return arguments.defragment ? defragmentAll(commands) : base::Status();
}

// Writes the keys and then deletes them, even after Ctrl-C.
base::Result<load::LoadReport> writeKeys(const Commands& commands, const CheckArguments& arguments, load::LoadSpec spec,
                                         const Interrupt& interrupt,
                                         const std::function<base::Status()>& atTheTop = {}) {
    auto servers = commands.servers();
    if (!servers) return servers.error();
    const auto client = commands.client();
    if (!client) return client.error();
    if (auto empty = checkEmpty(**client, arguments.prefix); !empty) return empty.error();
    spec.endpoints = std::move(servers->endpoints);
    spec.credentials = std::move(servers->credentials);
    spec.connections = std::min(spec.clients, kMostConnections);
    std::function<void(std::uint64_t)> progress;
    if (::isatty(STDERR_FILENO) != 0)
        progress = [total = spec.total](std::uint64_t done) {
            std::fprintf(stderr, "\r%3llu %%", static_cast<unsigned long long>(done * 100 / total));
        };
    auto report = load::runLoad(spec, progress, {arguments.prefix, interrupt.token()});
    if (progress) std::fputs("\r      \r", stderr);
    const base::Status looked = atTheTop && report ? atTheTop() : base::Status();
    const base::Status cleaned = cleanUp(commands, **client, arguments);
    if (!report) return report;
    if (interrupt.token().stop_requested()) return exitingWith({base::Errc::aborted, "interrupted"}, Exit::failed);
    if (!looked) return looked.error();
    if (!cleaned) return cleaned.error();
    return report;
}

base::Error failed() {
    return programEnded(static_cast<int>(Exit::failed), "");
}  // the failure has already been printed

base::Status checkPerf(const Commands& commands, const CheckArguments& arguments) {
    const auto workload = arguments.workload();
    if (!workload) return workload.error();
    const Interrupt interrupt;
    load::LoadSpec spec;
    spec.clients = workload->clients;
    spec.ratePerSecond = workload->perSecond;
    spec.total = static_cast<std::uint64_t>(workload->perSecond) * kSeconds;
    spec.keyBytes = 256;
    spec.valueBytes = 1024;
    spec.keySpace = spec.total;
    const auto report = writeKeys(commands, arguments, spec, interrupt);
    if (!report) return report.error();
    const PerfVerdict verdict = judgePerf(*report, workload->perSecond);
    if (auto said = print(verdict.text); !said) return said;
    return verdict.passed ? base::Status() : base::Status(failed());
}

// Reads the server's resident memory from its metrics.
base::Result<double> residentBytes(const std::string& endpoint, const client::Credentials& credentials) {
    constexpr std::string_view kName = "\nprocess_resident_memory_bytes ";
    const auto metrics = client::httpGet(endpoint, credentials, "/metrics");
    if (!metrics) return metrics.error();
    const std::size_t at = metrics->find(kName);
    const double bytes = at == std::string::npos ? 0 : std::strtod(metrics->c_str() + at + kName.size(), nullptr);
    if (bytes > 0) return bytes;
    return base::Error{base::Errc::notFound, endpoint + "/metrics has no process_resident_memory_bytes"};
}

base::Status checkDatascale(const Commands& commands, const CheckArguments& arguments) {
    const auto workload = arguments.workload();
    if (!workload) return workload.error();
    const Interrupt interrupt;
    const auto servers = commands.servers();
    if (!servers) return servers.error();
    const auto memory = [&servers] { return residentBytes(servers->endpoints.front(), servers->credentials); };
    const auto before = memory();
    if (!before) return before.error();
    load::LoadSpec spec;
    spec.clients = workload->clients;
    spec.total = spec.keySpace = workload->keys;
    spec.sequentialKeys = true;
    spec.keyBytes = spec.valueBytes = 512;
    if (auto said = print("Start data scale check for work load [" + std::to_string(spec.total) +
                          " key-value pairs, 1024 bytes per key-value, " + std::to_string(spec.clients) +
                          " concurrent clients].\n");
        !said)
        return said;
    double used = 0;
    const auto report = writeKeys(commands, arguments, spec, interrupt, [&]() -> base::Status {
        const auto now = memory();
        if (!now) return now.error();
        used = (*now - *before) / (1024 * 1024);
        return {};
    });
    if (!report) return report.error();
    if (report->errors > 0) {
        if (auto said = print("FAIL: too many errors\nFAIL: ERROR(" + report->firstError + ") -> " +
                              std::to_string(report->errors) + "\n");
            !said)
            return said;
        return failed();
    }
    return print(std::format("PASS: Approximate system memory used : {:.2f} MB.\n", used));
}

}  // namespace

void addCheckCommands(Commands& commands) {
    auto* check = commands.app().add_subcommand(
        "check", RAFTARIUM_TEXT("Commands", "Checks the cluster's performance and memory use").source);
    check->require_subcommand(1);
    const auto add = [&](const char* name, const char* text, const char* prefix, auto run) {
        auto* command = check->add_subcommand(name, text);
        auto arguments = std::make_shared<CheckArguments>();
        arguments->add(command, prefix);
        commands.onRun(command, [&commands, arguments, run] { return run(commands, *arguments); });
    };
    add("perf",
        RAFTARIUM_TEXT("Commands", "Writes at a steady rate for a minute and checks throughput and latency").source,
        "/etcdctl-check-perf/", checkPerf);
    add("datascale", RAFTARIUM_TEXT("Commands", "Writes many keys and reports the first endpoint's memory use").source,
        "/etcdctl-check-datascale/", checkDatascale);
}

PerfVerdict judgePerf(const load::LoadReport& report, double wanted) {
    const double perSecond = report.perSecond(), slowest = static_cast<double>(report.latency.maxNs()) / 1e9,
                 deviation = report.latency.deviationNs() / 1e9;
    PerfVerdict out{report.errors == 0 && perSecond > 0.9 * wanted && slowest <= 0.5 && deviation <= 0.1, {}};
    if (report.errors > 0)
        out.text =
            "FAIL: too many errors\nFAIL: ERROR(" + report.firstError + ") -> " + std::to_string(report.errors) + "\n";
    out.text += std::format("{} {:.0f} writes/s\n",
                            perSecond > 0.9 * wanted ? "PASS: Throughput is" : "FAIL: Throughput too low:", perSecond);
    out.text += std::format("{} {:f}s\n",
                            slowest <= 0.5 ? "PASS: Slowest request took" : "Slowest request took too long:", slowest);
    out.text += std::format("{} {:f}s\n", deviation <= 0.1 ? "PASS: Stddev is" : "Stddev too high:", deviation);
    out.text += out.passed ? "PASS\n" : "FAIL\n";
    return out;
}

}  // namespace raftarium::tools

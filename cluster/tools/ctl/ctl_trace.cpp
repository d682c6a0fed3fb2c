// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// raftariumctl cluster feed, trace record, trace dump.
#include "cluster/common/archive/file_use.h"
#include "cluster/common/base/clock.h"
#include "cluster/common/base/text.h"
#include "cluster/control/fd.h"
#include "cluster/control/feed/event_order.h"
#include "cluster/control/feed/live_feed.h"
#include "cluster/control/feed/store_monitor.h"
#include "cluster/observe/evidence_text.h"
#include "cluster/observe/feed/feed.h"
#include "cluster/observe/trace/trace_file.h"
#include "cluster/observe/trace/trace_records.h"
#include "cluster/tools/ctl/ctl_command.h"
#include "cluster/tools/ctl/ctl_text.h"
#include "cluster/tools/ctl/ctl_webpage.h"
#include "proto/raftarium/trace.pb.h"

#include <google/protobuf/util/json_util.h>

#include <array>
#include <atomic>
#include <chrono>
#include <csignal>
#include <ctime>
#include <format>
#include <mutex>
#include <optional>
#include <poll.h>
#include <sys/signalfd.h>
#include <unistd.h>

namespace raftarium::tools {
namespace {

constexpr std::chrono::milliseconds kTurn{100};
constexpr std::size_t kDumpedAtOnce = 20'000;

// Where the lines of a feed begin in time.
struct Origin {
    observe::TimeNs beginNs = 0;
    std::optional<std::int64_t> wallNs =
        std::nullopt;  // the same instant on the wall clock, if lines shall have its time
};

// "14:03:27", here and now: recordings are mostly read where they were made.
std::string timeOfDay(std::int64_t wallNs) {
    const std::time_t seconds = wallNs / base::kSecond;
    std::tm local{};
    std::array<char, 16> text{};
    if (::localtime_r(&seconds, &local) != nullptr) std::strftime(text.data(), text.size(), "%H:%M:%S  ", &local);
    return text.data();
}

// "   12.345 s  n2 won the election ..."
std::string feedText(observe::TimeNs atNs, const std::string& text, const Origin& origin) {
    const observe::TimeNs sinceNs = atNs - origin.beginNs;
    const std::string at = std::format("{:10.3f} s  ", static_cast<double>(sinceNs) / 1e9);
    return at + (origin.wallNs ? timeOfDay(*origin.wallNs + sinceNs) : std::string()) + text + "\n";
}

observe::Evidence evidenceOf(const observe::ClusterState& state, observe::NodeId id) {
    const observe::NodeState* const node = state.node(id);
    return node == nullptr ? observe::Evidence::none() : node->evidence;
}

// Tells what each event means and takes it into the state.
std::string tell(observe::ClusterState& state, const std::vector<observe::Event>& events, const Origin& origin) {
    std::string out;
    for (const observe::Event& event : events) {
        if (const auto line = observe::describe(event, state)) {
            std::string text = line->plain();
            if (event.source != observe::Source::reported)
                text += std::string(" [") + observe::sourceName(event.source) + "]";
            out += feedText(event.atNs, text, origin);
        }
        const observe::Evidence before = evidenceOf(state, event.node);
        observe::reduce(state, event);
        const observe::Evidence after = evidenceOf(state, event.node);
        if (after != before && !after.isAllReported())
            out += feedText(event.atNs, state.nameOf(event.node) + " evidence (" + observe::evidenceText(after) + ")",
                            origin);
    }
    return out;
}

// Names are known from the spec before the nodes tell them.
observe::ClusterState stateOf(const control::ClusterStatus& status) {
    observe::ClusterState state;
    for (const auto& node : status.nodes) {
        observe::NodeState& entry = state.nodes[node.spec.id];
        entry.id = node.spec.id;
        entry.name = node.spec.name;
        entry.process = node.process;
        entry.evidence = observe::Evidence::none();
    }
    return state;
}

base::Status feed(const Commands& commands) {
    auto joined = commands.joined();
    if (!joined) return joined.error();
    const std::shared_ptr<control::Cluster> cluster = std::move(*joined);
    observe::ClusterState state = stateOf(cluster->status());
    const observe::TimeNs beginNs = cluster->clock()->monotonicNow();
    const std::uint32_t rewinds = cluster->clock()->rewinds();
    control::EventOrder order;
    std::atomic<bool> ended = false;
    control::LiveFeed::Observer observer = order.observer();
    observer.onEnded = [&] {
        ended = true;
        order.end();
    };
    const control::LiveFeed live(cluster, control::withStoreComparisons(std::move(observer), cluster));
    while (true) {
        const bool last = ended;
        const std::string out = tell(state, order.take(kTurn), {beginNs});
        if (!out.empty()) {
            if (auto printed = print(out); !printed) return printed;
        }
        if (last)
            return print(std::string(cluster->clock()->rewinds() != rewinds ? "the cluster was rewound\n"
                                                                            : "the cluster was stopped\n"));
    }
}

bool wasInterrupted(int signals) {
    signalfd_siginfo info;
    return ::read(signals, &info, sizeof info) == sizeof info;
}

base::Status record(const Commands& commands, const std::string& path, const std::string& duration) {
    const auto length = parseDuration(duration);
    if (!duration.empty() && !length) return usage("--for " + duration + ": must be a duration such as 10s");
    sigset_t blocked;
    ::sigemptyset(&blocked);
    for (const int number : {SIGINT, SIGTERM}) ::sigaddset(&blocked, number);
    ::pthread_sigmask(SIG_BLOCK, &blocked, nullptr);
    const control::Fd signals(::signalfd(-1, &blocked, SFD_CLOEXEC | SFD_NONBLOCK));

    if (auto checked = archive::checkReplaceable(path, archive::FileKind::recording); !checked) return checked;
    auto joined = commands.joined();
    if (!joined) return joined.error();
    const std::shared_ptr<control::Cluster> cluster = std::move(*joined);
    const base::SystemClock clock;
    const observe::TimeNs beginNs = clock.monotonicNow();
    auto writer = observe::TraceWriter::create(path, cluster->status().spec.name, clock.wallNow(),
                                               cluster->clock()->monotonicNow());
    if (!writer) return writer.error();
    std::mutex mutex;
    base::Status written;
    std::atomic<std::size_t> events = 0;
    std::atomic<bool> ended = false;
    auto recording = std::make_shared<control::Recording>(std::move(*writer), [&](const base::Error& error) {
        const std::lock_guard lock(mutex);
        written = error;
        ended = true;
    });
    {
        control::LiveFeed::Observer observer;
        observer.onEvents = [&](std::vector<observe::Event> batch) { events += batch.size(); };
        observer.onEnded = [&] { ended = true; };
        observer = control::withStoreComparisons(std::move(observer), cluster, recording);
        const control::LiveFeed live(cluster, std::move(observer), std::move(recording));
        while (!ended && !wasInterrupted(signals.get()) && (!length || clock.monotonicNow() - beginNs < *length)) {
            pollfd polled{signals.get(), POLLIN, 0};
            ::poll(&polled, 1, static_cast<int>(kTurn.count()));
        }
    }  // the rest is written
    const std::lock_guard lock(mutex);
    if (!written) return written;
    return print("recorded " + std::to_string(events) + " events in " +
                 goDuration((clock.monotonicNow() - beginNs) / base::kMillisecond * base::kMillisecond) + " to " +
                 path + "\n");
}

// Every record as one line of protobuf's JSON form.
base::Status dumpJson(const std::string& path) {
    const auto records = observe::TraceRecords::open(path);
    if (!records) return records.error();
    google::protobuf::util::JsonPrintOptions options;
    options.preserve_proto_field_names = true;
    while (true) {
        std::string_view bytes;
        const auto more = (*records)->next(bytes);
        if (!more) return more.error();
        if (!*more) return {};
        trace::v1::TraceRecord entry;
        std::string line;
        if (!entry.ParseFromArray(bytes.data(), static_cast<int>(bytes.size())) ||
            !google::protobuf::util::MessageToJsonString(entry, &line, options).ok())
            return (*records)->damaged({RAFTARIUM_TEXT("Recording", "cannot parse a record"), {}});
        if (auto printed = print(line + "\n"); !printed) return printed;
    }
}

base::Status dump(const Commands& commands, const std::string& path) {
    const auto format = commands.format();
    if (!format) return format.error();
    if (*format != Format::simple && *format != Format::json)
        return usage("trace dump supports only text output and -w json");
    if (auto checked = archive::checkFileKind(path, archive::FileUse::recording); !checked) return checked;
    const auto reader = observe::TraceReader::open(path);
    if (!reader) return reader.error();
    if (*format == Format::json) return dumpJson(path);
    const observe::TraceHead& head = (*reader)->head();
    if (auto printed = print("cluster " + head.cluster + "\n"); !printed) return printed;
    Origin origin{head.startedNs};
    if (head.startedWallNs != 0) origin.wallNs = head.startedWallNs;
    observe::ClusterState state;
    std::size_t count = 0;
    while (true) {
        const auto events = (*reader)->next(kDumpedAtOnce);
        if (!events) return events.error();
        if (events->empty()) break;
        if (count == 0 && origin.beginNs == 0) origin.beginNs = events->front().atNs;
        count += events->size();
        if (auto printed = print(tell(state, *events, origin)); !printed) return printed;
    }
    return print(
        std::to_string(count) + " events\n" +
        ((*reader)->cut() ? "(the recording ends in the middle of a record because it was interrupted)\n" : ""));
}

}  // namespace

void addFeedCommand(Commands& commands, CLI::App* cluster) {
    auto* command = cluster->add_subcommand(
        "feed", RAFTARIUM_TEXT("Commands", "Streams the cluster's events until you press Ctrl-C").source);
    commands.onRun(command, [&commands] { return feed(commands); });
}

void addTraceCommands(Commands& commands) {
    auto* trace = commands.app().add_subcommand(
        "trace", RAFTARIUM_TEXT("Commands", "Records cluster events and reads recordings").source);
    trace->require_subcommand(1);
    auto* recorder =
        trace->add_subcommand("record", "Records the running cluster's events to a file until you press Ctrl-C");
    auto path = std::make_shared<std::string>();
    auto duration = std::make_shared<std::string>();
    recorder->add_option("file", *path, "File to write")->required();
    recorder->add_option("--for", *duration, "How long to record, such as 30s");
    commands.onRun(recorder, [&commands, path, duration] { return record(commands, *path, *duration); });

    auto* dumper =
        trace->add_subcommand("dump", "Prints a recording as text (use -w json to print every record as JSON)");
    auto input = std::make_shared<std::string>();
    dumper->add_option("file", *input, "Recording to print")->required();
    commands.onRun(dumper, [&commands, input] { return dump(commands, *input); });
    addPageCommand(commands, trace);
}

}  // namespace raftarium::tools

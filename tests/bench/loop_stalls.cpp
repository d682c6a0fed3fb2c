// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "tests/bench/loop_stalls.h"

#include "cluster/control/load/load.h"
#include "proto/etcd/rpc.grpc.pb.h"
#include "tests/bench/heartbeat_probe.h"

#include <grpcpp/grpcpp.h>

#include <chrono>
#include <cstdio>
#include <functional>
#include <memory>
#include <utility>
#include <vector>

namespace raftarium::bench {
namespace {

namespace pb = etcdserverpb;
using Channel = std::shared_ptr<grpc::Channel>;
using Job = std::pair<const char*, std::function<std::string()>>;  // the function returns an error message
constexpr auto kWriterPause = std::chrono::milliseconds(2);
constexpr auto kSettleTime = std::chrono::milliseconds(300);  // covers the commit and cleanup that follow a job

double msSince(std::chrono::steady_clock::time_point start) {
    return std::chrono::duration<double, std::milli>(std::chrono::steady_clock::now() - start).count();
}

Channel connectTo(const ServerGroup& group) {
    grpc::ChannelArguments arguments;
    arguments.SetInt(GRPC_ARG_USE_LOCAL_SUBCHANNEL_POOL, 1);  // a connection of its own
    arguments.SetMaxReceiveMessageSize(-1);
    return grpc::CreateCustomChannel(group.endpoints().front(), grpc::InsecureChannelCredentials(), arguments);
}

std::string errorText(const grpc::Status& status) { return status.ok() ? "" : "gRPC error: " + status.error_message(); }

template <typename Stub, typename Request, typename Response>
std::string invoke(const Channel& channel,
                   grpc::Status (Stub::*method)(grpc::ClientContext*, const Request&, Response*),
                   const Request& request = {}, Response* out = nullptr) {
    Stub stub(channel);
    grpc::ClientContext context;
    Response response;
    return errorText((stub.*method)(&context, request, out != nullptr ? out : &response));
}

std::string putOne(const Channel& channel, const std::string& key, pb::PutResponse* out = nullptr) {
    pb::PutRequest request;
    request.set_key(key);
    request.set_value(std::string(256, 'v'));
    return invoke(channel, &pb::KV::Stub::Put, request, out);
}

std::string fillStore(const ServerGroup& group, std::uint64_t keys) {
    load::LoadSpec fill;
    fill.kind = load::LoadKind::txn;
    fill.endpoints = group.endpoints();
    fill.clients = 4;
    fill.connections = 1;
    fill.txnOps = 100;
    fill.total = keys / 100;
    fill.keySpace = keys;
    fill.valueBytes = 64;
    fill.sequentialKeys = true;
    const auto report = load::runLoad(fill, {}, {"k/", {}});
    return report ? report->firstError : report.error().text;
}

// The only event is at the end of the history, so the watcher has to pass every revision.
std::string watchFromStart(const Channel& channel) {
    if (std::string error = putOne(channel, "marker"); !error.empty()) return error;
    grpc::ClientContext context;
    const auto stream = pb::Watch::NewStub(channel)->Watch(&context);
    pb::WatchRequest request;
    request.mutable_create_request()->set_key("marker");
    request.mutable_create_request()->set_start_revision(1);
    pb::WatchResponse response;
    bool open = stream->Write(request);
    while (open && response.events().empty()) open = stream->Read(&response);
    context.TryCancel();
    const grpc::Status status = stream->Finish();
    return open ? "" : errorText(status);
}

std::string downloadSnapshot(const Channel& channel) {
    grpc::ClientContext context;
    const auto stream = pb::Maintenance::NewStub(channel)->Snapshot(&context, {});
    for (pb::SnapshotResponse response; stream->Read(&response);) continue;
    return errorText(stream->Finish());
}

std::string compactAll(const Channel& channel) {
    pb::PutResponse newest;
    if (std::string error = putOne(channel, "marker", &newest); !error.empty()) return error;
    pb::CompactionRequest request;
    request.set_revision(newest.header().revision());
    request.set_physical(true);
    return invoke(channel, &pb::KV::Stub::Compact, request);
}

std::vector<Job> longJobs(const ServerGroup& group, std::uint64_t keys) {
    const Channel channel = connectTo(group);
    pb::RangeRequest all;
    all.set_key("k/");
    all.set_range_end("k0");
    pb::RangeRequest count = all, page = all, sorted = all;
    count.set_count_only(true);
    page.set_limit(500);
    sorted.set_limit(10);
    sorted.set_sort_target(pb::RangeRequest::MOD);
    sorted.set_sort_order(pb::RangeRequest::DESCEND);
    all.set_keys_only(true);
    pb::TxnRequest txn;
    *txn.add_success()->mutable_request_range() = sorted;
    *txn.add_success()->mutable_request_range() = count;
    const auto range = [channel](const pb::RangeRequest& request) {
        return [channel, request] { return invoke(channel, &pb::KV::Stub::Range, request); };
    };
    const auto hashKv = [channel] { return invoke(channel, &pb::Maintenance::Stub::HashKV); };
    return {
        {"filling the store", [&group, keys] { return fillStore(group, keys); }},
        {"no job (noise)", [] { return std::this_thread::sleep_for(std::chrono::seconds(1)), std::string(); }},
        {"HashKV", hashKv},
        {"Hash", [channel] { return invoke(channel, &pb::Maintenance::Stub::Hash); }},
        {"count", range(count)},
        {"first 500 keys", range(page)},
        {"sorted range", range(sorted)},
        {"range of all keys", range(all)},
        {"read-only txn", [channel, txn] { return invoke(channel, &pb::KV::Stub::Txn, txn); }},
        {"watch catch-up", [channel] { return watchFromStart(channel); }},
        {"snapshot", [channel] { return downloadSnapshot(channel); }},
        {"compaction", [channel] { return compactAll(channel); }},
        {"HashKV after compaction", hashKv},
        {"defragmentation", [channel] { return invoke(channel, &pb::Maintenance::Stub::Defragment); }},
    };
}

}  // namespace

std::string printLoopStalls(const std::string& program, const std::string& directory, std::uint64_t keys) {
    ServerGroup group;
    std::string error = ServerGroup::start(
        program, 1, directory,
        {"--quota-backend-bytes", "8000000000", "--heartbeat-interval", std::to_string(HeartbeatProbe::kIntervalMs)},
        group);
    HeartbeatProbe probe;
    if (error.empty()) error = probe.start(group);
    if (!error.empty()) return error;
    std::atomic<double> longestPutMs{0};
    std::atomic<int> failedPuts{0};
    const std::jthread writer([&, channel = connectTo(group)](const std::stop_token& stop) {
        while (!stop.stop_requested()) {
            const auto start = std::chrono::steady_clock::now();
            if (!putOne(channel, "writer").empty()) ++failedPuts;
            if (const double took = msSince(start); took > longestPutMs) longestPutMs = took;
            std::this_thread::sleep_for(kWriterPause);
        }
    });
    std::printf("%llu keys\n  %-26s %10s %18s %16s\n", static_cast<unsigned long long>(keys), "job", "took ms",
                "longest stall ms", "longest put ms");
    for (const auto& [name, run] : longJobs(group, keys)) {
        (void)probe.takeLongestStallMs();
        const auto start = std::chrono::steady_clock::now();
        if (error = run(); !error.empty()) return std::string(name) + ": " + error;
        const double took = msSince(start);
        std::this_thread::sleep_for(kSettleTime);
        std::printf("  %-26s %10.0f %18.1f %16.1f\n", name, took, probe.takeLongestStallMs(), longestPutMs.exchange(0));
        std::fflush(stdout);
    }
    return failedPuts == 0 ? "" : std::to_string(failedPuts) + " puts of the steady writer failed";
}

}  // namespace raftarium::bench

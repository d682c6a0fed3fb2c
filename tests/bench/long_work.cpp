// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "tests/bench/long_work.h"

#include "cluster/control/client/etcd_client.h"
#include "cluster/control/load/load.h"
#include "proto/etcd/rpc.grpc.pb.h"
#include "tests/bench/server_process.h"

#include <grpcpp/grpcpp.h>

#include <chrono>
#include <memory>
#include <mutex>
#include <thread>
#include <vector>

namespace raftarium::bench {
namespace {

std::unique_ptr<client::EtcdClient> clientOf(const ServerGroup& group) {
    client::ClientOptions options;
    options.endpoints = group.endpoints();
    options.requestTimeoutMs = 60'000;
    return client::EtcdClient::create(options);
}

std::string run(const load::LoadSpec& spec, load::LoadReport& out) {
    auto report = load::runLoad(spec, {});
    if (!report) return report.error().text;
    if (report->errors > 0) return std::to_string(report->errors) + " errors, the first: " + report->firstError;
    out = std::move(*report);
    return {};
}

double p99Ms(const load::LoadReport& report) { return static_cast<double>(report.latency.percentileNs(0.99)) / 1e6; }

// Compacts up to now.
std::string compact(client::EtcdClient& client, bool physical) {
    const auto status = client.status();
    if (!status) return status.error().text;
    const auto done = client.compact(status->header.revision, physical);
    return done ? std::string() : done.error().text;
}

}  // namespace

std::string measureCompaction(const std::string& program, const std::string& directory, std::uint64_t revisions,
                              CompactionCost& out) {
    ServerGroup group;
    std::string error = ServerGroup::start(program, 1, directory, {"--quota-backend-bytes", "8000000000"}, group);
    if (!error.empty()) return error;
    load::LoadReport report;
    load::LoadSpec fill;
    fill.kind = load::LoadKind::txn;
    fill.endpoints = group.endpoints();
    fill.clients = 20;
    fill.connections = 2;
    fill.txnOps = 100;
    fill.total = revisions / 100;
    fill.keySpace = 10'000;
    fill.sequentialKeys = true;
    if (error = run(fill, report); !error.empty()) return error;
    load::LoadSpec puts;
    puts.endpoints = group.endpoints();
    puts.total = 20'000;
    if (error = run(puts, report); !error.empty()) return error;
    out.quietPerSecond = report.perSecond();
    out.quietP99Ms = p99Ms(report);
    if (error = compact(*clientOf(group), false); !error.empty()) return error;  // it goes on behind the answer
    if (error = run(puts, report); !error.empty()) return error;
    out.busyPerSecond = report.perSecond();
    out.busyP99Ms = p99Ms(report);
    return {};
}

std::string measureChurn(const std::string& program, const std::string& directory, Churn& out) {
    ServerGroup group;
    std::string error = ServerGroup::start(program, 1, directory, {}, group);
    if (!error.empty()) return error;
    const auto client = clientOf(group);
    load::LoadSpec puts;
    puts.endpoints = group.endpoints();
    puts.total = 40'000;
    puts.keySpace = 1'000;
    puts.sequentialKeys = true;
    for (int round = 0; round < 5; ++round) {
        load::LoadReport report;
        if (error = run(puts, report); !error.empty()) return error;
        if (error = compact(*client, true); !error.empty()) return error;
    }
    const auto status = client->status();
    if (!status) return status.error().text;
    out = {static_cast<double>(status->dbSize) / 1e6, static_cast<double>(status->dbSizeInUse) / 1e6};
    return {};
}

std::string measureKeepAlives(const std::string& program, const std::string& directory, int perStream,
                              ServiceRate& out) {
    constexpr int kStreams = 50, kChannels = 10;
    ServerGroup group;
    std::string error = ServerGroup::start(program, 1, directory, {}, group);
    if (!error.empty()) return error;
    std::vector<std::shared_ptr<grpc::Channel>> channels;
    for (int i = 0; i < kChannels; ++i) {
        grpc::ChannelArguments arguments;
        arguments.SetInt(GRPC_ARG_USE_LOCAL_SUBCHANNEL_POOL, 1);  // a connection of its own
        channels.push_back(
            grpc::CreateCustomChannel(group.endpoints().front(), grpc::InsecureChannelCredentials(), arguments));
    }
    std::mutex mutex;
    const Usage before = group.usage();
    const auto start = std::chrono::steady_clock::now();
    std::vector<std::thread> threads;
    for (int i = 0; i < kStreams; ++i) {
        threads.emplace_back([&, channel = channels[static_cast<std::size_t>(i % kChannels)]] {
            const auto stub = etcdserverpb::Lease::NewStub(channel);
            grpc::ClientContext granting, context;
            etcdserverpb::LeaseGrantRequest grant;
            grant.set_ttl(600);
            etcdserverpb::LeaseGrantResponse granted;
            grpc::Status status = stub->LeaseGrant(&granting, grant, &granted);
            const auto stream = stub->LeaseKeepAlive(&context);
            etcdserverpb::LeaseKeepAliveRequest request;
            request.set_id(granted.id());
            etcdserverpb::LeaseKeepAliveResponse response;
            bool kept = status.ok();
            for (int round = 0; kept && round < perStream; ++round)
                kept = stream->Write(request) && stream->Read(&response) && response.ttl() == 600;
            stream->WritesDone();
            if (const grpc::Status end = stream->Finish(); !kept || !end.ok()) {
                const std::lock_guard lock(mutex);
                error = "a lease was not kept alive: " + status.error_message() + end.error_message();
            }
        });
    }
    for (std::thread& thread : threads) thread.join();
    const double seconds = std::chrono::duration<double>(std::chrono::steady_clock::now() - start).count();
    const double count = static_cast<double>(kStreams) * perStream;
    out = {count / seconds, (group.usage().cpuSeconds - before.cpuSeconds) * 1e6 / count};
    return error;
}

}  // namespace raftarium::bench

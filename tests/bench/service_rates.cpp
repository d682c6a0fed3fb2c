// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "tests/bench/service_rates.h"

#include "proto/etcd/lock.grpc.pb.h"
#include "proto/etcd/rpc.grpc.pb.h"
#include "tests/bench/server_process.h"

#include <boost/asio/ip/tcp.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http.hpp>
#include <grpcpp/grpcpp.h>

#include <chrono>
#include <future>

namespace raftarium::bench {
namespace {

constexpr int kServiceClients = 20;
using ServiceClient = std::string (*)(const std::string& endpoint, int number, int operations);

std::string measureClients(const std::string& program, const std::string& directory, int perClient,
                           ServiceClient client, ServiceRate& out) {
    ServerGroup group;
    std::string error = ServerGroup::start(program, 1, directory, {}, group);
    if (!error.empty()) return error;
    const Usage before = group.usage();
    const auto start = std::chrono::steady_clock::now();
    std::vector<std::future<std::string>> clients(kServiceClients);
    for (int i = 0; i < kServiceClients; ++i)
        clients[i] = std::async(std::launch::async, client, group.endpoints().front(), i, perClient);
    for (auto& one : clients)
        if (std::string failed = one.get(); !failed.empty()) error = std::move(failed);
    const double seconds = std::chrono::duration<double>(std::chrono::steady_clock::now() - start).count();
    const double count = static_cast<double>(kServiceClients) * perClient;
    out = {count / seconds, (group.usage().cpuSeconds - before.cpuSeconds) * 1e6 / count};
    return error;
}

std::string putAsJson(const std::string& endpoint, int number, int operations) try {
    namespace http = boost::beast::http;
    boost::asio::io_context context;
    boost::asio::ip::tcp::socket socket(context);
    socket.connect({boost::asio::ip::address_v4::loopback(),
                    static_cast<std::uint16_t>(std::stoi(endpoint.substr(endpoint.rfind(':') + 1)))});
    http::request<http::string_body> request(http::verb::post, "/v3/kv/put", 11);
    request.set(http::field::host, endpoint);
    // Any four digits are valid base64.
    request.body() = R"({"key":")" + std::to_string(1000 + number) + R"(","value":")" + std::string(344, 'A') + R"("})";
    request.prepare_payload();
    boost::beast::flat_buffer buffer;
    for (int i = 0; i < operations; ++i) {
        http::write(socket, request);
        http::response<http::string_body> response;
        http::read(socket, buffer, response);
        if (response.result() != http::status::ok) return "a put failed: " + response.body();
    }
    return {};
} catch (const boost::system::system_error& error) {
    return error.what();
}

std::string lockAndUnlock(const std::string& endpoint, int number, int operations) {
    grpc::ChannelArguments arguments;
    arguments.SetInt(GRPC_ARG_USE_LOCAL_SUBCHANNEL_POOL, 1);
    const auto channel = grpc::CreateCustomChannel(endpoint, grpc::InsecureChannelCredentials(), arguments);
    grpc::ClientContext granting;
    etcdserverpb::LeaseGrantRequest grant;
    grant.set_ttl(600);
    etcdserverpb::LeaseGrantResponse granted;
    grpc::Status status = etcdserverpb::Lease::NewStub(channel)->LeaseGrant(&granting, grant, &granted);
    const auto stub = v3lockpb::Lock::NewStub(channel);
    v3lockpb::LockRequest lock;
    lock.set_name("lock" + std::to_string(number / 4));
    lock.set_lease(granted.id());
    for (int i = 0; i < operations && status.ok(); ++i) {
        grpc::ClientContext locking, unlocking;
        v3lockpb::LockResponse held;
        status = stub->Lock(&locking, lock, &held);
        v3lockpb::UnlockRequest unlock;
        unlock.set_key(held.key());
        v3lockpb::UnlockResponse freed;
        if (status.ok()) status = stub->Unlock(&unlocking, unlock, &freed);
    }
    return status.ok() ? std::string() : "a lock failed: " + status.error_message();
}

}  // namespace

std::string measureGateway(const std::string& program, const std::string& directory, int perClient, ServiceRate& out) {
    return measureClients(program, directory, perClient, putAsJson, out);
}

std::string measureLocks(const std::string& program, const std::string& directory, int perClient, ServiceRate& out) {
    return measureClients(program, directory, perClient, lockAndUnlock, out);
}

}  // namespace raftarium::bench

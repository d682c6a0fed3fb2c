// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/api/health_service.h"

#include "proto/grpc/health.pb.h"

#include <memory>

namespace raftarium::rpc {
namespace {

namespace healthpb = grpc::health::v1;

Payload response(healthpb::HealthCheckResponse::ServingStatus status) {
    healthpb::HealthCheckResponse message;
    message.set_status(status);
    return encode(message);
}

// The status stays the same until the client or the server ends.
class HealthWatch final : public StreamCall {
    void opened() override { read(); }
    void received(std::string_view message) override {
        m_asked = true;
        healthpb::HealthCheckRequest request;
        if (!request.ParseFromArray(message.data(), static_cast<int>(message.size())))
            return finish(malformedMessage());
        write(response(request.service().empty() ? healthpb::HealthCheckResponse::SERVING
                                                 : healthpb::HealthCheckResponse::SERVICE_UNKNOWN));
    }
    void halfClosed() override {
        if (!m_asked) finish({StatusCode::internal, "expected exactly one HealthCheckRequest"});
    }
    void written() override {}

    bool m_asked = false;
};

void check(UnaryCall& call) {
    healthpb::HealthCheckRequest request;
    if (!call.parse(request)) return;
    if (!request.service().empty()) return call.fail({StatusCode::notFound, "unknown service"});
    call.reply(response(healthpb::HealthCheckResponse::SERVING));
}

}  // namespace

void registerHealthMethods(MethodTable& table) {
    table.add({.path = "/grpc.health.v1.Health/Check", .handle = check});
    table.add({.path = "/grpc.health.v1.Health/Watch", .kind = MethodKind::serverStream, .open = [] {
                   return std::make_unique<HealthWatch>();
               }});
}

}  // namespace raftarium::rpc

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/base/check.h"
#include "cluster/common/telemetry/receipt_metadata.h"
#include "cluster/control/client/receipt_call_internal.h"

#include <google/protobuf/descriptor.h>
#include <grpcpp/completion_queue.h>
#include <grpcpp/generic/generic_stub.h>
#include <grpcpp/impl/codegen/proto_utils.h>

#include <format>
#include <string>

namespace raftarium::client {
namespace {

// Returns an empty string if no unary method in the request's file takes it.
std::string unaryMethodTaking(const google::protobuf::Descriptor& request) {
    const google::protobuf::FileDescriptor& file = *request.file();
    for (int serviceIndex = 0; serviceIndex < file.service_count(); ++serviceIndex) {
        const google::protobuf::ServiceDescriptor& service = *file.service(serviceIndex);
        for (int methodIndex = 0; methodIndex < service.method_count(); ++methodIndex) {
            const google::protobuf::MethodDescriptor& method = *service.method(methodIndex);
            if (method.input_type() == &request && !method.server_streaming())
                return std::format("/{}/{}", std::string(service.full_name()), std::string(method.name()));
        }
    }
    return {};
}

}  // namespace

// A blocking stub returns the headers only together with the response.
grpc::Status callWithReceipt(const std::shared_ptr<grpc::Channel>& channel, grpc::ClientContext& context,
                             const google::protobuf::Message& request, google::protobuf::Message& response,
                             const Receipt& receipt) {
    const std::string method = unaryMethodTaking(*request.GetDescriptor());
    RAFTARIUM_CHECK(!method.empty());
    context.AddMetadata(telemetry::kReceiptMetadata, "true");
    grpc::CompletionQueue queue;
    const auto awaitCompletion = [&queue] {
        void* tag = nullptr;
        bool ok = false;
        RAFTARIUM_CHECK(queue.Next(&tag, &ok));
    };
    grpc::TemplatedGenericStub<google::protobuf::Message, google::protobuf::Message> stub(channel);
    const auto call = stub.PrepareUnaryCall(&context, method, request, &queue);
    call->StartCall();
    call->ReadInitialMetadata(&queue);
    awaitCompletion();
    if (context.GetServerInitialMetadata().contains(telemetry::kReceiptMetadata)) receipt.confirm();
    grpc::Status status;
    call->Finish(&response, &status, &queue);
    awaitCompletion();
    return status;
}

}  // namespace raftarium::client

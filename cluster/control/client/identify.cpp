// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/base/api_error.h"
#include "cluster/common/telemetry/app_watch.h"
#include "cluster/control/client/denial.h"
#include "cluster/control/client/etcd_connection.h"
#include "cluster/control/client/identify_internal.h"
#include "proto/etcd/rpc.grpc.pb.h"

namespace raftarium::client {

namespace pb = etcdserverpb;

grpc::Status requestStatus(const std::shared_ptr<grpc::Channel>& channel, grpc::ClientContext& context, Identity& out) {
    pb::StatusResponse response;
    grpc::Status status = pb::Maintenance::NewStub(channel)->Status(&context, pb::StatusRequest(), &response);
    if (status.ok()) out = {headerOf(response.header()), statusResultOf(response)};
    return status;
}

grpc::Status identifyByWatch(const std::shared_ptr<grpc::Channel>& channel, const CallRunner& run, Identity& out) {
    return run([&](grpc::ClientContext& context) {
        pb::WatchRequest request;
        request.mutable_create_request()->set_key(std::string(1, '\0'));
        request.mutable_create_request()->set_watch_id(telemetry::kAppWatchMark);
        pb::WatchResponse response;
        const auto stub = pb::Watch::NewStub(channel);
        const auto stream = stub->Watch(&context);
        if (!stream->Write(request) || !stream->Read(&response)) {
            const grpc::Status status = stream->Finish();
            return status.ok() ? grpc::Status(grpc::StatusCode::UNAVAILABLE, "it closed the watch stream") : status;
        }
        context.TryCancel();
        (void)stream->Finish();
        out = {headerOf(response.header()), std::nullopt};
        return grpc::Status::OK;
    });
}

grpc::Status identify(const std::shared_ptr<grpc::Channel>& channel, Session& anonymous, const CallRunner& run,
                      Identity& out) {
    const grpc::Status status = anonymous.unlessDenied(callName(pb::StatusRequest()), [&] {
        return run([&](grpc::ClientContext& context) { return requestStatus(channel, context, out); });
    });
    return isDenial(base::apiErrorNamed(status.error_message())) ? identifyByWatch(channel, run, out) : status;
}

}  // namespace raftarium::client

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/base/api_error.h"
#include "cluster/common/telemetry/codec.h"
#include "cluster/control/client/admin_client.h"
#include "cluster/control/client/channels_internal.h"
#include "cluster/control/client/receipt_call_internal.h"
#include "cluster/control/client/session_internal.h"
#include "proto/etcd/raft_internal.pb.h"
#include "proto/raftarium/control.grpc.pb.h"

#include <grpcpp/client_context.h>

#include <algorithm>
#include <chrono>
#include <utility>

namespace raftarium::client {

namespace controlpb = control::v1;

namespace {

constexpr std::int64_t kControlTimeoutMs = 5000;

base::Status statusOf(const controlpb::ChangeResult& result) {
    if (result.error().empty()) return {};
    return base::Error{static_cast<base::Errc>(result.code()), result.error(),
                       static_cast<int>(base::apiErrorNamed(result.error()))};
}

ControlState stateOf(const controlpb::ControlState& in) {
    ControlState out;
    for (const auto& link : in.links()) out.links.push_back(telemetry::fromProto(link));
    out.pace = telemetry::fromProto(in.pace());
    for (const auto& message : in.held()) out.held.push_back(telemetry::fromProto(message));
    out.disk = telemetry::fromProto(in.disk());
    out.holds = telemetry::fromProto(in.holds());
    out.still = in.still();
    out.callsWaiting = in.calls_waiting();
    out.lastEvent = in.last_event();
    out.connected.assign(in.connected().begin(), in.connected().end());
    for (const auto& message : in.delayed()) out.delayed.push_back(telemetry::fromProto(message));
    out.leader = in.leader();
    out.leaderLeaseNs = in.leader_lease_ns();
    for (const auto& member : in.members())
        out.members.push_back({member.id(),
                               member.name(),
                               {member.peer_urls().begin(), member.peer_urls().end()},
                               {member.client_urls().begin(), member.client_urls().end()},
                               member.learner()});
    if (in.has_change_result()) out.changeResult = statusOf(in.change_result());
    return out;
}

// Logins and queries about users and alarms pass through the log too, but undoing them loses nothing.
bool isOthersWrite(const controlpb::ClientInput& input) {
    if (input.kind() != controlpb::ClientInput::PROPOSE || input.app_key() != 0) return false;
    etcdserverpb::InternalRaftRequest request;
    if (!request.ParseFromString(input.payload())) return true;
    if (request.has_alarm()) return request.alarm().action() != etcdserverpb::AlarmRequest::GET;
    return !request.has_authenticate() && !request.has_auth_status() && !request.has_auth_user_get() &&
           !request.has_auth_user_list() && !request.has_auth_role_get() && !request.has_auth_role_list();
}

class GrpcControlClient final : public ControlClient {
public:
    explicit GrpcControlClient(const std::string& address) : m_endpoints({{address}, {}}) {}

    base::Result<ControlState> setLinkFaults(const std::vector<observe::LinkFaults>& links) override {
        controlpb::SetLinkFaultsRequest request;
        for (const auto& link : links) telemetry::toProto(link, *request.add_links());
        return call(&controlpb::Control::Stub::SetLinkFaults, request);
    }

    base::Result<ControlState> clearLinkFaults() override {
        return call(&controlpb::Control::Stub::ClearLinkFaults, controlpb::ClearLinkFaultsRequest());
    }

    base::Result<ControlState> setDiskFaults(const observe::DiskFaults& faults) override {
        controlpb::SetDiskFaultsRequest request;
        telemetry::toProto(faults, *request.mutable_disk());
        return call(&controlpb::Control::Stub::SetDiskFaults, request);
    }

    base::Result<ControlState> setHolds(const HoldSettings& holds) override {
        controlpb::SetHoldsRequest request;
        if (holds.backendCommit) request.set_backend_commit(*holds.backendCommit);
        if (holds.watchCatchUp) request.set_watch_catch_up(*holds.watchCatchUp);
        if (holds.compaction) request.set_compaction(*holds.compaction);
        request.set_catch_up_batches(holds.catchUpBatches);
        return call(&controlpb::Control::Stub::SetHolds, request);
    }

    base::Result<ControlState> setPace(const PaceSettings& pace) override {
        controlpb::SetPaceRequest request;
        if (pace.tickNs != 0) request.set_tick_ns(pace.tickNs);
        if (pace.heartbeatTicks != 0) request.set_heartbeat_ticks(pace.heartbeatTicks);
        if (pace.electionTicks != 0) request.set_election_ticks(pace.electionTicks);
        if (pace.preVote >= 0) request.set_pre_vote(pace.preVote != 0);
        if (pace.checkQuorum >= 0) request.set_check_quorum(pace.checkQuorum != 0);
        return call(&controlpb::Control::Stub::SetPace, request);
    }

    base::Result<ControlState> resolveHeld(const observe::MessageKey& id, HeldAction action) override {
        controlpb::ResolveHeldRequest request;
        // The key of no message stands for all that are held.
        if (id != observe::MessageKey{}) telemetry::toProto(id, *request.mutable_id());
        request.set_action(static_cast<controlpb::HeldAction>(action));
        return call(&controlpb::Control::Stub::ResolveHeld, request);
    }

    base::Result<ControlState> campaign() override {
        return call(&controlpb::Control::Stub::Campaign, controlpb::CampaignRequest());
    }

    base::Result<ControlState> forgetLeader() override {
        return call(&controlpb::Control::Stub::ForgetLeader, controlpb::ForgetLeaderRequest());
    }

    base::Result<ControlState> trimLog() override {
        return call(&controlpb::Control::Stub::TrimLog, controlpb::TrimLogRequest());
    }

    base::Result<ControlState> runOutTimer() override {
        controlpb::CampaignRequest request;
        request.set_timer_runs_out(true);
        return call(&controlpb::Control::Stub::Campaign, request);
    }

    base::Result<ControlState> setVoters(const std::vector<std::uint64_t>& voters) override {
        controlpb::SetVotersRequest request;
        for (const std::uint64_t id : voters) request.add_voters(id);
        return call(&controlpb::Control::Stub::SetVoters, request);
    }

    base::Result<ControlState> waitOutLeader(bool on) override {
        controlpb::WaitOutLeaderRequest request;
        request.set_on(on);
        return call(&controlpb::Control::Stub::WaitOutLeader, request);
    }

    base::Result<ControlState> transferLeadership(std::uint64_t target, const clock::ClusterClock& clock) override {
        controlpb::TransferRequest request;
        request.set_target(target);
        return call(&controlpb::Control::Stub::TransferLeadership, request, clock);
    }

    base::Result<ControlState> state() override {
        return call(&controlpb::Control::Stub::GetState, controlpb::GetStateRequest());
    }

    base::Result<AdmittedRequests> admitRequests(const std::string& replayed) override {
        controlpb::ClientInputs request;
        if (!request.ParseFromString(replayed)) return base::Error{base::Errc::corruption, "malformed requests"};
        const auto admitted = send(&controlpb::Control::Stub::AdmitRequests, request, *clock::ClusterClock::realTime());
        if (!admitted) return admitted.error();
        const auto isAbandon = [](const controlpb::ClientInput& input) {
            return input.kind() == controlpb::ClientInput::ABANDON;
        };
        return AdmittedRequests{admitted->SerializeAsString(), admitted->inputs_size(),
                                std::ranges::any_of(admitted->inputs(), isOthersWrite),
                                std::ranges::all_of(admitted->inputs(), isAbandon)};
    }
    base::Result<ControlState> beginChange(const MemberChange& change) override {
        controlpb::ClientInput request;
        // The two enums list the changes in the same order.
        request.set_kind(static_cast<controlpb::ClientInput::Kind>(controlpb::ClientInput::ADD_MEMBER +
                                                                   static_cast<int>(change.kind)));
        request.set_id(change.id);
        request.set_payload(change.peerUrl);
        return call(&controlpb::Control::Stub::BeginChange, request);
    }

private:
    template <typename Request, typename Response>
    using Method = grpc::Status (controlpb::Control::Stub::*)(grpc::ClientContext*, const Request&, Response*);

    template <typename Request>
    base::Result<ControlState> call(Method<Request, controlpb::ControlState> method, const Request& request,
                                    const clock::ClusterClock& clock = *clock::ClusterClock::realTime()) {
        const auto response = send(method, request, clock);
        if (!response) return response.error();
        return stateOf(*response);
    }

    template <typename Request, typename Response>
    base::Result<Response> send(Method<Request, Response> method, const Request& request,
                                const clock::ClusterClock& clock) {
        const auto endpoint = m_endpoints.choose(kDialTimeoutMs);
        if (!endpoint.ok()) return endpoint.error();
        grpc::ClientContext context;
        Response response;
        const auto stub = controlpb::Control::NewStub((*endpoint)->channel);
        const grpc::Status status =
            Session::callWithin(context, kControlTimeoutMs, clock, [&](grpc::ClientContext& limited) {
                const Receipt receipt = Receipt::current();
                if (!std::is_same_v<Request, controlpb::TransferRequest> || !receipt.isAwaited())
                    return (*stub.*method)(&limited, request, &response);
                // The admin socket has its own thread. The Raft loop has the transfer once it answers a later call.
                return callWithReceipt((*endpoint)->channel, limited, request, response, Receipt::awaited([&] {
                                           (void)state();
                                           receipt.confirm();
                                       }));
            });
        if (!status.ok()) return errorOf(status, (*endpoint)->target);
        return response;
    }

    Endpoints m_endpoints;
};

}  // namespace

std::unique_ptr<ControlClient> ControlClient::create(const std::string& address) {
    return std::make_unique<GrpcControlClient>(address);
}

}  // namespace raftarium::client

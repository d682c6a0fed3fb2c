// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/admin/control_service.h"

#include "cluster/common/base/coding.h"
#include "cluster/common/telemetry/codec.h"
#include "cluster/server/rpc/peers/member_messages.h"
#include "proto/raftarium/control.pb.h"

#include <algorithm>
#include <utility>

namespace raftarium::rpc {
namespace {

namespace controlpb = control::v1;

base::Error invalid(std::string text) { return {base::Errc::invalidArgument, std::move(text)}; }

base::Status nothing(node::RaftLoop&) { return {}; }

base::Result<node::ClientInput> clientInputOf(const controlpb::ClientInput& input) {
    if (!controlpb::ClientInput::Kind_IsValid(input.kind()))
        return invalid("unknown kind of request: " + std::to_string(input.kind()));
    return node::ClientInput{static_cast<node::ClientInput::Kind>(input.kind()), input.id(),
                             base::Bytes::copyOf(input.payload()), input.app_key()};
}

void encodeResult(const base::Status& status, controlpb::ChangeResult& out) {
    if (status) return;
    out.set_error(status.error().text);
    out.set_code(static_cast<std::uint32_t>(status.error().code));
}

}  // namespace

void ControlService::registerMethods(MethodTable& table) {
    const auto add = [&](const char* name, void (ControlService::*handler)(UnaryCall&)) {
        table.add({.path = std::string("/raftarium.control.v1.Control/") + name,
                   .handle = [this, handler](UnaryCall& call) { (this->*handler)(call); }});
    };
    add("SetLinkFaults", &ControlService::setLinkFaults);
    add("ClearLinkFaults", &ControlService::clearLinkFaults);
    add("SetDiskFaults", &ControlService::setDiskFaults);
    add("SetHolds", &ControlService::setHolds);
    add("SetPace", &ControlService::setPace);
    add("ResolveHeld", &ControlService::resolveHeld);
    add("Campaign", &ControlService::campaign);
    add("TrimLog", &ControlService::trimLog);
    add("WaitOutLeader", &ControlService::waitOutLeader);
    add("ForgetLeader", &ControlService::forgetLeader);
    add("TransferLeadership", &ControlService::transferLeadership);
    add("SetVoters", &ControlService::setVoters);
    add("AdmitRequests", &ControlService::admitRequests);
    add("BeginChange", &ControlService::beginChange);
    add("GetState", &ControlService::getState);
}

void ControlService::getState(UnaryCall& call) { change(call, nothing); }

void ControlService::setLinkFaults(UnaryCall& call) {
    controlpb::SetLinkFaultsRequest request;
    if (!call.parse(request)) return;
    std::vector<node::LinkFaults> links;
    for (const auto& link : request.links()) links.push_back(telemetry::fromProto(link));
    change(call, [links = std::move(links)](node::RaftLoop& raft) { return raft.setLinkFaults(links); });
}

void ControlService::clearLinkFaults(UnaryCall& call) {
    change(call, [](node::RaftLoop& raft) { return raft.clearLinkFaults(), base::Status(); });
}

void ControlService::setDiskFaults(UnaryCall& call) {
    controlpb::SetDiskFaultsRequest request;
    if (!call.parse(request)) return;
    change(call,
           [disk = telemetry::fromProto(request.disk())](node::RaftLoop& raft) { return raft.setDiskFaults(disk); });
}

void ControlService::setHolds(UnaryCall& call) {
    controlpb::SetHoldsRequest request;
    if (!call.parse(request)) return;
    change(call, [request = std::move(request)](node::RaftLoop& raft) {
        node::Holds holds = raft.holds();
        if (request.has_backend_commit()) holds.backendCommit = request.backend_commit();
        if (request.has_watch_catch_up()) holds.watchCatchUp = request.watch_catch_up();
        if (request.has_compaction()) holds.compaction = request.compaction();
        return raft.setHolds(holds, request.catch_up_batches());
    });
}

void ControlService::setPace(UnaryCall& call) {
    controlpb::SetPaceRequest request;
    if (!call.parse(request)) return;
    change(call, [request = std::move(request)](node::RaftLoop& raft) {
        node::Pace pace = raft.pace();
        if (request.has_tick_ns()) pace.tickNs = request.tick_ns();
        if (request.has_heartbeat_ticks()) pace.heartbeatTicks = request.heartbeat_ticks();
        if (request.has_election_ticks()) pace.electionTicks = request.election_ticks();
        if (request.has_pre_vote()) pace.preVote = request.pre_vote();
        if (request.has_check_quorum()) pace.checkQuorum = request.check_quorum();
        return raft.setPace(pace);
    });
}

void ControlService::resolveHeld(UnaryCall& call) {
    controlpb::ResolveHeldRequest request;
    if (!call.parse(request)) return;
    node::HeldAction action = node::HeldAction::deliver;
    switch (request.action()) {
        case controlpb::HELD_DELIVER:
            break;
        case controlpb::HELD_DROP:
            action = node::HeldAction::drop;
            break;
        case controlpb::HELD_DUPLICATE:
            action = node::HeldAction::duplicate;
            break;
        default:
            return call.fail(invalid("action is " + std::to_string(request.action()) +
                                     "; it must be 0 (deliver), 1 (drop) or 2 (duplicate)"));
    }
    const node::MessageId id = request.has_id() ? telemetry::fromProto(request.id()) : node::MessageId();
    change(call, [id, action](node::RaftLoop& raft) { return raft.resolveHeld(id, action); });
}

void ControlService::campaign(UnaryCall& call) {
    controlpb::CampaignRequest request;
    if (!call.parse(request)) return;
    change(call, [timer = request.timer_runs_out()](node::RaftLoop& raft) {
        timer ? raft.runOutTimer() : raft.campaign();
        return base::Status();
    });
}

void ControlService::trimLog(UnaryCall& call) {
    change(call, [](node::RaftLoop& raft) { return raft.trimLog(); });
}

void ControlService::waitOutLeader(UnaryCall& call) {
    controlpb::WaitOutLeaderRequest request;
    if (!call.parse(request)) return;
    change(call, [on = request.on()](node::RaftLoop& raft) {
        raft.waitOutLeader(on);
        return base::Status();
    });
}

void ControlService::forgetLeader(UnaryCall& call) {
    change(call, [](node::RaftLoop& raft) {
        raft.forgetLeader();
        return base::Status();
    });
}

void ControlService::setVoters(UnaryCall& call) {
    controlpb::SetVotersRequest request;
    if (!call.parse(request)) return;
    std::vector<std::uint64_t> voters(request.voters().begin(), request.voters().end());
    change(call, [voters = std::move(voters)](node::RaftLoop& raft) { return raft.setVoters(voters); });
}

void ControlService::transferLeadership(UnaryCall& call) {
    controlpb::TransferRequest request;
    if (!call.parse(request)) return;
    if (!m_context.node().isMember(request.target())) {
        return call.fail(invalid("target " + base::hexId(request.target()) + " is not a member of this cluster"));
    }
    m_context.node().ask(&node::RaftLoop::moveLeader, request.target(), [this, &call](const base::Status& moved) {
        if (!moved) return call.fail(moved.error());
        change(call, nothing);
    });
}

void ControlService::admitRequests(UnaryCall& call) {
    controlpb::ClientInputs request;
    if (!call.parse(request)) return;
    std::vector<node::ClientInput> replayed;
    for (const controlpb::ClientInput& input : request.inputs()) {
        auto decoded = clientInputOf(input);
        if (!decoded) return call.fail(decoded.error());
        replayed.push_back(std::move(*decoded));
    }
    const bool posted = m_context.node().post([&call, replayed = std::move(replayed)](node::RaftLoop& raft) {
        controlpb::ClientInputs response;
        for (const node::ClientInput& input : raft.admitRequests(replayed)) {
            controlpb::ClientInput& out = *response.add_inputs();
            out.set_kind(static_cast<controlpb::ClientInput::Kind>(input.kind));
            out.set_id(input.id);
            out.set_payload(std::string(input.payload.view()));
            out.set_app_key(input.appKey);
        }
        call.reply(response);
    });
    if (!posted) call.fail(mvcc::makeError(mvcc::ApiError::stopped));
}

void ControlService::beginChange(UnaryCall& call) {
    controlpb::ClientInput request;
    if (!call.parse(request)) return;
    auto input = clientInputOf(request);
    if (!input) return call.fail(input.error());
    if (!input->changesMembers()) return call.fail(invalid("the request is not a membership change"));
    change(call, [input = std::move(*input)](node::RaftLoop& raft) {
        raft.beginChange(input);
        return base::Status();
    });
}

void ControlService::change(UnaryCall& call, std::function<base::Status(node::RaftLoop&)> work) const {
    const bool posted = m_context.node().post([this, &call, work = std::move(work)](node::RaftLoop& raft) {
        if (const base::Status done = work(raft); !done) return call.fail(done.error());
        controlpb::ControlState state;
        for (const node::LinkFaults& link : raft.linkFaults()) telemetry::toProto(link, *state.add_links());
        telemetry::toProto(raft.pace(), *state.mutable_pace());
        telemetry::toProto(raft.diskFaults(), *state.mutable_disk());
        telemetry::toProto(raft.holds(), *state.mutable_holds());
        for (const node::MessageInfo& held : raft.heldMessages()) telemetry::toProto(held, *state.add_held());
        const node::Rest rest = raft.rest();
        state.set_still(rest.still);
        state.set_calls_waiting(rest.callsWaiting);
        state.set_last_event(rest.lastEvent);
        for (const std::uint64_t member : rest.connected) state.add_connected(member);
        for (const node::MessageInfo& delayed : rest.delayed) telemetry::toProto(delayed, *state.add_delayed());
        state.set_leader(rest.leader);
        state.set_leader_lease_ns(rest.leaderLeaseNs);
        for (const auto& [id, member] : m_context.node().membership().members) toProto(member, *state.add_members());
        if (rest.changeResult) encodeResult(*rest.changeResult, *state.mutable_change_result());
        call.reply(state);
    });
    if (!posted) call.fail(mvcc::makeError(mvcc::ApiError::stopped));
}

}  // namespace raftarium::rpc

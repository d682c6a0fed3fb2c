// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/proxy/proxy_control.h"

#include "cluster/common/telemetry/codec.h"
#include "cluster/control/client/etcd_client.h"
#include "proto/raftarium/control.pb.h"

#include <utility>

namespace raftarium::proxy {
namespace {

namespace controlpb = control::v1;

base::Error notAvailable(const std::string& feature) {
    return {base::Errc::unimplemented, feature + " is not available for etcd; it needs a Raftarium node"};
}

base::Error proxyStopping() { return {base::Errc::unavailable, "the node is stopping"}; }

}  // namespace

void ProxyControl::registerMethods(rpc::MethodTable& table) {
    const auto add = [&table](const char* name, rpc::Method::Handler handler) {
        table.add({.path = std::string("/raftarium.control.v1.Control/") + name, .handle = std::move(handler)});
    };
    add("GetState", [this](rpc::UnaryCall& call) { apply(call); });
    add("SetLinkFaults", [this](rpc::UnaryCall& call) { setLinkFaults(call); });
    add("ClearLinkFaults", [this](rpc::UnaryCall& call) {
        apply(call, [](LinkGate& gate) {
            gate.clearFaults();
            return base::Status();
        });
    });
    add("ResolveHeld", [this](rpc::UnaryCall& call) { resolveHeld(call); });
    add("TransferLeadership", [this](rpc::UnaryCall& call) { transferLeadership(call); });
    for (const auto& [name, feature] : {std::pair{"SetDiskFaults", "disk fault injection"},
                                        {"SetHolds", "holding background work"},
                                        {"SetPace", "changing the pace of a running node"},
                                        {"Campaign", "starting an election on demand"},
                                        {"SetVoters", "joint consensus"},
                                        {"GetStorage", "the storage survey"},
                                        {"GetKeyRows", "reading backend rows"}})
        add(name, [error = notAvailable(feature)](rpc::UnaryCall& call) { call.fail(error); });
}

void ProxyControl::setLinkFaults(rpc::UnaryCall& call) {
    controlpb::SetLinkFaultsRequest request;
    if (!call.parse(request)) return;
    const telemetry::NodeId self = m_context.options.node.id;
    std::vector<telemetry::LinkFaults> links;
    for (const auto& link : request.links()) {
        // A member's link to itself stands for its timers. The supervisor always includes it.
        if (link.from() != self || link.to() != self)
            links.push_back(telemetry::fromProto(link));
        else if (telemetry::fromProto(link).hold)
            return call.fail(notAvailable("holding the timers"));
    }
    apply(call, [links = std::move(links)](LinkGate& gate) { return gate.setFaults(links); });
}

void ProxyControl::resolveHeld(rpc::UnaryCall& call) {
    controlpb::ResolveHeldRequest request;
    if (!call.parse(request)) return;
    if (!controlpb::HeldAction_IsValid(request.action()))
        return call.fail(base::Error{base::Errc::invalidArgument, "the action must be deliver, drop or duplicate"});
    static_assert(static_cast<int>(telemetry::HeldAction::drop) == controlpb::HELD_DROP &&
                  static_cast<int>(telemetry::HeldAction::duplicate) == controlpb::HELD_DUPLICATE);
    apply(call,
          [key = telemetry::fromProto(request.id()), action = static_cast<telemetry::HeldAction>(request.action())](
              LinkGate& gate) { return gate.resolve(key, action); });
}

void ProxyControl::transferLeadership(rpc::UnaryCall& call) {
    controlpb::TransferRequest request;
    if (!call.parse(request)) return;
    const client::Servers& member = m_context.options.node.client;
    if (member.endpoints.empty()) {
        return call.fail(base::Error{base::Errc::unimplemented,
                                     "cannot transfer leadership because the proxy was started without --client-url"});
    }
    const auto transfer = [this, &call, &member, target = request.target()] {
        client::ClientOptions options;
        options.endpoints = member.endpoints;
        options.credentials = member.credentials;
        const auto moved = client::EtcdClient::create(options)->moveLeader(target);
        if (!moved) return call.fail(moved.error());
        apply(call);
    };
    m_transfers.run(transfer, [&call] { call.fail(proxyStopping()); });
}

void ProxyControl::apply(rpc::UnaryCall& call, std::function<base::Status(LinkGate&)> change) {
    m_context.connections.edge().post([this, &call, change = std::move(change)] {
        if (m_stopped) return call.fail(proxyStopping());
        LinkGate& gate = m_context.router.gate();
        m_context.router.readNotes();
        if (const base::Status changed = change ? change(gate) : base::Status(); !changed)
            return call.fail(changed.error());
        controlpb::ControlState state;
        telemetry::toProto(m_context.options.node.pace, *state.mutable_pace());
        for (const telemetry::LinkFaults& link : gate.faults()) telemetry::toProto(link, *state.add_links());
        for (const telemetry::Message& message : gate.held()) telemetry::toProto(message, *state.add_held());
        for (const telemetry::NodeId peer : m_context.router.connectedPeers()) state.add_connected(peer);
        // The member's own unfinished work cannot be seen from here.
        state.set_still(m_requests.idle());
        state.set_last_event(m_events.flush());
        call.reply(state);
    });
}

}  // namespace raftarium::proxy

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/api/paused_calls.h"

#include "cluster/common/telemetry/command_names.h"
#include "cluster/server/rpc/call/method_table.h"
#include "cluster/server/wire/go_messages.h"
#include "cluster/server/wire/request_operation.h"
#include "cluster/server/wire/requests.h"

#include <optional>

namespace raftarium::rpc {

namespace paused_calls {

namespace pb = etcdserverpb;
using telemetry::Operation;
using telemetry::OperationKind;

bool isWanted(node::Node& node, const CallInfo& info, bool isRare = false) {
    return (isRare || node.clock().isPaused()) && info.isFromOtherProgram() && node.telemetry().hasSubscriber();
}

void publish(node::Node& node, telemetry::ClientRequest request) {
    std::vector<telemetry::Event> events;
    events.push_back({node.clock().stamp(), 0, 0, std::move(request)});
    node.telemetry().publish(events);
}

bool calls(const UnaryCall& call, std::string_view method) {
    return std::string_view(call.info().method->path).ends_with(method);
}

// The handler rejects a malformed request.
template <typename Request>
Request requestOf(const UnaryCall& call) {
    Request request;
    (void)wire::parse(call.request(), request);
    return request;
}

Operation command(OperationKind kind, std::string name, std::int64_t lease = 0) {
    Operation operation;
    operation.kind = kind;
    operation.name = std::move(name);
    operation.lease = lease;
    return operation;
}

std::optional<Operation> queryOf(const UnaryCall& call) {
    if (calls(call, "/Defragment")) return command(OperationKind::otherRequest, std::string(telemetry::kDefragCommand));
    if (calls(call, "/LeaseTimeToLive"))
        return command(OperationKind::otherRequest, "lease timetolive",
                       requestOf<pb::LeaseTimeToLiveRequest>(call).id());
    if (calls(call, "/MemberList") && requestOf<pb::MemberListRequest>(call).linearizable())
        return command(OperationKind::range, "member list");
    return std::nullopt;
}

std::optional<Operation> changeOf(const node::Node& node, const UnaryCall& call) {
    const auto ofMember = [&node](OperationKind kind, std::uint64_t id) {
        const auto members = node.membership().members;
        Operation operation = command(kind, members.contains(id) ? members.at(id).name : "");
        operation.member = id;
        return operation;
    };
    if (calls(call, "/MemberAdd")) return command(OperationKind::addMember, "member");
    if (calls(call, "/MemberRemove"))
        return ofMember(OperationKind::removeMember, requestOf<pb::MemberRemoveRequest>(call).id());
    if (calls(call, "/MemberPromote"))
        return ofMember(OperationKind::promoteMember, requestOf<pb::MemberPromoteRequest>(call).id());
    return std::nullopt;
}

}  // namespace paused_calls

CallEnded reportCall(node::Node& node, telemetry::Operation operation) {
    telemetry::ClientRequest received;
    const std::uint64_t id = received.requestId = node.nextRequestId();
    received.operation = std::move(operation);
    paused_calls::publish(node, std::move(received));
    return [&node, id](const CallStatus& status) {
        telemetry::ClientRequest ended;
        ended.requestId = id;
        ended.phase = status.ok() ? telemetry::RequestPhase::answered : telemetry::RequestPhase::failed;
        ended.error = status.text;
        paused_calls::publish(node, std::move(ended));
    };
}

void reportIfPaused(node::Node& node, UnaryCall& call) {
    using namespace paused_calls;
    if (!isWanted(node, call.info(), calls(call, "/Defragment") || calls(call, "/MoveLeader"))) return;
    if (auto query = queryOf(call)) call.whenEnded(reportCall(node, std::move(*query)));
    if (auto change = changeOf(node, call)) call.whenEnded(reportCall(node, std::move(*change)));
    // Raft's own events show a transfer that is accepted.
    if (calls(call, "/MoveLeader"))
        call.whenEnded([&node](const CallStatus& status) {
            if (!status.ok()) reportCall(node, command(OperationKind::otherRequest, "move-leader"))(status);
        });
}

void reportReadIfPaused(node::Node& node, UnaryCall& call) {
    using namespace paused_calls;
    if (!call.info().isFromOtherProgram()) return;
    // The count also covers a read that began before the pause.
    node.clockSlot().addWaitingReads(1);
    if (!isWanted(node, call.info()))
        return call.whenEnded([&node](const CallStatus&) { node.clockSlot().addWaitingReads(-1); });
    Operation read = calls(call, "/Txn")
                         ? command(OperationKind::range, std::string(telemetry::kTxnCommand))
                         : wire::operationOfRequest(wire::wrapRequest(wire::RequestField::range, call.request(), 1));
    call.whenEnded([&node, report = reportCall(node, std::move(read))](const CallStatus& status) {
        node.clockSlot().addWaitingReads(-1);
        report(status);
    });
}

CallEnded reportStreamIfPaused(node::Node& node, const CallInfo& info, std::string_view name, std::int64_t lease) {
    using namespace paused_calls;
    return isWanted(node, info, name == telemetry::kBackupCommand)
               ? reportCall(node, command(OperationKind::otherRequest, std::string(name), lease))
               : nullptr;
}

}  // namespace raftarium::rpc

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/client/read_only_internal.h"
#include "proto/etcd/rpc.pb.h"

#include <grpcpp/create_channel.h>
#include <grpcpp/impl/codegen/proto_utils.h>
#include <grpcpp/support/client_interceptor.h>

#include <algorithm>
#include <utility>
#include <vector>

namespace raftarium::client {

namespace {

namespace hooks = grpc::experimental;

// These RPCs change nothing, whatever the request is. Authenticate only issues a token.
constexpr std::string_view kReadMethods[] = {"/etcdserverpb.KV/Range",           "/etcdserverpb.KV/RangeStream",
                                             "/etcdserverpb.Watch/Watch",        "/etcdserverpb.Lease/LeaseTimeToLive",
                                             "/etcdserverpb.Lease/LeaseLeases",  "/etcdserverpb.Cluster/MemberList",
                                             "/etcdserverpb.Maintenance/Status", "/etcdserverpb.Maintenance/Hash",
                                             "/etcdserverpb.Maintenance/HashKV", "/etcdserverpb.Maintenance/Snapshot",
                                             "/etcdserverpb.Auth/Authenticate",  "/v3electionpb.Election/Leader",
                                             "/v3electionpb.Election/Observe"};
// These RPCs change nothing either, but the server appends them to its log.
constexpr std::string_view kLoggedReadMethods[] = {"/etcdserverpb.Auth/AuthStatus", "/etcdserverpb.Auth/UserGet",
                                                   "/etcdserverpb.Auth/UserList", "/etcdserverpb.Auth/RoleGet",
                                                   "/etcdserverpb.Auth/RoleList"};

enum class CallEffect : std::uint8_t { read, loggedRead, write };

// Checks both branches, because the server decides which one runs.
bool txnOnlyReads(const etcdserverpb::TxnRequest& txn) {
    const auto reads = [](const etcdserverpb::RequestOp& op) {
        return op.has_request_range() || (op.has_request_txn() && txnOnlyReads(op.request_txn()));
    };
    return std::ranges::all_of(txn.success(), reads) && std::ranges::all_of(txn.failure(), reads);
}

// Parses the bytes that would be sent, because a generic stub has no typed message.
template <typename Request>
bool parseOutgoing(hooks::InterceptorBatchMethods& batch, Request& request) {
    if (!batch.QueryInterceptionHookPoint(hooks::InterceptionHookPoints::PRE_SEND_MESSAGE)) return false;
    const grpc::ByteBuffer* bytes = batch.GetSerializedSendMessage();
    if (bytes == nullptr) return false;
    grpc::ByteBuffer copy(*bytes);  // parsing consumes the buffer
    return grpc::SerializationTraits<Request>::Deserialize(&copy, &request).ok();
}

// Decides on the first batch of a call. For a unary call, that batch also holds the request.
CallEffect effectOfCall(std::string_view method, hooks::InterceptorBatchMethods& batch) {
    if (method == "/etcdserverpb.KV/Txn") {
        etcdserverpb::TxnRequest txn;
        return parseOutgoing(batch, txn) && txnOnlyReads(txn) ? CallEffect::read : CallEffect::write;
    }
    if (method == "/etcdserverpb.Maintenance/Alarm") {
        etcdserverpb::AlarmRequest alarm;
        const bool lists = parseOutgoing(batch, alarm) && alarm.action() == etcdserverpb::AlarmRequest::GET;
        return lists ? CallEffect::loggedRead : CallEffect::write;
    }
    if (std::ranges::count(kLoggedReadMethods, method) > 0) return CallEffect::loggedRead;
    return std::ranges::count(kReadMethods, method) > 0 ? CallEffect::read : CallEffect::write;
}

// Answers a rejected call itself ("hijacks" it, in gRPC's terms) instead of passing it to the transport.
class ReadOnlyInterceptor final : public hooks::Interceptor {
public:
    ReadOnlyInterceptor(const char* method, LoggedReads loggedReads) : m_method(method), m_loggedReads(loggedReads) {}

    void Intercept(hooks::InterceptorBatchMethods* batch) override {
        using Point = hooks::InterceptionHookPoints;
        const auto at = [batch](Point point) { return batch->QueryInterceptionHookPoint(point); };
        if (at(Point::PRE_SEND_INITIAL_METADATA)) {
            const CallEffect effect = effectOfCall(m_method, *batch);
            if (effect == CallEffect::write) m_rejection = kReadOnlyMessage;
            if (effect == CallEffect::loggedRead && m_loggedReads == LoggedReads::reject)
                m_rejection = kLoggedReadMessage;
            if (!m_rejection.empty()) return batch->Hijack();
        }
        if (!m_rejection.empty()) {
            if (at(Point::PRE_SEND_MESSAGE)) batch->FailHijackedSendMessage();
            if (at(Point::PRE_RECV_MESSAGE)) batch->FailHijackedRecvMessage();
            if (at(Point::PRE_RECV_STATUS))
                *batch->GetRecvStatus() = {grpc::StatusCode::PERMISSION_DENIED, std::string(m_rejection)};
        }
        batch->Proceed();
    }

private:
    const std::string m_method;
    const LoggedReads m_loggedReads;
    std::string_view m_rejection;  // empty unless the call is rejected
};

class ReadOnlyInterceptorFactory final : public hooks::ClientInterceptorFactoryInterface {
public:
    explicit ReadOnlyInterceptorFactory(LoggedReads loggedReads) : m_loggedReads(loggedReads) {}

    hooks::Interceptor* CreateClientInterceptor(hooks::ClientRpcInfo* call) override {
        return new ReadOnlyInterceptor(call->method(), m_loggedReads);  // gRPC owns the interceptor
    }

private:
    const LoggedReads m_loggedReads;
};

}  // namespace

std::shared_ptr<grpc::Channel> openReadOnlyChannel(const std::string& target,
                                                   const std::shared_ptr<grpc::ChannelCredentials>& credentials,
                                                   const grpc::ChannelArguments& arguments, LoggedReads loggedReads) {
    std::vector<std::unique_ptr<hooks::ClientInterceptorFactoryInterface>> factories;
    factories.push_back(std::make_unique<ReadOnlyInterceptorFactory>(loggedReads));
    return hooks::CreateCustomChannelWithInterceptors(target, credentials, arguments, std::move(factories));
}

}  // namespace raftarium::client

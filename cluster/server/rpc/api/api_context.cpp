// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/api/api_context.h"

#include "cluster/common/base/clock.h"
#include "cluster/server/rpc/api/paused_calls.h"
#include "cluster/server/rpc/api/response_encoding.h"
#include "cluster/server/wire/request_operation.h"
#include "cluster/server/wire/responses.h"

#include <google/protobuf/arena.h>

#include <utility>
#include <variant>

namespace raftarium::rpc {
namespace {

namespace pb = etcdserverpb;

template <typename Message, typename Result>
Payload encodeWithHeader(const ApiContext& context, Result&& result, std::uint64_t term) {
    google::protobuf::Arena arena;
    auto& message = *Message::default_instance().New(&arena);
    wire::toProto(std::forward<Result>(result), message);
    wire::setHeader(*message.mutable_header(), context.clusterId(), context.memberId(), term);
    return encode(message);
}

struct Encoder {
    const ApiContext& context;
    std::uint64_t term;

    Payload operator()(mvcc::PutResult&& result) const {
        return encodePutResponse({context.clusterId(), context.memberId(), result.revision, term}, result);
    }
    Payload operator()(mvcc::RangeResult&& result) const {
        return encodeWithHeader<pb::RangeResponse>(context, std::move(result), term);
    }
    Payload operator()(mvcc::DeleteResult&& result) const {
        return encodeWithHeader<pb::DeleteRangeResponse>(context, std::move(result), term);
    }
    Payload operator()(mvcc::TxnResult&& result) const {
        return encodeTxnResponse({context.clusterId(), context.memberId(), result.revision, term}, result);
    }
    Payload operator()(mvcc::CompactResult&& result) const {
        return encodeWithHeader<pb::CompactionResponse>(context, std::as_const(result), term);
    }
    Payload operator()(mvcc::LeaseGrantResult&& result) const {
        return encodeWithHeader<pb::LeaseGrantResponse>(context, std::as_const(result), term);
    }
    Payload operator()(mvcc::LeaseRevokeResult&& result) const {
        return encodeWithHeader<pb::LeaseRevokeResponse>(context, std::as_const(result), term);
    }
    Payload operator()(mvcc::LeaseCheckpointResult&& result) const {
        pb::LeaseCheckpointResponse message;
        context.fillHeader(*message.mutable_header(), result.revision);
        return encode(message);
    }
    Payload operator()(mvcc::AlarmResult&& result) const {
        pb::AlarmResponse message;
        context.fillHeaderNow(*message.mutable_header());
        wire::toProto(std::as_const(result), message);
        return encode(message);
    }
    // Changes of users and roles. Their answers are different messages with the same content: a header.
    Payload operator()(std::monostate) const {
        pb::AuthEnableResponse message;
        context.fillHeaderNow(*message.mutable_header());
        return encode(message);
    }
};

}  // namespace

namespace {

std::shared_ptr<const SignedTokens> openTokens(const node::Config& config, base::Status& status) {
    auto tokens = SignedTokens::fromFlag(config.authToken);
    if (tokens) return *tokens;
    status = tokens.error();
    return nullptr;
}

}  // namespace

base::Nanoseconds monotonicNow() { return base::SystemClock().monotonicNow(); }

ApiContext::ApiContext(node::Node& node, const node::Config& config)
    : m_node(node),
      m_config(config),
      m_callers(node, config.clientTls.clientCertAuth, openTokens(config, m_usable)),
      m_admission(node) {
    const node::NodeStatus status = node.status();
    m_memberId = status.nodeId;
    m_clusterId = status.clusterId;
}

void ApiContext::fillHeader(etcdserverpb::ResponseHeader& header, std::int64_t revision) const {
    if (revision != 0) header.set_revision(revision);
    wire::setHeader(header, m_clusterId, m_memberId, m_node.status().term);
}

void ApiContext::fillHeaderNow(etcdserverpb::ResponseHeader& header) const { fillHeader(header, revision()); }

std::int64_t ApiContext::revision() const {
    std::int64_t revision = 0;
    m_node.read([&revision](const mvcc::Store& store) { revision = store.revision(); });
    return revision;
}

// While users are checked, the entry says who asks.
template <typename Request>
void ApiContext::proposeAs(UnaryCall& call, wire::RequestField field, const Request& request,
                           node::ProposalDone done) const {
    if (call.abandoned()) return call.fail(clientLeft());
    const CallInfo& info = call.info();
    const std::uint64_t id = m_node.nextRequestId();
    call.whenAbandoned([this, id] { m_node.post([id](node::RaftLoop& loop) { loop.abandonProposal(id); }); });
    if (!m_callers.checked())
        return m_node.propose(id, wire::wrapRequest(field, request, id), std::move(done), info.appKey);
    base::Result<std::string> payload = std::string();
    m_node.read([&](const mvcc::Store&) {
        const auto caller = m_callers.of(info);
        payload = caller ? base::Result<std::string>(wire::wrapRequest(field, request, id, *caller)) : caller.error();
    });
    if (!payload) return done(payload.error());
    m_node.propose(id, std::move(*payload), std::move(done), info.appKey);
}

void ApiContext::propose(UnaryCall& call, wire::RequestField field) const {
    if (!wire::isRequest(field, call.request())) return call.fail(malformedMessage());
    proposeRead(call, field);
}

void ApiContext::proposeRead(UnaryCall& call, wire::RequestField field) const {
    proposeAs(call, field, call.request(),
              [this, &call](base::Result<node::Applied> applied) { answer(*this, call, std::move(applied)); });
}

void ApiContext::propose(UnaryCall& call, wire::RequestField field,
                         const google::protobuf::MessageLite& request) const {
    propose(call, field, request,
            [this, &call](base::Result<node::Applied> applied) { answer(*this, call, std::move(applied)); });
}

void ApiContext::propose(UnaryCall& call, wire::RequestField field, const google::protobuf::MessageLite& request,
                         node::ProposalDone done) const {
    proposeAs(call, field, request, std::move(done));
}

// A write that is rejected here never reaches the Raft loop, which reports all other writes to telemetry.
void ApiContext::rejectWrite(UnaryCall& call, wire::RequestField field, const base::Error& error) const {
    constexpr base::Nanoseconds kMinReportGapNs = base::kSecond / 100;
    const base::Nanoseconds now = monotonicNow();
    if (m_node.telemetry().hasSubscriber() && now >= m_nextRejectionReportNs) {
        m_nextRejectionReportNs = now + kMinReportGapNs;
        reportCall(m_node, wire::operationOfRequest(wire::wrapRequest(field, call.request(), 1)))(toStatus(error));
    }
    bool needsAlarm = mvcc::apiErrorOf(error) == mvcc::ApiError::noSpace;
    m_node.read([&](const mvcc::Store& store) { needsAlarm = needsAlarm && !store.noSpaceRaised(); });
    if (!needsAlarm) return call.fail(error);
    // As on etcd, a client that gets the error also finds the alarm.
    m_node.ask(&node::RaftLoop::raiseNoSpace, [&call, error](const base::Status&) { call.fail(error); });
}

void ApiContext::awaitMetadata(const CallInfo& info, node::ReadDone done) const {
    if (info.background && m_node.clock().isPaused()) return done({});
    m_node.linearizableRead(std::move(done));
}

void ApiContext::run(UnaryCall& call) const {
    if (!m_callers.isAhead(call.info())) return runIfAdmitted(call);
    // Without a leader the read fails, and the token stays unknown.
    m_node.linearizableRead([this, &call](const base::Status&) {
        call.resume([this](UnaryCall& ready) {
            if (ready.abandoned()) return ready.fail(clientLeft());
            runIfAdmitted(ready);
        });
    });
}

void ApiContext::runIfAdmitted(UnaryCall& call) const {
    const Method& method = *call.info().method;
    if (const base::Status admitted = m_callers.admit(method.permission, call.info()); !admitted)
        return call.fail(admitted.error());
    reportIfPaused(m_node, call);
    method.handle(call);
}

void ApiContext::answer(const ApiContext& context, UnaryCall& call, base::Result<node::Applied> applied) {
    if (!applied) return failProposal(call, applied.error());
    UnaryGuard::run(call, [&] {
        call.reply(std::visit(Encoder{context, applied->term}, std::move(applied->response)));
    });
}

CallStatus ApiContext::admit(const Method& method, const CallInfo& info) const {
    const node::NodeStatus now = m_node.status();
    if (now.learner && method.onLearner == OnLearner::refused) return toStatus(mvcc::ApiError::notSupportedForLearner);
    const bool later = now.learner && method.onLearner == OnLearner::reads;  // by admitRead()
    if (info.hasLeader && now.leader == 0 && !later) return toStatus(mvcc::ApiError::noLeader);
    return {};
}

CallStatus ApiContext::admitRead(const CallInfo& info, bool serializable) const {
    const node::NodeStatus now = m_node.status();
    if (!now.learner) return {};
    if (!serializable) return toStatus(mvcc::ApiError::notSupportedForLearner);
    return info.hasLeader && now.leader == 0 ? toStatus(mvcc::ApiError::noLeader) : CallStatus();
}

void failProposal(UnaryCall& call, const base::Error& error) {
    call.fail(call.abandoned() ? clientLeft() : toStatus(error));
}

void runLong(WorkThread& thread, UnaryCall& call, std::function<void()> work, std::function<void()> after) {
    thread.run(
        [&call, work = std::move(work), after] {
            if (call.abandoned())
                call.fail(clientLeft());
            else
                UnaryGuard::run(call, work);
            if (after) after();
        },
        [&call, after] {
            call.fail(toStatus(mvcc::ApiError::stopped));
            if (after) after();
        });
}

}  // namespace raftarium::rpc

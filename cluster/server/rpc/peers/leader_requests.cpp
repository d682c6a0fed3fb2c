// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/peers/leader_requests.h"

#include "cluster/common/base/coding.h"
#include "cluster/common/base/numbers.h"
#include "cluster/server/node/members/membership_json.h"
#include "cluster/server/rpc/peers/member_messages.h"
#include "proto/etcd/lease.pb.h"

#include <utility>

namespace raftarium::rpc {
namespace {

namespace pb = etcdserverpb;
using mvcc::ApiError;

constexpr std::string_view kLeases = "/leases";
constexpr std::string_view kLeasesInternal = "/leases/internal";
constexpr std::string_view kPromote = "/members/promote/";
constexpr std::string_view kLeaderHeader = "x-leader";
constexpr std::string_view kStatusHeader = "x-status";
// etcd's texts. The other side looks for them.
constexpr std::string_view kUnknownLease = "lease not found";
constexpr std::string_view kNoPrimary = "not a primary lessor";
constexpr std::string_view kNoMember = "membership: ID not found";
constexpr std::string_view kNoLearner = "membership: can only promote a learner member";
constexpr std::string_view kNotInSync = "can only promote a learner member which is in sync with leader";

// --- Answers of others ---------------------------------------------------------------------------------------------

CallStatus elsewhere(const HttpAnswer& answer) {
    return {StatusCode::unavailable, std::string(answer.head.header(kLeaderHeader))};
}

// Everything that no other answer explains: the member does not lead, or has failed.
CallStatus unexplained(const HttpAnswer& answer) {
    const auto code = base::parseNumber<std::uint32_t>(answer.head.header(kStatusHeader)).value_or(0);
    if (code == 0) return elsewhere(answer);
    std::string text = answer.body;
    while (text.ends_with('\n')) text.pop_back();
    return {statusCodeFrom(code), std::move(text)};
}

CallStatus renewed(const std::string& request, const HttpAnswer& answer, std::string& response) {
    if (answer.head.status == 200) return response = answer.body, CallStatus();
    if (answer.head.status != 404) return unexplained(answer);
    pb::LeaseKeepAliveRequest asked;
    (void)asked.ParseFromString(request);
    pb::LeaseKeepAliveResponse gone;  // with a time to live of 0: an unknown lease is no error here
    gone.set_id(asked.id());
    return response = gone.SerializeAsString(), CallStatus();
}

CallStatus timeLeft(const std::string& request, const HttpAnswer& answer, std::string& response) {
    pb::LeaseTimeToLiveResponse ttl;
    if (answer.head.status == 404) {
        pb::LeaseTimeToLiveRequest asked;
        (void)asked.ParseFromString(request);
        ttl.set_id(asked.id());
        ttl.set_ttl(-1);
    } else if (answer.head.status == 200) {
        leasepb::LeaseInternalResponse internal;
        if (!internal.ParseFromString(answer.body)) return {StatusCode::internal, "cannot parse the leader's response"};
        ttl = std::move(*internal.mutable_leasetimetoliveresponse());
        ttl.clear_header();
    } else {
        return unexplained(answer);
    }
    return response = ttl.SerializeAsString(), CallStatus();
}

CallStatus promoted(const HttpAnswer& answer, std::string& response) {
    if (answer.head.status == 404) return toStatus(ApiError::memberNotFound);
    if (answer.head.status == 412) {
        if (answer.body.find(kNotInSync) != std::string::npos) return toStatus(ApiError::learnerNotReady);
        if (answer.body.find(kNoLearner) != std::string::npos) return toStatus(ApiError::memberNotLearner);
    }
    if (answer.head.status != 200) return unexplained(answer);
    const auto members = node::membersFromJson(answer.body);
    if (!members) return {StatusCode::internal, "cannot parse the leader's response"};
    pb::MemberPromoteResponse out;
    for (const node::Member& member : *members) toProto(member, *out.add_members());
    return response = out.SerializeAsString(), CallStatus();
}

// --- Answers to others ---------------------------------------------------------------------------------------------

HttpResponse refusalWith(int status, std::string_view text, const CallStatus& call) {
    HttpResponse out = HttpResponse::error(status, text);
    if (call.code == StatusCode::unavailable && base::parseHexId(call.text))
        out.headers.emplace_back(kLeaderHeader, call.text);
    else
        out.headers.emplace_back(kStatusHeader, std::to_string(static_cast<int>(call.code)));
    return out;
}

HttpResponse bytesResponse(std::string bytes) {
    return {200, {{"content-type", "application/protobuf"}}, std::move(bytes)};
}

bool saysElsewhere(const CallStatus& status) {
    return status.code == StatusCode::unavailable && base::parseHexId(status.text).has_value();
}

HttpResponse leaseRefusal(const CallStatus& status) {
    return refusalWith(400, saysElsewhere(status) ? kNoPrimary : std::string_view(status.text), status);
}

// A member of etcd fills in the header of what it gets, and ends if there is none.
HttpResponse renewalResponse(const CallStatus& status, const std::string& bytes) {
    if (!status.ok()) return leaseRefusal(status);
    pb::LeaseKeepAliveResponse response;
    (void)response.ParseFromString(bytes);
    if (response.ttl() == 0) return HttpResponse::error(404, kUnknownLease);
    response.mutable_header();
    return bytesResponse(response.SerializeAsString());
}

HttpResponse timeLeftResponse(const CallStatus& status, const std::string& bytes) {
    if (!status.ok()) return leaseRefusal(status);
    leasepb::LeaseInternalResponse response;
    (void)response.mutable_leasetimetoliveresponse()->ParseFromString(bytes);
    if (response.leasetimetoliveresponse().ttl() == -1) return HttpResponse::error(404, kUnknownLease);
    response.mutable_leasetimetoliveresponse()->mutable_header();
    return bytesResponse(response.SerializeAsString());
}

HttpResponse promotionResponse(const CallStatus& status, const std::string& bytes) {
    const auto is = [&](ApiError error) { return status.text == mvcc::apiErrorText(error); };
    if (is(ApiError::memberNotFound)) return HttpResponse::error(404, kNoMember);
    if (is(ApiError::memberNotLearner)) return HttpResponse::error(412, kNoLearner);
    if (is(ApiError::learnerNotReady)) return HttpResponse::error(412, status.text);
    if (!status.ok()) return refusalWith(500, status.text, status);
    pb::MemberPromoteResponse response;
    (void)response.ParseFromString(bytes);
    std::vector<node::Member> members;
    for (const pb::Member& each : response.members()) {
        members.push_back({each.id(),
                           each.name(),
                           {each.peerurls().begin(), each.peerurls().end()},
                           {each.clienturls().begin(), each.clienturls().end()},
                           each.islearner()});
    }
    return HttpResponse::json(200, node::membersToJson(members) + '\n');
}

}  // namespace

std::optional<LeaderRequest> leaderRequest(const std::string& method, const std::string& request) {
    if (method == kLeaseKeepAlive) return LeaderRequest{std::string(kLeases), request};
    if (method == kLeaseTimeToLive) {
        leasepb::LeaseInternalRequest internal;
        if (!internal.mutable_leasetimetoliverequest()->ParseFromString(request)) return std::nullopt;
        return LeaderRequest{std::string(kLeasesInternal), internal.SerializeAsString()};
    }
    pb::MemberPromoteRequest promote;
    if (method != kMemberPromote || !promote.ParseFromString(request)) return std::nullopt;
    return LeaderRequest{std::string(kPromote) + std::to_string(promote.id()), {}};
}

CallStatus leaderAnswer(const std::string& method, const std::string& request, const HttpAnswer& answer,
                        std::string& response) {
    if (method == kLeaseKeepAlive) return renewed(request, answer, response);
    if (method == kLeaseTimeToLive) return timeLeft(request, answer, response);
    return promoted(answer, response);
}

void addLeaderRoutes(HttpRoutes& routes, const LeaderCalls& calls) {
    routes.add(std::string(kLeases), {"POST"}, [&calls](const HttpExchangePtr& exchange) {
        calls.runHere(kLeaseKeepAlive, exchange->request().body,
                      [exchange](const CallStatus& status, const std::string& bytes) {
                          exchange->respond(renewalResponse(status, bytes));
                      });
    });
    routes.add(std::string(kLeasesInternal), {"POST"}, [&calls](const HttpExchangePtr& exchange) {
        leasepb::LeaseInternalRequest request;
        if (!request.ParseFromString(exchange->request().body))
            return exchange->respond(HttpResponse::error(400, "error unmarshalling request"));
        calls.runHere(kLeaseTimeToLive, request.leasetimetoliverequest().SerializeAsString(),
                      [exchange](const CallStatus& status, const std::string& bytes) {
                          exchange->respond(timeLeftResponse(status, bytes));
                      });
    });
    routes.add(std::string(kPromote), {"POST"}, [&calls](const HttpExchangePtr& exchange) {
        const std::string_view id = exchange->request().path().substr(kPromote.size());
        pb::MemberPromoteRequest request;
        const auto number = base::parseNumber<std::uint64_t>(id);
        if (!number)
            return exchange->respond(HttpResponse::error(404, "member " + std::string(id) + " not found in cluster"));
        if (auto allowed = calls.mayPromote(std::string(exchange->request().header("authorization"))); !allowed)
            return exchange->respond(promotionResponse(toStatus(allowed.error()), {}));
        request.set_id(*number);
        calls.runHere(kMemberPromote, request.SerializeAsString(),
                      [exchange](const CallStatus& status, const std::string& bytes) {
                          exchange->respond(promotionResponse(status, bytes));
                      });
    });
}

}  // namespace raftarium::rpc

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/api/cluster_service.h"

#include "cluster/common/base/url.h"
#include "cluster/server/rpc/peers/member_messages.h"

#include <algorithm>
#include <string_view>
#include <utility>

namespace raftarium::rpc {
namespace {

namespace pb = etcdserverpb;

// Members of etcd end where they apply a URL that Go cannot parse. Beyond what base::Url asks, Go wants the characters
// of a host also before the path of a socket, digits behind its colon, and a percent sign only as "%25" before the zone
// of an IPv6 address.
bool goParses(std::string_view url) {
    std::string_view place = url.substr(url.find("://") + 3);
    place = place.substr(0, place.find('/'));
    if (place.find_first_of("?#@\\\"<>^`{|}") != std::string_view::npos) return false;
    for (std::size_t at = url.find('%'); at != std::string_view::npos; at = url.find('%', at + 1)) {
        if (!place.starts_with('[') || url.substr(at, 3) != "%25") return false;
    }
    const std::size_t colon = place.rfind(':');
    return colon == std::string_view::npos || place.ends_with(']') ||
           place.find_first_not_of("0123456789", colon + 1) == std::string_view::npos;
}

// etcd's rules for advertised URLs: at least one; each is http, https or unix, with a port and without a path; sorted.
bool peerUrlsOf(const google::protobuf::RepeatedPtrField<std::string>& in, std::vector<std::string>& out) {
    for (const std::string& url : in) {
        if (!base::Url::parse(url) || !goParses(url)) return false;
        out.push_back(url);
    }
    std::sort(out.begin(), out.end());
    return !out.empty();
}

template <typename Response>
void replyMembers(const ApiContext& context, UnaryCall& call, const base::Result<std::vector<node::Member>>& members) {
    if (!members) return call.fail(members.error());
    Response response;
    context.fillHeader(*response.mutable_header());
    for (const node::Member& member : *members) toProto(member, *response.add_members());
    call.reply(response);
}

}  // namespace

void ClusterService::registerMethods(MethodTable& table) {
    const auto add = [this, &table](const char* path, Permission permission,
                                    void (ClusterService::*handler)(UnaryCall&)) {
        table.add({.path = path, .permission = permission, .handle = [this, handler](UnaryCall& call) {
                       (this->*handler)(call);
                   }});
    };
    add("/etcdserverpb.Cluster/MemberList", Permission::user, &ClusterService::list);
    add("/etcdserverpb.Cluster/MemberAdd", Permission::admin, &ClusterService::add);
    add("/etcdserverpb.Cluster/MemberRemove", Permission::admin, &ClusterService::remove);
    add("/etcdserverpb.Cluster/MemberUpdate", Permission::admin, &ClusterService::update);
    add(kMemberPromote, Permission::admin, &ClusterService::promote);
}

void ClusterService::list(UnaryCall& call) {
    pb::MemberListRequest request;
    if (!call.parse(request)) return;
    const auto answer = [this](UnaryCall& ready) {
        pb::MemberListResponse response;
        m_context.fillHeader(*response.mutable_header());
        for (const auto& [id, member] : m_context.node().membership().members) toProto(member, *response.add_members());
        ready.reply(response);
    };
    if (!request.linearizable()) return answer(call);
    m_context.awaitMetadata(call.info(), [&call, answer](const base::Status& status) {
        if (!status) return call.fail(status.error());
        call.resume(answer);
    });
}

void ClusterService::add(UnaryCall& call) {
    pb::MemberAddRequest request;
    if (!call.parse(request)) return;
    node::Member member;
    if (!peerUrlsOf(request.peerurls(), member.peerUrls)) return call.fail(toStatus(mvcc::ApiError::memberBadUrls));
    member.learner = request.islearner();
    m_context.node().ask(&node::RaftLoop::addMember, std::move(member),
                         [this, &call](const base::Result<std::pair<node::Member, std::vector<node::Member>>>& added) {
                             if (!added) return call.fail(added.error());
                             pb::MemberAddResponse response;
                             m_context.fillHeader(*response.mutable_header());
                             toProto(added->first, *response.mutable_member());
                             for (const node::Member& each : added->second) toProto(each, *response.add_members());
                             call.reply(response);
                         });
}

void ClusterService::remove(UnaryCall& call) {
    pb::MemberRemoveRequest request;
    if (!call.parse(request)) return;
    m_context.node().ask(&node::RaftLoop::removeMember, request.id(),
                         [this, &call](const base::Result<std::vector<node::Member>>& members) {
                             replyMembers<pb::MemberRemoveResponse>(m_context, call, members);
                         });
}

void ClusterService::update(UnaryCall& call) {
    pb::MemberUpdateRequest request;
    if (!call.parse(request)) return;
    std::vector<std::string> urls;
    if (!peerUrlsOf(request.peerurls(), urls)) return call.fail(toStatus(mvcc::ApiError::memberBadUrls));
    m_context.node().ask(&node::RaftLoop::updateMember, request.id(), std::move(urls),
                         [this, &call](const base::Result<std::vector<node::Member>>& members) {
                             replyMembers<pb::MemberUpdateResponse>(m_context, call, members);
                         });
}

void ClusterService::promote(UnaryCall& call) {
    m_leaderCalls.call(kMemberPromote, std::string(call.request()), callerOf(call),
                       [this, &call](const CallStatus& status, const std::string& bytes) {
                           if (!status.ok()) return call.fail(status);
                           pb::MemberPromoteResponse response;
                           (void)response.ParseFromString(bytes);
                           m_context.fillHeader(*response.mutable_header());
                           call.reply(response);
                       });
}

}  // namespace raftarium::rpc

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/tools/ctl/ctl_format_protobuf.h"

#include "proto/etcd/rpc.pb.h"

#include <variant>

namespace raftarium::tools::protobuf {
namespace {

namespace pb = etcdserverpb;

void set(pb::ResponseHeader* out, const client::Header& header) {
    out->set_cluster_id(header.clusterId);
    out->set_member_id(header.memberId);
    out->set_revision(header.revision);
    out->set_raft_term(header.raftTerm);
}

void set(mvccpb::KeyValue* out, const client::KeyValue& kv) {
    out->set_key(kv.key);
    out->set_value(kv.value);
    out->set_create_revision(kv.createRevision);
    out->set_mod_revision(kv.modRevision);
    out->set_version(kv.version);
    out->set_lease(kv.lease);
}

void set(pb::Member* out, const client::MemberInfo& member) {
    out->set_id(member.id);
    out->set_name(member.name);
    for (const std::string& url : member.peerUrls) out->add_peerurls(url);
    for (const std::string& url : member.clientUrls) out->add_clienturls(url);
    out->set_islearner(member.learner);
}

void set(pb::RangeResponse* out, const client::RangeResult& result) {
    set(out->mutable_header(), result.header);
    for (const auto& kv : result.kvs) set(out->add_kvs(), kv);
    out->set_more(result.more);
    out->set_count(result.count);
}

void set(pb::PutResponse* out, const client::PutResult& result) {
    set(out->mutable_header(), result.header);
    if (result.hasPrev) set(out->mutable_prev_kv(), result.prevKv);
}

void set(pb::DeleteRangeResponse* out, const client::DeleteResult& result) {
    set(out->mutable_header(), result.header);
    out->set_deleted(result.deleted);
    for (const auto& kv : result.prevKvs) set(out->add_prev_kvs(), kv);
}

template <typename Message, typename Result>
std::string bytesOf(const Result& result) {
    Message message;
    set(&message, result);
    return message.SerializeAsString();
}

}  // namespace

std::string of(const client::Header& header) { return bytesOf<pb::ResponseHeader>(header); }
std::string of(const client::RangeResult& result) { return bytesOf<pb::RangeResponse>(result); }
std::string of(const client::PutResult& result) { return bytesOf<pb::PutResponse>(result); }
std::string of(const client::DeleteResult& result) { return bytesOf<pb::DeleteRangeResponse>(result); }

std::string of(const client::TxnResult& result) {
    pb::TxnResponse message;
    set(message.mutable_header(), result.header);
    message.set_succeeded(result.succeeded);
    for (const auto& response : result.responses) {
        pb::ResponseOp* const op = message.add_responses();
        if (const auto* got = std::get_if<client::RangeResult>(&response)) set(op->mutable_response_range(), *got);
        if (const auto* put = std::get_if<client::PutResult>(&response)) set(op->mutable_response_put(), *put);
        if (const auto* gone = std::get_if<client::DeleteResult>(&response))
            set(op->mutable_response_delete_range(), *gone);
    }
    return message.SerializeAsString();
}

std::string of(const client::WatchUpdate& update) {
    pb::WatchResponse message;
    set(message.mutable_header(), update.header);
    message.set_created(update.created);
    message.set_canceled(update.canceled);
    message.set_compact_revision(update.compactRevision);
    for (const client::WatchEvent& event : update.events) {
        mvccpb::Event* const out = message.add_events();
        out->set_type(event.deleted ? mvccpb::Event::DELETE : mvccpb::Event::PUT);
        set(out->mutable_kv(), event.kv);
        if (event.hasPrev) set(out->mutable_prev_kv(), event.prevKv);
    }
    return message.SerializeAsString();
}

std::string of(const client::RoleInfo& role) {
    pb::AuthRoleGetResponse message;
    set(message.mutable_header(), role.header);
    for (const client::KeyPermission& permission : role.permissions) {
        authpb::Permission* const out = message.add_perm();
        out->set_permtype(static_cast<authpb::Permission::Type>(permission.access));
        out->set_key(permission.key);
        out->set_range_end(permission.rangeEnd);
    }
    return message.SerializeAsString();
}

std::string of(const client::AuthStatus& status) {
    pb::AuthStatusResponse message;
    set(message.mutable_header(), status.header);
    message.set_enabled(status.enabled);
    message.set_authrevision(status.revision);
    return message.SerializeAsString();
}

std::string of(const client::DowngradeResult& result) {
    pb::DowngradeResponse message;
    set(message.mutable_header(), result.header);
    message.set_version(result.version);
    return message.SerializeAsString();
}

std::string ofHeaderOnly(const client::Header& header) {
    pb::MoveLeaderResponse message;
    if (header.clusterId != 0) set(message.mutable_header(), header);
    return message.SerializeAsString();
}

std::string ofNames(const client::NameList& list) {
    pb::AuthUserListResponse message;
    set(message.mutable_header(), list.header);
    for (const std::string& name : list.names) message.add_users(name);
    return message.SerializeAsString();
}

std::string ofAlarms(const client::Header& header, const std::vector<client::AlarmInfo>& alarms) {
    pb::AlarmResponse message;
    set(message.mutable_header(), header);
    for (const client::AlarmInfo& alarm : alarms) {
        pb::AlarmMember* const out = message.add_alarms();
        out->set_memberid(alarm.member);
        out->set_alarm(static_cast<pb::AlarmType>(alarm.type));
    }
    return message.SerializeAsString();
}

std::string ofMembers(const client::Header& header, const std::vector<client::MemberInfo>& members) {
    pb::MemberListResponse message;
    set(message.mutable_header(), header);
    for (const auto& member : members) set(message.add_members(), member);
    return message.SerializeAsString();
}

std::string ofMemberChange(const client::Header& header, const client::MemberInfo* added,
                           const std::vector<client::MemberInfo>& members) {
    if (added == nullptr) return ofMembers(header, members);  // both messages have the same layout
    pb::MemberAddResponse message;
    set(message.mutable_header(), header);
    set(message.mutable_member(), *added);
    for (const auto& member : members) set(message.add_members(), member);
    return message.SerializeAsString();
}

}  // namespace raftarium::tools::protobuf

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// To and from the bytes of an InternalRaftRequest, which is what the log has of a request (request_readers.h has what
// stands in it).
#pragma once

#include "cluster/server/auth/requests.h"
#include "cluster/server/mvcc/txn/operations.h"
#include "proto/etcd/rpc.pb.h"  // what wrapRequest() is given

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace google::protobuf {
class MessageLite;
}  // namespace google::protobuf

namespace raftarium::wire {

// Field numbers in InternalRaftRequest.
enum class RequestField : std::uint16_t {
    v2 = 2,
    range = 3,
    put = 4,
    deleteRange = 5,
    txn = 6,
    compaction = 7,
    leaseGrant = 8,
    leaseRevoke = 9,
    alarm = 10,
    leaseCheckpoint = 11,
    authEnable = 1000,
    authDisable = 1011,
    authenticate = 1012,
    authStatus = 1013,
    userAdd = 1100,
    userDelete = 1101,
    userGet = 1102,
    userChangePassword = 1103,
    userGrantRole = 1104,
    userRevokeRole = 1105,
    userList = 1106,
    roleList = 1107,
    roleAdd = 1200,
    roleDelete = 1201,
    roleGet = 1202,
    roleGrantPermission = 1203,
    roleRevokePermission = 1204,
    clusterVersion = 1300,
    memberAttributes = 1301,
    downgrade = 1302,
};
// The bytes of an InternalRaftRequest, which Node::propose takes: the request in `field`, then header {ID, username,
// auth_revision}, of which the last two are there only if users are checked. The first form takes the request's bytes
// as the client sent them.
std::string wrapRequest(RequestField field, std::string_view encodedRequest, std::uint64_t requestId,
                        const auth::Caller& caller = {});
std::string wrapRequest(RequestField field, const google::protobuf::MessageLite& request, std::uint64_t requestId,
                        const auth::Caller& caller = {});
// A PUT as an etcdserverpb.Request (v2). etcd 3.4 writes member attributes and the cluster version like this.
std::string encodeV2Put(std::uint64_t requestId, std::string_view path, std::string_view value);

// The meaning of an entry's data. It is valid until the next decode() of the same decoder, and as long as the data.
struct DecodedRequest {
    enum class Kind : std::uint8_t {
        noop,              // no data: the first entry of a new leader
        store,             // `store` is to be applied to the store
        users,             // `users` is to be applied to users and roles
        v2Put,             // path and value (3.4: member attributes, cluster version)
        v2Other,           // a v2 request without effect here (QGET of health checks, SYNC)
        memberAttributes,  // 3.5 form: memberId, memberName, clientUrls
        clusterVersion,    // 3.5 form: clusterVersion
        downgrade,         // a downgrade to clusterVersion begins or, if that is empty, was called off
        unsupported,       // of a later version of etcd, which the others may know
        malformed,
    };
    Kind kind = Kind::noop;
    std::uint64_t requestId = 0;
    auth::Caller caller;
    mvcc::Request store;
    auth::Request users;
    std::string_view path;
    std::string_view value;
    std::uint64_t memberId = 0;
    std::string_view memberName;
    std::vector<std::string> clientUrls;
    std::string_view clusterVersion;
};

class RequestDecoder {
public:
    // Bytes of an EntryType::normal entry.
    const DecodedRequest& decode(std::string_view data);

private:
    DecodedRequest m_decoded;
};

// Would decode() read this request, wrapped as this field? Whoever proposes what a client sent asks first, if it has
// not read it with the same readers: members end where they find an entry that is no request.
bool isRequest(RequestField field, std::string_view encodedRequest);

// The request id alone: InternalRaftRequest.header.ID, or its ID, or the ID of a v2 request; 0 if there is none.
std::uint64_t requestIdOf(std::string_view data);

}  // namespace raftarium::wire

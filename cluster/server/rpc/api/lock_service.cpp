// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/api/lock_service.h"

#include "cluster/server/rpc/api/candidate.h"
#include "proto/etcd/lock.pb.h"

namespace raftarium::rpc {
namespace {

void lock(UnaryCall& call, const CallerProxy& proxy) {
    v3lockpb::LockRequest request;
    if (!call.parse(request)) return;
    Candidate::begin(call, proxy, Candidate::Goal::lock, request.name(), request.lease(), {},
                     [&call](const CallStatus& status, const Candidate::QueueEntry& entry) {
                         if (!status.ok()) return call.fail(status);
                         v3lockpb::LockResponse response;
                         *response.mutable_header() = entry.header;
                         response.set_key(entry.key);
                         call.reply(response);
                     });
}

void unlock(UnaryCall& call, const CallerProxy& proxy) {
    v3lockpb::UnlockRequest request;
    if (!call.parse(request)) return;
    etcdserverpb::DeleteRangeRequest key;
    key.set_key(request.key());
    proxy.invoke<etcdserverpb::DeleteRangeResponse>(
        "/etcdserverpb.KV/DeleteRange", key,
        [&call](const CallStatus& status, const etcdserverpb::DeleteRangeResponse& deleted) {
            if (!status.ok()) return call.fail(status);
            v3lockpb::UnlockResponse response;
            *response.mutable_header() = deleted.header();
            call.reply(response);
        });
}

}  // namespace

void registerLockMethods(MethodTable& table, EdgeThread& edge) {
    const auto proxy = [&table, &edge](UnaryCall& call) { return CallerProxy(edge, table, call); };
    table.add({.path = "/v3lockpb.Lock/Lock",
               .permission = Permission::keys,
               .quota = Quota::adds,
               .handle = [proxy](UnaryCall& call) { lock(call, proxy(call)); }});
    table.add({.path = "/v3lockpb.Lock/Unlock", .permission = Permission::keys, .handle = [proxy](UnaryCall& call) {
                   unlock(call, proxy(call));
               }});
}

}  // namespace raftarium::rpc

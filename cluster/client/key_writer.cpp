// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/client/key_writer.h"

#include "cluster/client/etcd_calls_internal.h"
#include "cluster/client/etcd_connection.h"
#include "cluster/client/txn.h"
#include "proto/etcd/rpc.grpc.pb.h"

namespace raftarium::client {

base::Result<std::int64_t> writeKeys(const ClientOptions& options, const std::vector<KeyWrite>& writes) {
    Txn txn;
    for (const KeyWrite& write : writes) {
        if (write.modRevision)
            txn.compares.push_back(
                {write.key, TxnCompare::Target::modified, TxnCompare::Result::equal, *write.modRevision, {}});
        PutOptions put;
        put.lease = write.lease;
        put.ignoreLease = write.keepsLease;
        txn.success.push_back(write.value ? TxnOp(TxnPut{write.key, *write.value, put})
                                          : TxnOp(TxnDelete{write.key, {}}));
    }
    const auto response = TxnClient::create(options)->run(txn);
    if (!response) return response.error();
    if (response->succeeded) return response->header.revision;
    return base::sayError(base::Errc::aborted, {RAFTARIUM_TEXT("Client", "a key was changed by another client"), {}});
}

base::Result<SpansDeleted> deleteSpans(const ClientOptions& options, const std::vector<KeySpan>& spans,
                                       std::int64_t unchangedSince) {
    etcdserverpb::TxnRequest txn;
    for (const KeySpan& span : spans) {
        if (unchangedSince != 0) {
            etcdserverpb::Compare& compare = *txn.add_compare();
            compare.set_target(etcdserverpb::Compare::MOD);
            compare.set_result(etcdserverpb::Compare::LESS);
            compare.set_key(span.key);
            compare.set_range_end(span.rangeEnd);
            compare.set_mod_revision(unchangedSince + 1);
        }
        etcdserverpb::DeleteRangeRequest& gone = *txn.add_success()->mutable_request_delete_range();
        gone.set_key(span.key);
        gone.set_range_end(span.rangeEnd);
    }
    Endpoints endpoints(Servers{options.endpoints, options.credentials}, Probe::yes, options.dialTimeoutMs);
    const auto answer =
        callEtcd<etcdserverpb::KV>(endpoints, options, Retry::writes, &etcdserverpb::KV::Stub::Txn, txn);
    if (!answer.ok()) return answer.error();
    SpansDeleted out{answer->header().revision(), 0, !answer->succeeded()};
    for (const auto& one : answer->responses()) out.keys += one.response_delete_range().deleted();
    return out;
}

}  // namespace raftarium::client

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/client/key_writer.h"

#include "cluster/control/client/txn.h"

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
    Txn txn;
    for (const KeySpan& span : spans) {
        if (unchangedSince != 0)
            txn.compares.push_back({span.key,
                                    TxnCompare::Target::modified,
                                    TxnCompare::Result::less,
                                    unchangedSince + 1,
                                    {},
                                    span.rangeEnd});
        txn.success.emplace_back(TxnDelete{span.key, span.rangeEnd});
    }
    const auto response = TxnClient::create(options)->run(txn);
    if (!response) return response.error();
    SpansDeleted out{response->header.revision, 0, !response->succeeded};
    for (const auto& each : response->responses)
        if (const auto* deletion = std::get_if<DeleteResult>(&each)) out.keys += deletion->deleted;
    return out;
}

}  // namespace raftarium::client

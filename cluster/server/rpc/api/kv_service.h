// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// etcdserverpb.KV. Ranges are read under the reader gate, after ReadIndex unless they are serializable. Writes are
// proposed with the bytes that the client sent.
#pragma once

#include "cluster/server/rpc/api/api_context.h"
#include "cluster/server/rpc/api/key_read_reports.h"
#include "cluster/server/rpc/api/large_reads.h"
#include "cluster/server/rpc/api/read_reports.h"
#include "cluster/server/rpc/api/response_encoding.h"

namespace raftarium::rpc {

class KvService {
public:
    KvService(const ApiContext& context, EdgeThread& edge)
        : m_context(context),
          m_reports(context.node().telemetry()),
          m_keyReads(context.node()),
          m_largeReads(edge),
          m_countingReads(edge) {}
    void registerMethods(MethodTable& table);
    // Any thread but the edge's.
    void stop() {
        m_streamReads.stop();
        m_largeReads.stop();
        m_countingReads.stop();
    }

private:
    void range(UnaryCall& call);
    void put(UnaryCall& call);
    void deleteRange(UnaryCall& call);
    void txn(UnaryCall& call);
    void compact(UnaryCall& call);

    void readRange(UnaryCall& call);
    void readLargeRange(UnaryCall& call);
    base::Result<mvcc::RangeResult> readKeys(const UnaryCall& call, const mvcc::RangeOp& op, const mvcc::Store& store,
                                             mvcc::KeyValueSink& sink) const;
    void replyRange(UnaryCall& call, RangeResponseWriter& writer, const mvcc::RangeResult& found);
    void readTxn(UnaryCall& call);
    void readLargeTxn(UnaryCall& call);
    void replyTxn(UnaryCall& call, const base::Result<mvcc::TxnResult>& result);
    // Calls `next` on the edge thread when a linearizable read may be answered; at once for a serializable read.
    void whenReadable(UnaryCall& call, bool serializable, void (KvService::*next)(UnaryCall&));

    const ApiContext& m_context;
    ReadReports m_reports;
    KeyReadReports m_keyReads;
    LargeReads m_largeReads;
    LargeReads m_countingReads;  // counts and pages of large ranges, which should not wait for whole ranges
    WorkThread m_streamReads;    // for RangeStream
};

}  // namespace raftarium::rpc

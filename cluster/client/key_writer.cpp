// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/client/key_writer.h"

#include "cluster/client/etcd_calls_internal.h"
#include "cluster/client/etcd_connection.h"
#include "proto/etcd/rpc.grpc.pb.h"

#include <utility>

namespace raftarium::client {

namespace {

void addWrite(etcdserverpb::TxnRequest& txn, const KeyWrite& write) {
    if (write.modRevision) {
        etcdserverpb::Compare& compare = *txn.add_compare();
        compare.set_target(etcdserverpb::Compare::MOD);
        compare.set_result(etcdserverpb::Compare::EQUAL);
        compare.set_key(write.key);
        compare.set_mod_revision(*write.modRevision);
    }
    if (write.skipIfExists) {
        etcdserverpb::Compare& compare = *txn.add_compare();
        compare.set_target(etcdserverpb::Compare::CREATE);
        compare.set_result(etcdserverpb::Compare::EQUAL);
        compare.set_key(write.key);
        compare.set_create_revision(0);
        // If the transaction fails, its response says which keys exist.
        etcdserverpb::RangeRequest& range = *txn.add_failure()->mutable_request_range();
        range.set_key(write.key);
        range.set_keys_only(true);
    }
    etcdserverpb::RequestOp& operation = *txn.add_success();
    if (!write.value) {
        operation.mutable_request_delete_range()->set_key(write.key);
        return;
    }
    etcdserverpb::PutRequest& put = *operation.mutable_request_put();
    put.set_key(write.key);
    put.set_value(*write.value);
    put.set_ignore_lease(write.keepsLease);
    put.set_lease(write.lease);
}

}  // namespace

struct KeyWriter::Connection {
    explicit Connection(const ClientOptions& given)
        : options(given), endpoints(Servers{given.endpoints, given.credentials}, Probe::yes, given.dialTimeoutMs) {}

    const ClientOptions options;
    Endpoints endpoints;
};

KeyWriter::KeyWriter(const ClientOptions& options) : m_connection(std::make_unique<Connection>(options)) {}

KeyWriter::~KeyWriter() = default;

base::Status KeyWriter::add(KeyWrite write) {
    const std::size_t bytes = 2 * write.key.size() + (write.value ? write.value->size() : 0);
    const bool full = m_waiting.size() >= kWritesMax || m_waitingBytes + bytes > kWriteBytesMax;
    if (full && !m_waiting.empty())
        if (auto sent = send(); !sent) return sent;
    m_waiting.push_back(std::move(write));
    m_waitingBytes += bytes;
    return {};
}

base::Status KeyWriter::finish() { return m_waiting.empty() ? base::Status() : send(); }

base::Status KeyWriter::send() {
    while (!m_waiting.empty()) {
        etcdserverpb::TxnRequest txn;
        for (const KeyWrite& write : m_waiting) addWrite(txn, write);
        const auto answer = callEtcd<etcdserverpb::KV>(m_connection->endpoints, m_connection->options, Retry::writes,
                                                       &etcdserverpb::KV::Stub::Txn, txn);
        if (!answer.ok()) {
            const base::Errc code = answer.error().code;
            if (code == base::Errc::timeout || code == base::Errc::unavailable || code == base::Errc::internal)
                m_unconfirmed = m_waiting.size();
            return answer.error();
        }
        m_revision = answer->header().revision();
        if (answer->succeeded()) break;
        // Retry without the keys that exist. Each round removes at least one key.
        for (const auto& response : answer->responses())
            for (const auto& existing : response.response_range().kvs()) m_skipped.insert(existing.key());
        const auto isSkipped = [this](const KeyWrite& write) {
            return write.skipIfExists && m_skipped.contains(write.key);
        };
        if (std::erase_if(m_waiting, isSkipped) == 0)
            return base::sayError(base::Errc::aborted,
                                  {RAFTARIUM_TEXT("Client", "a key was changed by another client"), {}});
    }
    m_written += m_waiting.size();
    m_waiting.clear();
    m_waitingBytes = 0;
    return {};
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

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/client/txn.h"

#include "cluster/common/base/api_error.h"
#include "cluster/control/client/etcd_calls_internal.h"
#include "cluster/control/client/etcd_connection.h"
#include "proto/etcd/rpc.grpc.pb.h"

#include <algorithm>

namespace raftarium::client {

namespace {

namespace pb = etcdserverpb;

void addCompare(pb::TxnRequest& request, const TxnCompare& from) {
    pb::Compare& compare = *request.add_compare();
    compare.set_key(from.key);
    compare.set_range_end(from.rangeEnd);
    compare.set_target(static_cast<pb::Compare::CompareTarget>(from.target));
    compare.set_result(static_cast<pb::Compare::CompareResult>(from.result));
    switch (from.target) {
        case TxnCompare::Target::version:
            return compare.set_version(from.number);
        case TxnCompare::Target::created:
            return compare.set_create_revision(from.number);
        case TxnCompare::Target::modified:
            return compare.set_mod_revision(from.number);
        case TxnCompare::Target::value:
            return compare.set_value(from.value);
        case TxnCompare::Target::lease:
            return compare.set_lease(from.number);
    }
}

struct OpWriter {
    pb::RequestOp& op;
    void operator()(const TxnGet& get) const { *op.mutable_request_range() = rangeRequestOf(get.key, get.options); }
    void operator()(const TxnPut& put) const {
        *op.mutable_request_put() = putRequestOf(put.key, put.value, put.options);
    }
    void operator()(const TxnDelete& gone) const {
        pb::DeleteRangeRequest& request = *op.mutable_request_delete_range();
        request.set_key(gone.key);
        request.set_range_end(gone.rangeEnd);
        request.set_prev_kv(gone.prevKv);
    }
};

pb::TxnRequest requestOf(const Txn& txn) {
    pb::TxnRequest request;
    for (const TxnCompare& compare : txn.compares) addCompare(request, compare);
    for (const TxnOp& op : txn.success) std::visit(OpWriter{*request.add_success()}, op);
    for (const TxnOp& op : txn.failure) std::visit(OpWriter{*request.add_failure()}, op);
    return request;
}

TxnResult resultOf(const pb::TxnResponse& in) {
    TxnResult out{headerOf(in.header()), in.succeeded(), {}};
    for (const pb::ResponseOp& response : in.responses()) {
        if (response.has_response_range())
            out.responses.emplace_back(rangeResultOf(response.response_range()));
        else if (response.has_response_put())
            out.responses.emplace_back(putResultOf(response.response_put()));
        else
            out.responses.emplace_back(deleteResultOf(response.response_delete_range()));
    }
    return out;
}

bool hasResponseForEach(const std::vector<TxnOp>& ops, const pb::TxnResponse& response) {
    return std::ranges::equal(ops, response.responses(), [](const TxnOp& op, const pb::ResponseOp& result) {
        return std::holds_alternative<TxnGet>(op) == result.has_response_range();
    });
}

class GrpcTxnClient final : public TxnClient {
public:
    explicit GrpcTxnClient(const ClientOptions& options)
        : m_options(options),
          m_endpoints(Servers{options.endpoints, options.credentials}, Probe::yes, options.dialTimeoutMs) {}

    base::Result<TxnResult> run(const Txn& txn) override {
        const auto isGet = [](const TxnOp& op) { return std::holds_alternative<TxnGet>(op); };
        const bool reads = std::ranges::all_of(txn.success, isGet) && std::ranges::all_of(txn.failure, isGet);
        const auto answer = callEtcd<pb::KV>(m_endpoints, m_options, reads ? Retry::reads : Retry::writes,
                                             &pb::KV::Stub::Txn, requestOf(txn));
        if (!answer.ok()) return answer.error();
        if (!hasResponseForEach(answer->succeeded() ? txn.success : txn.failure, *answer))
            return base::Error{base::Errc::internal, "the server's response does not match the transaction"};
        return resultOf(*answer);
    }

private:
    const ClientOptions m_options;
    Endpoints m_endpoints;
};

}  // namespace

bool isTooLarge(const base::Error& error) {
    return isApiError(error, base::ApiError::requestTooLarge) || isApiError(error, base::ApiError::tooManyOps) ||
           error.text.find("larger than max") != std::string::npos;
}

std::unique_ptr<TxnClient> TxnClient::create(const ClientOptions& options) {
    return std::make_unique<GrpcTxnClient>(options);
}

}  // namespace raftarium::client

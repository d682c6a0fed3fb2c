// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/telemetry/operation_codec.h"

#include "cluster/common/telemetry/codec_enums.h"
#include "proto/raftarium/telemetry.pb.h"

#include <utility>

namespace raftarium::telemetry {
namespace {

// Empty strings are skipped because setting one allocates.
template <typename Value, typename Proto>
void encodeKeysAndValue(const Value& in, Proto& out) {
    if (!in.key.empty()) out.set_key(in.key);
    if (!in.rangeEnd.empty()) out.set_range_end(in.rangeEnd);
    if (!in.value.empty()) out.set_value(in.value);
    out.set_value_size(in.valueSize);
    out.set_redacted(in.redacted);
}

template <typename Proto, typename Value>
void decodeKeysAndValue(const Proto& in, Value& out) {
    out.key = keyPreview(in.key());
    out.rangeEnd = keyPreview(in.range_end());
    out.value = valuePreview(in.value());
    out.valueSize = in.value_size();
    out.redacted = in.redacted();
}

void encodeBasicOperation(const BasicOperation& in, v1::BasicOperation& out) {
    out.set_kind(toProto(in.kind));
    encodeKeysAndValue(in, out);
    out.set_ignore_value(in.ignoreValue);
    out.set_lease(in.lease);
    out.set_revision(in.revision);
}

BasicOperation decodeBasicOperation(const v1::BasicOperation& in) {
    BasicOperation out;
    out.kind = fromProto(in.kind(), OperationKind::unknown);
    if (out.kind == OperationKind::unknown) return out;
    decodeKeysAndValue(in, out);
    out.ignoreValue = in.ignore_value();
    out.lease = in.lease();
    out.revision = in.revision();
    return out;
}

void encodeTransaction(const Transaction& in, v1::Transaction& out) {
    for (const Compare& compare : in.compares) {
        v1::Compare& added = *out.add_compares();
        added.set_target(toProto(compare.target));
        added.set_result(toProto(compare.result));
        encodeKeysAndValue(compare, added);
        added.set_number(compare.number);
    }
    for (const BasicOperation& operation : in.success) encodeBasicOperation(operation, *out.add_success());
    for (const BasicOperation& operation : in.failure) encodeBasicOperation(operation, *out.add_failure());
    out.set_compare_count(in.compareCount);
    out.set_success_count(in.successCount);
    out.set_failure_count(in.failureCount);
}

Transaction decodeTransaction(const v1::Transaction& in) {
    Transaction out;
    for (const v1::Compare& compare : in.compares()) {
        if (out.compares.size() == kTransactionItemsMax) break;
        Compare& added = out.compares.emplace_back();
        added.target = fromProto(compare.target(), CompareTarget::version);
        added.result = fromProto(compare.result(), CompareResult::equal);
        decodeKeysAndValue(compare, added);
        added.number = compare.number();
    }
    for (const v1::BasicOperation& operation : in.success())
        if (out.success.size() < kTransactionItemsMax) out.success.push_back(decodeBasicOperation(operation));
    for (const v1::BasicOperation& operation : in.failure())
        if (out.failure.size() < kTransactionItemsMax) out.failure.push_back(decodeBasicOperation(operation));
    out.compareCount = in.compare_count();
    out.successCount = in.success_count();
    out.failureCount = in.failure_count();
    return out;
}

}  // namespace

void toProto(const Operation& operation, v1::Operation& out) {
    encodeBasicOperation(operation, *out.mutable_basic());
    out.set_number(operation.number);
    out.set_member(operation.member);
    if (!operation.name.empty()) out.set_name(operation.name);
    if (!operation.peerUrls.empty()) out.set_peer_urls(operation.peerUrls);
    for (const ConfChange& change : operation.furtherChanges) {
        v1::ConfChange& added = *out.add_further_changes();
        added.set_kind(toProto(change.kind));
        added.set_member(change.member);
    }
    if (operation.kind == OperationKind::txn) encodeTransaction(*operation.transaction, *out.mutable_transaction());
}

Operation fromProto(const v1::Operation& in, const std::string& summary) {
    Operation out(decodeBasicOperation(in.basic()));
    if (out.kind == OperationKind::unknown) {
        out.originalSummary = summary;
        return out;
    }
    out.number = in.number();
    out.member = in.member();
    out.name = keyPreview(in.name());
    out.peerUrls = valuePreview(in.peer_urls());
    for (const v1::ConfChange& change : in.further_changes())
        if (out.furtherChanges.size() < kFurtherChangesMax)
            out.furtherChanges.push_back({fromProto(change.kind(), OperationKind::otherConfChange), change.member()});
    if (in.has_transaction()) out.transaction = decodeTransaction(in.transaction());
    return out;
}

}  // namespace raftarium::telemetry

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/wire/request_operation.h"

#include "cluster/common/base/json_limits.h"
#include "cluster/common/base/protobuf_fields.h"
#include "cluster/common/telemetry/operation_text.h"
#include "cluster/common/telemetry/secret_key.h"

#include <nlohmann/json.hpp>

#include <utility>
#include <vector>

namespace raftarium::wire {

using base::FieldReader;

namespace {

using telemetry::BasicOperation;
using telemetry::keyPreview;
using telemetry::OperationKind;
using telemetry::valuePreview;

// A list in a transaction ends once its keys and values reach this size, which keeps telemetry batches small.
constexpr std::size_t kTransactionListBytes = 512;

// Of repeated fields the last one counts, as in protobuf.
std::string_view bytesField(std::string_view message, std::uint32_t number) {
    std::string_view found;
    for (FieldReader fields(message); fields.next();) {
        if (fields.number() == number && fields.isBytes()) found = fields.bytes();
    }
    return found;
}

std::uint64_t integerField(std::string_view message, std::uint32_t number) {
    std::uint64_t found = 0;
    for (FieldReader fields(message); fields.next();) {
        if (fields.number() == number && fields.isVarint()) found = fields.integer();
    }
    return found;
}

std::size_t countFields(std::string_view message, std::uint32_t number) {
    std::size_t count = 0;
    for (FieldReader fields(message); fields.next();) count += fields.number() == number ? 1 : 0;
    return count;
}

std::int64_t signedField(std::string_view message, std::uint32_t number) {
    return static_cast<std::int64_t>(integerField(message, number));
}

telemetry::Operation operationOfKind(OperationKind kind, std::string_view name = {}, std::int64_t number = 0) {
    telemetry::Operation out;
    out.kind = kind;
    out.name = keyPreview(name);
    out.number = number;
    return out;
}

BasicOperation readRangeOperation(OperationKind kind, std::string_view range) {
    BasicOperation out;
    out.kind = kind;
    out.key = keyPreview(bytesField(range, 1));
    out.rangeEnd = keyPreview(bytesField(range, 2));
    if (kind == OperationKind::range) out.revision = signedField(range, 4);
    return out;
}

BasicOperation readPutOperation(std::string_view put) {
    BasicOperation out;
    out.kind = OperationKind::put;
    std::string_view key, value;
    for (FieldReader fields(put); fields.next();) {
        if (fields.number() == 1) key = fields.bytes();
        if (fields.number() == 2) value = fields.bytes();
        if (fields.number() == 3) out.lease = static_cast<std::int64_t>(fields.integer());
        if (fields.number() == 5) out.ignoreValue = fields.integer() != 0;
    }
    out.key = keyPreview(key);
    if (out.ignoreValue) return out;
    out.redacted = telemetry::isSecret(key, value);
    if (!out.redacted) out.value = valuePreview(value);
    out.valueSize = static_cast<std::uint32_t>(value.size());
    return out;
}

telemetry::Compare readCompareOperation(std::string_view compare) {
    telemetry::Compare out;
    const std::uint64_t result = integerField(compare, 1), target = integerField(compare, 2);
    if (result <= 3) out.result = static_cast<telemetry::CompareResult>(result);
    if (target <= 4) out.target = static_cast<telemetry::CompareTarget>(target);
    out.key = keyPreview(bytesField(compare, 3));
    out.rangeEnd = keyPreview(bytesField(compare, 64));
    // The operands are fields 4 to 8, in the order of the targets.
    const std::uint32_t operand = 4 + static_cast<std::uint32_t>(out.target);
    const std::string_view value = out.target == telemetry::CompareTarget::value ? bytesField(compare, operand) : "";
    out.redacted = !value.empty() && telemetry::isSecret(out.key, value);
    if (!out.redacted) out.value = valuePreview(value);
    out.valueSize = static_cast<std::uint32_t>(value.size());
    out.number = signedField(compare, operand);
    return out;
}

BasicOperation readBranchOperation(std::string_view requestOp) {
    BasicOperation out;
    out.kind = OperationKind::emptyRequest;
    for (FieldReader fields(requestOp); fields.next();) {
        if (fields.number() == 1) out = readRangeOperation(OperationKind::range, fields.bytes());
        if (fields.number() == 2) out = readPutOperation(fields.bytes());
        if (fields.number() == 3) out = readRangeOperation(OperationKind::deleteRange, fields.bytes());
        if (fields.number() == 4) out = {.kind = OperationKind::txn};
    }
    return out;
}

// Reads the first items of the repeated field `number` into `out`, and returns the number of all items.
template <typename Item>
std::uint32_t readTransactionList(std::string_view txn, std::uint32_t number, Item (*read)(std::string_view),
                                  std::vector<Item>& out) {
    std::uint32_t count = 0;
    std::size_t bytes = 0;
    for (FieldReader fields(txn); fields.next();) {
        if (fields.number() != number) continue;
        if (++count > telemetry::kTransactionItemsMax || bytes >= kTransactionListBytes) continue;
        const Item& item = out.emplace_back(read(fields.bytes()));
        bytes += item.key.size() + item.rangeEnd.size() + item.value.size();
    }
    return count;
}

telemetry::Operation readTxnOperation(std::string_view body) {
    telemetry::Transaction txn;
    txn.compareCount = readTransactionList(body, 1, readCompareOperation, txn.compares);
    txn.successCount = readTransactionList(body, 2, readBranchOperation, txn.success);
    txn.failureCount = readTransactionList(body, 3, readBranchOperation, txn.failure);
    telemetry::Operation out =
        operationOfKind(OperationKind::txn, {}, std::int64_t{txn.successCount} + txn.failureCount);
    out.transaction = std::move(txn);
    return out;
}

telemetry::Operation readAlarmOperation(std::string_view alarm) {
    static constexpr OperationKind kActions[] = {OperationKind::alarmGet, OperationKind::alarmRaise,
                                                 OperationKind::alarmClear};
    const std::uint64_t action = integerField(alarm, 1);
    if (action >= 3) return operationOfKind(OperationKind::malformedRequest);
    telemetry::Operation out = operationOfKind(kActions[action], {}, signedField(alarm, 3));
    out.member = integerField(alarm, 2);
    return out;
}

// `number` is the field of InternalRaftRequest that holds `body`.
telemetry::Operation readOperation(std::uint32_t number, std::string_view body) {
    switch (number) {
        case 3:
            return telemetry::Operation(readRangeOperation(OperationKind::range, body));
        case 4:
            return telemetry::Operation(readPutOperation(body));
        case 5:
            return telemetry::Operation(readRangeOperation(OperationKind::deleteRange, body));
        case 6:
            return readTxnOperation(body);
        case 7:
            return telemetry::Operation(
                BasicOperation{.kind = OperationKind::compact, .revision = signedField(body, 1)});
        case 8: {
            telemetry::Operation grant = operationOfKind(OperationKind::leaseGrant, {}, signedField(body, 1));
            grant.lease = signedField(body, 2);
            return grant;
        }
        case 9:
            return telemetry::Operation(
                BasicOperation{.kind = OperationKind::leaseRevoke, .lease = signedField(body, 1)});
        case 10:
            return readAlarmOperation(body);
        case 11:
            return operationOfKind(OperationKind::leaseCheckpoint, {}, static_cast<std::int64_t>(countFields(body, 1)));
        case 1300:
            return operationOfKind(OperationKind::clusterVersion, bytesField(body, 1));
        case 1301:
            return operationOfKind(OperationKind::publish, bytesField(bytesField(body, 2), 1));
        case 1302:
            if (integerField(body, 1) == 0) return operationOfKind(OperationKind::downgradeCancel);
            return operationOfKind(OperationKind::downgrade, bytesField(body, 2));
        default:
            break;
    }
    if (telemetry::authRequestName(number).empty()) return operationOfKind(OperationKind::otherRequest, {}, number);
    // Field 1 is the user or role. The other fields can be secret.
    return operationOfKind(OperationKind::auth, bytesField(body, 1), number);
}

nlohmann::json parseJson(std::string_view text) { return base::parseLimitedJson<nlohmann::json>(text); }

std::string stringMember(const nlohmann::json& object, const char* name) {
    if (!object.is_object()) return {};
    const auto it = object.find(name);
    return it != object.end() && it->is_string() ? it->get<std::string>() : std::string();
}

telemetry::Operation readLegacyOperation(std::string_view request) {
    const std::string_view method = bytesField(request, 2), path = bytesField(request, 3),
                           value = bytesField(request, 4);
    if (method == "PUT" && path == "/0/version") return operationOfKind(OperationKind::clusterVersion, value);
    if (method == "PUT" && path.starts_with("/0/members/") && path.ends_with("/attributes"))
        return operationOfKind(OperationKind::publish, stringMember(parseJson(value), "name"));
    telemetry::Operation out = operationOfKind(OperationKind::v2Request, method);
    out.key = valuePreview(path);
    return out;
}

bool isLegacyMethod(std::string_view text) {
    return text == "PUT" || text == "POST" || text == "DELETE" || text == "GET" || text == "QGET" || text == "SYNC";
}

// `type` is a raftpb.ConfChangeType.
OperationKind confChangeKind(std::uint64_t type) {
    static constexpr OperationKind kKinds[] = {OperationKind::addMember, OperationKind::removeMember,
                                               OperationKind::updateMember, OperationKind::addLearner};
    return type < 4 ? kKinds[type] : OperationKind::otherConfChange;
}

telemetry::Operation readConfChangeOperation(std::string_view data) {
    std::uint64_t type = 0, id = 0;
    std::string_view context;
    FieldReader fields(data);
    while (fields.next()) {
        if (fields.number() == 2) type = fields.integer();
        if (fields.number() == 3) id = fields.integer();
        if (fields.number() == 4) context = fields.bytes();
    }
    if (!fields.ok()) return operationOfKind(OperationKind::malformedConfChange);
    const nlohmann::json member = parseJson(context);
    telemetry::Operation out = operationOfKind(confChangeKind(type), stringMember(member, "name"));
    out.member = id;
    if (!member.is_object()) return out;
    if (member.contains("isPromote") && member["isPromote"] == true) out.kind = OperationKind::promoteMember;
    if (type == 1 || !member.contains("peerURLs") || !member["peerURLs"].is_array()) return out;
    std::string urls;
    for (const auto& url : member["peerURLs"]) {
        if (url.is_string()) urls += (urls.empty() ? "" : ",") + url.get<std::string>();
    }
    out.peerUrls = valuePreview(urls);
    return out;
}

telemetry::Operation readConfChangeV2Operation(std::string_view data) {
    telemetry::Operation out = operationOfKind(OperationKind::leaveJoint);
    FieldReader fields(data);
    while (fields.next()) {
        if (fields.number() != 2 || !fields.isBytes()) continue;
        const telemetry::ConfChange change{confChangeKind(integerField(fields.bytes(), 1)),
                                           integerField(fields.bytes(), 2)};
        if (out.kind == OperationKind::leaveJoint) {
            out.kind = change.kind;
            out.member = change.member;
        } else if (out.furtherChanges.size() < telemetry::kFurtherChangesMax) {
            out.furtherChanges.push_back(change);
        }
    }
    if (!fields.ok()) return operationOfKind(OperationKind::malformedConfChange);
    return out;
}

}  // namespace

telemetry::Operation operationOfRequest(std::string_view request) {
    std::uint32_t number = 0;
    std::string_view body;
    FieldReader fields(request);
    while (fields.next()) {
        if (!fields.isBytes() || fields.number() == 100) continue;
        if (fields.number() == 2) return readLegacyOperation(isLegacyMethod(fields.bytes()) ? request : fields.bytes());
        number = fields.number();
        body = fields.bytes();
    }
    if (!fields.ok()) return operationOfKind(OperationKind::malformedRequest);
    return number == 0 ? operationOfKind(OperationKind::emptyRequest) : readOperation(number, body);
}

telemetry::Operation operationOfEntry(raft::EntryType type, std::string_view data) {
    if (data.empty())
        return operationOfKind(type == raft::EntryType::normal ? OperationKind::noop : OperationKind::leaveJoint);
    switch (type) {
        case raft::EntryType::normal:
            return operationOfRequest(data);
        case raft::EntryType::confChange:
            return readConfChangeOperation(data);
        case raft::EntryType::confChangeV2:
            return readConfChangeV2Operation(data);
    }
    return operationOfKind(OperationKind::otherEntryType);
}

}  // namespace raftarium::wire

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/telemetry/operation_text.h"

#include "cluster/common/base/byte_text.h"
#include "cluster/common/base/coding.h"
#include "cluster/common/base/lease_id.h"

#include <algorithm>
#include <utility>

namespace raftarium::telemetry {
namespace {

constexpr std::size_t kKeyTextMax = 48;

constexpr std::pair<std::int64_t, std::string_view> kAuthRequests[] = {
    {1000, "auth enable"},
    {1011, "auth disable"},
    {1012, "authenticate"},
    {1013, "auth status"},
    {1100, "user add"},
    {1101, "user delete"},
    {1102, "user get"},
    {1103, "user change password"},
    {1104, "user grant role"},
    {1105, "user revoke role"},
    {1106, "user list"},
    {1107, "role list"},
    {1200, "role add"},
    {1201, "role delete"},
    {1202, "role get"},
    {1203, "role grant permission"},
    {1204, "role revoke permission"},
};

// Most keys and values need no escaping, and copying them is much faster than base::byteText().
bool needsNoEscaping(std::string_view bytes) {
    return std::all_of(bytes.begin(), bytes.end(), [](char c) { return c > ' ' && c < 0x7F && c != '\\'; });
}

std::string shortKeyText(std::string_view key) {
    if (key.size() <= kKeyTextMax && needsNoEscaping(key)) return std::string(key);
    return base::byteTextEnds(key, kKeyTextMax);
}

std::string shortValueText(std::string_view value, std::size_t bytesMax) {
    constexpr std::string_view kEllipsis = "…";
    if (!needsNoEscaping(value.substr(0, bytesMax + 1))) return base::byteTextBegin(value, bytesMax);
    if (value.size() <= bytesMax) return std::string(value);
    return std::string(value.substr(0, bytesMax - kEllipsis.size())).append(kEllipsis);
}

// Appends "x = 5" to `text`, leaving `reserved` bytes of the summary free.
void appendAssignment(std::string& text, const BasicOperation& put, std::string_view value, std::size_t reserved) {
    text += shortKeyText(put.key);
    if (put.ignoreValue) return;
    text += " = ";
    if (put.redacted)
        text += kRedactedText;
    else
        text += shortValueText(value, kSummaryBytesMax - text.size() - reserved);
}

std::string putSummary(const Operation& put) {
    const std::string lease = put.lease != 0 ? " lease " + base::leaseIdText(put.lease) : std::string();
    std::string text = "put ";
    appendAssignment(text, put, put.value, lease.size());
    text += lease;
    return text;
}

std::string alarmSummary(std::string_view action, const Operation& alarm) {
    static constexpr std::string_view kTypes[] = {"all", "NOSPACE", "CORRUPT"};
    std::string text = "alarm ";
    text.append(action).append(" ").append(alarm.number >= 0 && alarm.number < 3 ? kTypes[alarm.number] : "?");
    return text + " on " + base::hexId(alarm.member);
}

std::string authSummary(const Operation& request) {
    const std::string_view verb = authRequestName(request.number);
    std::string text(verb.empty() ? "auth request" : verb);
    if (!request.name.empty()) text += ' ' + shortKeyText(request.name);
    return text;
}

std::string confChangeVerb(OperationKind kind) {
    switch (kind) {
        case OperationKind::addMember:
            return "add ";
        case OperationKind::addLearner:
            return "add learner ";
        case OperationKind::promoteMember:
            return "promote ";
        case OperationKind::removeMember:
            return "remove ";
        case OperationKind::updateMember:
            return "update ";
        default:
            return "conf change ";
    }
}

std::string confChangeSummary(const Operation& change) {
    std::string text = confChangeVerb(change.kind);
    text += change.name.empty() ? base::hexId(change.member) : base::byteTextBegin(change.name, 32);
    if (!change.peerUrls.empty())
        return text + ' ' + base::byteTextBegin(change.peerUrls, kSummaryBytesMax - text.size() - 1);
    if (change.furtherChanges.empty()) return text;
    for (const ConfChange& further : change.furtherChanges)
        text += ", " + confChangeVerb(further.kind) + base::hexId(further.member);
    return base::byteTextBegin(text, kSummaryBytesMax);
}

// The summary of a kind that has no fields.
std::string_view fixedSummary(OperationKind kind) {
    switch (kind) {
        case OperationKind::unknown:
            return "unknown operation";
        case OperationKind::noop:
            return "noop";
        case OperationKind::downgradeCancel:
            return "downgrade cancel";
        case OperationKind::leaveJoint:
            return "leave joint configuration";
        case OperationKind::emptyRequest:
            return "empty request";
        case OperationKind::malformedRequest:
            return "request (not decodable)";
        case OperationKind::malformedConfChange:
            return "conf change (not decodable)";
        case OperationKind::otherEntryType:
            return "entry of unknown type";
        default:
            return {};
    }
}

}  // namespace

std::string summaryOf(const Operation& operation) {
    if (!operation.originalSummary.empty()) return operation.originalSummary;
    if (isMemberChange(operation.kind) || operation.kind == OperationKind::otherConfChange)
        return confChangeSummary(operation);
    switch (operation.kind) {
        case OperationKind::range:
            return !operation.name.empty() ? base::byteTextBegin(operation.name, 32)
                                           : "range " + keyRangeText(operation);
        case OperationKind::put:
            return putSummary(operation);
        case OperationKind::deleteRange:
            return "delete " + keyRangeText(operation);
        case OperationKind::txn:
            return "txn " + std::to_string(operation.number) + (operation.number == 1 ? " op" : " ops");
        case OperationKind::compact:
            return "compact " + std::to_string(operation.revision);
        case OperationKind::leaseGrant:
            return "lease grant " + std::to_string(operation.number) + " s";
        case OperationKind::leaseRevoke:
            return "lease revoke " + base::leaseIdText(operation.lease);
        case OperationKind::leaseCheckpoint:
            return "lease checkpoint " + std::to_string(operation.number);
        case OperationKind::alarmGet:
            return alarmSummary("get", operation);
        case OperationKind::alarmRaise:
            return alarmSummary("raise", operation);
        case OperationKind::alarmClear:
            return alarmSummary("clear", operation);
        case OperationKind::clusterVersion:
            return "cluster version " + shortKeyText(operation.name);
        case OperationKind::publish:
            return "publish " + shortKeyText(operation.name);
        case OperationKind::downgrade:
            return "downgrade " + shortKeyText(operation.name);
        case OperationKind::auth:
            return authSummary(operation);
        case OperationKind::v2Request:
            return base::byteTextBegin(operation.name, 16) + ' ' + base::byteTextBegin(operation.key, 80);
        case OperationKind::otherRequest:
            return !operation.name.empty() ? base::byteTextBegin(operation.name, 32)
                                           : "request of kind " + std::to_string(operation.number);
        default:
            return std::string(fixedSummary(operation.kind));
    }
}

std::string keyRangeText(const BasicOperation& operation) {
    std::string text = shortKeyText(operation.key);
    if (operation.rangeEnd.empty()) return text;
    text += "..";
    if (operation.rangeEnd != std::string_view("\0", 1)) text += shortKeyText(operation.rangeEnd);
    return text;
}

std::string assignmentText(const BasicOperation& put) {
    constexpr std::string_view kPadding = "................";
    const std::string_view value = put.value;
    std::string text;
    appendAssignment(text, put, value.substr(0, value.find(kPadding)), 0);
    return text;
}

std::string_view authRequestName(std::int64_t field) {
    for (const auto& [number, name] : kAuthRequests)
        if (number == field) return name;
    return {};
}

}  // namespace raftarium::telemetry

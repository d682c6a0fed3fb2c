// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/telemetry/old_summaries.h"

#include "cluster/common/base/byte_text.h"
#include "cluster/common/base/coding.h"
#include "cluster/common/base/lease_id.h"
#include "cluster/common/telemetry/operation_text.h"

#include <charconv>
#include <utility>

namespace raftarium::telemetry {
namespace {

// The first match wins, so a prefix comes before any shorter prefix of itself.
constexpr std::pair<std::string_view, OperationKind> kOldPrefixes[] = {
    {"put ", OperationKind::put},
    {"noop", OperationKind::noop},
    {"range ", OperationKind::range},
    {"delete ", OperationKind::deleteRange},
    {"txn ", OperationKind::txn},
    {"compact ", OperationKind::compact},
    {"lease grant ", OperationKind::leaseGrant},
    {"lease revoke ", OperationKind::leaseRevoke},
    {"lease checkpoint ", OperationKind::leaseCheckpoint},
    {"alarm get ", OperationKind::alarmGet},
    {"alarm raise ", OperationKind::alarmRaise},
    {"alarm clear ", OperationKind::alarmClear},
    {"cluster version ", OperationKind::clusterVersion},
    {"publish ", OperationKind::publish},
    {"downgrade cancel", OperationKind::downgradeCancel},
    {"downgrade ", OperationKind::downgrade},
    {"add learner ", OperationKind::addLearner},
    {"add ", OperationKind::addMember},
    {"promote ", OperationKind::promoteMember},
    {"remove ", OperationKind::removeMember},
    {"update ", OperationKind::updateMember},
    {"leave joint configuration", OperationKind::leaveJoint},
    {"request of kind ", OperationKind::otherRequest},
    {"empty request", OperationKind::emptyRequest},
    {"request (not decodable)", OperationKind::malformedRequest},
    {"conf change (not decodable)", OperationKind::malformedConfChange},
    {"entry of unknown type", OperationKind::otherEntryType},
};

constexpr std::pair<std::int64_t, std::string_view> kOldAuthPrefixes[] = {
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

OperationKind takeOldPrefix(std::string_view& text) {
    for (const auto& [prefix, kind] : kOldPrefixes) {
        if (!text.starts_with(prefix)) continue;
        text.remove_prefix(prefix.size());
        return kind;
    }
    return OperationKind::unknown;
}

// Removes and returns the text before `separator`, or all of it. The separator is removed too.
std::string_view takeUntil(std::string_view& text, std::string_view separator) {
    const std::size_t at = text.find(separator);
    const std::string_view head = text.substr(0, at);
    text.remove_prefix(at == std::string_view::npos ? text.size() : at + separator.size());
    return head;
}

std::string unescapedBytes(std::string_view text) {
    auto bytes = base::bytesOfText(text);
    return bytes ? std::move(*bytes) : std::string(text);
}

std::int64_t leadingNumber(std::string_view text) {
    std::int64_t number = 0;
    (void)std::from_chars(text.data(), text.data() + text.size(), number);
    return number;
}

std::uint64_t hexIdOrZero(std::string_view text) { return base::parseHexId(text).value_or(0); }

void parseOldPut(std::string_view text, Operation& out) {
    constexpr std::string_view kLease = " lease ", kEquals = " = ";
    if (const std::size_t at = text.rfind(kLease); at != std::string_view::npos) {
        out.lease = base::parseAnyLeaseId(text.substr(at + kLease.size())).value_or(0);
        // In "x = lease 1f", the words are the value.
        const std::size_t equals = text.find(kEquals);
        if (equals != std::string_view::npos && at < equals + kEquals.size()) out.lease = 0;
        if (out.lease != 0) text = text.substr(0, at);
    }
    out.ignoreValue = text.find(kEquals) == std::string_view::npos;
    out.key = keyPreview(unescapedBytes(takeUntil(text, kEquals)));
    out.redacted = text == "…";
    if (out.redacted) return;
    out.value = valuePreview(unescapedBytes(text));
    if (!text.ends_with("…")) out.valueSize = static_cast<std::uint32_t>(out.value.size());
}

void parseOldRange(std::string_view text, Operation& out) {
    const bool hasEnd = text.find("..") != std::string_view::npos;
    out.key = keyPreview(unescapedBytes(takeUntil(text, "..")));
    if (hasEnd) out.rangeEnd = text.empty() ? std::string(1, '\0') : keyPreview(unescapedBytes(text));
}

void parseOldAlarm(std::string_view text, Operation& out) {
    const std::string_view type = takeUntil(text, " on ");
    out.number = type == "all" ? 0 : type == "NOSPACE" ? 1 : type == "CORRUPT" ? 2 : -1;
    out.member = hexIdOrZero(text);
}

// The text is "n4 http://...", "1a2b" or "1, remove 2". A word such as "a1" can be a name or an ID, so it sets both.
void parseOldMemberChange(std::string_view text, Operation& out) {
    std::string_view member = takeUntil(text, " ");
    const bool joint = member.ends_with(',');
    if (joint) member.remove_suffix(1);
    out.name = keyPreview(unescapedBytes(member));
    out.member = hexIdOrZero(member);
    if (!joint) out.peerUrls = valuePreview(unescapedBytes(text));
    while (joint && !text.empty() && out.furtherChanges.size() < kFurtherChangesMax) {
        std::string_view change = takeUntil(text, ", ");
        const OperationKind kind = takeOldPrefix(change);
        out.furtherChanges.push_back(
            {isMemberChange(kind) ? kind : OperationKind::otherConfChange, hexIdOrZero(change)});
    }
}

void parseOldAuthRequest(std::string_view text, Operation& out) {
    for (const auto& [field, prefix] : kOldAuthPrefixes) {
        if (!text.starts_with(prefix)) continue;
        out.kind = OperationKind::auth;
        out.number = field;
        if (text.size() > prefix.size()) out.name = keyPreview(unescapedBytes(text.substr(prefix.size() + 1)));
        return;
    }
}

void parseOldArguments(std::string_view text, Operation& out) {
    switch (out.kind) {
        case OperationKind::put:
            return parseOldPut(text, out);
        case OperationKind::range:
        case OperationKind::deleteRange:
            return parseOldRange(text, out);
        case OperationKind::txn:
        case OperationKind::leaseGrant:
        case OperationKind::leaseCheckpoint:
        case OperationKind::otherRequest:
            out.number = leadingNumber(text);
            return;
        case OperationKind::compact:
            out.revision = leadingNumber(text);
            return;
        case OperationKind::leaseRevoke:
            out.lease = base::parseAnyLeaseId(text).value_or(0);
            return;
        case OperationKind::alarmGet:
        case OperationKind::alarmRaise:
        case OperationKind::alarmClear:
            return parseOldAlarm(text, out);
        case OperationKind::clusterVersion:
        case OperationKind::publish:
        case OperationKind::downgrade:
            out.name = keyPreview(unescapedBytes(text));
            return;
        case OperationKind::unknown:
            return parseOldAuthRequest(text, out);
        default:
            if (isMemberChange(out.kind)) parseOldMemberChange(text, out);
    }
}

}  // namespace

Operation parseOldSummary(std::string_view summary) {
    Operation out;
    if (summary.empty()) return out;
    std::string_view arguments = summary;
    out.kind = takeOldPrefix(arguments);
    parseOldArguments(arguments, out);
    if (out.kind == OperationKind::unknown || summaryOf(out) != summary) out.originalSummary = summary;
    return out;
}

std::string parseOldProcessMessage(std::string_view status) {
    for (const std::string_view prefix : {"stopped", "killed (", "removed from the cluster", "exited with "}) {
        if (!status.starts_with(prefix)) continue;
        takeUntil(status, ": ");
        break;
    }
    return std::string(status);
}

}  // namespace raftarium::telemetry

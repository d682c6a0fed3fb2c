// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/listing/wal_entry_text.h"

#include "cluster/common/base/byte_text.h"
#include "cluster/common/base/lease_id.h"
#include "cluster/common/telemetry/operation_text.h"
#include "cluster/inspect/listing/styled_text.h"
#include "cluster/inspect/listing/wal_field_text.h"

#include <algorithm>

namespace raftarium::inspect {

namespace entry_text {
namespace {

using base::Text;
using Kind = telemetry::OperationKind;

constexpr std::size_t kKeyBytesMax = 64;
constexpr std::size_t kItemsListed = 3;

Text keys(std::string_view key, std::string_view end) {
    const Text first = styled(TextStyle::key, base::byteTextEnds(key, kKeyBytesMax));
    if (end.empty()) return first;
    if (end == std::string_view("\0", 1)) return untranslated("{0}..", {first});
    const bool prefix = end.size() == key.size() && end.starts_with(key.substr(0, key.size() - 1)) &&
                        static_cast<std::uint8_t>(end.back()) == static_cast<std::uint8_t>(key.back()) + 1;
    if (prefix) return {RAFTARIUM_TEXT("Wal", "{0} (prefix)"), {first}};
    return untranslated("{0}..{1}", {first, base::byteTextEnds(end, kKeyBytesMax)});
}

Text name(std::string_view text) { return styled(TextStyle::name, base::byteTextEnds(text, 48)); }

Text put(const telemetry::Operation& operation, const EntryPayload& payload) {
    const std::vector<KeyAccess> accesses = keyAccesses(payload);
    const Text key = keys(operation.key, {});
    Text text = operation.ignoreValue || accesses.empty()
                    ? Text{RAFTARIUM_TEXT("Wal", "{0} keeps its value"), {key}}
                    : untranslated("{0} = {1}", {key, storedValueText(accesses.back().key, accesses.back().value)});
    constexpr std::uint32_t kPutField = 4, kIgnoreLeaseField = 6;
    if (protoInteger(protoBytes(payload.data, kPutField), kIgnoreLeaseField) != 0)
        return {RAFTARIUM_TEXT("Wal", "{0}  keeps its lease"), {text}};
    if (operation.lease == 0) return text;
    return {RAFTARIUM_TEXT("Wal", "{0}  lease {1}"), {text, base::leaseIdText(operation.lease)}};
}

// Describes a transaction. Its first key leads the summary, so the operations on that key don't repeat it.
class TxnText {
public:
    TxnText(const telemetry::Transaction& txn, const EntryPayload& payload)
        : m_txn(txn), m_accesses(keyAccesses(payload)) {}

    Text text() const {
        if (m_accesses.empty()) return {RAFTARIUM_TEXT("Wal", "no operations"), {}};
        const Text lead = keys(m_accesses.front().key, m_accesses.front().rangeEnd);
        const Text success = branch(m_txn.success, m_txn.successCount);
        if (m_txn.compareCount == 0) return untranslated("{0}  {1}", {lead, success});
        Text condition = compare(0);
        const std::size_t listed = std::min(kItemsListed, m_txn.compares.size());
        for (std::size_t i = 1; i < listed; ++i)
            condition = {RAFTARIUM_TEXT("Wal", "{0} and {1}"), {condition, compare(i)}};
        condition = withRest(condition, m_txn.compareCount - listed);
        if (m_txn.failureCount == 0) return {RAFTARIUM_TEXT("Wal", "{0}  if {1} then {2}"), {lead, condition, success}};
        return {RAFTARIUM_TEXT("Wal", "{0}  if {1} then {2}, else {3}"),
                {lead, condition, success, branch(m_txn.failure, m_txn.failureCount)}};
    }

private:
    static Text withRest(const Text& listed, std::size_t rest) {
        return rest == 0 ? listed : Text{RAFTARIUM_TEXT("Wal", "{0} and {1} more"), {listed, rest}};
    }
    bool isLead(const std::string& key, const std::string& end) const {
        const KeyAccess& lead = m_accesses.front();
        return key == telemetry::keyPreview(lead.key) && end == telemetry::keyPreview(lead.rangeEnd);
    }

    // The compares are encoded first, so they have the same positions in m_accesses.
    Text compare(std::size_t at) const {
        static constexpr const char* kTargets[] = {"version", "create", "mod", "value", "lease"};
        static constexpr const char* kOperators[] = {"{0} = {1}", "{0} > {1}", "{0} < {1}", "{0} != {1}"};
        const telemetry::Compare& item = m_txn.compares[at];
        Text target = untranslated(kTargets[static_cast<std::size_t>(item.target)]);
        if (!isLead(item.key, item.rangeEnd))
            target = untranslated("{0}({1})", {target, keys(item.key, item.rangeEnd)});
        base::TextValue operand = item.number;
        if (item.target == telemetry::CompareTarget::lease) operand = base::leaseIdText(item.number);
        if (item.target == telemetry::CompareTarget::value)
            operand = storedValueText(item.key, at < m_accesses.size() ? m_accesses[at].value : std::string_view());
        return untranslated(kOperators[static_cast<std::size_t>(item.result)], {target, operand});
    }

    Text step(const telemetry::BasicOperation& item) const {
        if (item.kind == Kind::txn) return name("txn");
        if (item.kind == Kind::emptyRequest) return {RAFTARIUM_TEXT("Wal", "nothing"), {}};
        const Text verb =
            item.kind == Kind::range ? untranslated("range") : name(item.kind == Kind::put ? "put" : "delete");
        return isLead(item.key, item.rangeEnd) ? verb : untranslated("{0} {1}", {verb, keys(item.key, item.rangeEnd)});
    }

    Text branch(const std::vector<telemetry::BasicOperation>& items, std::uint32_t count) const {
        if (items.empty()) return {RAFTARIUM_TEXT("Wal", "nothing"), {}};
        Text list = step(items.front());
        const std::size_t listed = std::min(kItemsListed, items.size());
        for (std::size_t i = 1; i < listed; ++i) list = untranslated("{0}; {1}", {list, step(items[i])});
        return withRest(list, count - listed);
    }

    const telemetry::Transaction& m_txn;
    const std::vector<KeyAccess> m_accesses;
};

Text change(Kind kind, const Text& member) {
    if (kind == Kind::addMember) return {RAFTARIUM_TEXT("Wal", "add voter {0}"), {member}};
    if (kind == Kind::addLearner) return {RAFTARIUM_TEXT("Wal", "add learner {0}"), {member}};
    if (kind == Kind::promoteMember) return {RAFTARIUM_TEXT("Wal", "promote {0}"), {member}};
    if (kind == Kind::removeMember) return {RAFTARIUM_TEXT("Wal", "remove {0}"), {member}};
    return {RAFTARIUM_TEXT("Wal", "update {0}"), {member}};
}

Text changes(const telemetry::Operation& operation, const MemberNames& names) {
    Text text =
        change(operation.kind, operation.name.empty() ? memberText(operation.member, names) : name(operation.name));
    for (const telemetry::ConfChange& further : operation.furtherChanges)
        text = untranslated("{0}; {1}", {text, change(further.kind, memberText(further.member, names))});
    if (operation.peerUrls.empty()) return text;
    return untranslated("{0}  {1}", {text, styled(TextStyle::prose, base::byteTextBegin(operation.peerUrls, 80))});
}

Text alarm(const telemetry::Operation& operation, const MemberNames& names) {
    if (operation.kind == Kind::alarmGet) return {RAFTARIUM_TEXT("Wal", "list alarms"), {}};
    const std::vector<base::TextValue> values{operation.number == 1   ? "NOSPACE"
                                              : operation.number == 2 ? "CORRUPT"
                                                                      : "NONE",
                                              memberText(operation.member, names)};
    if (operation.kind == Kind::alarmRaise) return {RAFTARIUM_TEXT("Wal", "raise alarm {0} on {1}"), values};
    return {RAFTARIUM_TEXT("Wal", "clear alarm {0} on {1}"), values};
}

// Only the listed requests are read beyond their first field, because the others can hold a password there.
Text auth(const telemetry::Operation& operation, const EntryPayload& payload) {
    Text text = styled(TextStyle::prose, telemetry::authRequestName(operation.number));
    if (!operation.name.empty()) text = untranslated("{0} {1}", {text, name(operation.name)});
    const std::string_view request = protoBytes(payload.data, static_cast<std::uint32_t>(operation.number));
    const std::string_view second = protoBytes(request, 2);
    if (operation.number == 1104 || operation.number == 1105) return untranslated("{0} {1}", {text, name(second)});
    if (operation.number == 1204) return untranslated("{0} {1}", {text, keys(second, protoBytes(request, 3))});
    if (operation.number != 1203) return text;
    const std::uint64_t access = protoInteger(second, 1);
    return untranslated(access == 0   ? "{0} read {1}"
                        : access == 1 ? "{0} write {1}"
                                      : "{0} readwrite {1}",
                        {text, keys(protoBytes(second, 2), protoBytes(second, 3))});
}

}  // namespace
}  // namespace entry_text

base::Text walEntryText(const telemetry::Operation& operation, const EntryPayload& payload, const MemberNames& names) {
    using Kind = telemetry::OperationKind;
    if (telemetry::isMemberChange(operation.kind)) return entry_text::changes(operation, names);
    switch (operation.kind) {
        case Kind::put:
            return entry_text::put(operation, payload);
        case Kind::txn:
            return entry_text::TxnText(*operation.transaction, payload).text();
        case Kind::range:
        case Kind::deleteRange:
            return entry_text::keys(operation.key, operation.rangeEnd);
        case Kind::compact:
            return {RAFTARIUM_TEXT("Wal", "up to revision {0}"), {operation.revision}};
        case Kind::leaseGrant:
            return untranslated("{0}  TTL {1} s", {base::leaseIdText(operation.lease), operation.number});
        case Kind::leaseRevoke:
            return styled(TextStyle::code, base::leaseIdText(operation.lease));
        case Kind::alarmGet:
        case Kind::alarmRaise:
        case Kind::alarmClear:
            return entry_text::alarm(operation, names);
        case Kind::auth:
            return entry_text::auth(operation, payload);
        case Kind::publish:
            return {RAFTARIUM_TEXT("Wal", "{0} announces its name and client URLs"),
                    {entry_text::name(operation.name)}};
        case Kind::clusterVersion:
            return {RAFTARIUM_TEXT("Wal", "cluster version {0}"), {base::byteTextBegin(operation.name, 32)}};
        case Kind::noop:
            return {RAFTARIUM_TEXT("Wal", "empty entry"), {}};
        default:
            return styled(TextStyle::prose, telemetry::summaryOf(operation));
    }
}

}  // namespace raftarium::inspect

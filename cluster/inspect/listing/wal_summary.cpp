// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/listing/wal_summary.h"

#include "cluster/common/base/byte_text.h"
#include "cluster/common/base/coding.h"
#include "cluster/inspect/listing/styled_text.h"
#include "cluster/inspect/listing/wal_entry_text.h"
#include "cluster/server/auth/users.h"
#include "cluster/server/storage/wal/wal_format.h"
#include "cluster/server/wire/request_operation.h"

namespace raftarium::inspect {

namespace {

WalType walTypeOfOperation(telemetry::OperationKind kind) {
    using Kind = telemetry::OperationKind;
    static constexpr std::pair<Kind, WalType> kTypes[] = {
        {Kind::put, WalType::put},
        {Kind::txn, WalType::txn},
        {Kind::deleteRange, WalType::deleteRange},
        {Kind::range, WalType::range},
        {Kind::compact, WalType::compact},
        {Kind::leaseGrant, WalType::leaseGrant},
        {Kind::leaseRevoke, WalType::leaseRevoke},
        {Kind::leaseCheckpoint, WalType::leaseCheckpoint},
        {Kind::auth, WalType::auth},
        {Kind::publish, WalType::publish},
        {Kind::clusterVersion, WalType::version},
        {Kind::downgrade, WalType::downgrade},
        {Kind::downgradeCancel, WalType::downgrade},
        {Kind::noop, WalType::noop},
        {Kind::v2Request, WalType::v2Request},
    };
    for (const auto& [operation, type] : kTypes)
        if (operation == kind) return type;
    if (kind >= Kind::alarmGet && kind <= Kind::alarmClear) return WalType::alarm;
    return kind >= Kind::addMember && kind <= Kind::leaveJoint ? WalType::confChange : WalType::unknown;
}

std::optional<base::Text> snapshotRecordText(std::string_view data, const MemberNames& names) {
    const auto mark = storage::decodeWalSnapshotMark(data);
    if (!mark) return std::nullopt;
    base::Text text{RAFTARIUM_TEXT("Wal", "index {0}, term {1}"), {mark->index, mark->term}};
    const auto& voters = mark->confState.voters;
    if (voters.empty()) return text;
    base::Text list = memberText(voters.front(), names);
    for (std::size_t i = 1; i < voters.size() && i < 9; ++i)
        list = untranslated("{0}, {1}", {list, memberText(voters[i], names)});
    if (voters.size() > 9) list = untranslated("{0}, …", {list});
    return base::Text{RAFTARIUM_TEXT("Wal", "{0}, voters {1}"), {text, list}};
}

base::Text effectText(const EntryOutcome& outcome) {
    if (outcome.mayChangeKeys || (outcome.changedKeys && outcome.mayBeRejected))
        return {RAFTARIUM_TEXT("Wal", "may have had no effect"), {}};
    if (!outcome.changedKeys) return {RAFTARIUM_TEXT("Wal", "no change"), {}};
    if (outcome.knowsRevision()) return untranslated("rev {0}", {outcome.revision});
    if (outcome.hasRevisionLimit()) return untranslated("rev {0}–{1}", {outcome.revision, outcome.maxRevision});
    return {RAFTARIUM_TEXT("Wal", "applied, rev unknown"), {}};
}

std::optional<base::Text> otherRecordText(WalRecordKind kind, std::string_view data, const MemberNames& names) {
    if (kind == WalRecordKind::crc) return base::Text{RAFTARIUM_TEXT("Wal", "CRC seed"), {}};
    if (kind == WalRecordKind::snapshot) return snapshotRecordText(data, names);
    if (kind == WalRecordKind::metadata) {
        if (data.empty()) return base::Text{RAFTARIUM_TEXT("Wal", "no metadata"), {}};
        const auto metadata = storage::decodeWalMetadata(data);
        if (!metadata) return std::nullopt;
        return base::Text{RAFTARIUM_TEXT("Wal", "node {0}, cluster {1}"),
                          {memberText(metadata->nodeId, names), base::hexId(metadata->clusterId)}};
    }
    const auto state = kind == WalRecordKind::state ? storage::decodeWalState(data) : std::nullopt;
    if (!state) return std::nullopt;
    if (state->vote == 0)
        return base::Text{RAFTARIUM_TEXT("Wal", "term {0}, no vote, commit {1}"), {state->term, state->commit}};
    return base::Text{RAFTARIUM_TEXT("Wal", "term {0}, vote {1}, commit {2}"),
                      {state->term, memberText(state->vote, names), state->commit}};
}

}  // namespace

base::Text WalSummary::line() const {
    static constexpr std::pair<WalType, const char*> kPatterns[] = {
        {WalType::put, "put {0}"},
        {WalType::txn, "txn {0}"},
        {WalType::deleteRange, "delete {0}"},
        {WalType::range, "range {0}"},
        {WalType::compact, "compact {0}"},
        {WalType::leaseGrant, "lease grant {0}"},
        {WalType::leaseRevoke, "lease revoke {0}"},
        {WalType::noop, "noop"},
    };
    for (const auto& [each, pattern] : kPatterns)
        if (each == type) return untranslated(pattern, {text});
    return text;
}

WalType walTypeOf(WalRecordKind kind, std::string_view data) {
    switch (kind) {
        case WalRecordKind::entry: {
            const EntryPayload payload = entryPayload(data);
            return walTypeOfOperation(wire::operationOfEntry(payload.type, payload.data).kind);
        }
        case WalRecordKind::state:
            return WalType::hardState;
        case WalRecordKind::snapshot:
            return WalType::snapshot;
        case WalRecordKind::metadata:
            return WalType::metadata;
        case WalRecordKind::crc:
            return WalType::crc;
        case WalRecordKind::unknown:
            break;
    }
    return WalType::unknown;
}

std::string_view userOfEntry(std::string_view data) {
    constexpr std::uint32_t kHeaderField = 100, kUserField = 2;
    const std::string_view user = protoBytes(protoBytes(entryPayload(data).data, kHeaderField), kUserField);
    return user == auth::kRoot && walTypeOf(WalRecordKind::entry, data) == WalType::leaseRevoke ? "" : user;
}

WalSummary summarizeRecord(WalRecordKind kind, std::string_view data, const MemberNames& names) {
    const base::Text undecodable{RAFTARIUM_TEXT("Wal", "cannot be decoded"), {}};
    if (kind != WalRecordKind::entry)
        return {walTypeOf(kind, data), otherRecordText(kind, data, names).value_or(undecodable)};
    if (!storage::decodeWalEntry(data)) return {WalType::unknown, undecodable};
    const EntryPayload payload = entryPayload(data);
    const telemetry::Operation operation = wire::operationOfEntry(payload.type, payload.data);
    return {walTypeOfOperation(operation.kind), walEntryText(operation, payload, names),
            std::string(userOfEntry(data))};
}

bool canChangeKeys(WalType type) {
    return type == WalType::put || type == WalType::txn || type == WalType::deleteRange || type == WalType::leaseRevoke;
}

RecordFate fateWith(RecordFate fate, const std::optional<EntryOutcome>& outcome) {
    const bool isApplied = outcome && outcome->origin == ChangeOrigin::database;
    return fate == RecordFate::open && isApplied ? RecordFate::committed : fate;
}

std::optional<base::Text> resultText(WalType type, const std::optional<EntryOutcome>& outcome, RecordFate fate) {
    if (fate == RecordFate::lost) return styled(TextStyle::bad, base::Text{RAFTARIUM_TEXT("Wal", "lost"), {}});
    if (fate == RecordFate::overwritten)
        return styled(TextStyle::bad, base::Text{RAFTARIUM_TEXT("Wal", "overwritten"), {}});
    if (fate == RecordFate::overwrittenHere) return base::Text{RAFTARIUM_TEXT("Wal", "overwritten here"), {}};
    if (fate == RecordFate::writtenAgain) return base::Text{RAFTARIUM_TEXT("Wal", "written again later"), {}};
    if (outcome && !outcome->error.empty()) {
        constexpr std::string_view kPrefix = "etcdserver: ";
        return styled(TextStyle::bad, outcome->error.substr(outcome->error.starts_with(kPrefix) ? kPrefix.size() : 0));
    }
    const bool isOpenChange = type == WalType::confChange && outcome && outcome->mayBeRejected;
    if (!canChangeKeys(type) && !isOpenChange) return std::nullopt;
    if (!outcome || isOpenChange) return base::Text{RAFTARIUM_TEXT("Wal", "unknown"), {}};
    base::Text text = effectText(*outcome);
    if (outcome->deletedKeys == 1) text = {RAFTARIUM_TEXT("Wal", "1 key, {0}"), {text}};
    if (outcome->deletedKeys > 1) text = {RAFTARIUM_TEXT("Wal", "{0} keys, {1}"), {outcome->deletedKeys, text}};
    if (outcome->branch == TxnBranch::success)
        text = untranslated("{0}, {1}", {styled(TextStyle::good, "success"), text});
    if (outcome->branch == TxnBranch::failure)
        text = untranslated("{0}, {1}", {styled(TextStyle::name, "failure"), text});
    if (fate == RecordFate::committed) return text;
    return base::Text{RAFTARIUM_TEXT("Wal", "{0} if committed"), {text}};
}

}  // namespace raftarium::inspect

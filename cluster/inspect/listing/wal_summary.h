// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A WalSummary describes a WAL record in one line that names its keys and members. It never contains a password, a
// token or the content of a Kubernetes object. The text has styles (see styled_text.h).
#pragma once

#include "cluster/common/base/text.h"
#include "cluster/inspect/listing/wal_field_text.h"
#include "cluster/inspect/offline_values.h"
#include "cluster/inspect/wal/record_fate.h"
#include "cluster/inspect/wal/wal_request.h"
#include "cluster/inspect/wal/wal_values.h"

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>

namespace raftarium::inspect {

// clang-format off
enum class WalType : std::uint8_t {
    put, txn, deleteRange, range, compact, leaseGrant, leaseRevoke, leaseCheckpoint, alarm, auth, confChange,
    publish, version, downgrade, noop, v2Request, hardState, snapshot, metadata, crc, unknown
};
inline constexpr std::array<std::string_view, 21> kWalTypeNames = {
    "Put", "Txn", "DeleteRange", "Range", "Compact", "LeaseGrant", "LeaseRevoke", "LeaseCheckpoint", "Alarm", "Auth",
    "ConfChange", "Publish", "Version", "Downgrade", "Noop", "V2Request", "HardState", "Snapshot", "Metadata", "CRC",
    "Unknown"
};
// clang-format on

struct WalSummary {
    WalType type = WalType::unknown;
    base::Text text;     // it is meant to follow the type: "/a = 1"
    std::string user{};  // see userOfEntry()
    RequestKeys keys{};  // summarizeRecord() leaves this to the callers that need it

    std::string_view typeName() const { return kWalTypeNames[static_cast<std::size_t>(type)]; }
    base::Text line() const;  // for use without the type: "put /a = 1"
};

// `data` is the data field of the record.
WalType walTypeOf(WalRecordKind kind, std::string_view data);
// Returns the etcd user who sent the request, if that is known. etcd revokes expired leases in root's name, so a
// revocation by root has no user.
std::string_view userOfEntry(std::string_view data);
WalSummary summarizeRecord(WalRecordKind kind, std::string_view data, const MemberNames& names);

bool canChangeKeys(WalType type);
// Returns `fate`, unless the outcome shows that the database has applied an entry which the WAL leaves open.
RecordFate fateWith(RecordFate fate, const std::optional<EntryOutcome>& outcome);
// Returns "rev 5", "rev 5–7", "success, rev 4", "2 keys, rev 6", "rev 7 if committed", an error, "lost", "overwritten"
// or "unknown". Returns nullopt for a record that has no result worth showing, such as a HardState.
std::optional<base::Text> resultText(WalType type, const std::optional<EntryOutcome>& outcome, RecordFate fate);

}  // namespace raftarium::inspect

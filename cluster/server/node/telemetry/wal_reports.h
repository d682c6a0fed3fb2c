// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WalReports turns the records that the WAL writer has passed to the operating system into telemetry. Records are
// decoded only when they are reported. It is used only by the Raft loop.
#pragma once

#include "cluster/common/telemetry/storage_events.h"
#include "cluster/server/storage/wal/wal_tail.h"

#include <memory>
#include <optional>

namespace raftarium::node {

// Decodes a record. If the request may hold a password or a Kubernetes Secret, its bytes end after the record type.
telemetry::WalRecord walRecordOf(const storage::WalRecordHead& head);

class WalReports {
public:
    // The records that are already in `buffer` count as durable and as reported.
    WalReports(std::shared_ptr<storage::WalTailBuffer> buffer, std::optional<telemetry::WalReplay> replay);

    // Returns the newest `maxRecords` of the records written since the last call, or nothing if there are none.
    std::optional<telemetry::WalWritten> takeWritten(std::size_t maxRecords);
    void setSynced(storage::WalPosition position) { m_synced = position; }
    // Returns the tail of the WAL as of the last takeWritten(), so that the next event continues it.
    telemetry::WalTail tail() const;
    // Sets whether each write wakes the loop, so that the write is reported before its fsync finishes.
    void setWakeOnWrite(bool wake) { m_buffer->enableListener(wake); }

private:
    void checkForPasswords(std::uint64_t firstRecord);
    telemetry::WalWritten writtenSince(std::uint64_t firstRecord, std::size_t maxRecords) const;

    const std::shared_ptr<storage::WalTailBuffer> m_buffer;
    const std::optional<telemetry::WalReplay> m_replay;
    storage::WalEnd m_reported;
    storage::WalPosition m_synced;
    // Each CRC continues the previous one, so after a plain password any later CRC could confirm a guess at it.
    bool m_withholdCrcs = false;
};

}  // namespace raftarium::node

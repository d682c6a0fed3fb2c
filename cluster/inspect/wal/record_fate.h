// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// recordFate() says what became of an entry in one node's WAL. It combines what that WAL shows with what the running
// cluster reports, if there is one (see observe/entry_fate.h).
#pragma once

#include "cluster/common/telemetry/client_status.h"

#include <optional>

namespace raftarium::inspect {

// WalEvidence is what a WAL shows about one of its entry records.
struct WalEvidence {
    bool isReplaced = false;      // a later record ends the log before this one
    bool isWrittenAgain = false;  // it was replaced, but the final log has the same entry
    bool isCommitted = false;     // the entry is in the final log, at or below the recorded commit index
};

enum class RecordFate : std::uint8_t {
    open,  // it is not known to be committed
    committed,
    lost,  // it is still in this log, but the cluster has committed a log without it
    overwritten,
    overwrittenHere,  // another node's copy has committed, or still can
    writtenAgain,     // a later record has the same entry, and only that one counts
};

inline RecordFate recordFate(WalEvidence files, std::optional<telemetry::EntryFate> reported = std::nullopt) {
    using telemetry::EntryFate;
    const bool isRuledOut = reported == EntryFate::superseded || reported == EntryFate::overwritten;
    if (files.isWrittenAgain) return RecordFate::writtenAgain;
    if (files.isReplaced) return reported && !isRuledOut ? RecordFate::overwrittenHere : RecordFate::overwritten;
    if (files.isCommitted || reported == EntryFate::committed) return RecordFate::committed;
    if (reported == EntryFate::overwritten) return RecordFate::overwritten;  // by a snapshot, or just now
    return isRuledOut ? RecordFate::lost : RecordFate::open;
}

inline bool isReplaced(RecordFate fate) { return fate >= RecordFate::overwritten; }
inline bool mayTakeEffect(RecordFate fate) { return fate <= RecordFate::committed; }

}  // namespace raftarium::inspect

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// LogModel says what each entry of a log did when the log cannot be replayed, because the store before it is unknown.
// It is the only code that reasons about such a log. The history, the WAL listings, --repair and the post-mortem's
// check all ask it, so they cannot disagree. It works in three steps:
//   1. WriteLogReader reduces the requests to operations on single keys.
//   2. RejectionTracker decides which of them a permission or an alarm rejected.
//   3. Inference narrows the remaining outcomes and revisions, using the database's rows if there are any.
#pragma once

#include "cluster/inspect/outcomes/inference.h"
#include "cluster/inspect/wal/log_chain.h"

namespace raftarium::inspect {

class LogModel {
public:
    using RequestVisitor = std::function<void(raft::Index, const wire::DecodedRequest&)>;
    // The key's final state comes from one of these writes, which are newest first, or else from before the log.
    struct LastWrites {
        std::vector<const KeyOp*> ops;
        bool mayBeOlder = true;
    };

    LogModel(VersionTable& table, LogEvidence evidence, bool keepsValues);

    // Judges the entries from `first` to `last`. The rest of the chain only shows which users and alarms changed.
    base::Status read(const LogChain& chain, raft::Index first, raft::Index last, const ProgressCallback& progress,
                      const RequestVisitor& visit = {});
    // Call this once after read(). Inference explains the arguments and the result.
    base::Result<bool> infer(const ProgressCallback& progress, std::int64_t revision = kNoRevisionLimit,
                             std::int64_t compactRevision = kNoRevisionLimit);

    const WriteLog& log() const { return m_log; }
    const RejectionTracker& rejections() const { return m_rejections; }
    ReplayedStore& earlierStore() const { return *m_evidence.earlier; }
    raft::Index indexOf(const KeyOp& op) const { return m_table.indexBase() + m_log.entries[op.entry].entryId; }

    // These three need infer().
    const Inference& inference() const { return *m_inference; }
    EntryOutcome outcome(std::uint32_t position) const;  // in WriteLog::entries
    LastWrites lastWrites(std::uint32_t keyId) const;

private:
    VersionTable& m_table;
    LogEvidence m_evidence;
    const bool m_keepsValues;
    RejectionTracker m_rejections{m_evidence};
    WriteLog m_log;
    std::optional<Inference> m_inference;
};

}  // namespace raftarium::inspect

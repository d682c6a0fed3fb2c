// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/listing/wal_annotations.h"

#include "cluster/base/coding.h"

namespace raftarium::inspect {

void WalAnnotations::add(const WalSeen& seen) {
    const WalMark mark = markOf(seen);
    if (!mark.crcOk) return;
    if (mark.kind == WalRecordKind::metadata) {
        if (const auto metadata = storage::decodeWalMetadata(seen.frame.data)) {
            nodeId = base::hexId(metadata->nodeId);
            clusterId = base::hexId(metadata->clusterId);
        }
    }
    if (mark.kind == WalRecordKind::state) state = mark;
    if (mark.kind != WalRecordKind::entry || mark.index == 0) return;
    overwrites.add({mark.segment, mark.offset}, mark.index);
    collectMemberName(seen.frame.data, names);
}

AnnotatedRecord WalAnnotations::annotate(const WalRecordInfo& record) const {
    AnnotatedRecord out;
    out.summary = summarizeRecord(record.kind, record.dataBytes(), names);
    if (record.kind == WalRecordKind::entry && record.crcOk) {
        out.overwritten = overwrites.isOverwritten({record.sequence, record.offset}, record.index);
        if (outcomes != nullptr && !out.overwritten && outcomes->termAt(record.index) == record.term)
            out.outcome = outcomes->outcome(record.index);
    }
    out.result = resultText(out.summary.type, out.outcome, out.overwritten);
    return out;
}

}  // namespace raftarium::inspect

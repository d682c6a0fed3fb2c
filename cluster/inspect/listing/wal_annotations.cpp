// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/listing/wal_annotations.h"

#include "cluster/common/base/coding.h"

namespace raftarium::inspect {

void WalAnnotations::add(const WalSeen& seen) {
    const WalMark mark = markOf(seen);
    overview.add(mark);
    if (!mark.crcOk) return;
    if (mark.kind == WalRecordKind::metadata) {
        if (const auto metadata = storage::decodeWalMetadata(seen.frame.data)) {
            nodeId = base::hexId(metadata->nodeId);
            clusterId = base::hexId(metadata->clusterId);
        }
    }
    if (mark.kind == WalRecordKind::entry && mark.index != 0) collectMemberName(seen.frame.data, names);
}

AnnotatedRecord WalAnnotations::annotate(const WalMark& mark, std::string_view data) const {
    AnnotatedRecord out;
    out.summary = summarizeRecord(mark.kind, data, names);
    const RecordFate fate = fateOf(mark);
    out.overwritten = isReplaced(fate);
    if (mark.kind == WalRecordKind::entry && mark.crcOk && outcomes != nullptr && !out.overwritten &&
        outcomes->termAt(mark.index) == mark.term)
        out.outcome = outcomes->outcome(mark.index);
    out.result = resultText(out.summary.type, out.outcome, fateWith(fate, out.outcome));
    return out;
}

}  // namespace raftarium::inspect

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/history/revision_doubts.h"

#include "cluster/inspect/history/change_set.h"

namespace raftarium::inspect {

RevisionDoubts doubtsAtRevision(const StoreHistory& history, std::string_view key, bool asPrefix,
                                std::int64_t revision) {
    const HistoryInfo& info = history.info();
    const StoreHistory::KeyRange keys = history.find(key, asPrefix);
    RevisionDoubts doubts;
    for (auto id = keys.begin; id < keys.end; ++id)
        if (!history.stateAt(id, revision).certain) ++doubts.uncertainKeys;
    const bool isStored =
        revision >= info.compactRevision || (revision >= info.backupFrom && revision <= info.backupRevision);
    if (!isStored && (asPrefix || keys.begin == keys.end))
        doubts.whyKeysMayBeMissing = whyIncomplete(history, key, revision, info.compactRevision);
    return doubts;
}

}  // namespace raftarium::inspect

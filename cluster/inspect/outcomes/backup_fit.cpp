// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/outcomes/backup_fit.h"

#include "cluster/common/base/byte_text.h"
#include "cluster/common/base/coding.h"
#include "cluster/inspect/database/member_database.h"
#include "cluster/inspect/database/row_comparison.h"

#include <algorithm>

namespace raftarium::inspect {
namespace {

bool listsOnlyOtherMembers(DatabaseFile& backup, const std::vector<const MemberLog*>& logs) {
    bool listsAny = false, listsOurs = false;
    backup.scan(mvcc::Bucket::members, {}, {}, [&](std::string_view id, std::string_view) {
        listsAny = true;
        listsOurs =
            std::ranges::any_of(logs, [&](const MemberLog* log) { return id == base::hexId(log->metadata.nodeId); });
        return !listsOurs;
    });
    return listsAny && !listsOurs &&
           std::ranges::any_of(logs, [](const MemberLog* log) { return log->metadata.nodeId != 0; });
}

}  // namespace

base::Result<BackupFit> fitBackup(DatabaseFile& backup, const std::vector<const MemberLog*>& logs,
                                  const ProgressCallback& progress) {
    const auto compared = compareWithWrites(backup, logs, progress);
    if (!compared) return compared.error();
    const std::optional<RowDifferences>& found = *compared;
    const MemberLog& newest = **std::ranges::max_element(logs, {}, &MemberLog::logEnd);
    const auto restored = std::ranges::find_if(logs, &MemberLog::restored);
    const raft::Index index = backup.consistentIndex();

    // A backup can be older than a purged log, or newer than a log that lags. But a restore starts the indexes over.
    BackupFit fit;
    if (index > newest.lastIndex && restored != logs.end() && !newest.damage && !newest.tornTail)
        fit.mismatch = {RAFTARIUM_TEXT("Offline", "the backup is at index {0}, but the log ends at index {1}"),
                        {index, newest.lastIndex}};
    if (index == 0 || newest.termAt(index) != 0)
        fit.mismatch = logMismatch(newest, index, backup.consistentTerm(), backup.lastRowRevision());
    if (found && !found->keys.empty())
        fit.mismatch = {RAFTARIUM_TEXT("Offline", "the backup and the WAL disagree about {0}"),
                        {base::byteText(found->keys.front())}};
    if (!found && listsOnlyOtherMembers(backup, logs))
        fit.mismatch = {RAFTARIUM_TEXT("Offline", "the backup lists none of these members"), {}};
    fit.confirmed = found && !fit.mismatch;
    if (fit.mismatch && restored != logs.end())
        for (const auto& [snapshot, term] : (*restored)->snapshots)
            if (term == 1) fit.restoreIndex = snapshot;
    return fit;
}

}  // namespace raftarium::inspect

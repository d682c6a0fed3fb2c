// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/outcomes/write_log_audit.h"

#include "cluster/common/base/audit.h"

#include <string>

namespace raftarium::inspect {
namespace {

base::Error brokenLogEntry(std::size_t position, const std::string& problem) {
    return base::brokenInvariant("write " + std::to_string(position) + " of the log " + problem);
}

}  // namespace

base::Status auditRevisions(const std::deque<WriteEntry>& entries) {
    for (std::size_t i = 1; i < entries.size(); ++i) {
        const WriteEntry& previous = entries[i - 1];
        const WriteEntry& entry = entries[i];
        if (entry.minRevision > entry.maxRevision) return brokenLogEntry(i, "has no possible revision");
        const std::int64_t minRise = entry.changed == Known::yes ? 1 : 0, maxRise = entry.changed == Known::no ? 0 : 1;
        for (const std::int64_t rise :
             {entry.minRevision - previous.minRevision, entry.maxRevision - previous.maxRevision}) {
            if (rise < 0) return brokenLogEntry(i, "lowers the revision");
            if (rise < minRise || rise > maxRise)
                return brokenLogEntry(i,
                                      "creates " + std::to_string(rise) + " revisions, which does not fit its outcome");
        }
    }
    return {};
}

base::Status auditNarrowing(const std::deque<WriteEntry>& before, const std::deque<WriteEntry>& after) {
    if (before.size() != after.size()) return base::brokenInvariant("the number of writes in the log has changed");
    for (std::size_t i = 0; i < after.size(); ++i) {
        const WriteEntry& old = before[i];
        const WriteEntry& now = after[i];
        if (now.minRevision < old.minRevision || now.maxRevision > old.maxRevision)
            return brokenLogEntry(i, "has a wider range of revisions than before");
        if ((now.outcomes & ~old.outcomes) != 0 || (old.changed != Known::maybe && now.changed != old.changed))
            return brokenLogEntry(i, "has an outcome that was ruled out before");
    }
    return {};
}

}  // namespace raftarium::inspect

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// salvagePages() finds what a database has lost with its damaged pages, and replaces what it can. A row of the key
// bucket never changes, so any copy will do: another member's, or one on a page that the tree no longer reaches.
#pragma once

#include "cluster/inspect/database/database_file.h"

#include <memory>
#include <vector>

namespace raftarium::inspect {

struct PageLosses {
    bool incomplete = false;
    std::vector<RevisionGap> gaps;
    std::vector<base::Text> warnings;
};

// All files must have been opened with DatabaseMode::readable. The peers must share the database's history.
base::Result<PageLosses> salvagePages(DatabaseFile& database, const std::vector<std::shared_ptr<DatabaseFile>>& peers,
                                      const ProgressCallback& progress);

}  // namespace raftarium::inspect

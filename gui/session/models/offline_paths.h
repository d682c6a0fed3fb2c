// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function turns the paths that a user typed, dropped or passed on the command line into paths that OfflineSource
// can open.
#pragma once

#include "cluster/common/base/result.h"

#include <QStringList>

namespace raftarium::gui {

// Returns one or more data directories, one database file, or one folder of WAL segments. It searches two levels of
// subfolders, so avoid calling it on the GUI thread.
base::Result<QStringList> resolveOfflinePaths(const QStringList& paths);

}  // namespace raftarium::gui

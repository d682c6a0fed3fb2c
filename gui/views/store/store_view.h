// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The Store view shows one node's keys against its revisions, with the key index, the backend, reads, transactions,
// leases, compaction and the size of the database file.
#pragma once

#include "gui/kit/canvas/stage_view.h"

#include <memory>

namespace raftarium::gui {

std::unique_ptr<StageView> makeStoreView();

}  // namespace raftarium::gui

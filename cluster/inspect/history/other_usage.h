// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function measures what takes up space in a member's files besides keys and values.
#pragma once

#include "cluster/inspect/history/history_values.h"
#include "cluster/inspect/outcomes/offline_store.h"

namespace raftarium::inspect {

OtherUsage measureOtherUsage(const OfflineStore& store);

}  // namespace raftarium::inspect

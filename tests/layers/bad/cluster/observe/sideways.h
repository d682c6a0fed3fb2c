// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The layer check must reject this file, because the observer must not use the server.
#include "cluster/server/raft/types.h"

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Writes the keys of a file (key_file.h) into a cluster. The program that was asked for it reads the file, so that a
// relative path means its folder, and a pipe can be given; no supervisor is needed.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/action/action.h"
#include "cluster/control/client/etcd_types.h"

#include <string>

namespace raftarium::control {

base::Result<ActionOutcome> importKeys(const std::string& file, const client::ClientOptions& servers,
                                       bool skipExisting = false);
// Returns what the user must know about an import besides the number of keys.
std::vector<base::Text> importNotes(const ActionOutcome& outcome);

}  // namespace raftarium::control

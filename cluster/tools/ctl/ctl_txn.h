// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The lines of a transaction. They may be typed as for etcdctl, and a little more freely: a number without quotes, no
// blanks around a sign, a quoted value that begins with "-".
#pragma once

#include "cluster/control/client/txn.h"

#include <string>

namespace raftarium::tools {

base::Result<client::TxnCompare> parseTxnCompare(const std::string& line);  // value("key") = "text"
base::Result<client::TxnOp> parseTxnOp(const std::string& line);            // put key "a value" --prev-kv

}  // namespace raftarium::tools

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions describe the current thread's last OpenSSL error.
#pragma once

#include <string>

namespace raftarium::rpc {

// If the peer sent an alert, returns it in the words of etcd's log, which operators search for. Otherwise, returns "".
std::string remoteTlsError();

// Describes and clears the error.
std::string takeTlsError();

}  // namespace raftarium::rpc

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This client takes a lock by creating a key with a lease, and holds it by renewing the lease. It is naive on purpose:
// it acts as the holder until a renewal says that the lease is gone, however long its renewals go unanswered.

#pragma once

#include "cluster/control/client/etcd_client.h"
#include "cluster/control/requests/client_reporter.h"

#include <functional>

namespace raftarium::control {

inline constexpr const char* kLockKey = "lock";
inline constexpr std::int64_t kLockTtlSeconds = 10;

// Waits for the lock and holds it, until the lease is lost or `options.stop` is requested. It never releases the lock,
// so a client that is stopped looks like one that has crashed. `onSettled` is called whenever the client gets the lock
// or finds that it has to wait.
void holdLock(client::ClientOptions options, ClientReporter& reporter, const ClientReporter::Ticket& ticket,
              const std::function<void()>& onSettled);

}  // namespace raftarium::control

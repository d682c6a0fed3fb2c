// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A RestorePlan lists the writes that undo some changes in a running cluster, so that the user can review them first.
#pragma once

#include "cluster/client/etcd_client.h"
#include "cluster/client/key_writer.h"
#include "cluster/inspect/history/change_set.h"

namespace raftarium::keys {

struct RestorePlan {
    static constexpr std::size_t kMaxKeys = 10'000;

    struct Step {
        // Only the first three are written. A key is in conflict if it has changed since B.
        enum class Kind : std::uint8_t { create, overwrite, remove, unchanged, conflict, unknownValue };
        Kind kind = Kind::create;
        client::KeyWrite write;
        bool losesLease = false;
        bool terminating = false;  // Kubernetes would delete the restored object again
        bool writes() const { return kind <= Kind::remove; }
    };

    // `selected` has positions in `set.changes`.
    static base::Result<RestorePlan> prepare(client::EtcdClient& client, const inspect::ChangeSet& set,
                                             const std::vector<std::uint32_t>& selected,
                                             const inspect::ProgressCallback& progress = {});
    // Returns the number of writes. A transaction fails if one of its keys has changed since prepare().
    base::Result<std::size_t> apply(const client::ClientOptions& servers,
                                    const inspect::ProgressCallback& progress = {}) const;

    std::vector<Step> steps;
};

}  // namespace raftarium::keys

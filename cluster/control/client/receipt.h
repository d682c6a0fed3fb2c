// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A Receipt says that a request has taken effect: its node has admitted it, or is known to be frozen or down. The
// response may come much later, or only when a paused clock runs again. Copies share one state, and are thread-safe.
#pragma once

#include "cluster/common/clock/cluster_clock.h"

#include <functional>
#include <memory>
#include <stop_token>

namespace raftarium::client {

// If this variable is set, raftariumctl writes kReceiptByte to stderr once its request has taken effect.
inline constexpr char kReceiptVariable[] = "RAFTARIUM_RECEIPT";
inline constexpr char kReceiptByte = '\x06';

class Receipt {
public:
    class Scope;

    Receipt() = default;  // nobody waits for this receipt
    static Receipt awaited(std::function<void()> onConfirmed = {});
    // Returns the receipt of this thread's innermost Scope. The first request that can wait for a quorum confirms it.
    static Receipt current();

    bool isAwaited() const;  // and not confirmed yet
    void confirm() const;
    // Blocks until the receipt is confirmed. A node that never confirms it is taken to be frozen after 5 s. On a
    // cluster without a shared clock the limit is 250 ms, because etcd sends no receipts.
    void await(const clock::ClusterClock& clock, const std::stop_token& stop = {}) const;

private:
    struct State;
    std::shared_ptr<State> m_state;
};

class Receipt::Scope {
public:
    explicit Scope(Receipt receipt);
    ~Scope();
    Scope(const Scope&) = delete;
    Scope& operator=(const Scope&) = delete;

private:
    Receipt m_outer;
};

}  // namespace raftarium::client

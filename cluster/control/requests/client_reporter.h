// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ClientReporter keeps the status of each named client and passes every change to the cluster's observers. It does so
// on a thread of its own, so reporting never slows a client down. All methods are thread-safe.
#pragma once

#include "cluster/control/controller.h"

#include <array>
#include <condition_variable>
#include <map>
#include <mutex>
#include <thread>

namespace raftarium::control {

inline constexpr std::array kClientNames{"Alice", "Bob", "Carol", "Dave", "Erin", "Frank", "Grace", "Heidi"};

// In a lesson, one client may write and then read. In free play, a client keeps its role until it is removed.
enum class ClientRoles : std::uint8_t { changing, fixed };

class ClientReporter {
public:
    // Identifies one request of one client.
    struct Ticket {
        std::string name;
        telemetry::TimeNs sentNs = 0;
    };

    explicit ClientReporter(std::shared_ptr<Cluster> cluster, ClientRoles roles = ClientRoles::changing);

    // Replaces the client's previous request. A status without a name goes to the first client that is not waiting,
    // watching or in doubt about another write. In lockstep, this waits for the supervisor's current action.
    Ticket begin(telemetry::ClientStatus status);
    Ticket resume(const telemetry::ClientStatus& status);  // takes over a client that was reported before a rewind
    // Does nothing if the client has sent another request since.
    void update(const Ticket& ticket, const std::function<void(telemetry::ClientStatus&)>& change);
    void remove(const Ticket& ticket);
    std::optional<telemetry::ClientStatus> find(const std::string& name) const;

private:
    std::string freeName(const telemetry::ClientStatus& request) const;
    bool isOutdated() const;
    bool needsOwnInstants() const;
    void enqueue(const telemetry::ClientStatus& status);
    void run(const std::stop_token& stop);

    const std::shared_ptr<Cluster> m_cluster;
    const ClientRoles m_roles;
    const std::uint32_t m_rewinds;  // after another rewind, these clients belong to a branch and report nothing
    mutable std::mutex m_mutex;
    std::condition_variable_any m_queued;
    std::map<std::string, telemetry::ClientStatus> m_clients;
    std::vector<telemetry::ClientStatus> m_queue;
    std::jthread m_thread;  // last, because it sends the rest of the queue when it is destroyed
};

}  // namespace raftarium::control

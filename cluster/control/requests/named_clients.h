// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// NamedClients sends the requests of lessons and free play, and reports each one so that the stage can show who asked
// for what and what came back. A client talks to one node and never fails over, because the point is to see what that
// node does. All methods are thread-safe.
#pragma once

#include "cluster/control/requests/client_reporter.h"
#include "cluster/control/requests/watch_set.h"

namespace raftarium::control {

class NamedClients {
public:
    explicit NamedClients(const std::shared_ptr<Cluster>& cluster, ClientRoles roles = ClientRoles::changing)
        : m_cluster(cluster), m_roles(roles), m_reporter(cluster, roles) {}

    // Blocks until the response. A watch returns at once, and runs until it is canceled.
    base::Result<ClientResponse> send(const ClientRequest& request, std::int64_t timeoutMs,
                                      const std::stop_token& stop = {});
    // Blocks while the client waits for the lock and holds it. See lock_client.h.
    void lock(const std::string& client, const std::string& node, std::int64_t timeoutMs, const std::stop_token& stop,
              const std::function<void()>& onSettled);
    // Takes over a client as the history shows it after a rewind. The result continues its request, its watch or its
    // lock, and blocks as send() and lock() do. It is empty if the client has nothing left to do. A client whose
    // node is not a member is reported as disconnected.
    using Continuation = std::function<void(const std::stop_token&)>;
    // `known` is the client's request, for a caller that still has it.
    Continuation resume(const telemetry::ClientStatus& status, std::int64_t timeoutMs,
                        const std::optional<ClientRequest>& known = {});
    // Applies any action. If it is a simple request (see requestOf), a client is shown for it. In free play, the app
    // itself is shown as the client of any other action that writes to the log.
    base::Result<ActionOutcome> apply(const Action& action);
    // Shows the app as a client during `work`, so that its requests of this kind are not taken for another program's.
    // A transaction stands for all writes of keys. The client's last report has a count of 1, and the error if any.
    void showAppDuring(telemetry::OperationKind kind, const std::function<base::Status()>& work);
    // Takes the client off the stage, and cancels the watch that has its name.
    void remove(const std::string& client);
    std::optional<telemetry::ClientStatus> statusOf(const std::string& client) const { return m_reporter.find(client); }

private:
    base::Result<ClientResponse> sendAndReport(const ClientRequest& request, client::ClientOptions options,
                                               const ClientReporter::Ticket& ticket, const std::string& directory,
                                               bool wasSent);

    const std::shared_ptr<Cluster> m_cluster;
    const ClientRoles m_roles;
    ClientReporter m_reporter;
    WatchSet m_watches{m_reporter};
};

}  // namespace raftarium::control

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// TurnClients sends the requests of a cluster that runs in turns or steps. Clients are threads on real time, so each
// method waits until they have done all that they can without the cluster's clock. Use it from one thread.
#pragma once

#include "cluster/control/requests/named_clients.h"

#include <condition_variable>
#include <functional>
#include <map>
#include <mutex>
#include <thread>
#include <vector>

namespace raftarium::control {

class LocalCluster;

// A client's status, with the request that it belongs to.
struct TurnClient {
    telemetry::ClientStatus status;
    ClientRequest request;
};

class TurnClients {
public:
    // A rewind ends all clients, so create a new object after it.
    explicit TurnClients(std::shared_ptr<LocalCluster> cluster);

    // Whoever observes the cluster must pass on its events, from another thread.
    void noteEvent(const observe::Event& event);

    // Returns once the node has the request, or has responded. The request must name its client.
    base::Status send(const ClientRequest& request);
    // Continues the requests and watches that were open at the moment to which the cluster has been rewound.
    base::Status resume(const std::vector<TurnClient>& clients);
    // Returns once each client has reported the response that its node has sent, or the loss of its node.
    base::Status awaitResponses();
    base::Status awaitEndOfWatch(const std::string& client);
    std::vector<TurnClient> clients() const;
    void dismissAll();  // takes the clients off the stage

private:
    base::Result<std::uint64_t> openCallsAt(observe::NodeId node) const;
    base::Status await(const std::function<base::Result<bool>()>& isDone);
    telemetry::ClientStatus statusOf(const std::string& client) const;

    const std::shared_ptr<LocalCluster> m_cluster;
    mutable std::mutex m_mutex;
    std::condition_variable m_reported;
    std::map<std::string, TurnClient> m_clients;
    NamedClients m_named;
    std::vector<std::jthread> m_threads;  // last, because they use the others
};

}  // namespace raftarium::control

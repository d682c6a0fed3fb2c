// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A NodeObserver infers the state of one node that reports nothing itself. It combines the node's Raft messages, its
// WAL, its Status and a watch on its keys, and publishes the result as telemetry events.
#pragma once

#include "cluster/common/telemetry/event.h"
#include "cluster/control/client/credentials.h"
#include "cluster/server/raft/message.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

namespace raftarium::evidence {

struct ObservedNode {
    telemetry::NodeId id = 0;
    std::string name;
    std::string dataDir;     // empty if the WAL cannot be read from here
    client::Servers client;  // its client URL; without one, Status and keys stay unknown
    telemetry::Pace pace;    // from its command line; tickNs is 0 if unknown
    int pid = 0;             // 0 if unknown
    std::uint64_t incarnation = 0;
};

// All methods are called on one thread, the host's. The observer waits for the network on its own threads, but
// reads the WAL on the host's thread, because each message must be interpreted after the records that it depends on.
class NodeObserver {
public:
    struct Host {
        // Runs a task on the host's thread. It may be called from any thread until the observer is destroyed.
        std::function<void(std::function<void()>)> post;
        // Takes an event with its kind, cause and source. The host sets the node, the time and the sequence number.
        // Log entries carry their payload, as they do inside a node.
        std::function<void(telemetry::Event)> publish;
        // The state has changed in a way that no event expresses, so subscribers need a new full state.
        std::function<void()> republishState;
    };

    // Reads the existing WAL before it returns, and calls neither `publish` nor `republishState`.
    static std::unique_ptr<NodeObserver> create(const ObservedNode& node, Host host);
    virtual ~NodeObserver() = default;

    // The node has sent this message, whatever then happens to it. The host publishes MessageSent afterward.
    virtual void onSent(const raft::Message& message, const telemetry::MessageKey& key) = 0;
    // This message was passed to the node. The host has already published MessageReceived.
    virtual void onReceived(const raft::Message& message, const telemetry::MessageKey& key) = 0;
    // The node's process has exited. This publishes the rest of its WAL before it returns.
    virtual void finish() = 0;

    // Publishes any events that were held back under load, and returns the state after them. The host adds the link
    // faults.
    virtual telemetry::FullState state() const = 0;
};

}  // namespace raftarium::evidence

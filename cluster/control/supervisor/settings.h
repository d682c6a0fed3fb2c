// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Settings sends the pace, the protocol options, and the link and disk faults to the nodes. A background thread waits
// until each started or resumed node is serving and sends it all settings; only then is the node marked as running.
// An etcd node gets only the link faults, through its proxy, and stays suspended until the proxy has them.
// Calls are thread-safe, and return once the running nodes have applied the change.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/action/action.h"
#include "cluster/control/store/node_access.h"
#include "cluster/control/supervisor/fault_table.h"
#include "cluster/control/supervisor/mutex.h"
#include "cluster/control/supervisor/node_table.h"

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <thread>
#include <vector>

namespace raftarium::control {

class Settings {
public:
    // `table` and `access` must outlive this object.
    Settings(NodeTable& table, const NodeAccess& access);
    ~Settings();  // after NodeTable::end()
    Settings(const Settings&) = delete;
    Settings& operator=(const Settings&) = delete;

    base::Status changeFaults(const std::function<base::Status(FaultTable&)>& change);
    base::Status setDisk(const std::string& node, const observe::DiskFaults& disk);
    base::Status setPace(const PaceSpec& pace);
    base::Status setProtocol(std::optional<bool> preVote, std::optional<bool> checkQuorum);
    base::Status sendToAll();  // resends the link settings after a membership change

    bool isBehind() const;  // a node has started or resumed, and does not have its settings yet

    // Asks over the connection that brought the node its settings. Returns nothing if the node does not respond.
    std::optional<client::ControlState> stateOf(const std::string& node) const;

    void reset();                        // forgets all faults; no node may be running
    std::vector<Action> faultActions();  // these inject the present faults again

    // These return the manually injected faults.
    std::vector<observe::LinkFaults> faults();
    observe::DiskFaults diskOf(const std::string& node) const;
    bool holdsTimers(std::uint64_t node);  // see action/timer_actions.h

private:
    // The settings that were sent to one node. They are valid until its process restarts.
    struct SentSettings {
        std::uint64_t wakes = 0;  // NodeEntry::wakes when it last got all settings
        std::optional<std::chrono::steady_clock::time_point> refusedSince;
        std::uint64_t refusedWakes = 0;
        observe::DiskFaults disk;      // faults injected into its WAL disk
        std::uint64_t diskStarts = 0;  // NodeEntry::starts when `disk` was set
        observe::DiskFaults knows;     // the disk faults that the process has received
        std::uint64_t knowsStarts = 0;
        std::shared_ptr<client::ControlClient> control;
    };

    void run();
    bool needsSettings(const NodeEntry& node) const;
    bool sendInitial(std::size_t index, const NodeEntry& node);
    bool configureProxies();
    base::Status configureProxy(std::size_t index, const NodeEntry& node);
    bool shouldRetry(const NodeEntry& node, std::chrono::seconds within);
    base::Status sendTo(const NodeEntry& node);
    base::Status sendInOrder(const NodeEntry& node) RAFTARIUM_REQUIRES(m_order);
    std::uint64_t version() const;
    void noteChange();
    static observe::DiskFaults diskNow(const SentSettings& sent, const NodeEntry& node);

    NodeTable& m_table;
    const NodeAccess& m_access;
    // Serializes calls, so that an older setting cannot overtake a newer one.
    Mutex m_order RAFTARIUM_ACQUIRED_BEFORE(m_mutex);
    mutable Mutex m_mutex;
    FaultTable m_faults RAFTARIUM_GUARDED_BY(m_mutex);
    std::uint64_t m_version RAFTARIUM_GUARDED_BY(m_mutex) = 0;                 // incremented on each change
    std::map<std::string, SentSettings> m_sent RAFTARIUM_GUARDED_BY(m_mutex);  // by node name, which is never reused
    std::thread m_thread;
};

}  // namespace raftarium::control

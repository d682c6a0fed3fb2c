// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// EventMarking creates the supervisor's EventMarkers. It asks the running nodes, and answers for the frozen and the
// dead ones itself. It is thread-safe.
#pragma once

#include "cluster/control/event_marker.h"
#include "cluster/control/supervisor/settings.h"

#include <condition_variable>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <string>

namespace raftarium::control {

class EventMarking {
public:
    // `table` and `settings` must outlive this object.
    EventMarking(NodeTable& table, const Settings& settings) : m_table(table), m_settings(settings) {}

    EventMarker mark();

    // An action is reported after its effects, so a marker waits until the result of this call is destroyed.
    [[nodiscard]] std::shared_ptr<void> beginAction();
    // Makes the node ("*" for all) send the events that wait for their batch. Hold the result while the node is frozen
    // or killed, because a marker's call would otherwise wait for it in vain.
    [[nodiscard]] std::unique_lock<std::mutex> flush(const std::string& name);

private:
    struct Process {
        int pid = 0;
        std::uint64_t lastEvent = 0;
        std::optional<base::Nanoseconds> silentSinceNs{};  // real time
    };

    void awaitActions();
    std::optional<EventMarker::Node> positionOf(std::size_t index);  // nothing if the node should be asked again
    std::optional<EventMarker::Node> ask(const NodeEntry& node);
    Process& processOf(const NodeEntry& node);

    NodeTable& m_table;
    const Settings& m_settings;
    std::mutex m_nodesMutex;
    std::map<std::string, Process> m_processes;  // by node name
    std::mutex m_actionsMutex;
    std::condition_variable m_actionEnded;
    std::multiset<base::Nanoseconds> m_actionsBeganNs;  // real time
};

}  // namespace raftarium::control

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A run as the app sees it: the members' own telemetry, through its codec, with a mark for each fault. It goes into a
// trace file, to whoever listens, or both.
#pragma once

#include "cluster/observe/trace/trace_file.h"
#include "cluster/server/node/loop/loop.h"
#include "cluster/server/node/telemetry/telemetry_hub.h"
#include "tests/sim/world.h"

#include <functional>
#include <map>
#include <memory>
#include <vector>

namespace raftarium::sim {

class TraceRecorder {
public:
    using Listener = std::function<void(const std::vector<observe::Event>&)>;
    // An empty path: no file.
    static base::Result<std::unique_ptr<TraceRecorder>> create(const std::string& path, const World& world,
                                                               Listener listener = {});

    // After a step: the member's full state the first time, then what happened.
    void collect(const Member& member, node::Loop& loop, node::TelemetryHub& hub);
    void stopped(const Member& member);
    // A read was answered: in a node the client port tells of it.
    void read(const Member& member, telemetry::ReadServed read);
    void mark(const std::string& text);
    base::Status finish();

private:
    TraceRecorder(std::unique_ptr<observe::TraceWriter> writer, Listener listener, const World& world)
        : m_writer(std::move(writer)), m_listener(std::move(listener)), m_world(world) {}
    void add(std::uint64_t member, const telemetry::v1::EventBatch& batch);
    void add(const observe::Event& event);
    void keep(const base::Status& status);
    void begin(const Member& member, node::Loop& loop, node::TelemetryHub& hub);
    void process(const Member& member, observe::ProcessState state);

    std::unique_ptr<observe::TraceWriter> m_writer;  // may be null
    Listener m_listener;
    const World& m_world;
    std::map<std::uint64_t, std::unique_ptr<node::TelemetryHub::Cursor>> m_cursors;
    base::Status m_status;
};

}  // namespace raftarium::sim

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// EventOutput publishes inferred events and limits their rate. Under load it holds back the events that come with every
// write, and publishes one of each kind per tick, in the order appended, written, synced, committed, applied.
#pragma once

#include "cluster/common/telemetry/event.h"

#include <cstddef>
#include <functional>
#include <utility>
#include <vector>

namespace raftarium::evidence {

// An Origin says how a fact became known, and which received message caused it.
struct Origin {
    telemetry::Source source = telemetry::Source::wire;
    telemetry::Cause cause{};
};

class EventOutput {
public:
    static constexpr std::size_t kCalmEventsPerTick = 50;

    explicit EventOutput(std::function<void(telemetry::Event)> publish) : m_publish(std::move(publish)) {}

    void add(telemetry::EventKind kind, const Origin& origin);
    void flush();
    void tick();
    bool loaded() const { return m_wasLoaded || m_count > kCalmEventsPerTick; }

    // While it is muted, the output drops all events.
    void setMuted(bool muted) { m_muted = muted; }
    bool muted() const { return m_muted; }

    // Notes a change that no event expresses, so subscribers need a new full state.
    void requestState() { m_stateRequested = true; }
    bool takeStateRequest() { return std::exchange(m_stateRequested, false); }

private:
    void hold(telemetry::Event event);

    std::function<void(telemetry::Event)> m_publish;
    std::vector<telemetry::Event> m_held;
    std::size_t m_count = 0;  // of events in this tick
    bool m_wasLoaded = false;
    bool m_muted = false;
    bool m_stateRequested = false;
};

}  // namespace raftarium::evidence

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A message on its way from one node to another.
#pragma once

#include "cluster/observe/event.h"

namespace raftarium::observe {

enum class FlightEnd : std::uint8_t { flying, received, dropped, unknown };

// Which end of a flight is a member that reports nothing, such as a real etcd: its instant is taken to be shortly
// before or after the one that is known.
enum class UntoldEnd : std::uint8_t { none, sending, arrival };

// A message between its sending and its end. unknown: the receiver's stream says nothing of it within its time.
struct Flight {
    Message message;
    TimeNs sentNs = 0;  // 0: its sending was not reported (yet)
    TimeNs endNs = 0;   // 0 while flying; for a delayed one the announced end
    FlightEnd end = FlightEnd::flying;
    DropReason dropReason = DropReason::unknown;
    bool droppedAtReceiver = false;
    bool held = false;        // waits for a hand now
    TimeNs heldNs = 0;        // since when it waited, or had waited; 0: never
    bool duplicated = false;  // it arrived twice
    UntoldEnd untold = UntoldEnd::none;
    // The node that holds or delays the message, if any does.
    NodeId holder() const { return droppedAtReceiver ? message.to : message.from; }
    friend bool operator==(const Flight&, const Flight&) = default;
};

inline bool isHeldAt(const Flight& flight, TimeNs timeNs) {
    return flight.heldNs > 0 && flight.heldNs <= timeNs && (flight.end == FlightEnd::flying || flight.endNs > timeNs);
}

// What messages do in a stretch of time, to the eye.
enum class Motion : std::uint8_t { none, losses, flights };

}  // namespace raftarium::observe

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// AutoSpeed chooses the speed of the cluster or of the playhead in free play. Time slows down while the messages that
// follow from an action are in flight, and passes at normal speed otherwise. It assumes the classroom pace.

#pragma once

#include "cluster/observe/history.h"

#include <cstdint>

namespace raftarium::observe {

class AutoSpeed {
public:
    static constexpr double kSlowSpeed = 0.25;  // a message is then in flight for 1.2 s

    // A fault or any other change to the cluster may cause an election, whereas a client's request cannot.
    enum class Cause : std::uint8_t { request, change };

    void noteAction(Cause cause, TimeNs nowNs);
    // Call this often while isWatching(). `state` is the one at `nowNs`.
    double update(const History& history, const ClusterState& state, TimeNs nowNs);
    // Like update(), but for a playhead: it takes the actions from the history as the playhead passes them.
    double updatePlayback(const History& history, const ClusterState& state, TimeNs nowNs);
    bool isWatching(TimeNs nowNs) const;

private:
    void noteEvents(const History& history, const ClusterState& state, TimeNs nowNs, bool withActions);

    TimeNs m_playheadNs = 0;
    TimeNs m_seenNs = 0;  // the events up to this time have been noted
    TimeNs m_actionNs = 0;
    TimeNs m_slowUntilNs = 0;      // regardless of any messages
    TimeNs m_messagesUntilNs = 0;  // messages before this time are attributed to the action
    TimeNs m_electionUntilNs = 0;  // and so are elections before this time
};

}  // namespace raftarium::observe

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// AutoSpeed chooses the cluster's speed in free play. The cluster slows down while the messages that follow from an
// action in the window are in flight, and runs at normal speed otherwise. It assumes the classroom pace.
#pragma once

#include "cluster/observe/history.h"

#include <cstdint>

namespace raftarium::gui {

class AutoSpeed {
public:
    static constexpr double kSlowSpeed = 0.25;  // a message is then in flight for 1.2 s

    // A fault or any other change to the cluster may cause an election, whereas a client's request cannot.
    enum class Cause : std::uint8_t { request, change };

    void noteAction(Cause cause, observe::TimeNs nowNs);
    // Call this often while isWatching(). `nowNs` is the cluster's time.
    double update(const observe::History& history, observe::TimeNs nowNs);
    bool isWatching(observe::TimeNs nowNs) const;

private:
    observe::TimeNs m_actionNs = 0;
    observe::TimeNs m_slowUntilNs = 0;      // regardless of any messages
    observe::TimeNs m_messagesUntilNs = 0;  // messages before this time are attributed to the action
    observe::TimeNs m_electionUntilNs = 0;  // and so are elections before this time
};

}  // namespace raftarium::gui

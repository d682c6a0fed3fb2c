// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A Milestone is an event that can tell two runs apart: an action, a client's request or an election. Its texts are in
// the past tense, because they become the titles of runs.
#pragma once

#include "cluster/control/action/action.h"
#include "cluster/observe/event.h"

namespace raftarium::control {

struct Milestone {
    enum class Kind : std::uint8_t { action, timeOut, namedRequest, othersRequest, election };
    Kind kind = Kind::action;
    base::Text text{};        // "n1 was killed"
    base::Text absentText{};  // "n1 was not killed", for a run that lacks this milestone
    std::string command{};    // "kill n1"; empty if there is none
    observe::TimeNs stampNs = 0;
};

// These functions leave the stamp unset. They shorten and escape all names, keys and values.
Milestone actionMilestone(const Action& action);
Milestone messageMilestone(const ResolveHeld& action, observe::MessageKind kind, const std::string& receiver);
Milestone commandMilestone(const std::string& command);  // as in Branch::name
Milestone electionMilestone(const std::string& leader);
std::optional<Milestone> namedRequestMilestone(const observe::ClientStatus& status);
std::optional<Milestone> othersRequestMilestone(const observe::BasicOperation& operation);  // only for writes

}  // namespace raftarium::control

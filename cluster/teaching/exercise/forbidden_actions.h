// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ForbiddenActions finds the first use of an action that the exercise forbids. It considers both Raftarium's own
// commands and what ActionDetector infers from the nodes' events.
//
// A detected action can be a side effect of an allowed one: `restart` stops a node, and removing the leader transfers
// leadership. The explanation may arrive later than the effect, so a violation is provisional for a while.
#pragma once

#include "cluster/teaching/exercise/action_detector.h"
#include "cluster/teaching/exercise/exercise.h"

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace raftarium::exercise {

// The value of ActionTaken::by for an action that ProcessMonitor observed, as opposed to a Raftarium command.
inline constexpr const char* kByOtherProgram = "another program";

struct Violation {
    std::string verb;
    observe::TimeNs atNs = 0;
    observe::NodeId node = 0;
    observe::TimeNs finalNs = 0;  // nothing that is reported after this time can excuse it
    bool detected = false;        // inferred from events, as opposed to a recorded command

    LocalizedText reason() const;
};

class ForbiddenActions {
public:
    ForbiddenActions(const Exercise& exercise, const observe::ClusterState& start);

    // Takes events in time order, each with the state that follows it.
    void add(const observe::Event& event, const observe::ClusterState& after);
    // Returns the earliest violation that nothing has excused so far, or null.
    const Violation* first() const;

private:
    void onCommand(const observe::Event& event, const std::string& verb);
    void onDetected(DetectedAction action);

    std::set<std::string, std::less<>> m_forbidden;
    std::set<std::string, std::less<>> m_undetectable;  // the student is not the only possible cause of these
    ActionDetector m_detector;
    std::vector<Violation> m_violations, m_commands;
    std::optional<DetectedAction> m_lastTransfer;
};

}  // namespace raftarium::exercise

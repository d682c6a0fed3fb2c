// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A CommandBody says what a lesson's command does, as one of six kinds of values.
#pragma once

#include "cluster/control/action/action.h"
#include "cluster/control/requests/client_request.h"
#include "cluster/observe/target.h"
#include "cluster/teaching/lesson/expression.h"
#include "cluster/teaching/schedule/schedule.h"

#include <cstdint>
#include <memory>
#include <string>
#include <variant>

namespace raftarium::lesson {

using control::ClientRequest;
namespace requests = control::requests;

// "play two-leaders 4" plays a schedule (resources/schedules) on the lesson's nodes, up to and including step 4. Step 0
// only sets up the nodes. The result is the name of the failed safety check, or ''.
struct PlaySchedule {
    std::string schedule;
    std::int64_t steps = 0;
    bool withRule = false;  // enables the rule that the nodes otherwise lack
    std::shared_ptr<const raftarium::schedule::Schedule>
        experiment{};  // in place of a built-in schedule; see experiment.h
};

// {until: CONDITION} delays the next command. Run handles it, so it never reaches the executor.
struct WaitUntil {
    Expression condition;
};

// Run adds this command before a caption that points at files or settings. It cannot be written in a lesson.
struct ReadTargets {
    std::vector<observe::Target> targets;
};

// Run adds this command to take the clients of earlier steps off the stage.
struct DismissClients {
    std::vector<std::string> names;
};

// An Action is written as for `raftariumctl cluster`: "kill n2", "partition n1,n2 n3,n4,n5".
using CommandBody = std::variant<control::Action, ClientRequest, PlaySchedule, WaitUntil, ReadTargets, DismissClients>;

}  // namespace raftarium::lesson

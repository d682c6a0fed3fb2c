// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A Command is one item of a step's "do", "solution" or "mistakes" list. It takes this path:
//
//     the line in the file ──Command::parse()──▶ Step ──Run::takeCommand()──▶ CommandExecutor::execute()
//
// The line is parsed once, when the file is loaded. A placeholder such as {leader} is bound to a string or number field
// of the parsed command, and Run::takeCommand() later stores the value in that field. A value therefore cannot add an
// argument, become an option or change the command in any other way.
#pragma once

#include "cluster/control/action/action.h"
#include "cluster/lesson/client_request.h"
#include "cluster/lesson/expression.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

namespace raftarium::lesson {

// "play two-leaders 4" plays a schedule (resources/schedules) on the lesson's nodes, up to and including step 4. Step 0
// only sets up the nodes. The result is the name of the failed safety check, or ''.
struct PlaySchedule {
    std::string schedule;
    std::int64_t steps = 0;
    bool withRule = false;  // enables the rule that the nodes otherwise lack
};

// {until: CONDITION} delays the next command. Run handles it, so it never reaches the executor.
struct WaitUntil {
    Expression condition;
};

struct Placeholder {
    Expression expression;
    // The position in CommandFields::numbers. It is empty for a string placeholder, which appears as "{N}" in a string
    // field instead, where N is the index of the first placeholder with the same expression.
    std::optional<std::size_t> numberField;
    double unit = 1;  // 1000 for "{delay}s", because the field is in milliseconds
};

struct Command {
    // An Action is written as for `raftariumctl cluster`: "kill n2", "partition n1,n2 n3,n4,n5".
    using Body = std::variant<control::Action, ClientRequest, PlaySchedule, WaitUntil>;

    explicit Command(Body what) : body(std::move(what)) {}
    // The error says which word is wrong and shows the command's usage.
    static base::Result<Command> parse(std::string_view line);

    // Returns a copy without placeholders. `values` has one value for each of them. Fails if a number is needed and
    // the value is not a non-negative integer.
    base::Result<Command> resolved(const std::vector<Value>& values) const;

    // Returns null if the command is not a cluster action of this kind.
    template <typename Kind>
    const Kind* action() const {
        const auto* any = std::get_if<control::Action>(&body);
        return any == nullptr ? nullptr : std::get_if<Kind>(any);
    }
    const ClientRequest* request() const { return std::get_if<ClientRequest>(&body); }
    const Expression* until() const;  // null unless the body is a WaitUntil
    std::vector<std::string> nodeNames() const;

    Body body;
    std::vector<Placeholder> placeholders;  // in the order in which they are written
    std::string resultName;                 // from "as NAME"; may be empty
    std::string line;                       // for messages and exercise fingerprints only; empty for a WaitUntil
    int fileLine = 0;
    bool refused = false;     // the command is expected to fail
    bool background = false;  // the step does not wait for the command, such as a write that cannot commit
};

}  // namespace raftarium::lesson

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

#include "cluster/teaching/lesson/command_body.h"

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

namespace raftarium::lesson {

struct Placeholder {
    Expression expression;
    // The position in CommandFields::numbers. It is empty for a string placeholder, which appears as "{N}" in a string
    // field instead, where N is the index of the first placeholder with the same expression.
    std::optional<std::size_t> numberField;
    double unit = 1;  // 1000 for "{delay}s", because the field is in milliseconds
};

struct Command {
    explicit Command(CommandBody what) : body(std::move(what)) {}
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
    template <typename Kind>
    const Kind* request() const {
        return request() != nullptr ? request()->as<Kind>() : nullptr;
    }
    const Expression* until() const;  // null unless the body is a WaitUntil
    std::vector<std::string> nodeNames() const;

    CommandBody body;
    std::vector<Placeholder> placeholders;  // in the order in which they are written
    std::string resultName;                 // from "as NAME"; may be empty
    std::string line;                       // for messages and exercise fingerprints only; empty for a WaitUntil
    int fileLine = 0;
    bool refused = false;     // the command is expected to fail
    bool background = false;  // the step does not wait for the command, such as a write that cannot commit
};

}  // namespace raftarium::lesson

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// CommandFields points to the fields of a parsed command that can hold a placeholder or a node name.
#pragma once

#include "cluster/teaching/lesson/command_body.h"

#include <cstdint>
#include <string>
#include <variant>
#include <vector>

namespace raftarium::lesson {

struct CommandFields {
    using Number = std::variant<std::int64_t*, std::uint64_t*, double*>;

    explicit CommandFields(CommandBody& body);  // `body` must outlive this object

    double number(std::size_t index) const;
    void setNumber(std::size_t index, double value) const;

    std::vector<std::string*> strings;
    std::vector<std::string*> nodes;  // the strings that name a node
    std::vector<Number> numbers;
};

}  // namespace raftarium::lesson

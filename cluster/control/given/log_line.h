// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/given/given_logs.h"

#include <optional>
#include <string_view>

namespace raftarium::control {

// A LogLine is one line of the log notation, as far as it can be understood without the other lines.
struct LogLine {
    enum class Kind : std::uint8_t { blank, log, indexes, settings };
    struct NodeSetting {
        std::string node;  // a label, a name or a number; empty for all nodes
        std::uint64_t term = 0;
        bool isDown = false;
    };

    Kind kind = Kind::blank;
    std::string label{};  // its letters and digits, in lowercase
    std::string typedLabel{};
    GivenNode node{};          // its terms are not checked yet
    std::string digits{};      // set if the log is a single number without a comma, such as 1112
    bool mayEndLabel = false;  // as in "Server 1 1 1 2", the first number may belong to the label
    bool namesLeader = false;
    bool hasWideSpace = false;    // between two entries, as if one were left out
    bool isBorder = false;        // such as "|---|---|", which follows a table's heading
    bool hasColonWrites = false;  // as in "2:x=5", where the number could also be an index
    // The numbers may form pairs, as in "1-1 1-2". If they are `required`, the numbers are no list of terms.
    enum class Pairs : std::uint8_t { none, possible, ambiguous, required };
    Pairs pairs = Pairs::none;
    std::optional<std::uint64_t> commitIndex{};
    std::vector<NodeSetting> settings{};
};

base::Result<LogLine> parseLogLine(std::string_view text);  // the text must be valid UTF-8
base::Error mixedCellsError();
base::Status checkGivenTerm(std::uint64_t term);

}  // namespace raftarium::control

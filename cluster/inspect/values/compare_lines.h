// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// compareLines() lists the lines that differ between two texts. It settles for a longer diff if the shortest one would
// take too long to find.
#pragma once

#include <string>
#include <vector>

namespace raftarium::inspect {

struct LineChange {
    char sign = ' ';       // '+' only in the new one, '-' only in the old one, ' ' in both
    std::size_t line = 0;  // in the old one for '-', else in the new one
    friend bool operator==(const LineChange&, const LineChange&) = default;
};
std::vector<LineChange> compareLines(const std::vector<std::string>& before, const std::vector<std::string>& after);

}  // namespace raftarium::inspect

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This places the branches' labels in the row below the tape, in the order of their forks.
#pragma once

#include <cstddef>
#include <vector>

namespace raftarium::gui {

struct BranchLabel {
    int number = 0;
    double forkX = 0;
    std::vector<double> widths;  // of its texts, from the longest to the bare number
    std::size_t text = 0;        // the chosen text
    double left = 0;
};

struct BranchLabelRow {
    struct Span {
        double left = 0, right = 0;
    };
    double width = 0, gap = 0;
    double maxDistance = 0;  // between a fork and its label, unless all labels are bare numbers
    std::vector<Span> occupied;
};

// Older labels are shortened first. If even the bare numbers have no room, the oldest are left out.
std::vector<BranchLabel> placeBranchLabels(std::vector<BranchLabel> labels, BranchLabelRow row);

}  // namespace raftarium::gui

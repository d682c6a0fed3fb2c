// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A Thumbnail is a small drawing of a lesson's idea, parsed from the one-line description in the course file
// (resources/course/README.md). It names what to draw and where. The app draws it with the stage's own glyphs.
#pragma once

#include "cluster/common/base/result.h"

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace raftarium::course {

inline constexpr double kThumbnailWidth = 160, kThumbnailHeight = 90;

struct Mark {
    // Marks are drawn in this order, so lines run behind everything else.
    enum class Kind : std::uint8_t { line, wall, arrow, bar, timer, node, cell, icon, text };

    Kind kind = Kind::line;
    double x = 0, y = 0;      // the center, or the start of a line
    double toX = 0, toY = 0;  // the end of a line, wall or arrow
    double size = 0;          // the radius of a node, timer or icon; the width of a cell or bar; the height of a text
    // For a node: Leader, Follower, Candidate, N (learner), Paused or X (down).
    // For a cell: c (committed), u (uncommitted), ! (conflicting), . (missing) or - (compacted).
    char state = 0;
    int value = 0;     // the term of a node or cell, or the percentage of a bar or timer
    std::string text;  // the name of an icon, or the text of a cell or label
    friend bool operator==(const Mark&, const Mark&) = default;
};
using Thumbnail = std::vector<Mark>;

inline constexpr double kCellHeight = 16;

std::span<const std::string_view> iconNames();

// Fails with Errc::invalidArgument and names the first invalid command.
base::Result<Thumbnail> parseThumbnail(std::string_view description);

}  // namespace raftarium::course

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions divide a session into the sections of a handout, and decide which view belongs to each caption.
#pragma once

#include "cluster/observe/trace/caption.h"
#include "cluster/observe/trace/trace_file.h"

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace raftarium::page {

inline constexpr std::size_t kMaxSections = 200;

struct Section {
    observe::Caption caption;
    observe::TimeNs endNs = 0;           // when the next caption or question appears; 0 for the last caption
    std::string wideSvg{}, narrowSvg{};  // the picture for a desktop and for a phone; both are empty if there is none
};

// Returns the caption's view. Older recordings name no view or no look, so this function fills them in.
observe::ViewChoice viewOf(const observe::Caption& caption);
// `look` is one of the names in observe/trace/ring_looks.h.
bool hasRingLook(const observe::ViewChoice& view, std::string_view look);
bool hasQuestion(const observe::Caption& caption);

// Returns at most kMaxSections sections without pictures, in time order. A bookmark keeps the previous caption's view.
std::vector<Section> sectionsOf(const std::vector<observe::Caption>& captions, const observe::TraceMarks& marks);

// Returns at most `max` evenly spaced indexes below `count`, including the first and the last. `max` is at least 2.
std::vector<std::size_t> evenlySpaced(std::size_t count, std::size_t max);

}  // namespace raftarium::page

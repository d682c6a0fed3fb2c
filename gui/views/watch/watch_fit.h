// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This header declares the search for the largest layout of the Watch view that fits the stage.
#pragma once

#include "gui/views/watch/watch_layout.h"

#include <optional>

namespace raftarium::gui::watchview {

// Returns nothing if even the simplest layout is too large.
std::optional<Layout> fitLayout(const Scene& scene, const QRectF& body, int minPixels);

}  // namespace raftarium::gui::watchview

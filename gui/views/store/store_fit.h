// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This header declares the search for the largest layout of the Store view that fits the stage.
#pragma once

#include "gui/views/store/store_layout.h"

namespace raftarium::gui::storeview {

// Folds keys and revisions and drops details until everything fits, and then enlarges it to fill `body`.
Layout layOut(const Canvas& canvas, const Scene& scene, const QRectF& body);

}  // namespace raftarium::gui::storeview

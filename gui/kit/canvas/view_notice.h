// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions let a view explain what it cannot show about a node.
#pragma once

#include "gui/kit/canvas/stage_view.h"

namespace raftarium::gui {

// Returns the node's name, short enough for a sentence.
QString nameInSentence(const ViewInput& input, observe::NodeId id);

// Returns a sentence if the node is not down and yet nothing at all is known about it, and otherwise an empty string.
QString silenceNotice(const ViewInput& input, const observe::NodeState& node);

// Draws `sentence` in the middle of `area`, on as many lines as it needs, and makes it the view's description.
void drawViewNotice(const ViewInput& input, const QRectF& area, const QString& sentence, ShapeList& shapes,
                    ViewOutput& output);

}  // namespace raftarium::gui

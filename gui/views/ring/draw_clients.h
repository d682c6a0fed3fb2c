// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions measure and draw the clients' cards, and the lines to their nodes.
#pragma once

#include "gui/views/ring/layout_clients.h"
#include "gui/views/ring/stage_frame.h"

namespace raftarium::gui {

Card clientCard(const ShownClient& client, CardDetail detail);
// Sets only the widths. The usual outcomes all need the same width, so a card stays in place as its request proceeds.
ClientNeeds measureClient(const ShownClient& client);

void drawClients(ShapeList& shapes, const StageFrame& frame);

}  // namespace raftarium::gui

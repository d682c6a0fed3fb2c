// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions find a place for each held message where it covers neither a node nor another held message.
#pragma once

#include "gui/views/ring/stage_frame.h"

namespace raftarium::gui {

// Messages that a frame does not show, or that find no room, are left out.
std::map<telemetry::MessageKey, HeldPlace> placeHeldMessages(const StageFrame& frame);

bool coversHeldMessage(const StageFrame& frame, std::span<const QRectF> rects);
// Returns the messages that are held on this message's link, without heartbeats unless it is one itself.
std::vector<observe::MessageKey> heldOnSameLink(const observe::History& history, const observe::Message& message,
                                                observe::TimeNs nowNs);

}  // namespace raftarium::gui

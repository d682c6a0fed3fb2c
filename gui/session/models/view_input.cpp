// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/session/models/view_input.h"

#include "gui/kit/theme/theme.h"

namespace raftarium::gui {

ViewInput viewInputOf(Session& session, QSizeF size) {
    ViewInput input;
    input.history = &session.history();
    input.timeline = &session.timeline();
    input.state = &session.view();

    const Player& player = *session.player();
    input.now = player.atNs();
    input.speed = player.exportsVideo() ? player.exportSpeed().value_or(1) : player.shownSpeed();
    input.playing = player.exportSpeed() ? player.exportsVideo() : player.moving();

    for (const Roster::Node& node : session.roster()->nodes()) input.nodes.push_back({node.id, node.name});
    input.selectedNode = session.roster()->selectedId();
    input.selection = session.links()->subjects();

    input.captionEntry = session.frameCaption().entryIndex;
    const Theme& theme = *Theme::instance();
    input.reducedMotion = theme.reducedMotion();
    input.size = size;
    input.palette = &theme.color();
    input.unit = theme.u();
    input.textPixels = theme.bodySize();
    return input;
}

}  // namespace raftarium::gui

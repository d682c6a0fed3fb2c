// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Some things that a caption points at have no place in the view, such as a backup file, or a client outside the ring.
// These functions describe each of them as a card.
#pragma once

#include "gui/kit/canvas/stage_view.h"
#include "gui/views/ring/ring_client_text.h"

namespace raftarium::gui {

struct ShownObject {
    enum class Icon : std::uint8_t { person, file, certificate, lock, message, settings };
    Icon icon = Icon::file;
    QString title;
    QStringList lines{};
    ClientTone tone = ClientTone::waiting;
    bool found = true;  // otherwise the card says that it could not be read
};

// Returns nothing for a target that the views draw themselves, and for a client or message that does not exist.
std::optional<ShownObject> shownObject(const ViewInput& input, const observe::Target& target);

// Returns the newest message that matches a "message" target. An append counts only if it carries entries.
std::optional<observe::Message> targetMessage(const ViewInput& input, const observe::Target& target);

}  // namespace raftarium::gui

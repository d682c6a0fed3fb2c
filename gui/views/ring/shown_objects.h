// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Some things that a caption points at have no place in the view, such as a backup file, or a client outside the ring.
// These functions describe each of them as a card.
#pragma once

#include "gui/kit/canvas/stage_view.h"
#include "gui/views/ring/ring_client_text.h"

namespace raftarium::gui {

struct CardLine {
    enum class Mark : std::uint8_t { none, check, cross, unknown, number, timer };
    QString text;
    Mark mark = Mark::none;
    qreal share = 0;  // of a timer, the part that is left
};

struct ShownObject {
    enum class Icon : std::uint8_t { person, file, certificate, lock, message, settings, entry, clock };
    Icon icon = Icon::file;
    QString title;
    std::vector<CardLine> lines{};
    ClientTone tone = ClientTone::waiting;
    bool found = true;  // otherwise the card says that it could not be read

    QString description() const;
};

// Returns nothing for a node, a log, a key or a layer, and for anything that does not exist.
std::optional<ShownObject> shownObject(const ViewInput& input, const observe::Target& target);

// These return the cards that shownObject() takes from the caption itself, and from the history.
ShownObject objectFromFacts(const observe::Target& target);
std::optional<ShownObject> objectFromHistory(const ViewInput& input, const observe::Target& target);

// Returns the newest message that matches a "message" target. An append counts only if it carries entries.
std::optional<observe::Message> targetMessage(const ViewInput& input, const observe::Target& target);

// Returns the names in display order, such as "n1, n3".
QString nodeList(const ViewInput& input, const std::vector<observe::NodeId>& ids);

}  // namespace raftarium::gui

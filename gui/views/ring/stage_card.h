// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The card that tells of one message or log entry: the one selected, else the oldest message that is held. It stands in
// free space and stays there while the same thing is told of.
#pragma once

#include "gui/session/models/session.h"
#include "gui/views/ring/card_placement.h"

#include <QStringList>
#include <QVariantMap>

#include <optional>

namespace raftarium::gui {

class StageCard {
public:
    // True if it differs from before.
    bool refresh(const StageFrame& frame, Session& session, const std::vector<QRectF>& taken);
    // Empty if there is none, or {heading, lines, entries, inside, held, resolvable, more, x, y, width, flat, anchor}:
    // the first `entries` of the lines are data, `inside` are lines of what the message says, `more` is the number of
    // other messages that are held, `anchor` the place of a held one. Where there is no room for all of it the card is
    // flat: the heading, and what can be done.
    const QVariantMap& shown() const { return m_shown; }
    QRectF place() const { return m_place.value_or(QRectF()); }
    // Of the message: deliver, drop, duplicate.
    void resolve(const QString& how, Session& session) const;
    void forget() { m_place.reset(); }  // the layout is another

private:
    QVariantMap ofMessage(const StageFrame& frame, const observe::Flight& flight, const Session& session) const;
    QVariantMap ofEntry(const StageFrame& frame, const observe::EntryRef& entry, const Session& session) const;
    void anchorAt(const StageFrame& frame, const observe::EntryRef* entry);
    void updatePlace(const StageFrame& frame, const QVariantMap& card, const std::vector<QRectF>& notes, bool mayCover);

    observe::Subject m_subject;
    std::optional<observe::Flight> m_flight;  // the last that was told of: it stays when its end is over
    std::optional<QRectF> m_place;            // empty if there is no room
    CardSizes m_sizes;
    std::vector<QRectF> m_obstacles;
    QPointF m_anchor;
    QVariantMap m_measured, m_shown;
};

}  // namespace raftarium::gui

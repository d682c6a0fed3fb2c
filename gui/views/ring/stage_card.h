// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// StageCard describes one message or log entry: the selected one, or else the oldest held message. On a wide stage, a
// selected one's card is docked in the clients' place. Any other card stays in free space.
#pragma once

#include "gui/session/models/session.h"
#include "gui/views/ring/card_placement.h"

#include <QStringList>
#include <QVariantMap>

#include <optional>
#include <tuple>

namespace raftarium::gui {

class StageCard {
public:
    // True if it differs from before.
    bool refresh(const StageFrame& frame, Session& session, const std::vector<QRectF>& taken);
    // This is empty if there is no card. Otherwise it has `heading`, `lines`, `x`, `y` and `width`, and may have:
    //   entries     the number of leading lines that are data
    //   inside      the message's fields, which Inspect shows instead of the lines
    //   held, more  whether the message is held, and how many others are
    //   resolvable  the message can be delivered, dropped or duplicated; `anchor` is then its place, unless docked
    //   flat        there is room only for the heading, the `summary` if it is not empty, and the buttons
    //   docked      with `height`, `rowHeight`, `checks` as {question, detail, outcome}, `verdict` and `accepted`
    const QVariantMap& shown() const { return m_shown; }
    bool isDocked() const { return m_shown.contains(QStringLiteral("docked")); }
    const observe::MessageDecision& decision() const { return m_decision; }  // about a selected message
    QRectF place() const { return m_place.value_or(QRectF()); }
    // Of the message: deliver, drop, duplicate.
    void resolve(const QString& how, Session& session) const;
    void forget() { m_place.reset(); }  // the layout is another

private:
    QVariantMap ofMessage(const StageFrame& frame, const observe::Flight& flight, const Session& session) const;
    void updateDecision(const StageFrame& frame, const observe::History& history);
    QVariantMap ofEntry(const StageFrame& frame, const observe::EntryRef& entry, const Session& session) const;
    void anchorAt(const StageFrame& frame, const observe::EntryRef* entry);
    void updatePlace(const StageFrame& frame, const QVariantMap& card, const std::vector<QRectF>& notes, bool mayCover);

    observe::Subject m_subject;
    std::optional<observe::Flight> m_flight;  // the last that was told of: it stays when its end is over
    observe::MessageDecision m_decision;
    std::optional<std::tuple<telemetry::MessageKey, observe::TimeNs, observe::TimeNs>> m_reportKey;  // of m_decision
    std::optional<QRectF> m_place;  // empty if there is no room
    CardSizes m_sizes;
    std::vector<QRectF> m_obstacles;
    QPointF m_anchor;
    QVariantMap m_measured, m_shown;
};

}  // namespace raftarium::gui

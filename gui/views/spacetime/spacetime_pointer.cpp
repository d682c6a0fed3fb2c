// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file handles SpaceTimeItem's pointer input, its search and the list of icons for its legend.
#include "gui/kit/theme/distance.h"
#include "gui/views/spacetime/diagram_text.h"
#include "gui/views/spacetime/spacetime_item.h"

#include <algorithm>
#include <cmath>

namespace raftarium::gui {

namespace {

using observe::MessageKind;
using observe::TimeNs;

const char* signOf(MessageKind kind) {
    switch (kind) {
        case MessageKind::append:
            return "append";
        case MessageKind::appendAck:
        case MessageKind::readIndexAnswer:
            return "appendAck";
        case MessageKind::appendReject:
            return "appendReject";
        case MessageKind::heartbeat:
            return "heartbeat";
        case MessageKind::voteRequest:
            return "voteRequest";
        case MessageKind::preVoteRequest:
            return "preVoteRequest";
        case MessageKind::voteGranted:
            return "voteGranted";
        case MessageKind::voteRefused:
            return "voteRefused";
        case MessageKind::snapshot:
            return "snapshot";
        case MessageKind::timeoutNow:
            return "timeoutNow";
        case MessageKind::proposal:
            return "proposal";
        case MessageKind::readIndex:
            return "readIndex";
        default:
            return "";
    }
}

}  // namespace

void SpaceTimeItem::zoomBy(qreal factor, qreal x) {
    if (m_scale.pieces().empty()) return;
    // Where the playhead leads the view, it is the fixed point.
    const bool led = !m_away && session()->player()->mode() != Player::Paused;
    const double place = std::clamp(x - m_layout.left, 0.0, m_view.width);
    const TimeNs held = led ? session()->player()->atNs() : m_scale.at(place);
    m_view.anchorX = led ? m_scale.x(held) : place;
    m_view.anchorNs = held;
    m_view.nsPerPixel = std::clamp(m_view.nsPerPixel * factor, kMinNsPerPixel, kMaxNsPerPixel);
    m_zoomed = true;
    emit viewChanged();
    refresh();
}

void SpaceTimeItem::panBy(qreal pixels) {
    if (m_scale.pieces().empty()) return;
    // The instant in the middle is held, so that a view can be moved on and on over folds.
    const double middle = m_view.width / 2;
    m_view.anchorNs =
        std::clamp(m_scale.at(middle + pixels), session()->player()->beginNs(), session()->player()->edgeNs());
    m_view.anchorX = middle;
    m_away = true;
    refresh();
}

const DiagramTarget* SpaceTimeItem::targetAt(qreal x, qreal y) const {
    const DiagramTarget* nearest = nullptr;
    qreal best = 9 * m_layout.unit;
    for (const DiagramTarget& target : m_drawing.targets) {
        // Points win over lines that pass through them.
        const qreal away = distanceToLine({x, y}, target.from, target.to) + (target.from == target.to ? 0 : 3);
        if (away >= best) continue;
        best = away;
        nearest = &target;
    }
    return nearest;
}

void SpaceTimeItem::scrubTo(qreal x) {
    if (!m_scale.pieces().empty()) session()->player()->seek(m_scale.at(x - m_layout.left));
}

void SpaceTimeItem::press(qreal x, qreal y) {
    if (onRuler(y)) return scrubTo(x);
    for (const FoldedScale::Piece& piece : m_scale.pieces()) {
        const qreal place = x - m_layout.left;
        if (!piece.folded || place < piece.left || place > piece.right) continue;
        // An opened stretch is known by its beginning, which lies a margin before the fold.
        m_opened.insert(piece.fromNs - static_cast<TimeNs>(m_view.margin * m_view.nsPerPixel));
        m_view.anchorNs = piece.fromNs;
        m_view.anchorX = piece.left;
        m_away = true;
        return refresh();
    }
    if (const DiagramTarget* target = targetAt(x, y))
        session()->selection()->select(target->subject);
    else
        session()->selection()->clear();
}

QString SpaceTimeItem::textAt(qreal x, qreal y) const {
    const DiagramTarget* target = session() ? targetAt(x, y) : nullptr;
    return target ? diagramTooltip(*target, m_layout, session()->player()->beginNs()) : QString();
}

void SpaceTimeItem::find(const QString& text) {
    m_hits.clear();
    m_hit = -1;
    if (session()) m_hits = searchEvents(session()->history(), *session()->feed(), text.trimmed());
    if (!m_hits.empty()) {
        // The first one at or after the playhead, else the last.
        const auto found = std::lower_bound(m_hits.begin(), m_hits.end(), session()->player()->atNs(),
                                            [](const SearchHit& hit, TimeNs time) { return hit.atNs < time; });
        m_hit = static_cast<int>(found == m_hits.end() ? m_hits.size() - 1 : found - m_hits.begin());
    }
    emit hitsChanged();
    toHit(0);
}

QList<qreal> SpaceTimeItem::hitTimes() const {
    QList<qreal> times;
    for (const SearchHit& hit : m_hits) times.append(static_cast<qreal>(hit.atNs));
    return times;
}

void SpaceTimeItem::toHit(int by) {
    const int count = hitCount();
    if (count > 0) {
        m_hit = (m_hit + by + count) % count;
        const TimeNs at = m_hits[static_cast<std::size_t>(m_hit)].atNs;
        const double x = m_scale.x(at);
        if (x < 0.05 * m_view.width || x > 0.95 * m_view.width) {
            m_view.anchorNs = at;
            m_view.anchorX = m_view.width / 2;
            m_away = true;
        }
    }
    emit hitChanged();
    if (session() && !m_scale.pieces().empty()) refresh();
}

void SpaceTimeItem::refreshKinds() {
    QStringList kinds;
    const auto add = [&kinds](const char* kind) {
        const QString name = QLatin1String(kind);
        if (!name.isEmpty() && !kinds.contains(name)) kinds.append(name);
    };
    for (const observe::Flight& flight : m_scene.flights) {
        add(signOf(flight.message.kind));
        if (flight.end == observe::FlightEnd::dropped) add("lost");
        if (flight.end == observe::FlightEnd::unknown) add("unknown");
        if (flight.held) add("held");
    }
    kinds.sort();
    if (kinds == m_kinds) return;
    m_kinds = kinds;
    emit kindsChanged();
}

}  // namespace raftarium::gui

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/ring/ring_held_messages.h"

#include "gui/kit/canvas/view_metrics.h"
#include "gui/views/ring/layout_plan.h"
#include "gui/views/ring/shown_flight.h"

#include <algorithm>
#include <cmath>

namespace raftarium::gui {

namespace ring_held_messages {

constexpr int kMaxPerLink = 3;  // another one appears when it is selected

using Places = std::map<telemetry::MessageKey, HeldPlace>;

// A schedule and a sheet hold everything, and show only the messages that their captions are about.
bool isShown(const StageFrame& frame, const observe::Message& message) {
    const bool isVote = message.kind <= observe::MessageKind::voteRefused;
    if (frame.looks.scripted) return isVote && frame.looks.ballots;
    return !frame.looks.sheet || isVote || !capsuleLabel(frame, message).isEmpty();
}

bool isFree(const StageLayout& layout, const Places& places, const QRectF& rect) {
    for (const NodePlace& node : layout.places)
        if (discTouches(node.centre, layout.ringRadius + 2 * layout.unit, rect) || node.block.intersects(rect))
            return false;
    for (const ClientPlace& client : layout.clients)
        if (client.card.intersects(rect)) return false;
    return std::none_of(places.begin(), places.end(),
                        [&rect](const auto& other) { return other.second.rect.intersects(rect); });
}

// Searches from the gate back to the sender. The first message on a link may also wait beyond the gate.
std::optional<HeldPlace> findPlace(const StageLayout& layout, const Places& places, const FlightPath& path, QSizeF size,
                                   bool isFirst) {
    const QPointF way = path.to - path.from;
    const qreal length = std::max(1.0, std::hypot(way.x(), way.y()));
    const qreal step = std::max(0.02, 0.6 * layout.messageRadius / length);
    const qreal start = std::max(0.0, kGateShare - 2 * layout.messageRadius / length);
    const int back = static_cast<int>(start / step), forward = isFirst ? static_cast<int>((1 - start) / step) : 0;
    for (int i = 0; i <= back + forward; ++i) {
        const qreal share = start + step * (i <= back ? -i : i - back);
        const QRectF rect = centeredRect(path.at(share), size.width(), size.height());
        if (isFree(layout, places, rect)) return HeldPlace{share, rect};
    }
    return std::nullopt;
}

std::optional<HeldPlace> placeOne(const StageFrame& frame, const Places& places, const observe::Message& message,
                                  bool isFirst) {
    const StageLayout& layout = *frame.layout;
    const auto path = flightPathOf(frame, message);
    if (!path) return std::nullopt;
    if (const QString label = capsuleLabel(frame, message); !label.isEmpty())
        if (auto place = findPlace(layout, places, *path, capsuleSize(layout, label, true), isFirst)) {
            place->labeled = true;
            return place;
        }
    const qreal side = 3 * layout.messageRadius;
    const auto place = findPlace(layout, places, *path, {side, side}, isFirst);
    // On a crowded stage, the dashed ring around the first message may touch its neighbors.
    return place || !isFirst ? place : findPlace(layout, places, *path, {side / 2, side / 2}, true);
}

// A selected message that found no place takes that of the first one on its link.
void revealSelected(const StageFrame& frame, Places& places) {
    const auto selected = std::ranges::find(frame.flights, frame.selectedMessage, [](const observe::Flight& flight) {
        return std::optional(flight.message.key);
    });
    if (selected == frame.flights.end()) return;
    const observe::Message& message = selected->message;
    if (!frame.held.contains(message.key) || places.contains(message.key) || !isShown(frame, message)) return;
    for (const observe::Flight& other : frame.flights)
        if (other.message.from == message.from && other.message.to == message.to && places.erase(other.message.key) > 0)
            break;
    if (const auto place = placeOne(frame, places, message, true)) places.emplace(message.key, *place);
}

}  // namespace ring_held_messages

std::map<telemetry::MessageKey, HeldPlace> placeHeldMessages(const StageFrame& frame) {
    ring_held_messages::Places places;
    for (int rank = 0; rank < ring_held_messages::kMaxPerLink && !frame.held.empty(); ++rank)
        for (const observe::Flight& flight : frame.flights) {
            const auto held = frame.held.find(flight.message.key);
            if (held == frame.held.end() || held->second != rank || !ring_held_messages::isShown(frame, flight.message))
                continue;
            if (const auto place = ring_held_messages::placeOne(frame, places, flight.message, rank == 0))
                places.emplace(flight.message.key, *place);
        }
    ring_held_messages::revealSelected(frame, places);
    return places;
}

std::vector<observe::MessageKey> heldOnSameLink(const observe::History& history, const observe::Message& message,
                                                observe::TimeNs nowNs) {
    std::vector<observe::MessageKey> keys;
    for (const observe::Flight& flight : history.flights(nowNs, nowNs)) {
        const observe::Message& other = flight.message;
        if (isHeldAt(flight, nowNs) && other.from == message.from && other.to == message.to &&
            (changesSomething(other) || !changesSomething(message)))
            keys.push_back(other.key);
    }
    std::ranges::sort(keys);
    return keys;
}

bool coversHeldMessage(const StageFrame& frame, std::span<const QRectF> rects) {
    return std::any_of(frame.heldPlaces.begin(), frame.heldPlaces.end(), [rects](const auto& held) {
        return std::any_of(rects.begin(), rects.end(),
                           [&held](const QRectF& rect) { return rect.intersects(held.second.rect); });
    });
}

}  // namespace raftarium::gui

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The part of StageItem that answers the pointer: what is under it, what it selects, the wall it draws.
#include "cluster/telemetry/operation_text.h"
#include "gui/glyphs/node_disc.h"
#include "gui/stage/log_window.h"
#include "gui/stage/partition_shape.h"
#include "gui/stage/shown_flight.h"
#include "gui/stage/stage_item.h"
#include "gui/theme/distance.h"

#include <algorithm>
#include <cmath>

namespace raftarium::gui {

namespace {

const ShownFlight* nearestFlight(const std::vector<ShownFlight>& flights, QPointF point, qreal reach) {
    const ShownFlight* nearest = nullptr;
    for (const ShownFlight& one : flights) {
        const qreal away = std::hypot(one.at.x() - point.x(), one.at.y() - point.y());
        if (away > reach) continue;
        reach = away;
        nearest = &one;
    }
    return nearest;
}

}  // namespace

QString StageItem::nameAt(std::size_t place) const { return m_session->roster()->nodes()[place].name; }

QVariantMap StageItem::cellAt(QPointF point) const {
    if (m_shown.columns == 0) return {};
    const LogWindow window = logWindow(*m_frame.state, m_shown.columns);
    for (std::size_t place = 0; place < m_shown.places.size(); ++place) {
        if (!m_shown.places[place].strip.adjusted(0, -m_shown.rulerHeight, 0, 8).contains(point)) continue;
        const observe::NodeState* node = m_frame.node(place);
        const int column =
            static_cast<int>((point.x() - m_shown.places[place].strip.left()) / (m_shown.cell + m_shown.cellGap));
        std::uint64_t index = window.first + static_cast<std::uint64_t>(column);
        if (m_frame.looks.values) {
            const auto cell = std::find_if(m_frame.cells.begin(), m_frame.cells.end(), [&](const ValueCell& one) {
                return point.x() <= placeOf(one, m_shown, place).right();
            });
            if (cell == m_frame.cells.end()) return {};
            if (cell->folded)
                return {{QStringLiteral("kind"), QStringLiteral("cell")},
                        {QStringLiteral("text"), tr("%n internal entries and older writes", "",
                                                    static_cast<int>(cell->last - cell->first + 1))}};
            index = cell->last;
        }
        if (!node || index > window.highest) return {};
        const observe::LogEntry* entry = node->log.find(index);
        QString text;
        if (index > node->log.lastIndex)
            text = tr("index %1: not on %2 yet").arg(QString::number(index), nameAt(place));
        else if (index < node->log.firstIndex)
            text = tr("index %1: compacted").arg(index);
        else if (!entry)
            text = tr("index %1").arg(index);
        else
            text = (index <= node->log.appliedIndex   ? tr("index %1, term %2: %3 (committed and applied)")
                    : index <= node->log.commitIndex  ? tr("index %1, term %2: %3 (committed)")
                    : index <= node->log.durableIndex ? tr("index %1, term %2: %3 (on disk, not committed)")
                                                      : tr("index %1, term %2: %3 (in the log, not on disk yet)"))
                       .arg(QString::number(index), QString::number(entry->term),
                            QString::fromStdString(summaryOf(*entry->operation)));
        return {{QStringLiteral("kind"), QStringLiteral("cell")},
                {QStringLiteral("text"), text},
                {QStringLiteral("node"), nameAt(place)},
                {QStringLiteral("index"), QVariant::fromValue(index)},
                {QStringLiteral("term"), QVariant::fromValue(entry ? entry->term : 0)}};
    }
    return {};
}

QVariantMap StageItem::linkAt(QPointF point) const {
    qreal nearest = 9 * m_shown.unit;
    const StageLink* under = nullptr;
    for (const StageLink& link : m_frame.links) {
        const qreal distance = distanceToLine(point, m_shown.places[link.a].centre, m_shown.places[link.b].centre);
        if (distance >= nearest) continue;
        nearest = distance;
        under = &link;
    }
    if (!under) return {};
    return {{QStringLiteral("kind"), QStringLiteral("link")},
            {QStringLiteral("from"), nameAt(under->a)},
            {QStringLiteral("to"), nameAt(under->b)},
            {QStringLiteral("a"), static_cast<int>(under->a)},
            {QStringLiteral("b"), static_cast<int>(under->b)},
            {QStringLiteral("text"), under->words.join(QLatin1Char('\n'))}};
}

QVariantMap StageItem::at(qreal x, qreal y) const {
    if (!m_frame.state || m_shown.places.size() != m_frame.ids.size()) return {};
    const QPointF point(x, y);
    std::vector<ShownFlight> flights;
    for (const observe::Flight& flight : m_frame.flights)
        if (flight.end != observe::FlightEnd::received || flight.endNs > m_frame.now)
            if (const auto shown = shownFlight(m_frame, flight)) flights.push_back(*shown);
    if (const ShownFlight* flight = nearestFlight(flights, point, m_shown.messageRadius * 1.4)) {
        const observe::Message& message = flight->flight->message;
        return {{QStringLiteral("kind"), QStringLiteral("message")},
                {QStringLiteral("text"), tr("%1 %2 → %3")
                                             .arg(messageTitle(message.kind), m_session->roster()->nameOf(message.from),
                                                  m_session->roster()->nameOf(message.to))},
                {QStringLiteral("sender"), QVariant::fromValue(message.key.sender)},
                {QStringLiteral("incarnation"), QVariant::fromValue(message.key.incarnation)},
                {QStringLiteral("counter"), QVariant::fromValue(message.key.counter)}};
    }
    for (std::size_t place = 0; place < m_shown.places.size(); ++place) {
        const QPointF away = point - m_shown.places[place].centre;
        if (std::hypot(away.x(), away.y()) > m_shown.ringRadius + 4) continue;
        const QString reason = place < m_labels.rows().size() ? m_labels.rows()[place].reason : QString();
        const observe::NodeState* node = m_frame.node(place);
        const bool refuses = !isDown(node) && !node->alarms.empty();
        return {{QStringLiteral("kind"), QStringLiteral("node")},
                {QStringLiteral("name"), nameAt(place)},
                {QStringLiteral("place"), static_cast<int>(place)},
                {QStringLiteral("text"),
                 !reason.isEmpty() ? tr("%1 is stopped: %2").arg(nameAt(place), reason)
                 : refuses         ? tr("%1 rejects writes because %2 raised an alarm. See the Storage tab.")
                                 .arg(nameAt(place), m_session->roster()->nameOf(node->alarms.front().member))
                           : QString()}};
    }
    if (const QVariantMap cell = cellAt(point); !cell.isEmpty()) return cell;
    // A miss would draw another wall: it is easier to take than a link.
    for (const auto& wall : m_frame.walls)
        for (std::size_t i = 0; i + 1 < wall.size(); ++i)
            if (distanceToLine(point, wall[i], wall[i + 1]) < 16 * m_shown.unit)
                return {{QStringLiteral("kind"), QStringLiteral("wall")}};
    return linkAt(point);
}

void StageItem::hover(qreal x, qreal y) {
    const QVariantMap under = x < 0 ? QVariantMap() : at(x, y);
    const QString kind = under.value(QStringLiteral("kind")).toString();
    const int node = kind == QLatin1String("node") ? under.value(QStringLiteral("place")).toInt() : -1;
    std::pair<int, int> link{-1, -1};
    if (kind == QLatin1String("link"))
        link = {under.value(QStringLiteral("a")).toInt(), under.value(QStringLiteral("b")).toInt()};
    if (node == m_frame.hovered && link == m_frame.hoveredLink) return;
    m_frame.hovered = node;
    m_frame.hoveredLink = link;
    redraw();
}

void StageItem::select(qreal x, qreal y) {
    const QVariantMap under = at(x, y);
    const QString kind = under.value(QStringLiteral("kind")).toString();
    const auto number = [&under](const char* name) { return under.value(QLatin1String(name)).value<std::uint64_t>(); };
    if (kind == QLatin1String("message"))
        m_session->selection()->select(
            telemetry::MessageKey{number("sender"), number("incarnation"), number("counter")});
    else if (kind == QLatin1String("cell") && number("term") > 0)
        m_session->selection()->select(observe::EntryRef{number("index"), number("term")});
    else
        m_session->selection()->clear();
}

void StageItem::stroke(qreal x, qreal y) {
    const QPointF point(x, y);
    if (!m_stroke.empty() && std::hypot(point.x() - m_stroke.back().x(), point.y() - m_stroke.back().y()) < 6) return;
    m_stroke.push_back(point);
    redraw();
}

QVariantList StageItem::endStroke() {
    const auto halves = split(m_stroke, m_shown, size());
    QVariantList named;
    if (!halves.empty() && m_frame.state)
        for (const auto& group : refine(groupsOf(*m_frame.state, m_frame.ids), halves)) {
            QStringList names;
            for (const std::size_t place : group) names.append(nameAt(place));
            named.append(QVariant(names));
        }
    m_stroke.clear();
    redraw();
    return named;
}

QVariantMap StageItem::linksOf(const QString& name) const {
    const int place = m_frame.placeOf(m_session->roster()->idOf(name));
    int all = 0, cut = 0, faulty = 0;
    for (const StageLink& link : m_frame.links) {
        if (place != static_cast<int>(link.a) && place != static_cast<int>(link.b)) continue;
        ++all;
        cut += link.forth == LaneKind::cut && link.back == LaneKind::cut;
        faulty += !link.isPlain();
    }
    return {{QStringLiteral("cutOff"), all > 0 && cut == all}, {QStringLiteral("faulty"), faulty > 0}};
}

QPointF StageItem::centreOf(const QString& name) const {
    for (std::size_t i = 0; i < m_shown.places.size() && i < m_session->roster()->nodes().size(); ++i)
        if (nameAt(i) == name) return m_shown.places[i].centre;
    return m_shown.middle;
}

}  // namespace raftarium::gui

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/ring/ring_hit_areas.h"

#include "cluster/telemetry/operation_text.h"
#include "gui/kit/canvas/view_metrics.h"
#include "gui/kit/glyphs/node_disc.h"
#include "gui/views/ring/draw_client_rows.h"
#include "gui/views/ring/log_window.h"
#include "gui/views/ring/ring_labels.h"
#include "gui/views/ring/shown_flight.h"

#include <QCoreApplication>

namespace raftarium::gui {

namespace ring_hit_areas {

QString nameAt(const StageFrame& frame, std::size_t place) { return frame.names.value(static_cast<qsizetype>(place)); }

QString entryTooltip(const observe::NodeState& node, std::uint64_t index, const QString& nodeName) {
    const observe::LogView& log = node.log;
    const QString number = QString::number(index);
    if (index > log.lastIndex)
        return QCoreApplication::translate("Ring", "index %1: not on %2 yet").arg(number, nodeName);
    if (index < log.firstIndex)
        return QCoreApplication::translate("Ring", "index %1: trimmed, because a snapshot covers it").arg(number);
    const observe::LogEntry* entry = log.find(index);
    if (!entry) return QCoreApplication::translate("Ring", "index %1").arg(number);
    QString pattern;
    if (index <= log.appliedIndex)
        pattern = QCoreApplication::translate("Ring", "index %1, term %2: %3 (committed and applied)");
    else if (index <= log.commitIndex)
        pattern = QCoreApplication::translate("Ring", "index %1, term %2: %3 (committed)");
    else if (!node.has(observe::Facet::durableIndex))
        pattern = QCoreApplication::translate("Ring", "index %1, term %2: %3 (not committed)");
    else if (index <= log.durableIndex)
        pattern = QCoreApplication::translate("Ring", "index %1, term %2: %3 (on disk, not committed)");
    else
        pattern = QCoreApplication::translate("Ring", "index %1, term %2: %3 (in the log, not on disk yet)");
    return pattern.arg(number, QString::number(entry->term), QString::fromStdString(summaryOf(*entry->operation)));
}

HitArea entryArea(const QRectF& rect, const observe::NodeState& node, std::uint64_t index, const QString& nodeName) {
    HitArea area{.rect = rect, .node = node.id, .tooltip = entryTooltip(node, index, nodeName)};
    if (const observe::LogEntry* entry = node.log.find(index)) area.subject = observe::EntryRef{index, entry->term};
    return area;
}

void addBoardCellAreas(const StageFrame& frame, ViewOutput& output) {
    const MatrixFrame& matrix = *frame.matrix;
    for (std::size_t place = 0; place < frame.ids.size(); ++place) {
        const observe::NodeState* node = frame.node(place);
        if (!hasFacet(node, observe::Facet::log)) continue;
        for (const MatrixColumn& column : matrix.columns) {
            const QRectF cell = matrix.cell(place, column);
            if (column.index != matrix.view.foldedIndex)
                output.hitAreas.push_back(entryArea(cell, *node, column.index, nameAt(frame, place)));
            else
                output.hitAreas.push_back({.rect = cell,
                                           .node = node->id,
                                           .tooltip = QCoreApplication::translate(
                                               "Board", "The cluster wrote these entries when it started.")});
        }
    }
}

}  // namespace ring_hit_areas

void addRingCellAreas(const StageFrame& frame, ViewOutput& output) {
    const StageLayout& layout = *frame.layout;
    if (frame.board != nullptr) return ring_hit_areas::addBoardCellAreas(frame, output);
    if (layout.columns == 0) return;
    const LogWindow window = logWindow(*frame.state, layout.columns);
    // An area includes the ruler above its cell and the gap after it.
    const auto padded = [&layout](const QRectF& cell) {
        return cell.adjusted(0, -layout.rulerHeight, layout.cellGap, 8);
    };
    for (std::size_t place = 0; place < frame.ids.size(); ++place) {
        const observe::NodeState* node = frame.node(place);
        if (!hasFacet(node, observe::Facet::log)) continue;
        const QString name = ring_hit_areas::nameAt(frame, place);
        for (const ValueCell& cell : frame.cellsOf(*node)) {
            const QRectF rect = padded(placeOf(cell, layout, place));
            const int count = static_cast<int>(cell.last - cell.first + 1);
            if (cell.overwritten)
                output.hitAreas.push_back(
                    {.rect = rect,
                     .node = node->id,
                     .tooltip =
                         (node->lostUnsynced
                              ? QCoreApplication::translate("Ring", "Entry %1 was lost in a power failure.")
                              : QCoreApplication::translate("Ring", "Entry %1 was overwritten by a newer leader."))
                             .arg(cell.last)});
            else if (cell.folded)
                output.hitAreas.push_back({.rect = rect,
                                           .tooltip = QCoreApplication::translate(
                                               "Ring", "%n internal entries and older writes", nullptr, count)});
            else
                output.hitAreas.push_back(ring_hit_areas::entryArea(rect, *node, cell.last, name));
        }
        for (int column = 0; column < layout.columns && !frame.looks.values; ++column) {
            const std::uint64_t index = window.first + static_cast<std::uint64_t>(column);
            if (index > window.highest) break;
            const QRectF rect = padded(layout.cellRect(place, column));
            output.hitAreas.push_back(ring_hit_areas::entryArea(rect, *node, index, name));
        }
    }
}

void addRingClientAreas(const StageFrame& frame, ViewOutput& output) {
    for (std::size_t i = 0; i < frame.layout->clients.size(); ++i)
        output.hitAreas.push_back(
            {.rect = frame.layout->clients[i].card, .tooltip = frame.clients[i].description(*frame.state)});
    if (frame.board == nullptr || !frame.selectionCard.isNull()) return;
    const std::vector<QRectF> rows = clientRowsOf(*frame.board, frame.clients.size()).rows;
    for (std::size_t i = 0; i < rows.size(); ++i)
        output.hitAreas.push_back({.rect = rows[i], .tooltip = frame.clients[i].description(*frame.state)});
}

void addRingWatcherAreas(const StageFrame& frame, ViewOutput& output) {
    for (const RingWatchClient& client : frame.watchClients) {
        const WatchSlot& slot = frame.slotOf(client);
        HitArea area{.rect = slot.icon.united(slot.label),
                     .node = frame.ids[client.place],
                     .tooltip = ringWatchTooltip(client, ring_hit_areas::nameAt(frame, client.place))};
        if (!client.events.empty()) area.subject = client.events.front().ref;
        output.hitAreas.push_back(std::move(area));
    }
}

void addRingNodeAreas(const StageFrame& frame, ViewOutput& output) {
    const std::vector<QString> names = ringDiscNames({frame.names.begin(), frame.names.end()}, *frame.layout);
    for (std::size_t place = 0; place < frame.ids.size(); ++place) {
        const observe::NodeState* node = frame.node(place);
        const QString name = ring_hit_areas::nameAt(frame, place);
        const RingLabel label = ringLabel(*frame.state, frame.ids[place], *frame.layout, *frame.palette, frame.looks);
        const QPointF center = frame.layout->places[place].centre;
        const qreal side = 2 * (frame.layout->ringRadius + 4);
        HitArea area{.rect = centeredRect(center, side, side), .node = frame.ids[place]};
        if (!label.stopReason.isEmpty())
            area.tooltip = QCoreApplication::translate("Ring", "%1 is down: %2").arg(name, label.stopReason);
        else if (!isDown(node) && !node->alarms.empty())
            area.tooltip = QCoreApplication::translate("Ring", "%1 rejects writes because %2 raised an alarm.")
                               .arg(name, QString::fromStdString(frame.state->nameOf(node->alarms.front().member)));
        else if (isUnreachable(node))
            area.tooltip =
                QCoreApplication::translate("Ring", "%1 does not respond from here. It may still be running.")
                    .arg(name);
        else if (runsEtcd(node))
            area.tooltip = name + QStringLiteral(" · ") + inferredNodeDetails(*node, *frame.state);
        else if (names[place] != name)
            area.tooltip = name;
        output.hitAreas.push_back(std::move(area));
    }
}

void addRingMessageAreas(const StageFrame& frame, ViewOutput& output) {
    const qreal side = 2.8 * frame.layout->messageRadius;
    for (const observe::Flight& flight : frame.flights) {
        if (flight.end == observe::FlightEnd::received && flight.endNs <= frame.now) continue;
        const auto shown = shownFlight(frame, flight);
        if (!shown) continue;
        const observe::Message& message = flight.message;
        output.hitAreas.push_back(
            {.rect = centeredRect(shown->at, side, side),
             .subject = message.key,
             .tooltip = QStringLiteral("%1 %2 → %3")
                            .arg(messageTitle(message.kind), frame.names.value(frame.placeOf(message.from)),
                                 frame.names.value(frame.placeOf(message.to)))});
    }
}

}  // namespace raftarium::gui

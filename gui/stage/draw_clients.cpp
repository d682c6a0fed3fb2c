// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Clients outside the ring: what the newest of each node's asks for, and what became of it.
#include "cluster/telemetry/compare_failed.h"
#include "cluster/telemetry/operation_text.h"
#include "gui/stage/flight_path.h"
#include "gui/stage/stage_frame.h"

#include <QCoreApplication>

#include <algorithm>
#include <cmath>

namespace raftarium::gui {

namespace {

using observe::ClientCall;

bool isRejected(const ClientCall& call) { return !call.error.empty() || call.phase == observe::RequestPhase::failed; }

QString phaseOf(const StageFrame& frame, const ShownCall& shown) {
    const ClientCall& call = *shown.call;
    QString phase;
    if (call.error == telemetry::kCompareFailed)
        phase = QCoreApplication::translate("StageModel", "compare failed");
    else if (isRejected(call))
        phase = QString::fromStdString(call.error);
    else if (frame.looks.values)
        return call.answeredNs > 0 ? QCoreApplication::translate("StageModel", "done")
                                   : QCoreApplication::translate("StageModel", "waiting");
    else if (call.answeredNs > 0 && call.revision > 0)
        phase = QCoreApplication::translate("StageModel", "done, revision %1").arg(call.revision);
    else if (call.answeredNs > 0)
        phase = QCoreApplication::translate("StageModel", "completed");
    else if (call.forwardedTo != 0)
        phase = QCoreApplication::translate("StageModel", "forwarded to %1")
                    .arg(frame.names.value(frame.placeOf(call.forwardedTo)));
    else
        phase = QCoreApplication::translate("StageModel", "waiting for commit");
    if (shown.others == 0) return phase;
    return QStringLiteral("%1 · +%2").arg(phase, QString::number(shown.others));  // they stand behind it
}

void drawWords(ShapeList& shapes, const StageFrame& frame, std::size_t place, const ShownCall& shown,
               const QColor& ink) {
    const NodePlace& at = frame.layout->places[place];
    const ClientCall& call = *shown.call;
    const bool failed = isRejected(call);
    const qreal r = frame.layout->clientRadius;
    shapes.text({at.client.x() - 0.85 * r, at.client.y() - r, 1.7 * r, 2 * r},
                failed                ? QStringLiteral("✕")
                : call.answeredNs > 0 ? QStringLiteral("✓")
                : frame.looks.values  ? QCoreApplication::translate("StageModel", "client")
                                      : QStringLiteral("C"),
                {.color = ink,
                 .pixels = std::max(frame.bodySize, static_cast<int>(std::lround(r * 0.95))),
                 .weight = QFont::Bold,
                 .shrinks = true});
    if (at.clientWords.width() <= 0) return;
    const Qt::AlignmentFlag side = at.clientWords.x() < at.client.x() ? Qt::AlignRight : Qt::AlignLeft;
    const QRectF line(at.clientWords.topLeft(), QSizeF(at.clientWords.width(), at.clientWords.height() / 2));
    const QString value = frame.looks.values ? valueLabel(*call.operation) : QString();
    shapes.text(line,
                value.isEmpty() ? QString::fromStdString(summaryOf(*call.operation))
                                : QCoreApplication::translate("StageModel", "write %1").arg(value),
                {.color = frame.palette->text,
                 .pixels = frame.bodySize,
                 .weight = value.isEmpty() ? QFont::Normal : QFont::DemiBold,
                 .fixed = value.isEmpty(),
                 .across = side,
                 .halo = frame.palette->stage});  // a line to a card may pass
    shapes.text(line.translated(0, line.height()), phaseOf(frame, shown),
                {.color = failed ? frame.palette->danger : frame.palette->dim,
                 .pixels = frame.bodySize,
                 .across = side,
                 .isData = failed && call.error != telemetry::kCompareFailed,  // the server's own words
                 .halo = frame.palette->stage});
}

void drawRequest(ShapeList& shapes, const StageFrame& frame, std::size_t place, const ShownCall& shown) {
    const Palette& p = *frame.palette;
    const qreal u = frame.layout->unit, r = frame.layout->clientRadius;
    const ClientCall* call = shown.call;
    const QPointF client = frame.layout->places[place].client;
    const FlightPath way = FlightPath::between(client, frame.layout->places[place].centre, r, 0);
    const QPointF node =
        FlightPath::between(frame.layout->places[place].centre, client, frame.layout->ringRadius, 0).from;
    const bool answered = call->answeredNs > 0 && call->answeredNs <= frame.now;
    const QColor ink = isRejected(*call) && answered ? p.danger : p.client;
    shapes.dashedLine(way.from, node, 1.6 * u, 4, 4, withAlpha(ink, answered ? 0.6F : 1.0F));
    if (const int other = frame.placeOf(call->forwardedTo); other >= 0 && !answered) {
        const FlightPath on = FlightPath::between(frame.layout->places[place].centre,
                                                  frame.layout->places[static_cast<std::size_t>(other)].centre,
                                                  frame.layout->ringRadius, frame.layout->laneOffset);
        shapes.dashedLine(on.from, on.to, 1.6 * u, 4, 4, ink);
    }
    for (int behind = std::min(shown.others, 2); behind >= 0; --behind) {  // others stand behind the newest
        const QPointF at = client - QPointF(0, 5 * u) * behind;
        shapes.disc(at, r, p.stage);
        shapes.ring(at, r - u, 2 * u, behind > 0 ? withAlpha(ink, 0.5F) : ink);
    }
    // Going in, and the answer coming out.
    const double travelS = 0.45 * std::min(1.0, frame.speed);
    const auto along = [&](observe::TimeNs since) { return static_cast<double>(frame.now - since) / 1e9 / travelS; };
    if (const double in = along(call->receivedNs); in < 1 && !answered)
        shapes.disc(way.from + (node - way.from) * in, 4.5 * u, ink);
    if (const double out = answered ? along(call->answeredNs) : 2; out < 1)
        shapes.disc(node + (way.from - node) * out, 4.5 * u, ink);
    drawWords(shapes, frame, place, shown, ink);
}

}  // namespace

void drawClients(ShapeList& shapes, const StageFrame& frame) {
    for (std::size_t place = 0; place < frame.ids.size(); ++place)
        if (const auto shown = frame.calls.find(frame.ids[place]); shown != frame.calls.end())
            drawRequest(shapes, frame, place, shown->second);
}

}  // namespace raftarium::gui

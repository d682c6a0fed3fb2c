// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Clients outside the ring: what the newest of each node's asks for, and what became of it.
#include "cluster/telemetry/compare_failed.h"
#include "cluster/telemetry/operation_text.h"
#include "gui/kit/canvas/view_shapes.h"
#include "gui/views/ring/flight_path.h"
#include "gui/views/ring/stage_frame.h"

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

void drawClientIcon(ShapeList& shapes, const StageFrame& frame, QPointF center, const ClientCall& call,
                    const QColor& ink) {
    const qreal r = frame.layout->clientRadius;
    if (isRejected(call) || call.answeredNs > 0) {
        shapes.text({center.x() - r, center.y() - r, 2 * r, 2 * r},
                    isRejected(call) ? QStringLiteral("✕") : QStringLiteral("✓"),
                    {.color = ink,
                     .pixels = std::max(frame.bodySize, static_cast<int>(std::lround(r * 0.95))),
                     .weight = QFont::Bold});
        return;
    }
    shapes.disc(center - QPointF(0, 0.26 * r), 0.26 * r, ink);  // a head and shoulders
    shapes.arc(center + QPointF(0, 0.56 * r), 0.24 * r, 0.48 * r, -90, 180, ink);
}

// Returns the start of `text` up to its `count`th space.
QString firstWordsOf(const std::string& text, int count) {
    std::size_t end = text.find(' ');
    while (--count > 0 && end != std::string::npos) end = text.find(' ', end + 1);
    return QString::fromStdString(text.substr(0, end));
}

// Each line has shorter wordings for when room is scarce.
void drawWords(ShapeList& shapes, const StageFrame& frame, const NodePlace& at, const ShownCall& shown) {
    if (at.clientWords.width() <= 0) return;
    const ClientCall& call = *shown.call;
    const Palette& p = *frame.palette;
    QRectF line(at.clientWords.topLeft(), QSizeF(at.clientWords.width(), at.clientWords.height() / 2));
    const Lettering plain{.color = p.text,
                          .pixels = frame.bodySize,
                          .across = at.clientWords.x() < at.client.x() ? Qt::AlignRight : Qt::AlignLeft,
                          .halo = p.stage};  // a line to a card may pass
    const auto draw = [&](std::initializer_list<QString> choices, const Lettering& look) {
        return drawFirstFittingText(shapes, line, choices, look, frame.bodySize) > 0;
    };
    const QString value = frame.looks.values ? valueLabel(*call.operation) : QString();
    Lettering strong = plain, code = plain;
    strong.weight = QFont::DemiBold;
    code.fixed = true;
    const std::string summary = summaryOf(*call.operation);
    if (value.isEmpty() || !draw({QCoreApplication::translate("StageModel", "client writes %1").arg(value),
                                  QCoreApplication::translate("StageModel", "write %1").arg(value)},
                                 strong))
        draw({QString::fromStdString(summary), firstWordsOf(summary, 2), firstWordsOf(summary, 1)}, code);

    line.translate(0, line.height());
    Lettering status = plain;
    status.color = isRejected(call) ? p.danger : p.dim;
    status.isData = isRejected(call) && call.error != telemetry::kCompareFailed;  // the server's own words
    const std::size_t colon = call.error.rfind(": ");
    if (draw({phaseOf(frame, shown)}, status) ||
        (colon != std::string::npos && draw({QString::fromStdString(call.error.substr(colon + 2))}, status)))
        return;
    status.isData = false;
    draw({isRejected(call)      ? QCoreApplication::translate("StageModel", "failed")
          : call.answeredNs > 0 ? QCoreApplication::translate("StageModel", "done")
                                : QCoreApplication::translate("StageModel", "waiting")},
         status);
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
    drawClientIcon(shapes, frame, client, *call, ink);
    drawWords(shapes, frame, frame.layout->places[place], shown);
}

}  // namespace

void drawClients(ShapeList& shapes, const StageFrame& frame) {
    for (std::size_t place = 0; place < frame.ids.size(); ++place)
        if (const auto shown = frame.calls.find(frame.ids[place]); shown != frame.calls.end())
            drawRequest(shapes, frame, place, shown->second);
}

}  // namespace raftarium::gui

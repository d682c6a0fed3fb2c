// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file draws the first three steps of a write: the client's request, its log entry, and the way to the WAL.
#include "cluster/common/telemetry/operation_text.h"
#include "gui/kit/canvas/view_metrics.h"
#include "gui/views/disk/disk_sections.h"
#include "gui/views/disk/disk_text.h"

#include <array>

namespace raftarium::gui::diskview {
namespace {

struct ShownWrite {
    std::string request;  // empty if the entry did not come from a client
    std::uint64_t requestId = 0;
    const observe::LogEntry* entry = nullptr;  // null while the request has no entry on this node
    qreal sent = 1, logged = 1;                // the progress of the first two steps
};

// Widths are in multiples of `unit`. A part that is not shown has none.
struct RequestLayout {
    QRectF client, requestStep, request, entryStep, entry, appendStep;
    qreal unit = 0;
};

// A write that this node has received but not logged, for example because there is no leader.
const observe::ClientCall* waitingCall(const ViewInput& input, const observe::NodeState& node,
                                       const observe::LogEntry* newest) {
    constexpr int kCallsSearched = 32;
    int searched = 0;
    for (auto call = input.state->calls.rbegin(); call != input.state->calls.rend() && searched < kCallsSearched;
         ++call, ++searched) {
        const observe::ClientCall& each = call->second;
        if (each.node != node.id || !observe::isClientWrite(*each.operation)) continue;
        const auto& appends = node.storage.disk->appends;
        const bool logged = (newest != nullptr && newest->requestId == each.requestId) ||
                            (!appends.empty() && appends.back().atNs >= each.receivedNs);
        return each.answeredNs == 0 && !logged ? &each : nullptr;
    }
    return nullptr;
}

ShownWrite shownWrite(const Canvas& canvas, const DiskMoment& moment) {
    const ViewInput& input = canvas.input;
    if (!input.options.pendingRequest.empty()) return {.request = input.options.pendingRequest, .sent = 0, .logged = 0};
    const observe::LogEntry* entry = focusedEntry(input, moment);
    if (const observe::ClientCall* call = input.selection.empty() ? waitingCall(input, *moment.node, entry) : nullptr)
        return {observe::summaryOf(*call->operation), call->requestId, nullptr,
                canvas.animate(call->receivedNs, kStepMs), 0};
    if (entry == nullptr) return {};
    return {observe::isClientWrite(*entry->operation) ? observe::summaryOf(*entry->operation) : std::string(),
            entry->requestId, entry, stepProgress(canvas, moment, entry->index, WriteStep::request),
            stepProgress(canvas, moment, entry->index, WriteStep::entry)};
}

RequestLayout narrowRequestLayout(const Canvas& canvas, const QRectF& area) {
    const Layers& layers = canvas.layers;
    RequestLayout layout;
    const qreal unit = layout.unit = canvas.minPixels;
    const QRectF box = inset(area, 0, std::max(0.0, area.height() - 9 * unit) / 2);
    if (layers.request) {
        layout.request = layers.entry ? band(box, 0, 0.36) : band(box, 0.2, 0.8);
        layout.requestStep = {layout.request.topLeft(), QSizeF(7 * unit, layout.request.height())};
        layout.request.setLeft(layout.requestStep.right());
    }
    if (layers.entry) layout.entry = band(box, layers.request ? 0.44 : 0.2, 1);
    return layout;
}

// The names of the steps go above their boxes if the row is high enough, and otherwise in front of them.
RequestLayout requestLayout(const Canvas& canvas, const QRectF& area, bool pointsAtTape) {
    const Layers& layers = canvas.layers;
    const qreal minPixels = canvas.minPixels;
    const bool above = area.height() >= 5 * minPixels;
    const qreal room = area.width() / minPixels;
    const qreal stepWidth = above ? 0 : room >= 62 ? 7.2 : 1.8;
    const bool numbersOnly = !pointsAtTape && layers.request && layers.entry && layers.tape;
    const qreal appendWidth = numbersOnly ? 2.4 : !pointsAtTape ? 0 : !above && room >= 78 ? 18 : 5;
    const qreal needed = (layers.request ? 15.5 + stepWidth : 0) + (layers.entry ? 24 + stepWidth : 0) +
                         (layers.request && layers.entry ? 2 : 0) + appendWidth;
    RequestLayout layout;
    const qreal unit = layout.unit = std::min(area.width() / needed, area.height() / (above ? 5 : 3.2));
    const qreal growth = std::clamp(area.width() / unit - needed, 0.0, 8.0);
    const QRectF row = inset(area, 0, (area.height() - (above ? 5 : 3.2) * unit) / 2);
    const QRectF boxes(row.left(), row.bottom() - 3.2 * unit, row.width(), 3.2 * unit);
    qreal x = row.left() + (pointsAtTape ? 0 : (area.width() - (needed + growth) * unit) / 2);
    const auto take = [&](qreal width) {
        x += width * unit;
        return QRectF(x - width * unit, boxes.top(), width * unit, boxes.height());
    };
    const auto takeWithStep = [&](qreal width, QRectF& step) {
        step = take(stepWidth);
        const QRectF box = take(width);
        if (above) step = {box.left(), row.top(), box.width(), 1.6 * unit};
        return box;
    };
    if (layers.request) {
        layout.client = take(3.6);
        take(1.9);
        layout.request = inset(takeWithStep(10 + 0.3 * growth, layout.requestStep), 0, 0.45 * unit);
        if (layers.entry) take(2);
    }
    if (layers.entry) layout.entry = takeWithStep(24 + 0.7 * growth, layout.entryStep);
    if (appendWidth > 5)
        layout.appendStep = {x + 2.2 * unit, boxes.top(), std::min(12 * unit, area.right() - x - 7 * unit),
                             boxes.height()};
    if (above && pointsAtTape && layers.entry) {
        layout.entryStep.setWidth(9 * unit);
        layout.appendStep = {QPointF(std::max(layout.entryStep.right(), area.right() - 12.5 * unit), row.top()),
                             QPointF(area.right(), row.top() + 1.6 * unit)};
    }
    return layout;
}

void drawRequest(const Canvas& canvas, const ShownWrite& write, const RequestLayout& layout) {
    const Palette& palette = canvas.palette;
    const qreal unit = layout.unit;
    canvas.step(layout.requestStep, 1, QCoreApplication::translate("DiskView", "Request"),
                {.color = canvas.inkOf("request"), .pixels = 1.1 * unit});
    if (!layout.client.isEmpty()) {
        canvas.shapes.ring(layout.client.center(), layout.client.width() / 2 - unit / 10, unit / 8, palette.client);
        const QString unnamed = QCoreApplication::translate("DiskView", "client");
        QString name = unnamed;
        for (const observe::ClientStatus& client : canvas.input.state->clients)
            if (write.entry && client.findings.entryIndex == write.entry->index &&
                client.findings.entryTerm == write.entry->term)
                name = QString::fromStdString(client.name);
        canvas.label(inset(layout.client, 0.2 * unit), {name, unnamed},
                     {.color = palette.client, .pixels = unit, .bold = true});
        const qreal y = layout.client.center().y();
        canvas.arrow({{layout.client.right(), y}, {layout.client.right() + 1.7 * unit, y}}, palette.text, write.sent);
    }
    const bool known = !write.request.empty();
    const bool waitsAtClient = !canvas.input.options.pendingRequest.empty();
    const auto opacity = static_cast<float>(waitsAtClient ? 1 : write.sent);
    const QColor ink = withAlpha(known ? palette.client : palette.dim, opacity);
    drawBox(canvas.shapes, layout.request,
            {.fill = canvas.accents("request") ? palette.selection : palette.stage,
             .edge = ink,
             .edgeWidth = unit / 8,
             .radius = 0.4 * unit,
             .dashed = !known || waitsAtClient});
    const QRectF box = inset(layout.request, 0.4 * unit);
    canvas.label(
        box,
        {known ? clippedLabel(canvas, write.request, box.width()) : QCoreApplication::translate("DiskView", "none")},
        {.color = ink, .pixels = 1.35 * unit, .bold = known, .isData = known});
    if (!known || write.requestId == 0) return;
    const observe::RequestRef subject{write.requestId};
    if (canvas.input.isSelected(subject)) canvas.selectionFrame(layout.request);
    canvas.addLayerLandmark("request", layout.request);
    canvas.output.hitAreas.push_back(
        {.rect = layout.request, .subject = subject, .tooltip = QString::fromStdString(write.request)});
}

void drawEntryFields(const Canvas& canvas, const ShownWrite& write, const QRectF& rect, qreal unit) {
    const Palette& palette = canvas.palette;
    const observe::LogEntry* entry = write.entry;
    const auto opacity = static_cast<float>(entry == nullptr ? 0 : write.logged);
    const QColor edge = canvas.accents("entry") ? palette.accent
                        : entry == nullptr      ? palette.strongLine
                                                : palette.termEdge(entry->term);
    const std::array<qreal, 5> edges{0, 0.29, 0.44, 0.62, 1};
    const std::array names{
        QCoreApplication::translate("DiskView", "type"), QCoreApplication::translate("DiskView", "term"),
        QCoreApplication::translate("DiskView", "index"), QCoreApplication::translate("DiskView", "data")};
    for (std::size_t i = 0; i < names.size(); ++i) {
        const QRectF field(rect.left() + edges[i] * rect.width(), rect.top(), (edges[i + 1] - edges[i]) * rect.width(),
                           rect.height());
        const bool colored = i == 1 && entry != nullptr && opacity > 0.5F;
        if (i == 1 && entry != nullptr) canvas.shapes.rect(field, withAlpha(palette.termFill(entry->term), opacity));
        if (i > 0) canvas.shapes.line(field.topLeft(), field.bottomLeft(), 0.7 * canvas.lineWidth(), edge);
        const QRectF box = inset(field, 0.2 * unit, 0.06 * field.height());
        const QColor ink = colored ? palette.termText(entry->term) : palette.text;
        canvas.label(band(box, 0, 0.44), {names[i]}, {.color = colored ? ink : palette.dim, .pixels = 0.9 * unit});
        if (entry == nullptr) continue;
        const std::array<std::uint64_t, 3> numbers{entry->type, entry->term, entry->index};
        const QString value = i < 3 ? QString::number(numbers[i])
                                    : clippedLabel(canvas, observe::summaryOf(*entry->operation), box.width());
        const QString typeName = i > 0              ? QString()
                                 : entry->type == 0 ? QStringLiteral("0 Normal")
                                                    : value + QStringLiteral(" ConfChange");
        canvas.label(band(box, 0.44, 1), {typeName, value, QStringLiteral("…")},
                     {.color = withAlpha(ink, opacity), .pixels = 1.3 * unit, .bold = true, .isData = true});
    }
    drawBox(canvas.shapes, rect,
            {.edge = edge, .edgeWidth = unit / 8, .radius = 0.4 * unit, .dashed = entry == nullptr});
    if (entry == nullptr) return;
    canvas.addLayerLandmark("entry", rect);
    canvas.output.hitAreas.push_back(
        {.rect = rect,
         .subject = observe::EntryRef{entry->index, entry->term},
         .tooltip =
             QCoreApplication::translate("DiskView", "Entry %1: %2")
                 .arg(QString::number(entry->index), QString::fromStdString(observe::summaryOf(*entry->operation)))});
}

}  // namespace

void drawRequestRow(const Canvas& canvas, const DiskMoment& moment, const QRectF& area, const DrawnTape& tape,
                    qreal tapeTop) {
    const bool pointsAtTape = tape.entranceX > 0 && canvas.layers.entry;
    const RequestLayout layout =
        isNarrow(canvas.input) ? narrowRequestLayout(canvas, area) : requestLayout(canvas, area, pointsAtTape);
    const ShownWrite write = shownWrite(canvas, moment);
    const qreal unit = layout.unit;
    const QColor ink = canvas.palette.text;
    if (canvas.layers.request) drawRequest(canvas, write, layout);
    if (!canvas.layers.entry) return;
    drawEntryFields(canvas, write, layout.entry, unit);
    if (layout.entryStep.isEmpty()) return;
    canvas.step(layout.entryStep, 2, QCoreApplication::translate("DiskView", "Log entry"),
                {.color = canvas.inkOf("entry"), .pixels = 1.1 * unit});
    const qreal y = layout.entry.center().y();
    if (canvas.layers.request)
        canvas.arrow({{layout.request.right(), y}, {layout.request.right() + 1.8 * unit, y}}, ink, write.logged);
    // Without room for its name, step 3 keeps its number, so that the sequence has no gap.
    const auto drawAppendNumber = [&](qreal x) {
        canvas.step({x - 0.7 * unit, y - 0.8 * unit, 1.8 * unit, 1.6 * unit}, 3, {}, {.color = ink, .pixels = unit});
    };
    if (!pointsAtTape) {
        if (canvas.layers.tape) drawAppendNumber(layout.entry.right() + 1.3 * unit);
        return;
    }
    const qreal appended =
        write.entry == nullptr ? 0 : stepProgress(canvas, moment, write.entry->index, WriteStep::appended);
    qreal left = layout.entry.right();
    if (!layout.appendStep.isEmpty())
        canvas.step(layout.appendStep, 3, QCoreApplication::translate("DiskView", "Append to the WAL"),
                    {.color = ink, .pixels = 1.1 * unit});
    if (!layout.appendStep.isEmpty() && layout.appendStep.bottom() > y) {
        canvas.arrow({{left, y}, {left + 1.9 * unit, y}}, ink, appended > 0 ? 1 : 0);
        left = layout.appendStep.right() + 0.3 * unit;
    }
    const qreal x = std::max(tape.entranceX, left + unit);
    canvas.arrow({{left, y}, {x, y}, {x, tapeTop - 1}}, ink, appended);
    if (layout.appendStep.isEmpty()) drawAppendNumber(x);
}

}  // namespace raftarium::gui::diskview

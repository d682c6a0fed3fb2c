// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file draws the text of the space-time diagram: the labels of its items, the time axis and the names of the
// lanes.
#include "gui/kit/canvas/view_metrics.h"
#include "gui/session/models/text/time_text.h"
#include "gui/views/spacetime/draw_parts.h"

#include <QCoreApplication>

#include <algorithm>
#include <cmath>

namespace raftarium::gui {

namespace {

using observe::TimeNs;

// Lines may pass under it.
void drawDiagramLabel(ShapeList& shapes, const SpaceTimeFrame& frame, const PictureWord& word) {
    const Palette& p = frame.palette;
    const int pixels = frame.layout.metrics.labelPixels;
    const qreal wide = pixels * static_cast<qreal>(word.text.size() + 4), high = 1.4 * pixels;
    shapes.text({word.x - wide / 2, word.y - high / 2, wide, high}, word.text,
                {.color = word.tone == PictureWord::Warning ? p.danger
                          : word.tone == PictureWord::Quiet ? p.dim
                                                            : p.text,
                 .pixels = pixels,
                 .weight = word.tone == PictureWord::Strong ? QFont::DemiBold : QFont::Normal,
                 .isData = false,
                 .halo = p.stage,
                 .upright = word.upright});
}

// As exact as the step between two ticks asks for: far from the origin durationText() would say the same of all.
QString axisText(TimeNs since, TimeNs step) {
    if (since == 0) return QStringLiteral("0");
    const TimeNs size = std::abs(since);
    const QString sign = since < 0 ? QStringLiteral("−") : QStringLiteral("+");
    if (step * 20 > size) return sign + durationText(size);
    const bool seconds = size >= 1'000'000'000;
    const double unit = seconds ? 1e9 : 1e6;
    const int decimals = std::clamp(static_cast<int>(std::ceil(std::log10(unit / static_cast<double>(step)))), 0, 6);
    const QString number = QString::number(static_cast<double>(size) / unit, 'f', decimals);
    return sign + (seconds ? QCoreApplication::translate("raftarium::gui::SpaceTimeItem", "%1 s")
                           : QCoreApplication::translate("raftarium::gui::SpaceTimeItem", "%1 ms"))
                      .arg(number);
}

// Times count from the selected write, or else from the playhead.
void drawTimeAxis(ShapeList& shapes, const SpaceTimeFrame& frame) {
    const SpaceTimeLayout& layout = frame.layout;
    const qreal u = layout.unit, wanted = 92 * u;
    double step = 1'000;  // 1, 2, 5, 10 ... us
    for (int i = 0; step / frame.scale.view().nsPerPixel < wanted && i < 40; ++i) step *= i % 3 == 1 ? 2.5 : 2;
    const auto stepNs = std::max<TimeNs>(1, std::llround(step));
    const TimeNs origin = frame.instants.empty() ? frame.input.now : frame.instants.front().atNs();
    qreal last = -1e9;
    int written = 0;
    for (const FoldedScale::Piece& piece : frame.scale.pieces()) {
        if (piece.folded) continue;
        const TimeNs from = std::max(piece.fromNs, frame.scale.from()), to = std::min(piece.toNs, frame.scale.to());
        const TimeNs first = (from - origin) / stepNs - 1;
        for (TimeNs at = origin + first * stepNs; at <= to && written < 40; at += stepNs) {
            const qreal x = layout.left + frame.scale.x(at);
            if (at < from || x < layout.left + 24 * u || x > layout.width - 30 * u) continue;
            if (x - last < 0.8 * wanted) continue;
            const TimeNs since = at - origin;
            drawDiagramLabel(shapes, frame,
                             {x, layout.writersY() - 44 * u, axisText(since, stepNs), PictureWord::Quiet});
            last = x;
            ++written;
        }
    }
}

void drawLaneNames(ShapeList& shapes, const SpaceTimeFrame& frame) {
    const SpaceTimeLayout& layout = frame.layout;
    const qreal u = layout.unit;
    const bool compact = layout.metrics.compact;
    const auto draw = [&](const QString& text, qreal y, bool isNode, bool hasJoined) {
        const int pixels = isNode ? layout.metrics.namePixels : layout.metrics.labelPixels;
        // With many lanes there is no room under the discs, so the names stay beside them.
        const bool below = compact && (!isNode || layout.pitch > 2 * layout.discRadius() + 12 * u + pixels);
        const qreal left = below ? 0 : compact ? layout.discX() + layout.discRadius() + 5 * u : 56 * u;
        const qreal middle =
            !below ? y : y + (isNode || y > layout.writersY() ? 1 : -1) * (layout.discRadius() + 4 * u + 0.55 * pixels);
        shapes.text({left, middle - pixels, layout.left - left - (compact ? 0 : 4 * u), 2.0 * pixels}, text,
                    {.color = hasJoined ? frame.palette.text : frame.palette.dim,
                     .pixels = pixels,
                     .weight = hasJoined ? QFont::DemiBold : QFont::Normal,
                     .across = below ? Qt::AlignHCenter : Qt::AlignLeft,
                     .isData = isNode});
    };
    draw(QCoreApplication::translate("raftarium::gui::SpaceTimeItem", "clients"), layout.writersY(), false, false);
    for (std::size_t i = 0; i < layout.lanes.size(); ++i) {
        const SpaceTimeLane& lane = layout.lanes[i];
        draw(lane.shortName, layout.y(static_cast<int>(i)), true, nodeOfLane(lane, *frame.input.state) != nullptr);
    }
    draw(QCoreApplication::translate("raftarium::gui::SpaceTimeItem", "watchers"), layout.watchersY(), false, false);
}

}  // namespace

bool TextRoom::add(PictureWord label) {
    if (m_labels.size() >= kLabelsMax || label.text.isEmpty()) return false;
    const qreal width = 4 + textWidth(label.text, {.color = {}, .pixels = m_letters}), line = 1.3 * m_letters;
    const qreal half = width / 2;
    // At the edges it moves inward; what it names is still beside it.
    label.x = std::clamp(label.x, m_bounds.left() + half, std::max(m_bounds.left() + half, m_bounds.right() - half));
    const QRectF place(label.x - half, label.y - line / 2, width, line);
    if (std::any_of(m_taken.begin(), m_taken.end(), [&place](const QRectF& other) { return other.intersects(place); }))
        return false;
    m_taken.push_back(place);
    m_labels.push_back(std::move(label));
    return true;
}

void TextRoom::addUpright(PictureWord label) {
    const qreal length = textWidth(label.text, {.color = {}, .pixels = m_letters}), line = 1.3 * m_letters;
    m_taken.emplace_back(label.x - line / 2, label.y - length / 2, line, length);
    m_labels.push_back(std::move(label));
}

void drawDiagramLabels(ShapeList& shapes, const SpaceTimeFrame& frame, const SpaceTimeDrawing& out) {
    for (const PictureWord& word : out.labels) drawDiagramLabel(shapes, frame, word);
    drawTimeAxis(shapes, frame);
    drawLaneNames(shapes, frame);
    const SpaceTimeLayout& layout = frame.layout;
    if (layout.note.isEmpty()) return;
    const int pixels = layout.metrics.labelPixels;
    shapes.text({0, layout.watchersY() + 38 * layout.unit, layout.width, 1.4 * pixels}, layout.note,
                {.color = frame.palette.dim, .pixels = pixels, .isData = false});
}

}  // namespace raftarium::gui

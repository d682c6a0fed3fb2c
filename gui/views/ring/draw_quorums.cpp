// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A leader and a candidate have a meter with one box per voter. A stroke marks how many boxes make a quorum.
#include "gui/kit/canvas/view_metrics.h"
#include "gui/views/ring/log_window.h"
#include "gui/views/ring/ring_labels.h"
#include "gui/views/ring/stage_frame.h"

#include <QCoreApplication>

#include <algorithm>

namespace raftarium::gui {

namespace draw_quorums {

// Returns the wordings, longest first.
std::vector<QString> labelsOf(const Quorum& quorum, bool forBeginners) {
    const auto counted = [&quorum](const QString& text) { return text.arg(quorum.agreed).arg(quorum.voters); };
    if (quorum.counts == Quorum::Counts::reachable)
        return {counted(QCoreApplication::translate("StageModel", "%1 of %2 reachable"))};
    if (quorum.counts == Quorum::Counts::preVotes)
        return {counted(QCoreApplication::translate("StageModel", "%1 of %2 pre-votes"))};
    const QString plain =
        counted(quorum.counts == Quorum::Counts::votes ? QCoreApplication::translate("StageModel", "%1 of %2 votes")
                                                       : QCoreApplication::translate("StageModel", "%1 of %2 acks"));
    if (forBeginners) return {plain};
    return {counted(QCoreApplication::translate("StageModel", "%1 of %2 (need %3)")).arg(quorum.needed), plain};
}

void drawBoxes(ShapeList& shapes, const StageFrame& frame, QPointF start, qreal pitch, const Quorum& quorum,
               const QColor& fill) {
    const qreal u = frame.layout->unit, side = 0.8 * pitch, split = pitch / 2, top = start.y() - side / 2;
    for (int i = 0; i < quorum.voters; ++i) {
        const QRectF box(start.x() + i * pitch + (i >= quorum.needed ? split : 0), top, side, side);
        if (i < quorum.agreed)
            shapes.roundRect(box, 0.2 * side, fill);
        else
            shapes.roundFrame(box, 0.2 * side, 1.3 * u, frame.palette->stoppedEdge);
    }
    const qreal x = start.x() + quorum.needed * pitch + (split - pitch + side) / 2;
    shapes.line({x, top - 0.25 * side}, {x, top + 1.25 * side}, 2 * u, frame.palette->ring);
}

// The text keeps its size. If room is scarce, the boxes shrink and then disappear.
void drawMeter(ShapeList& shapes, const StageFrame& frame, const NodePlace& place, const Quorum& quorum,
               const QString& prefix = {}) {
    const bool lost = quorum.counts == Quorum::Counts::reachable && quorum.agreed < quorum.needed;
    const Lettering look{.color = lost ? frame.palette->danger : frame.palette->text,
                         .pixels = frame.bodySize,
                         .across = Qt::AlignLeft,
                         .isData = false};
    const qreal em = frame.bodySize, pitches = quorum.voters + 0.8;
    const auto pitchBeside = [&](const QString& label) {
        return std::min(em, (place.meter.width() - textWidth(label, look)) / pitches);
    };
    std::vector<QString> labels = labelsOf(quorum, frame.looks.values);
    for (QString& label : labels) label = prefix + label;
    const auto roomy = std::find_if(labels.begin(), labels.end(),
                                    [&](const QString& label) { return pitchBeside(label) >= 0.55 * em; });
    const QString& label = roomy == labels.end() ? labels.back() : *roomy;
    const qreal pitch = roomy == labels.end() ? 0 : pitchBeside(label);
    const QRectF rect = place.nearDisc(place.meter, pitches * pitch + textWidth(label, look));
    if (pitch > 0)
        drawBoxes(shapes, frame, {rect.left(), rect.center().y()}, pitch, quorum,
                  lost ? frame.palette->danger : frame.palette->accent);
    shapes.text(rect.adjusted(pitches * pitch, 0, 0, 0), label, look);
}

// Returns the count that this node shows, if any.
std::optional<Quorum> shownQuorum(const StageFrame& frame, const observe::NodeState* node) {
    if (!node) return std::nullopt;
    // Next to ballots, a leader's count of acknowledgments would be read as a count of votes.
    if (frame.looks.ballots && (node->role == observe::Role::leader || frame.firstVotes.contains(node->id)))
        return std::nullopt;
    if (frame.looks.ballots && !frame.looks.ballotsHideLogs() && !node->tally) return std::nullopt;  // it has a ballot
    return quorumOf(*node, *frame.state);
}

// The row has room for two meters. Leaders come first, and then the candidates with the most votes.
void drawMeterRow(ShapeList& shapes, const StageFrame& frame) {
    constexpr std::size_t kMaxMeters = 2;
    std::vector<std::pair<std::size_t, Quorum>> meters;
    for (std::size_t place = 0; place < frame.ids.size(); ++place)
        if (const auto quorum = shownQuorum(frame, frame.node(place))) meters.emplace_back(place, *quorum);
    const auto rank = [&frame](const auto& meter) {
        return std::pair(frame.node(meter.first)->role == observe::Role::leader, meter.second.agreed);
    };
    std::stable_sort(meters.begin(), meters.end(), [&](const auto& a, const auto& b) { return rank(a) > rank(b); });
    meters.resize(std::min(meters.size(), kMaxMeters));
    std::ranges::sort(meters, {}, [](const auto& meter) { return meter.first; });

    const std::vector<QString> names = ringDiscNames({frame.names.begin(), frame.names.end()}, *frame.layout);
    const QRectF& row = frame.layout->meterRow;
    const qreal margin = frame.bodySize / 2.0;
    for (std::size_t i = 0; i < meters.size(); ++i) {
        const qreal width = row.width() / static_cast<qreal>(meters.size());
        NodePlace slot;
        slot.meter = {static_cast<qreal>(i) * width + margin, row.top() + margin / 2, width - 2 * margin,
                      row.height() - margin / 2};
        slot.centre = slot.meter.center();
        drawMeter(shapes, frame, slot, meters[i].second, names[meters[i].first] + QStringLiteral(" · "));
    }
}

}  // namespace draw_quorums

qreal drawBoardMeter(ShapeList& shapes, const StageFrame& frame, const QRectF& row, const Quorum& quorum,
                     const QString& candidate, qreal left) {
    QString label = QCoreApplication::translate("Board", "acks: %1 (%2 needed)");
    if (quorum.counts == Quorum::Counts::votes)
        label = QCoreApplication::translate("Board", "votes for %3: %1 (%2 needed)");
    if (quorum.counts == Quorum::Counts::preVotes)
        label = QCoreApplication::translate("Board", "pre-votes for %3: %1 (%2 needed)");
    label = label.arg(quorum.agreed).arg(quorum.needed);
    if (!candidate.isEmpty()) label = label.arg(candidate);
    const Lettering look{
        .color = frame.palette->text, .pixels = frame.board->smallText, .across = Qt::AlignLeft, .isData = false};
    const qreal pitch = look.pixels, boxes = (quorum.voters + 0.8) * pitch;
    if (!candidate.isEmpty() && boxes + textWidth(label, look) > row.width())
        label = QStringLiteral("%1: %2/%3").arg(candidate).arg(quorum.agreed).arg(quorum.needed);
    left = std::max(row.left(), std::min(left, row.right() - boxes - textWidth(label, look)));
    draw_quorums::drawBoxes(shapes, frame, {left, row.center().y()}, pitch, quorum, frame.palette->accent);
    shapes.text({left + boxes, row.top(), row.right() - left - boxes, row.height()}, label, look);
    return left;
}

void drawQuorums(ShapeList& shapes, const StageFrame& frame) {
    if (!frame.layout->meterRow.isNull()) return draw_quorums::drawMeterRow(shapes, frame);
    for (std::size_t place = 0; place < frame.ids.size(); ++place) {
        const NodePlace& at = frame.layout->places[place];
        if (at.meter.isNull()) continue;
        if (const auto quorum = draw_quorums::shownQuorum(frame, frame.node(place)))
            draw_quorums::drawMeter(shapes, frame, at, *quorum);
    }
}

}  // namespace raftarium::gui

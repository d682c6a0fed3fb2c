// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/ring/ring_labels.h"

#include "gui/kit/canvas/log_position.h"
#include "gui/kit/canvas/short_names.h"
#include "gui/kit/canvas/view_metrics.h"
#include "gui/kit/glyphs/node_disc.h"
#include "gui/views/ring/node_status_text.h"

#include <QCoreApplication>

#include <algorithm>

namespace raftarium::gui {

namespace {

bool discHasSecondLine(const StageFrame& frame) { return frame.layout->discRadius > 2 * frame.bodySize; }

void drawRingDiscText(ShapeList& shapes, const StageFrame& frame, std::size_t place, const QString& name,
                      const RingLabel& label) {
    const qreal disc = frame.layout->discRadius;
    const QPointF center = frame.layout->places[place].centre;
    const bool hasSecondLine = discHasSecondLine(frame) && !label.dim && !label.termText.isEmpty();
    // drawNodes() draws the value.
    const bool showsValue =
        frame.looks.discValue && discHasRoomForValue(*frame.layout) && !label.dim && !label.termText.isEmpty();
    const qreal share = showsValue ? 0.28 : label.dim ? 0.42 : 0.5;
    const qreal fit = std::min(1.0, 6.0 / static_cast<qreal>(std::max<qsizetype>(1, name.size())));
    const int pixels = std::max(frame.bodySize, qRound(disc * share * fit));
    const qreal rise = showsValue ? disc * 0.46 : hasSecondLine ? pixels * 0.34 : label.dim ? pixels * 0.48 : 0;
    shapes.text({center.x() - disc, center.y() - rise - pixels * 0.6, 2 * disc, pixels * 1.2}, name,
                {.color = label.ink, .pixels = pixels, .weight = QFont::Bold, .shrinks = true});
    if (!hasSecondLine || showsValue) return;
    const int termPixels = std::max(frame.bodySize, qRound(disc * 0.27));
    shapes.text({center.x() - disc, center.y() - rise + pixels * 0.55, 2 * disc, termPixels * 1.2}, label.termText,
                {.color = label.ink, .pixels = termPixels, .weight = QFont::Medium, .shrinks = true, .isData = false});
}

Lettering ringStatusLettering(const StageLayout& layout) {
    return {.color = {}, .pixels = layout.text, .weight = QFont::Medium, .isData = false};
}

QString fittingRingStatus(const std::vector<QString>& texts, const StageLayout& layout) {
    const qreal room = layout.places.empty() ? 0 : layout.places.front().words.width();
    for (const QString& text : texts)
        if (room <= 0 || textWidth(text, ringStatusLettering(layout)) <= room) return text;
    return texts.back();
}

// A large term loses its label and then its first digits, so that it stays on the disc.
QString ringTermText(std::uint64_t term, const StageLayout& layout) {
    constexpr std::uint64_t kLargeTerm = 1000;
    const QString labeled = QCoreApplication::translate("Ring", "term %1").arg(term);
    if (term < kLargeTerm || layout.discRadius <= 2 * layout.text) return labeled;
    const Lettering look{.color = {}, .pixels = std::max(layout.text, qRound(layout.discRadius * 0.27))};
    for (const QString& text : {labeled, QString::number(term)})
        if (textWidth(text, look) <= 1.65 * layout.discRadius) return text;
    return lastDigitsText(term, 3);
}

}  // namespace

std::vector<QString> ringDiscNames(const std::vector<QString>& names, const StageLayout& layout) {
    return shortNames(names, {.color = {}, .pixels = layout.text, .weight = QFont::Bold}, 1.9 * layout.discRadius);
}

QString inferredNodeDetails(const observe::NodeState& node, const observe::ClusterState& state) {
    if (!runsEtcd(&node)) return {};
    const QString program = QString::fromStdString(node.version.empty() ? "etcd" : "etcd " + node.version);
    if (!hasOnlyLogPosition(&node)) return program;
    return program + QStringLiteral(" · ") + logPositionText(node, state.commitIndex);
}

RingLabel ringLabel(const observe::ClusterState& state, observe::NodeId id, const StageLayout& layout,
                    const Palette& palette, const StageLooks& looks) {
    RingLabel label;
    const observe::NodeState* node = state.node(id);
    label.dim = isDown(node);
    label.ink = palette.text;
    if (!node) {
        label.status = QCoreApplication::translate("Ring", "Not started");
        return label;
    }
    if (!label.dim && isCurrent(node) && node->role != observe::Role::learner) label.ink = palette.termText(node->term);
    if (looks.discValue)
        label.termText = valueOf(node->log);
    else if (node->term > 0)
        label.termText = ringTermText(node->term, layout);
    const bool detailed = layout.detail == NodeDetail::full && !looks.values;
    if (!looks.sheet || node->role != observe::Role::follower || label.dim || isUnreachable(node))
        label.status = fittingRingStatus(nodeStatusTexts(*node, state, detailed), layout);
    if (node->process == observe::ProcessState::stopped)
        label.stopReason = node->exitSignal != 0
                               ? QCoreApplication::translate("Ring", "terminated by signal %1").arg(node->exitSignal)
                               : QString::fromStdString(node->processText);
    label.alarmed = alarmOf(state, id) != observe::AlarmType::none;
    return label;
}

void drawRingLabels(ShapeList& shapes, const StageFrame& frame) {
    const Palette& palette = *frame.palette;
    const std::vector<QString> names = ringDiscNames({frame.names.begin(), frame.names.end()}, *frame.layout);
    for (std::size_t place = 0; place < frame.ids.size(); ++place) {
        RingLabel label = ringLabel(*frame.state, frame.ids[place], *frame.layout, palette, frame.looks);
        drawRingDiscText(shapes, frame, place, names[place], label);
        // A small disc, as on a phone, has no room for the term, so the term follows the role.
        const bool movesTerm = !frame.looks.discValue && !discHasSecondLine(frame) && !label.dim && !label.alarmed &&
                               !isUnreachable(frame.node(place)) && !isLeaderless(frame.node(place));
        if (movesTerm && !label.termText.isEmpty() && !label.status.isEmpty()) {
            const observe::NodeState& node = *frame.node(place);
            const QString term = QStringLiteral(" · T%1").arg(node.term);
            const QString shortStatus = node.role == observe::Role::preCandidate
                                            ? QCoreApplication::translate("Ring", "Pre-vote")
                                            : label.status;
            label.status = fittingRingStatus({label.status + QStringLiteral(" · ") + label.termText,
                                              label.status + term, shortStatus + term, label.status},
                                             *frame.layout);
        }
        const QRectF box = nodeLabelRect(frame, place);
        if (box.width() <= 0) continue;
        Lettering look = ringStatusLettering(*frame.layout);
        look.color = label.dim ? palette.dim : (label.alarmed ? palette.danger : palette.text);
        shapes.text(frame.layout->places[place].nearDisc(box, textWidth(label.status, look)), label.status, look);
    }
}

}  // namespace raftarium::gui

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/kit/canvas/node_strip.h"

#include "gui/kit/canvas/landmarks.h"
#include "gui/kit/canvas/short_names.h"
#include "gui/kit/canvas/view_metrics.h"
#include "gui/kit/canvas/view_shapes.h"
#include "gui/kit/glyphs/node_disc.h"

#include <QCoreApplication>

#include <algorithm>
#include <array>

namespace raftarium::gui {
namespace {

struct StripButton {
    const ViewNode* node = nullptr;
    const observe::NodeState* state = nullptr;
    QString stat;
    bool leads = false;
    QString name;  // shortened to fit
};

Lettering stripLettering(const ViewInput& input, const QColor& color) {
    return {.color = color, .pixels = minTextPixels(input), .weight = QFont::DemiBold};
}

// The disc stretches into a pill for a long name.
qreal nameWidth(const StripButton& button, const Lettering& look) {
    return std::clamp(textWidth(button.name, look) + 0.4 * look.pixels, 1.6 * look.pixels, 7.0 * look.pixels);
}

qreal buttonWidth(const StripButton& button, const Lettering& look) {
    const qreal stat = button.stat.isEmpty() ? 0 : textWidth(button.stat, look) + 0.9 * look.pixels;
    return nameWidth(button, look) + stat + (button.leads ? 1.5 : 0) * look.pixels + 0.6 * look.pixels;
}

void drawStripCrown(ShapeList& shapes, QPointF center, qreal radius, const QColor& color) {
    const QPointF base = center + QPointF(0, 0.7 * radius);
    for (const qreal side : {-1.0, 0.0, 1.0}) {
        const qreal left = side > 0 ? -0.2 : side < 0 ? -1 : -0.8;
        const qreal right = side > 0 ? 1 : side < 0 ? 0.2 : 0.8;
        shapes.convex(std::array{base + QPointF(left * radius, 0), base + QPointF(side * radius, -1.4 * radius),
                                 base + QPointF(right * radius, 0)},
                      color);
    }
}

// The ring drains in 24 steps, so that most frames of an idle view are identical and cost nothing to render.
void drawElectionRing(const ViewInput& input, const observe::NodeState& node, QPointF center, qreal radius,
                      ShapeList& shapes) {
    if (!node.has(observe::Facet::timer) || node.deadline.timeoutNs <= 0 || node.role == observe::Role::leader) return;
    const qreal left =
        static_cast<qreal>(node.deadline.deadlineNs - input.now) / static_cast<qreal>(node.deadline.timeoutNs);
    const qreal sweep = 15 * std::ceil(24 * std::clamp(left, 0.0, 1.0));
    shapes.arc(center, radius, radius / 7, 0, sweep, input.palette->ring);
}

void drawStripButton(const ViewInput& input, const StripButton& button, const QRectF& rect, bool shown,
                     ShapeList& shapes) {
    const Palette& palette = *input.palette;
    const bool down = isDown(button.state);
    const std::uint64_t term = down || isUnreachable(button.state) ? 0 : button.state->term;
    const Lettering name = stripLettering(input, palette.termText(term));
    const qreal pixels = name.pixels;
    drawBox(shapes, rect,
            {.fill = shown ? palette.selection : palette.stage,
             .edge = shown ? palette.accent : palette.line,
             .edgeWidth = pixels / (shown ? 8 : 14),
             .radius = rect.height() / 2});
    const QRectF disc(rect.left() + 0.3 * pixels, rect.center().y() - 0.8 * pixels, nameWidth(button, name),
                      1.6 * pixels);
    drawTag(shapes, disc, button.name, name,
            {.fill = isUnreachable(button.state) ? palette.stage : palette.termFill(term),
             .edge = palette.termEdge(term),
             .edgeWidth = pixels / 16,
             .radius = disc.height() / 2,
             .dashed = down});
    if (!down && disc.width() < 1.9 * pixels)
        drawElectionRing(input, *button.state, disc.center(), disc.width() / 2 + 0.1 * pixels, shapes);
    const qreal statRight = rect.right() - (button.leads ? 1.7 : 0.4) * pixels;
    if (!button.stat.isEmpty()) {
        Lettering stat = stripLettering(input, shown && !down ? palette.text : palette.dim);
        stat.isData = false;
        shapes.text({QPointF(disc.right() + 0.2 * pixels, rect.top()), QPointF(statRight, rect.bottom())}, button.stat,
                    stat);
    }
    if (button.leads)
        drawStripCrown(shapes, {rect.right() - 1.1 * pixels, rect.center().y()}, 0.5 * pixels, palette.text);
}

QString stripStat(const observe::NodeState* node, QString (*statOf)(const observe::NodeState&)) {
    if (isDown(node)) return QCoreApplication::translate("NodeStrip", "down");
    if (isUnreachable(node)) return QCoreApplication::translate("NodeStrip", "unreachable");
    return statOf(*node);
}

}  // namespace

const observe::NodeState* shownNode(const ViewInput& input) {
    for (const observe::NodeId id : {input.selectedNode, input.state->leader})
        if (const observe::NodeState* node = id == 0 ? nullptr : input.state->node(id)) return node;
    for (const ViewNode& each : input.nodes)
        if (const observe::NodeState* node = input.state->node(each.id)) return node;
    return nullptr;
}

QRectF drawNodeStrip(const ViewInput& input, QString (*statOf)(const observe::NodeState&), ShapeList& shapes,
                     ViewOutput& output) {
    const Lettering look = stripLettering(input, input.palette->text);
    const qreal margin = 0.7 * look.pixels;
    const qreal gap = 0.3 * look.pixels;
    const qreal height = 2.2 * look.pixels;
    const observe::NodeState* shown = shownNode(input);
    std::vector<StripButton> buttons;
    const std::vector<QString> names = shortNames(input.nodes, look, (isNarrow(input) ? 4.0 : 6.6) * look.pixels);
    for (const ViewNode& node : input.nodes) {
        const observe::NodeState* state = input.state->node(node.id);
        buttons.push_back({&node, state, stripStat(state, statOf), !isDown(state) && node.id == input.state->leader,
                           names[buttons.size()]});
    }
    const auto totalWidth = [&] {
        qreal width = -gap;
        for (const StripButton& button : buttons) width += buttonWidth(button, look) + gap;
        return width;
    };
    // If space is short, the other nodes lose their numbers, then the shown node does, then the strip moves down.
    const qreal available = input.size.width() - input.corner.width() - 2 * margin;
    for (const bool includeShown : {false, true}) {
        if (totalWidth() <= available) break;
        for (StripButton& button : buttons)
            if (includeShown || button.state != shown) button.stat = {};
    }
    qreal top = totalWidth() <= available ? margin : input.corner.height() + margin;
    qreal left = std::max(margin, input.size.width() - margin - totalWidth());
    for (const StripButton& button : buttons) {
        const qreal width = buttonWidth(button, look);
        if (left > margin && left + width > input.size.width() - margin + 1) {
            left = margin;
            top += height + gap;
        }
        const QRectF rect(left, top, width, height);
        drawStripButton(input, button, rect, shown && button.state == shown, shapes);
        addLandmark(input.options, output, {observe::TargetKind::node, rect, button.node->id});
        output.hitAreas.push_back(
            {.rect = rect,
             .node = button.node->id,
             .tooltip = QCoreApplication::translate("NodeStrip", "Show %1").arg(button.node->name)});
        left += width + gap;
    }
    shapes.beginPart();
    const qreal bodyTop = std::max(top + height, input.corner.height()) + margin;
    return {QPointF(margin, bodyTop), QPointF(input.size.width() - margin, input.size.height() - margin)};
}

}  // namespace raftarium::gui

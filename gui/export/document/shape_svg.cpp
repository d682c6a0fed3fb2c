// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/export/document/shape_svg.h"

#include "cluster/web/page/document_html.h"
#include "gui/kit/canvas/view_metrics.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace raftarium::gui {

namespace {

using SvgKind = ShapeList::Kind;

// Coordinates are whole numbers of this many units per pixel, which is shorter than decimals.
constexpr qreal kSvgUnits = 4;
// A text that is at most this much too wide is shrunk instead of elided, as in the page's player.
constexpr qreal kSvgMaxShrink = 1.25;
constexpr qreal kSvgTypicalWidthShare = 0.96;  // of textWidth(), which errs on the wide side

std::string svgNumber(qreal pixels) { return std::to_string(std::lround(pixels * kSvgUnits)); }
std::string svgPoint(QPointF point) { return svgNumber(point.x()) + " " + svgNumber(point.y()); }
std::string svgAttribute(const std::string& name, const std::string& value) {
    return " " + name + "=\"" + value + "\"";
}

std::string svgPaint(const std::string& name, const QColor& color) {
    std::string paint = svgAttribute(name, color.name().toStdString());
    if (color.alpha() < 255)
        paint += svgAttribute(name + "-opacity", QString::number(color.alphaF(), 'g', 2).toStdString());
    return paint;
}

// A single SVG arc cannot be a full circle, so the arc is drawn in two halves.
std::string svgArc(const ShapeList::Shape& shape, qreal from, qreal sweep) {
    const qreal radius = std::max<qreal>(0, shape.radius);
    const std::string half = "A" + svgPoint({radius, radius}) + (sweep > 0 ? " 0 0 1 " : " 0 0 0 ");
    return "M" + svgPoint(polar(shape.centre, radius, from)) + half +
           svgPoint(polar(shape.centre, radius, from + sweep / 2)) + half +
           svgPoint(polar(shape.centre, radius, from + sweep));
}

std::string svgPolyline(std::span<const QPointF> points) {
    if (points.empty()) return {};
    std::string path = "M" + svgPoint(points.front()) + "l0 0";
    QPoint last = (points.front() * kSvgUnits).toPoint();
    for (const QPointF& point : points) {
        const QPoint next = (point * kSvgUnits).toPoint();
        const QPoint offset = next - std::exchange(last, next);
        if (offset.isNull()) continue;
        for (const int number : {offset.x(), offset.y()}) path += (number < 0 ? "" : " ") + std::to_string(number);
    }
    return path;
}

std::string svgPath(const ShapeList::Part& part, const ShapeList::Shape& shape) {
    if (shape.kind == SvgKind::disc) return svgArc(shape, 0, 360);
    if (shape.kind == SvgKind::arc) return svgArc(shape, shape.from, std::clamp<qreal>(shape.sweep, -360, 360));
    return svgPolyline(part.pointsOf(shape));
}

bool isSvgStroke(const ShapeList::Shape& shape) {
    return shape.kind == SvgKind::arc || shape.kind == SvgKind::polyline || shape.kind == SvgKind::trail;
}

std::string svgStyle(const ShapeList::Shape& shape) {
    if (!isSvgStroke(shape)) return svgPaint("fill", shape.color);
    const QColor color = shape.kind == SvgKind::trail ? withAlpha(shape.color, 0.4F) : shape.color;
    return svgPaint("stroke", color) + svgAttribute("stroke-width", svgNumber(shape.width));
}

// Consecutive strokes of the same style, such as dashes, share one element.
std::string svgShapes(const ShapeList& shapes) {
    std::string svg, lastStyle;
    for (const ShapeList::Part& part : shapes.parts())
        for (const ShapeList::Shape& shape : part.shapes) {
            if (shape.color.alpha() == 0) continue;
            std::string style = svgStyle(shape);
            if (style != lastStyle || !isSvgStroke(shape))
                svg.append(svg.empty() ? "" : "\"/>").append("<path").append(style).append(" d=\"");
            svg += svgPath(part, shape);
            lastStyle = std::move(style);
        }
    return svg.empty() ? svg : svg + "\"/>";
}

// The reader's fonts are unknown, so this uses the views' own estimate of a text's width.
LetteredText fittedByEstimate(LetteredText text) {
    const qreal room = text.box.width() + 0.5, width = textWidth(text.text, text.look);
    if (width <= room) return text;
    if (text.look.shrinks || width <= room * kSvgMaxShrink) {
        text.look.pixels = std::max(kLeastLetters, static_cast<int>(std::lround(text.look.pixels * room / width)));
        return text;
    }
    const QChar ellipsis(u'…');
    text.text.truncate(static_cast<qsizetype>(std::max<qreal>(room, 0)));  // no character is narrower than a pixel
    while (!text.text.isEmpty() &&
           (text.text.back().isHighSurrogate() || textWidth(text.text + ellipsis, text.look) > room))
        text.text.chop(1);
    text.text += ellipsis;
    return text;
}

std::string svgText(const LetteredText& text) {
    constexpr qreal kBaselineBelowCenterEm = 0.36;
    const Lettering& look = text.look;
    const bool isLeft = look.across == Qt::AlignLeft, isRight = look.across == Qt::AlignRight;
    const QPointF center = text.box.center();
    const qreal x = isLeft ? text.box.left() : isRight ? text.box.right() : center.x();
    std::string svg = "<text" + svgAttribute("x", svgNumber(x)) +
                      svgAttribute("y", svgNumber(center.y() + kBaselineBelowCenterEm * look.pixels)) +
                      svgAttribute("font-size", svgNumber(look.pixels)) + svgPaint("fill", look.color);
    if (isLeft || isRight) svg += svgAttribute("text-anchor", isLeft ? "start" : "end");
    if (look.weight != QFont::Normal) svg += svgAttribute("font-weight", std::to_string(look.weight));
    if (look.fixed) svg += svgAttribute("font-family", "Menlo,Consolas,monospace");
    // In a tight box, a fixed length keeps a wide font from running over the edge.
    if (const qreal width = textWidth(text.text, look);
        width * kSvgMaxShrink > text.box.width() && text.text.size() > 3)
        svg += svgAttribute("textLength", svgNumber(std::min(kSvgTypicalWidthShare * width, text.box.width()))) +
               svgAttribute("lengthAdjust", "spacingAndGlyphs");
    if (look.upright) svg += svgAttribute("transform", "rotate(-90 " + svgPoint(center) + ")");
    if (look.halo.alpha() > 0)
        svg += svgPaint("stroke", look.halo) + svgAttribute("stroke-width", svgNumber(kHaloWidth));
    return svg + ">" + page::escapeMarkup(text.text.toStdString()) + "</text>";
}

// Views fill their area from the top, so a document can leave out the empty rest.
qreal usedHeight(const ShapeList& shapes) {
    constexpr qreal kMargin = 12;
    qreal bottom = 0;
    for (const ShapeList::Part& part : shapes.parts()) {
        for (const QPointF& point : part.points) bottom = std::max(bottom, point.y());
        for (const ShapeList::Shape& shape : part.shapes) bottom = std::max(bottom, shape.centre.y() + shape.radius);
    }
    for (const LetteredText& text : shapes.texts())
        bottom =
            std::max(bottom, text.box.center().y() + (text.look.upright ? text.box.width() / 2 : text.look.pixels));
    return bottom + kMargin;
}

}  // namespace

std::string svgOf(const ShapeList& shapes, QSizeF size, const QString& description) {
    std::string svg =
        "<svg role=\"img\"" + svgAttribute("aria-label", page::escapeMarkup(description.toStdString())) +
        svgAttribute("viewBox", "0 0 " + svgPoint({size.width(), std::min(size.height(), usedHeight(shapes))})) +
        R"( fill="none" stroke-linejoin="round" paint-order="stroke" text-anchor="middle">)";
    svg += svgShapes(shapes);
    for (const LetteredText& text : shapes.texts())
        if (!text.text.isEmpty()) svg += svgText(fittedByEstimate(text));
    return svg + "</svg>";
}

}  // namespace raftarium::gui

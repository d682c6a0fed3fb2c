// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/export/page/player/drawing_data.h"

#include "gui/export/page/player/json.h"

#include <cmath>

namespace raftarium::player {

namespace {

void addColor(std::vector<float>& out, const QColor& color) {
    for (const int part : {color.red(), color.green(), color.blue()}) out.push_back(static_cast<float>(part));
    out.push_back(color.alphaF());
}

void addShape(std::vector<float>& out, const gui::ShapeList::Part& part, const gui::ShapeList::Shape& shape) {
    out.push_back(static_cast<float>(shape.kind));
    addColor(out, shape.color);
    for (const qreal number : {shape.centre.x(), shape.centre.y(), shape.radius, shape.width, shape.from, shape.sweep})
        out.push_back(static_cast<float>(number));
    const auto points = part.pointsOf(shape);
    out.push_back(static_cast<float>(points.size()));
    for (const QPointF& point : points) {
        out.push_back(static_cast<float>(point.x()));
        out.push_back(static_cast<float>(point.y()));
    }
}

std::string cssOf(const QColor& color) {
    const std::string alpha = std::to_string(static_cast<int>(std::lround(color.alphaF() * 100)));
    return "rgb(" + std::to_string(color.red()) + " " + std::to_string(color.green()) + " " +
           std::to_string(color.blue()) + " / " + alpha + "%)";
}

}  // namespace

void encodeShapes(const gui::ShapeList& shapes, std::vector<float>& out) {
    out.clear();
    for (const gui::ShapeList::Part& part : shapes.parts())
        for (const gui::ShapeList::Shape& shape : part.shapes) addShape(out, part, shape);
}

std::string encodeTexts(const gui::ShapeList& shapes) {
    Json json;
    json.open('[');
    for (const gui::LetteredText& text : shapes.texts()) {
        json.open('{');
        const auto number = [&json](std::string_view name, qreal value) {
            json.add(name, static_cast<int>(std::lround(value * 4)));  // quarters of a pixel
        };
        number("x", text.box.x());
        number("y", text.box.y());
        number("width", text.box.width());
        number("height", text.box.height());
        json.add("text", text.text.toStdString()).add("color", cssOf(text.look.color));
        json.add("pixels", text.look.pixels).add("weight", text.look.weight);
        json.add("align", text.look.across == Qt::AlignLeft    ? "left"
                          : text.look.across == Qt::AlignRight ? "right"
                                                               : "center");
        json.add("fixed", text.look.fixed).add("shrinks", text.look.shrinks).add("upright", text.look.upright);
        if (text.look.halo.alpha() > 0) json.add("halo", cssOf(text.look.halo));
        json.close('}');
    }
    return json.close(']').take();
}

}  // namespace raftarium::player

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "tests/gui/views/drawn_view.h"

#include "gui/view/view_metrics.h"

#include <QPainter>

#include <algorithm>

namespace raftarium::test {

gui::ViewInput viewInputAtEnd(observe::History& history, QSizeF size) {
    gui::ViewInput input;
    input.history = &history;
    input.now = history.endNs();
    input.state = &history.show(input.now);
    input.playing = false;
    for (const auto& [id, node] : input.state->nodes)
        input.nodes.push_back({id, QString::fromStdString(input.state->nameOf(id))});
    std::sort(input.nodes.begin(), input.nodes.end(), [](const auto& a, const auto& b) { return a.name < b.name; });
    input.size = size;
    if (!gui::isNarrow(input)) input.corner = QSizeF(31, 2.9) * gui::minTextPixels(input);
    input.palette = &gui::Palette::projector();
    return input;
}

DrawnView::DrawnView(gui::StageView& view, const gui::ViewInput& input)
    : m_input(input), m_output(view.draw(input, m_shapes)) {}

QStringList DrawnView::texts() const {
    QStringList all;
    for (const gui::LetteredText& text : m_shapes.texts()) all.append(text.text);
    return all;
}

QStringList layoutFaultsOf(const gui::ShapeList& shapes, const gui::ViewInput& input) {
    QStringList faults;
    std::vector<std::pair<QRectF, QString>> placed;
    for (const gui::LetteredText& text : shapes.texts()) {
        if (text.text.isEmpty() || text.look.color.alpha() == 0) continue;
        const gui::FittedText fitted = gui::fitted(text);
        const qreal leading = 0.18 * fitted.letters.height();
        const QRectF ink = fitted.letters.adjusted(0.5, leading, -0.5, -leading);
        const auto report = [&](const QString& fault) { faults.append('"' + text.text + "\" " + fault); };
        if (fitted.text != text.text) report("is elided");
        if (fitted.font.pixelSize() < gui::minTextPixels(input)) report("is too small");
        if (!QRectF({0, 0}, input.size).contains(ink)) report("leaves the view");
        if (QRectF({0, 0}, input.corner).intersects(ink)) report("covers the view switch");
        for (const auto& [other, otherText] : placed)
            if (other.intersects(ink)) report("overlaps \"" + otherText + '"');
        placed.emplace_back(ink, text.text);
    }
    return faults;
}

QImage DrawnView::image() const {
    QImage image(m_input.size.toSize(), QImage::Format_RGB32);
    image.fill(m_input.palette->stage);
    QPainter painter(&image);
    m_shapes.paint(painter);
    painter.end();
    return image;
}

void DrawnView::saveIfRequested(const QString& name) const {
    const QString folder = qEnvironmentVariable("RAFTARIUM_SCREENSHOTS");
    if (!folder.isEmpty()) image().save(folder + '/' + name + ".png");
}

}  // namespace raftarium::test

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "tests/gui/views/drawn_view.h"

#include "gui/kit/canvas/view_metrics.h"
#include "tests/gui/layout/text_boxes.h"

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

QStringList DrawnView::layoutFaults() const {
    std::vector<TextBox> boxes;
    for (const gui::LetteredText& text : m_shapes.texts())
        if (auto box = textBoxOf(text, gui::minTextPixels(m_input))) boxes.push_back(std::move(*box));
    QStringList faults = textFaults(boxes);
    for (const TextBox& box : boxes) {
        if (!QRectF({0, 0}, m_input.size).contains(box.ink)) faults.append(box.quoted() + " leaves the view");
        if (QRectF({0, 0}, m_input.corner).intersects(box.ink)) faults.append(box.quoted() + " covers the view switch");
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

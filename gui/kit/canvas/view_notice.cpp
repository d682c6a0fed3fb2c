// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/kit/canvas/view_notice.h"

#include "gui/kit/canvas/short_names.h"
#include "gui/kit/canvas/view_metrics.h"
#include "gui/kit/glyphs/node_disc.h"

#include <QCoreApplication>

namespace raftarium::gui {

namespace view_notice {

// A line can break after a space or before a Han character, but not before full-width punctuation.
bool mayBreakBefore(const std::string& text, std::size_t at) {
    const auto byte = static_cast<unsigned char>(text[at]);
    return text[at - 1] == ' ' || (byte >= 0xe4 && byte <= 0xe9);
}

std::vector<QString> wrappedLines(std::string rest, const Lettering& look, qreal width) {
    std::vector<QString> lines;
    const auto fits = [&](std::size_t size) {
        return textWidth(QString::fromStdString(rest.substr(0, size)), look) <= width;
    };
    while (!rest.empty()) {
        std::size_t end = rest.size();
        for (std::size_t at = end - 1; at > 0 && !fits(end); --at)
            if (mayBreakBefore(rest, at)) end = at;
        lines.push_back(QString::fromStdString(rest.substr(0, rest[end - 1] == ' ' ? end - 1 : end)));
        rest.erase(0, end);
    }
    return lines;
}

}  // namespace view_notice

QString nameInSentence(const ViewInput& input, observe::NodeId id) {
    constexpr qreal kMaxEm = 12;
    const Lettering look{.color = {}};
    const std::vector<QString> names = shortNames(input.nodes, look, kMaxEm * look.pixels);
    for (std::size_t place = 0; place < names.size(); ++place)
        if (input.nodes[place].id == id) return names[place];
    return QString::fromStdString(input.state->nameOf(id));
}

QString silenceNotice(const ViewInput& input, const observe::NodeState& node) {
    if (!node.evidence.isEmpty() || isDown(&node)) return {};
    return (isUnreachable(&node)
                ? QCoreApplication::translate("ViewNotice", "%1 is unreachable from here, so its state is unknown.")
                : QCoreApplication::translate("ViewNotice", "%1 has not reported anything yet."))
        .arg(nameInSentence(input, node.id));
}

void drawViewNotice(const ViewInput& input, const QRectF& area, const QString& sentence, ShapeList& shapes,
                    ViewOutput& output) {
    const Lettering look{.color = input.palette->dim, .pixels = minTextPixels(input) * 6 / 5, .isData = false};
    const std::vector<QString> lines = view_notice::wrappedLines(sentence.toStdString(), look, area.width());
    const qreal height = 1.5 * look.pixels;
    QRectF row(area.left(), area.center().y() - height * static_cast<qreal>(lines.size()) / 2, area.width(), height);
    for (const QString& line : lines) {
        shapes.text(row, line, look);
        row.translate(0, height);
    }
    output.description = sentence;
}

}  // namespace raftarium::gui

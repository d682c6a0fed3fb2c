// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/kit/canvas/view_notice.h"

#include "gui/kit/canvas/short_names.h"
#include "gui/kit/canvas/view_metrics.h"
#include "gui/kit/glyphs/node_disc.h"

#include <QCoreApplication>

namespace raftarium::gui {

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
    const std::vector<QString> lines = wrappedLines(sentence, look, area.width());
    const qreal height = 1.5 * look.pixels;
    QRectF row(area.left(), area.center().y() - height * static_cast<qreal>(lines.size()) / 2, area.width(), height);
    for (const QString& line : lines) {
        shapes.text(row, line, look);
        row.translate(0, height);
    }
    output.description = sentence;
}

}  // namespace raftarium::gui

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/kit/canvas/log_position.h"

#include "gui/kit/canvas/short_names.h"
#include "gui/kit/canvas/view_metrics.h"
#include "gui/kit/canvas/view_shapes.h"
#include "gui/kit/glyphs/node_knowledge.h"

#include <QCoreApplication>
#include <QStringList>

#include <cmath>

namespace raftarium::gui {

namespace log_position {

// One fact in three wordings, longest first.
struct Fact {
    QString full, brief, minimal;
    bool warns = false;
};

// An unreachable node has probably moved on, so its lag is unknown.
std::uint64_t lagOf(const observe::NodeState& node, std::uint64_t clusterCommit) {
    const std::uint64_t reached = node.has(observe::Facet::appliedIndex) ? node.log.appliedIndex : node.log.commitIndex;
    return isCurrent(&node) && clusterCommit > reached ? clusterCommit - reached : 0;
}

Fact indexFact(const QString& pattern, std::uint64_t index) {
    return {pattern.arg(index), pattern.arg(lastDigitsText(index, 3)), lastDigitsText(index, 5)};
}

// The applied index is left out first if there are more facts than `limit`, and then the commit index.
std::vector<Fact> factsOf(const observe::NodeState& node, std::uint64_t clusterCommit, std::size_t limit) {
    std::vector<Fact> facts;
    if (const std::uint64_t lag = lagOf(node, clusterCommit); lag > 0) {
        const QString signedLag = QStringLiteral("−%1").arg(lag);
        facts.push_back(
            {QCoreApplication::translate("LogPosition", "behind by %1").arg(lag), signedLag, signedLag, true});
    } else if (!isCurrent(&node) && limit > 1) {
        facts.push_back({QCoreApplication::translate("LogPosition", "last known position"),
                         QCoreApplication::translate("LogPosition", "last known"),
                         {}});
    }
    if (node.has(observe::Facet::appliedIndex) && facts.size() + 2 <= limit)
        facts.insert(facts.begin(),
                     indexFact(QCoreApplication::translate("LogPosition", "applied %1"), node.log.appliedIndex));
    if (facts.size() < limit)
        facts.insert(facts.begin(),
                     indexFact(QCoreApplication::translate("LogPosition", "commit %1"), node.log.commitIndex));
    return facts;
}

// The gap is logarithmic, so that a lag of 3 entries and one of 300,000 are both visible.
qreal reachedShare(std::uint64_t lag) {
    return lag == 0 ? 1 : std::max(0.15, 0.92 - 0.13 * std::log10(static_cast<double>(lag)));
}

void drawBar(ShapeList& shapes, const QRectF& bar, const observe::NodeState& node, std::uint64_t clusterCommit,
             const Palette& palette) {
    const qreal radius = bar.height() / 2;
    const QColor fill = palette.termFill(node.term), edge = palette.termEdge(node.term);
    if (!isCurrent(&node)) {
        drawBox(shapes, bar, {.edge = palette.strongLine, .edgeWidth = 1.2, .radius = radius});
        return;
    }
    const auto upTo = [&bar](std::uint64_t lag) {
        return QRectF(bar.left(), bar.top(), bar.width() * reachedShare(lag), bar.height());
    };
    const std::uint64_t lag = lagOf(node, clusterCommit);
    if (lag > 0) {
        drawBox(shapes, bar, {.edge = palette.warning, .edgeWidth = 1.4, .radius = radius});
        shapes.roundRect(upTo(clusterCommit - std::min(clusterCommit, node.log.commitIndex)), radius,
                         withAlpha(fill, 0.4F));
    }
    drawBox(shapes, upTo(lag), {.fill = fill, .edge = edge, .edgeWidth = 1.2, .radius = radius});
}

}  // namespace log_position

bool hasOnlyLogPosition(const observe::NodeState* node) {
    return hasFacet(node, observe::Facet::commitIndex) && !node->has(observe::Facet::log);
}

QString logPositionText(const observe::NodeState& node, std::uint64_t clusterCommit) {
    QStringList parts;
    for (const log_position::Fact& fact : log_position::factsOf(node, clusterCommit, 3)) parts.append(fact.full);
    return parts.join(QStringLiteral(" · "));
}

void drawLogPosition(ShapeList& shapes, const QRectF& area, const observe::NodeState& node, std::uint64_t clusterCommit,
                     const Palette& palette, const Lettering& look) {
    const qreal line = 1.3 * look.pixels;
    const qreal barHeight = std::clamp(area.height() - line - 3, 0.0, 0.55 * look.pixels);
    const qreal barRoom = barHeight < 3 ? 0 : barHeight + 3;
    const auto rows = static_cast<std::size_t>(std::max(1.0, (area.height() - barRoom) / line + 0.01));
    std::vector<log_position::Fact> facts = log_position::factsOf(node, clusterCommit, rows);
    // The room for the lag is always included, so that the layout does not change when a node falls behind.
    const QString whole = logPositionText(node, clusterCommit);
    const qreal lagRoom = facts.back().warns ? 0 : 9.0 * look.pixels;
    if (textWidth(whole, look) + lagRoom <= area.width()) facts = {{whole, {}, {}, facts.back().warns}};

    if (barRoom > 0)
        log_position::drawBar(shapes, {area.left(), area.top(), area.width(), barHeight}, node, clusterCommit, palette);
    QRectF row(area.left(), area.top() + barRoom, area.width(), line);
    for (const log_position::Fact& fact : facts) {
        Lettering text = look;
        text.color = fact.warns ? palette.warning : isCurrent(&node) ? palette.text : palette.dim;
        text.isData = false;
        if (drawFirstFittingText(shapes, row, {fact.full, fact.brief}, text, look.pixels) == 0) {
            text.isData = true;
            drawFirstFittingText(shapes, row, {fact.minimal}, text, look.pixels);
        }
        row.translate(0, line);
    }
}

}  // namespace raftarium::gui

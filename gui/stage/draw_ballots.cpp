// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// During an election, each node's vote is drawn as a ballot next to its disc.
#include "gui/glyphs/node_disc.h"
#include "gui/stage/stage_frame.h"

#include <QCoreApplication>

#include <algorithm>

namespace raftarium::gui {

namespace {

using observe::NodeState;

enum class Vote { none, cast, castAgain, refused };
struct Ballot {
    Vote vote = Vote::none;
    observe::NodeId candidate = 0;
};

Ballot ballotOf(const observe::ClusterState& state, const NodeState& voter) {
    if (voter.term == state.term && voter.votedFor != 0) return {Vote::cast, voter.votedFor};
    for (const auto& [id, node] : state.nodes)
        if (node.tally && !node.tally->preVote && node.tally->term == state.term)
            if (const auto& refused = node.tally->refused;
                std::find(refused.begin(), refused.end(), voter.id) != refused.end())
                return {Vote::refused, id};
    return {};
}

// Small discs are close together, so their ballots shrink with them.
int ballotFontSize(const StageLayout& layout) {
    const int least = std::min(layout.text, std::max(12, static_cast<int>(layout.discRadius * 0.34)));
    return std::max(least, static_cast<int>(layout.discRadius * 0.23));
}

void drawBallot(ShapeList& shapes, const StageFrame& frame, std::size_t place, const Ballot& ballot, qreal aside = 0) {
    const Palette& p = *frame.palette;
    const StageLayout& layout = *frame.layout;
    const int fontSize = ballotFontSize(layout);
    const QRectF rect = ballotRect(layout, place, aside);
    const QString name = QString::fromStdString(frame.state->nameOf(ballot.candidate));
    const qreal corner = 5 * layout.unit;
    if (ballot.vote == Vote::cast || ballot.vote == Vote::castAgain) {
        shapes.roundRect(rect, corner, ballot.vote == Vote::cast ? p.grant : p.danger);
        shapes.text(
            rect, QCoreApplication::translate("StageModel", "✓ voted for %1").arg(name),
            {.color = p.stage, .pixels = fontSize, .weight = QFont::DemiBold, .shrinks = true, .isData = false});
        return;
    }
    const bool refused = ballot.vote == Vote::refused;
    shapes.roundRect(rect, corner, p.stage);
    if (refused)
        shapes.roundFrame(rect, corner, 2 * layout.unit, p.danger);
    else
        shapes.dashedFrame(rect, 1.2 * layout.unit, p.stoppedEdge);
    shapes.text(rect,
                refused ? QCoreApplication::translate("StageModel", "rejected %1").arg(name)
                        : QCoreApplication::translate("StageModel", "no request yet"),
                {.color = refused ? p.danger : p.dim, .pixels = fontSize, .shrinks = true, .isData = false});
}

constexpr qreal kPairOffset = 0.53;  // each ballot's distance from the pair's center, in ballot widths

// Adjusts the offset of a pair of ballots so that neither crosses the edge of the stage.
qreal offsetWithinStage(const StageLayout& layout, std::size_t place, qreal aside) {
    const QRectF pair =
        ballotRect(layout, place, aside - kPairOffset).united(ballotRect(layout, place, aside + kPairOffset));
    const qreal margin = 4 * layout.unit;
    const qreal over = std::max(0.0, margin - pair.left()) - std::max(0.0, pair.right() + margin - layout.size.width());
    return aside + over / ballotRect(layout, place).width();
}

}  // namespace

QRectF ballotRect(const StageLayout& layout, std::size_t place, qreal aside) {
    const int fontSize = ballotFontSize(layout);
    const QSizeF size(fontSize * 7.4, fontSize * 2.0);
    const QPointF centre = layout.places[place].centre;
    const qreal below = centre.y() + layout.ringRadius + 6 * layout.unit;
    // If there is no room below the ring, the ballot overlaps the disc's lower edge.
    const qreal lowest = (layout.legend.height() > 0 ? layout.legend.top() : layout.size.height()) - size.height();
    return {QPointF(centre.x() + size.width() * (aside - 0.5), std::min(below, lowest - 2 * layout.unit)), size};
}

QRectF nodeLabelRect(const StageLayout& layout, std::size_t place, const StageLooks& looks) {
    const NodePlace& own = layout.places[place];
    QRectF words = own.words;
    if (!looks.ballots || words.isNull() || own.strip.isNull()) return words;
    if (words.bottom() < own.centre.y() - layout.ringRadius || words.intersects(ballotRect(layout, place)))
        words.translate(0, own.strip.bottom() - words.bottom());
    return words;
}

void drawBallots(ShapeList& shapes, const StageFrame& frame) {
    for (std::size_t place = 0; place < frame.ids.size(); ++place) {
        const NodeState* node = frame.node(place);
        const auto& voters = frame.state->configuration.voters;
        if (isDown(node) || !node->known || std::find(voters.begin(), voters.end(), node->id) == voters.end()) continue;
        if (const auto first = frame.firstVotes.find(node->id); first != frame.firstVotes.end()) {
            // Both ballots shift away from the center to make room for the neighbor's ballot.
            const qreal fromMiddle = frame.layout->places[place].centre.x() - frame.layout->places.front().centre.x();
            const qreal away = offsetWithinStage(*frame.layout, place, std::clamp(fromMiddle, -0.3, 0.3));
            drawBallot(shapes, frame, place, {Vote::cast, first->second}, away - kPairOffset);
            drawBallot(shapes, frame, place, {Vote::castAgain, node->votedFor}, away + kPairOffset);
        } else {
            drawBallot(shapes, frame, place, ballotOf(*frame.state, *node));
        }
    }
}

}  // namespace raftarium::gui

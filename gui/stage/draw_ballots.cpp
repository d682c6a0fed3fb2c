// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// While an election goes on: whom each member voted for, as a slip at its disc.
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

// Small discs stand close together, and their slips shrink with them.
int slipLetters(const StageLayout& layout) {
    const int least = std::min(layout.text, std::max(12, static_cast<int>(layout.discRadius * 0.34)));
    return std::max(least, static_cast<int>(layout.discRadius * 0.23));
}

void drawSlip(ShapeList& shapes, const StageFrame& frame, std::size_t place, const Ballot& ballot, qreal aside = 0) {
    const Palette& p = *frame.palette;
    const StageLayout& layout = *frame.layout;
    const int letters = slipLetters(layout);
    const QRectF slip = slipPlace(layout, place, aside);
    const QString name = QString::fromStdString(frame.state->nameOf(ballot.candidate));
    const qreal corner = 5 * layout.unit;
    if (ballot.vote == Vote::cast || ballot.vote == Vote::castAgain) {
        shapes.roundRect(slip, corner, ballot.vote == Vote::cast ? p.grant : p.danger);
        shapes.text(slip, QCoreApplication::translate("StageModel", "✓ voted for %1").arg(name),
                    {.color = p.stage, .pixels = letters, .weight = QFont::DemiBold, .shrinks = true, .isData = false});
        return;
    }
    const bool refused = ballot.vote == Vote::refused;
    shapes.roundRect(slip, corner, p.stage);
    if (refused)
        shapes.roundFrame(slip, corner, 2 * layout.unit, p.danger);
    else
        shapes.dashedFrame(slip, 1.2 * layout.unit, p.stoppedEdge);
    shapes.text(slip,
                refused ? QCoreApplication::translate("StageModel", "rejected %1").arg(name)
                        : QCoreApplication::translate("StageModel", "no request yet"),
                {.color = refused ? p.danger : p.dim, .pixels = letters, .shrinks = true, .isData = false});
}

constexpr qreal kPairApart = 0.53;  // in widths of a slip: each of two from their common middle

// How far aside two slips lie, if neither is to cross the picture's edge.
qreal withinPicture(const StageLayout& layout, std::size_t place, qreal aside) {
    const QRectF pair =
        slipPlace(layout, place, aside - kPairApart).united(slipPlace(layout, place, aside + kPairApart));
    const qreal margin = 4 * layout.unit;
    const qreal over = std::max(0.0, margin - pair.left()) - std::max(0.0, pair.right() + margin - layout.size.width());
    return aside + over / slipPlace(layout, place).width();
}

}  // namespace

QRectF slipPlace(const StageLayout& layout, std::size_t place, qreal aside) {
    const int letters = slipLetters(layout);
    const QSizeF size(letters * 7.4, letters * 2.0);
    const QPointF centre = layout.places[place].centre;
    const qreal below = centre.y() + layout.ringRadius + 6 * layout.unit;
    // Where there is no room under the ring, it lies on the disc's lower edge.
    const qreal lowest = (layout.legend.height() > 0 ? layout.legend.top() : layout.size.height()) - size.height();
    return {QPointF(centre.x() + size.width() * (aside - 0.5), std::min(below, lowest - 2 * layout.unit)), size};
}

QRectF wordsPlace(const StageLayout& layout, std::size_t place, const StageLooks& looks) {
    const NodePlace& own = layout.places[place];
    QRectF words = own.words;
    if (!looks.ballots || words.isNull() || own.strip.isNull()) return words;
    if (words.bottom() < own.centre.y() - layout.ringRadius || words.intersects(slipPlace(layout, place)))
        words.translate(0, own.strip.bottom() - words.bottom());
    return words;
}

void drawBallots(ShapeList& shapes, const StageFrame& frame) {
    for (std::size_t place = 0; place < frame.ids.size(); ++place) {
        const NodeState* node = frame.node(place);
        const auto& voters = frame.state->configuration.voters;
        if (isDown(node) || !node->known || std::find(voters.begin(), voters.end(), node->id) == voters.end()) continue;
        if (const auto first = frame.firstVotes.find(node->id); first != frame.firstVotes.end()) {
            // Both lie away from the middle, where the neighbour's is.
            const qreal fromMiddle = frame.layout->places[place].centre.x() - frame.layout->places.front().centre.x();
            const qreal away = withinPicture(*frame.layout, place, std::clamp(fromMiddle, -0.3, 0.3));
            drawSlip(shapes, frame, place, {Vote::cast, first->second}, away - kPairApart);
            drawSlip(shapes, frame, place, {Vote::castAgain, node->votedFor}, away + kPairApart);
        } else {
            drawSlip(shapes, frame, place, ballotOf(*frame.state, *node));
        }
    }
}

}  // namespace raftarium::gui

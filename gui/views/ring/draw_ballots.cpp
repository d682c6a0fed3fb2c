// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// During an election, each node's vote is drawn as a ballot next to it. In a lesson, it takes the place of the log.
#include "gui/kit/canvas/view_metrics.h"
#include "gui/kit/canvas/view_shapes.h"
#include "gui/kit/glyphs/node_disc.h"
#include "gui/views/ring/stage_frame.h"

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

Ballot ballotOf(const StageFrame& frame, const NodeState& voter) {
    const observe::ClusterState& state = *frame.state;
    if (voter.term == state.term && voter.votedFor != 0) return {Vote::cast, voter.votedFor};
    // The candidate's tally lacks the rejections that are still in flight, or that arrived after it had won.
    if (voter.rejectedTerm == state.term && voter.rejectedCandidate != 0)
        return {Vote::refused, voter.rejectedCandidate};
    for (const auto& [id, node] : state.nodes)
        if (node.tally && !node.tally->preVote && node.tally->term == state.term)
            if (const auto& refused = node.tally->refused;
                std::find(refused.begin(), refused.end(), voter.id) != refused.end())
                return {Vote::refused, id};
    return {};
}

// Returns the full text and a short one.
std::pair<QString, QString> textsOf(const StageFrame& frame, const Ballot& ballot) {
    if (ballot.vote == Vote::none)
        return {QCoreApplication::translate("StageModel", "no request yet"), QStringLiteral("–")};
    const QString name = QString::fromStdString(frame.state->nameOf(ballot.candidate));
    if (ballot.vote == Vote::refused)
        return {QCoreApplication::translate("StageModel", "rejected %1").arg(name), QStringLiteral("✕ %1").arg(name)};
    return {QCoreApplication::translate("StageModel", "✓ voted for %1").arg(name), QStringLiteral("✓ %1").arg(name)};
}

// The ballot lies in the part of `room` that is closest to the node's role and disc.
QRectF drawBallot(ShapeList& shapes, const StageFrame& frame, const NodePlace& place, const QRectF& room,
                  const Ballot& ballot) {
    const Palette& p = *frame.palette;
    const qreal u = frame.layout->unit;
    const bool cast = ballot.vote == Vote::cast || ballot.vote == Vote::castAgain;
    const bool refused = ballot.vote == Vote::refused;
    const qreal largest = std::min({frame.layout->discRadius * 0.27, room.height() / 1.5, room.width() / 8.4});
    const Lettering look{.color = cast ? p.stage : (refused ? p.danger : p.dim),
                         .pixels = std::max(frame.bodySize, static_cast<int>(largest)),
                         .weight = cast ? QFont::DemiBold : QFont::Normal,
                         .isData = false};
    const auto [full, brief] = textsOf(frame, ballot);
    const qreal padding = 0.8 * look.pixels;
    const bool fits = textWidth(full, look) + padding <= room.width();
    QRectF rect = place.nearDisc(room, textWidth(fits ? full : brief, look) + 1.5 * padding);
    rect.setHeight(std::min(room.height(), 1.9 * look.pixels));
    if (place.words.top() > room.top()) rect.moveTop(room.bottom() - rect.height());
    if (cast)
        drawBox(shapes, rect, {.fill = ballot.vote == Vote::cast ? p.grant : p.danger, .radius = 5 * u});
    else
        drawBox(shapes, rect, {p.stage, refused ? p.danger : p.stoppedEdge, (refused ? 2 : 1.2) * u, 5 * u, !refused});
    Lettering briefLook = look;
    briefLook.isData = true;
    shapes.text(rect, fits ? full : brief, fits ? look : briefLook);
    return rect;
}

// Returns a null rectangle if the node has no ballot to show.
QRectF ballotRoom(const StageFrame& frame, std::size_t place) {
    const NodeState* node = frame.node(place);
    const auto& voters = frame.state->configuration.voters;
    if (!frame.looks.ballots || frame.board != nullptr || isDown(node) || !isCurrent(node) ||
        !node->has(observe::Facet::vote) || std::ranges::count(voters, node->id) == 0)
        return {};
    const NodePlace& at = frame.layout->places[place];
    const qreal gap = 3 * frame.layout->unit;
    if (frame.looks.ballotsHideLogs()) return at.log.isNull() ? at.words : at.log.adjusted(0, gap, 0, -gap);
    if (node->role != observe::Role::follower || ballotOf(frame, *node).vote == Vote::none) return {};
    return at.meter.isNull() ? at.words : at.meter;
}

// Two ballots are stacked if there is room, and otherwise lie side by side.
std::pair<QRectF, QRectF> halvesForBallots(const StageFrame& frame, const NodePlace& place, const QRectF& single) {
    const qreal gap = 3 * frame.layout->unit;
    QRectF first = single | place.meter;
    if (first.height() >= 2.8 * frame.bodySize + gap) {
        first.setHeight((first.height() - gap) / 2);
        return {first, first.translated(0, first.height() + gap)};
    }
    first = single;
    first.setWidth((single.width() - gap) / 2);
    return {first, first.translated(first.width() + gap, 0)};
}

}  // namespace

QRectF nodeLabelRect(const StageFrame& frame, std::size_t place) {
    const QRectF& words = frame.layout->places[place].words;
    return ballotRoom(frame, place) == words ? QRectF() : words;
}

std::pair<QString, QString> ballotTexts(const StageFrame& frame, const observe::NodeState& voter) {
    const Ballot ballot = ballotOf(frame, voter);
    if (ballot.vote == Vote::none || !isCurrent(&voter) || !voter.has(observe::Facet::vote)) return {};
    return textsOf(frame, ballot);
}

std::vector<Landmark> drawBallots(ShapeList& shapes, const StageFrame& frame) {
    std::vector<Landmark> votes;
    for (std::size_t place = 0; place < frame.ids.size(); ++place) {
        const NodeState* node = frame.node(place);
        const NodePlace& at = frame.layout->places[place];
        const QRectF room = ballotRoom(frame, place);
        if (room.isNull()) continue;
        if (const auto first = frame.firstVotes.find(node->id); first != frame.firstVotes.end()) {
            const auto [earlier, later] = halvesForBallots(frame, at, room);
            drawBallot(shapes, frame, at, earlier, {Vote::cast, first->second});
            votes.push_back({observe::TargetKind::votes,
                             drawBallot(shapes, frame, at, later, {Vote::castAgain, node->votedFor}), node->id});
        } else {
            const Ballot ballot = ballotOf(frame, *node);
            const QRectF rect = drawBallot(shapes, frame, at, room, ballot);
            if (ballot.vote != Vote::none) votes.push_back({observe::TargetKind::votes, rect, node->id});
        }
    }
    return votes;
}

}  // namespace raftarium::gui

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/ring/ring_scene.h"

#include "cluster/observe/cluster_reset.h"
#include "gui/kit/canvas/view_metrics.h"
#include "gui/kit/glyphs/node_disc.h"
#include "gui/views/ring/draw_clients.h"
#include "gui/views/ring/partition_shape.h"
#include "gui/views/ring/ring_held_messages.h"
#include "gui/views/ring/watch_slots.h"

#include <algorithm>
#include <utility>
#include <variant>

namespace raftarium::gui {

namespace ring_scene {

constexpr observe::TimeNs kEmphasisNs = 3'000'000'000;  // of a new value, or of the result of an election
constexpr std::size_t kMaxEventsVisited = 5000;
constexpr qreal kWidthBesideWatchers = 0.52;  // the nodes' share of the stage while watching clients are enlarged

// A node can vote twice in a term if a rule is switched off. Returns the first vote of each node that did.
std::map<observe::NodeId, observe::NodeId> replacedVotes(const ViewInput& input) {
    std::map<observe::NodeId, observe::NodeId> votes;
    const auto kinds = observe::kindSet<observe::VoteCast, observe::ActionTaken>();
    input.history->visitBack(input.now, kinds, kMaxEventsVisited, [&](const observe::Event& event) {
        const auto* vote = std::get_if<observe::VoteCast>(&event.kind);
        const observe::NodeState* voter = input.state->node(event.node);
        if (vote && voter && !vote->preVote && vote->result == observe::VoteResult::granted &&
            vote->term == voter->term && voter->votedFor != 0 && vote->candidate != voter->votedFor)
            votes[event.node] = vote->candidate;
        return !observe::isClusterReset(event);
    });
    return votes;
}

bool hasRoomForBoard(const ViewInput& input, const RingStyle& style) {
    constexpr qreal kMinHeightShare = 0.48;                                            // of the minimum width
    const qreal minWidth = (input.nodes.size() > 7 ? 1.25 : 1) * style.minBoardWidth;  // a large ring needs more room
    return minWidth > 0 && input.size.width() >= minWidth && input.corner.width() <= kRingShare * input.size.width() &&
           input.size.height() >= kMinHeightShare * style.minBoardWidth && input.options.targets.empty() &&
           !isPolledCluster(*input.state) && !enlargesWatchers(input);
}

ViewInput withNodes(ViewInput input, const std::vector<ViewNode>& nodes) {
    input.nodes = nodes;
    return input;
}

void takeSelection(StageFrame& frame, const ViewInput& input) {
    frame.selected = frame.looks.sheet ? -1 : frame.placeOf(input.selectedNode);
    frame.selectedMessage.reset();
    frame.selectedIndex = 0;
    for (const observe::Subject& subject : input.selection) {
        const auto* message = std::get_if<telemetry::MessageKey>(&subject);
        const auto* entry = std::get_if<observe::EntryRef>(&subject);
        if (message && !frame.selectedMessage) frame.selectedMessage = *message;
        if (entry && frame.selectedIndex == 0) frame.selectedIndex = entry->index;
    }
}

}  // namespace ring_scene

bool isElectionShown(const ViewInput& input) {
    const observe::ClusterState& state = *input.state;
    bool shown = std::any_of(state.nodes.begin(), state.nodes.end(), [&state](const auto& node) {
        return !isDown(&node.second) && node.second.role == observe::Role::candidate &&
               node.second.term == state.term && node.second.tally && !node.second.tally->preVote;
    });
    const auto kinds = observe::kindSet<observe::VoteTally>();
    input.history->visitBack(input.now, kinds, ring_scene::kMaxEventsVisited, [&](const observe::Event& event) {
        if (input.now - event.atNs >= ring_scene::kEmphasisNs) return false;
        const auto& tally = std::get<observe::VoteTally>(event.kind);
        shown = shown || (!tally.preVote && tally.term == state.term);
        return !shown;
    });
    return shown;
}

void RingScene::orderNodes(const ViewInput& input) {
    std::vector<observe::NodeId> ids;
    for (const ViewNode& node : input.nodes) ids.push_back(node.id);
    m_nodes.clear();
    for (const std::size_t place : placesBySide(groupsOf(*input.state, ids))) m_nodes.push_back(input.nodes[place]);
}

std::vector<ClientNeeds> RingScene::updateClients(const ViewInput& input, const StageLooks& looks) {
    const observe::ClientCall* last = looks.lesson ? m_lastCall.at(*input.history, input.now) : nullptr;
    m_frame.clients = shownClients(input, last && !isDown(input.state->node(last->node)) ? last : nullptr);
    std::vector<ClientNeeds> all;
    for (const ShownClient& client : m_frame.clients) {
        ClientNeeds& needs = all.emplace_back(measureClient(client));
        const observe::NodeId node = client.nodes.empty() ? input.state->leader : client.nodes.front();
        for (std::size_t place = 0; place < m_nodes.size(); ++place)
            if (m_nodes[place].id == node) needs.place = place;
        if (looks.sheet || looks.scripted) needs.detail = CardDetail::brief;
        if (m_board) needs = {.place = needs.place, .tokenWidth = needs.tokenWidth, .detail = CardDetail::token};
        needs.mayShrinkRing = client.isNamed() && !m_board;
        needs.isNewest = client.isNamed() &&
                         std::none_of(input.state->clients.begin(), input.state->clients.end(),
                                      [&client](const auto& other) { return other.sentNs > client.status.sentNs; });
        for (const observe::Target& target : input.options.targets)
            if (target.kind == observe::TargetKind::client && target.matchesName(client.status.name)) {
                needs.isNewest = true;
                needs.isSubject = input.options.targets.front().kind == observe::TargetKind::client;
            }
    }
    return all;
}

RingScene::LayoutChange RingScene::updateLayout(const ViewInput& input, const RingStyle& style) {
    const StageLooks& looks = style.looks;
    m_overlay =
        TargetOverlay(input, looks.sheet ? TargetOverlay::Host::sheet : TargetOverlay::Host::ring, style.bottomReserve);
    m_board.reset();
    if (ring_scene::hasRoomForBoard(input, style)) m_board = layOutBoard(input, style.bottomReserve);
    const QSizeF cards = updateSelection(input, style);
    // A sheet is read from the back row, so it is larger.
    LayoutKey key{m_overlay.hidesView() ? QSizeF(0, 0) : input.size - QSizeF(cards.width(), 0),
                  input.nodes.size(),
                  {(looks.sheet ? 1.5 : 1) * input.unit, (looks.sheet ? 1.3 : 1) * input.textPixels, input.corner,
                   style.bottomReserve + cards.height(), looks.values && !isPolledCluster(*input.state),
                   looks.scripted ? 1.3 : 2, looks.sheet}};
    if (enlargesWatchers(input)) key.metrics.right = (1 - ring_scene::kWidthBesideWatchers) * key.size.width();
    if (m_board) {
        if (style.showsChances)
            m_board->notesWidthInEm =
                std::clamp(0.35 * m_board->logs.width() / m_board->smallText, m_board->notesWidthInEm, 12.0);
        key.size = {m_board->ringWidth, input.size.height()};
        key.metrics = {.unit = std::max(m_board->scale, 0.9 * input.unit),
                       .text = qreal(std::max(input.textPixels, m_board->smallText)),
                       .corner = input.corner,
                       .bottom = style.bottomReserve,
                       .values = key.metrics.values,
                       .withoutLogs = true};
    }
    const bool isNew = m_layoutKey != key;
    const bool cardsMoved = m_layoutKey && std::exchange(m_cardsWidth, cards.width()) != cards.width();
    if (isNew || !m_clientLayout) m_clientLayout.emplace(key.size, static_cast<int>(key.nodes), key.metrics);
    m_layoutKey = key;
    orderNodes(input);
    std::vector<ClientNeeds> needs = updateClients(input, looks);
    std::vector<std::size_t> counts = ringWatchSlotCounts(ring_scene::withNodes(input, m_nodes));
    if (!isNew && needs == m_clientNeeds && counts == m_watchSlotCounts) return LayoutChange::none;
    m_clientNeeds = std::move(needs);
    m_watchSlotCounts = std::move(counts);
    const bool watchersFirst = enlargesWatchers(input);
    m_layout = m_clientLayout->arrange(watchersFirst ? std::span<const ClientNeeds>() : m_clientNeeds);
    m_layout.showsTerms = !looks.lesson && !looks.sheet && !looks.scripted;
    placeWatchSlots(m_layout, m_watchSlotCounts, watchersFirst);
    if (watchersFirst) addClientCards(m_layout, m_clientNeeds);
    return isNew && !cardsMoved ? LayoutChange::all : LayoutChange::clients;
}

void RingScene::updateFrame(const ViewInput& input, const RingStyle& style, const StageLayout& shown) {
    m_input = input;
    m_targetMessages.clear();
    for (const observe::Target& target : input.options.targets)
        if (const auto message =
                target.kind == observe::TargetKind::message ? targetMessage(input, target) : std::nullopt)
            m_targetMessages.push_back(*message);
    m_frame.looks = style.looks;
    m_frame.looks.phone = isNarrow(input);
    if (isPolledCluster(*input.state)) m_frame.looks.values = m_frame.looks.discValue = false;  // values come from logs
    m_frame.selectionCard = m_card ? m_card->rect : QRectF();
    m_frame.focus = style.focus;
    m_frame.showsChances = style.showsChances;
    m_frame.state = input.state;
    m_frame.now = input.now;
    m_frame.speed = input.speed;
    m_frame.layout = &shown;
    m_frame.palette = input.palette;
    m_frame.reducedMotion = input.reducedMotion;
    m_frame.bodySize = shown.text;
    m_frame.ids.clear();
    m_frame.names.clear();
    // On a stage that is too small for any layout, no node is shown.
    for (std::size_t place = 0; place < std::min(input.nodes.size(), shown.places.size()); ++place) {
        m_frame.ids.push_back(m_nodes[place].id);
        m_frame.names.append(m_nodes[place].name);
    }
    m_frame.board = m_board && !m_frame.ids.empty() ? &*m_board : nullptr;
    m_frame.matrix =
        m_frame.board == nullptr
            ? nullptr
            : std::make_shared<const MatrixFrame>(boardMatrix(input, m_nodes, *m_board, m_frame.looks.values));
    m_frame.transfers.clear();
    if (input.timeline) m_frame.transfers = input.timeline->transfers().at(input.now);
    m_frame.links = stageLinks(*input.state, m_frame.ids, m_frame.names);
    if (!style.showsHolds) hideHolds(m_frame.links);
    ring_scene::takeSelection(m_frame, input);
    m_frame.takeFlights(*input.history);
    updateValues(input);
    updateElection(input, style);
    // In a lesson, ballots take the place of the logs, so the caption's targets decide between them.
    if (input.options.pointsAt(observe::TargetKind::entry) || input.options.pointsAt(observe::TargetKind::log) ||
        input.options.pointsAt(observe::TargetKind::client))
        m_frame.looks.ballots = false;
    if (input.options.pointsAt(observe::TargetKind::votes)) m_frame.looks.ballots = true;
    m_frame.heldPlaces = placeHeldMessages(m_frame);
    m_frame.watchClients = ringWatchClients(ring_scene::withNodes(input, m_nodes), shown);
    m_groups = groupsOf(*input.state, m_frame.ids);
    m_frame.takeWalls(m_groups);
}

void RingScene::updateValues(const ViewInput& input) {
    m_frame.cells =
        m_frame.looks.values && !m_board ? valueCells(*input.state, *m_frame.layout) : std::vector<ValueCell>();
    m_frame.fresh.clear();
    if (!m_frame.looks.discValue) return;
    for (const auto& [id, earlier] : input.history->seek(input.now - ring_scene::kEmphasisNs).nodes) {
        const observe::NodeState* node = input.state->node(id);
        const QString earlierValue = valueOf(earlier.log);
        if (node && !earlierValue.isEmpty() && valueOf(node->log) != earlierValue) m_frame.fresh.insert(id);
    }
}

void RingScene::updateElection(const ViewInput& input, const RingStyle& style) {
    m_frame.firstVotes.clear();
    // A schedule is about votes from its beginning to its end, or not at all.
    if (style.looks.scripted) {
        m_frame.looks.quiet = true;
        if (style.looks.ballots) m_frame.firstVotes = ring_scene::replacedVotes(input);
        return;
    }
    // Heartbeats are shown because they reset the timers, so the timers appear with them.
    m_frame.looks.quiet =
        style.looks.quiet && style.focus != MessageFocus::all && !isDown(input.state->node(input.state->leader));
    // Ballots are left out if the election is over before anyone could read them.
    m_frame.looks.ballots = (m_frame.messagesAreVisible() || !m_frame.held.empty()) && isElectionShown(input);
}

void RingScene::drawLinksAndWalls(ShapeList& shapes) const {
    drawLinks(shapes, m_frame);
    drawWalls(shapes, m_frame);
}

ViewOutput RingScene::drawForeground(ShapeList& shapes) const {
    ViewOutput output;
    shapes.beginPart();
    drawClients(shapes, m_frame);
    drawRingWatchers(shapes, m_frame);
    shapes.beginPart();
    drawNodes(shapes, m_frame);
    drawEtcdBadges(shapes, m_frame);
    shapes.beginPart();
    if (m_frame.looks.ballots) output.landmarks = drawBallots(shapes, m_frame);
    if (m_frame.board != nullptr)
        drawBoard(shapes, m_frame);
    else if (!m_frame.looks.ballots || !m_frame.looks.ballotsHideLogs())
        drawLogs(shapes, m_frame);
    drawQuorums(shapes, m_frame);
    shapes.beginPart();
    drawDeadlines(shapes, m_frame);
    drawAlarms(shapes, m_frame);
    drawTargets(output, shapes);
    drawFlights(shapes, m_frame);
    drawSelection(output, shapes);
    return output;
}

}  // namespace raftarium::gui

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file holds the part of RingScene that is beside the ring: the log table, the clients, and the card of the
// selected message or entry.
#include "cluster/observe/link_faults.h"
#include "gui/kit/canvas/view_metrics.h"
#include "gui/kit/glyphs/node_disc.h"
#include "gui/kit/glyphs/node_knowledge.h"
#include "gui/views/ring/ring_scene.h"

#include <QCoreApplication>

#include <algorithm>

namespace raftarium::gui {

void RingScene::updateSelection(const ViewInput& input, const RingStyle& style) {
    const StageLooks& looks = style.looks;
    m_card.reset();
    m_selection.reset();
    if (looks.sheet || looks.scripted) return;
    m_selection = m_describer.describe(input);
    if (!m_selection) return;
    const std::optional<observe::Flight>& flight = m_selection->flight;
    // A lesson selects entries too, and its own targets say what matters about them.
    if (!flight && (m_overlay.hasCards() || input.options.pointsAt(observe::TargetKind::client))) {
        m_selection.reset();
        return;
    }
    const bool isHeld = flight && flight->held;
    const auto waitsWithIt = [&](const observe::Flight& other) {
        return other.message.from == flight->message.from && other.message.to == flight->message.to &&
               (isHeldAt(other, input.now) ||
                (style.isPaused && other.endNs > input.now && changesSomething(other.message)));
    };
    if ((isHeld || m_selection->isDelayed) &&
        std::ranges::count_if(input.history->flights(input.now, input.now), waitsWithIt) > 1)
        m_selection->card.lines.push_back(
            {.text = QCoreApplication::translate("StageCard", "Click the stack again for its next message."),
             .style = CardLine::Style::dim,
             .dropRank = 1});
    if (isHeld ? !looks.arranged : m_selection->isDelayed && style.isPaused)
        m_selection->card.footerHeight = style.buttonHeight;
    if (!flight && !looks.lesson) m_selection->card.footerHeight = style.buttonHeight;  // for its links
    m_overlay = {};
    m_card = m_regions.placeSelection(m_selection->card);
}

void RingScene::updateDetails(const ViewInput& input, const RingStyle& style) {
    const observe::ClientCall* last = style.looks.lesson ? m_lastCall.at(*input.history, input.now) : nullptr;
    m_frame.clients = shownClients(input, last && !isDown(input.state->node(last->node)) ? last : nullptr);
    // The opener holds messages only to set its pace.
    if (style.looks.sheet)
        for (ShownClient& client : m_frame.clients)
            if (client.outcome.detail == heldMessagesText()) client.outcome.detail = {};
    // A sheet is read from the back row, so it is larger.
    const int pixels = qRound((style.looks.sheet ? 1.25 : 1) * std::max(input.textPixels, minTextPixels(input)));
    m_regions = StageRegions(input, pixels, style.bottomReserve);
    m_overlay = TargetOverlay(input, style.looks.sheet ? TargetOverlay::Host::sheet : TargetOverlay::Host::ring,
                              style.bottomReserve);
    updateSelection(input, style);
    m_frame.table.reset();
    m_frame.spare = {};
    m_frame.clientRows = layOutClients(m_frame.clients, {}, pixels);
    if (m_overlay.hidesView() || input.nodes.empty()) return;

    if (!m_card) m_overlay.placeIn(m_regions, input, m_frame.clients);
    // A polled cluster's other clients are unknown, so its list never says that there are none.
    if ((input.options.freePlay && !isPolledCluster(*input.state)) || !m_frame.clients.empty())
        m_frame.clientRows = layOutClients(m_frame.clients, m_regions.details(), m_regions.pixels(),
                                           std::ranges::any_of(m_frame.clients, &ShownClient::priority));
    if (m_frame.clients.empty() && !m_card && !m_overlay.hasCards()) {
        const qreal heading = (input.options.freePlay ? 1.6 : 0.3) * pixels;
        m_frame.spare = m_regions.details().adjusted(0, heading, 0, 0);
    }
    ColumnRequest request{.startsAtFirstWrite = style.looks.sheet, .prefersValues = style.looks.lesson};
    if (m_selection)
        for (const observe::ComparedEntry& entry : m_selection->compared) request.marked.push_back(entry.index);
    TableLayout layout = m_regions.table();
    layout.hasButton = !style.looks.sheet && !isPolledCluster(*input.state);
    m_frame.table = std::make_shared<const LogTable>(makeLogTable(input, layout, std::move(request)));
}

QRectF RingScene::chancesButton() const {
    return m_frame.table && m_frame.table->layout.hasButton ? m_frame.table->layout.chancesButton() : QRectF();
}

RowNote RingScene::noteOf(const LogRow& row) const {
    if (!hasFacet(row.node, observe::Facet::log)) return {};
    const LogTable& table = *m_frame.table;
    if (m_input.options.showsChances) return chanceNote(*m_frame.state, row.id);
    const bool isAboutVotes = m_input.options.pointsAt(observe::TargetKind::votes);
    const observe::NodeState* const chosen = m_frame.state->node(row.node->votedFor);
    const bool isVoting = m_frame.looks.ballots && chosen != nullptr && chosen->role == observe::Role::candidate;
    if (RowNote loss = lossNote(m_input, table, *row.node); loss.dropped && !isAboutVotes && !isVoting) return loss;
    const observe::LogEntry* const waiting = table.waitingEntry();
    const observe::NodeState* const leader = table.logs.leader;
    const observe::LogEntry* const last = leader != nullptr ? leader->log.find(leader->log.lastIndex) : nullptr;
    const bool isAboutWrite =
        (waiting != nullptr && changesKeys(waiting->operation->kind)) ||
        (last != nullptr && last->term == m_frame.state->term && changesKeys(last->operation->kind)) ||
        (!isVoting && inheritedWrite(table, row) != nullptr);
    if (m_frame.looks.ballots && (isAboutVotes || !isAboutWrite)) {
        const auto first = m_frame.firstVotes.find(row.id);
        if (RowNote vote = voteNote(*m_frame.state, *row.node, first == m_frame.firstVotes.end() ? 0 : first->second);
            vote.isVote)
            return vote;
    }
    if (m_frame.looks.lesson && !isDown(row.node) && row.conflictFrom == 0) {
        if (m_input.options.pointsAt(observe::TargetKind::trail) && row.node->log.appliedIndex == table.logs.lastIndex)
            return {{QCoreApplication::translate("Legend", "applied")}};
        // Beside a question, the ring has no room for the labels of its links.
        const std::vector alone{static_cast<std::size_t>(m_frame.placeOf(row.id))};
        if (!m_frame.walls.empty() && std::ranges::count(m_groups, alone) > 0)
            return {{QCoreApplication::translate("Board", "isolated")}, Tone::bad};
        QStringList all;
        QString candidate;
        for (const observe::NodeState& other : table.logs.nodes) {
            if (isDown(&other) || !isCut(*m_frame.state, other.id, row.id)) continue;
            all.append(QString::fromStdString(other.name));
            if (m_frame.looks.ballots && other.role == observe::Role::candidate)
                candidate = QString::fromStdString(other.name);
        }
        const QString text = QCoreApplication::translate("Board", "cut off from %1");
        const QString whole = text.arg(all.join(QStringLiteral(", ")));
        if (!candidate.isEmpty()) return {{whole, text.arg(candidate)}, Tone::bad};
        // Without a leader, single cuts decide who can win.
        if (!all.isEmpty() && isDown(leader) && m_frame.walls.empty()) return {{whole}, Tone::bad};
    }
    return replicationNote(table, row, m_frame.flights, m_frame.now);
}

void RingScene::drawDetails(ViewOutput& output, ShapeList& shapes) const {
    if (!m_frame.table) return;
    const LogTable& table = *m_frame.table;
    const Palette& palette = *m_frame.palette;
    drawLogTable(shapes, table);
    drawTableFooter(shapes, table, *m_frame.state);
    for (std::size_t row = 0; row < table.logs.rows.size(); ++row)
        drawRowNote(shapes, m_input, table, row, noteOf(table.logs.rows[row]), output);
    output.chancesButton = chancesButton();
    shapes.beginPart();
    drawClientRows(shapes, m_frame.clients, m_frame.clientRows, palette);
    if (!m_card || !m_selection) return;
    m_card->layout.draw(palette, m_card->rect, shapes);
    output.description += QStringLiteral("\n") + m_selection->card.description();
    for (const observe::ComparedEntry& entry : m_selection->compared)
        frameCell(shapes, table, entry.node, entry.index, entry.failed ? palette.danger : palette.accent);
}

}  // namespace raftarium::gui

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/stage/stage_item.h"

#include "cluster/observe/cluster_reset.h"
#include "gui/glyphs/node_disc.h"
#include "gui/stage/layout_search.h"
#include "gui/stage/partition_shape.h"
#include "gui/stage/shown_flight.h"
#include "gui/theme/theme.h"

#include <algorithm>
#include <cmath>

namespace raftarium::gui {

namespace {

constexpr double kSeenS = 0.12;  // a message that takes less of a second on screen blurs
constexpr double kWatchableS = 0.7;

}  // namespace

StageItem::StageItem(QQuickItem* parent) : ShapeItem(parent), m_labels(this) {
    const auto again = [this] {
        m_laidOut = 0;
        frame();
    };
    connect(Theme::instance(), &Theme::changed, this, again);
    connect(this, &StageItem::roomChanged, this, again);
}

void StageItem::setSession(Session* session) {
    if (!m_session.follow(session, this)) return;
    m_frame.ids.clear();
    m_laidOut = 0;
    if (m_session) {
        connect(m_session, &Session::frameAdvanced, this, &StageItem::frame);
        // What is shown of another cluster is gone by now.
        connect(m_session, &Session::phaseChanged, this, [this] {
            m_frame.state = nullptr;
            frame();
        });
        connect(m_session->selection(), &Selection::changed, this, &StageItem::frame);
        connect(m_session->roster(), &Roster::selectionChanged, this, &StageItem::frame);
    }
    emit sessionChanged();
    frame();
}

void StageItem::setMessageFocus(int focus) {
    const auto wanted = static_cast<MessageFocus>(std::clamp(focus, 0, 2));
    if (wanted == m_frame.focus) return;
    m_frame.focus = wanted;
    emit messageFocusChanged();
    frame();
}

void StageItem::setLooks(const QStringList& looks) {
    if (looks == m_looks) return;
    m_looks = looks;
    const auto has = [&looks](const char* one) { return looks.contains(QLatin1String(one)); };
    m_frame.looks.values = has("values");
    m_frame.looks.discValue = has("value");
    m_frame.looks.sheet = has("sheet");
    m_frame.looks.scripted = has("scripted");
    m_frame.looks.arranged = has("arranged");
    m_laidOut = 0;
    emit looksChanged();
    frame();
}

void StageItem::geometryChange(const QRectF& now, const QRectF& before) {
    m_laidOut = 0;
    frame();
    ShapeItem::geometryChange(now, before);
}

void StageItem::itemChange(ItemChange change, const ItemChangeData& data) {
    ShapeItem::itemChange(change, data);
    if (change == ItemVisibleHasChanged && data.boolValue) frame();
}

void StageItem::relayout() {
    const auto& nodes = m_session->roster()->nodes();
    std::vector<observe::NodeId> ids;
    for (const Roster::Node& node : nodes) ids.push_back(node.id);
    const Theme& theme = *Theme::instance();
    const StageLooks& looks = m_frame.looks;
    const qreal larger = looks.sheet ? 1.5 : 1;  // it is read from the back row
    const StageMetrics metrics{larger * theme.u(), (looks.sheet ? 1.3 : 1) * theme.bodySize(),
                               m_corner,           m_bottomReserve,
                               looks.values,       looks.scripted ? 1.3 : 2};
    const bool sameRoom = m_layout.size == size() && qFuzzyCompare(m_layout.unit, theme.u());
    m_layout = layOut(size(), static_cast<int>(ids.size()), metrics);
    if (ids.empty()) m_layout.places.clear();
    if (sameRoom && ids != m_frame.ids && !theme.reducedMotion())
        m_glide.start(m_shown, m_frame.ids, m_layout, ids);
    else
        m_glide.stop();
    m_frame.ids = std::move(ids);
    m_shown = m_layout;
    m_notes.forget();
    m_card.forget();
    m_laidOut = nodes.size() + 1;
    emit layoutChanged();
}

void StageItem::frame() {
    if (!m_session || width() <= 0 || height() <= 0 || !isVisible()) return;
    const auto& nodes = m_session->roster()->nodes();
    const bool same = std::equal(nodes.begin(), nodes.end(), m_frame.ids.begin(), m_frame.ids.end(),
                                 [](const Roster::Node& node, observe::NodeId id) { return node.id == id; });
    if (m_laidOut != nodes.size() + 1 || !same) relayout();
    if (m_glide.moving()) {
        m_shown = m_glide.advance(m_layout, m_frame.ids, 1 / 60.0);
        m_session->keepMoving(0.1);
    }
    m_frame.leaving = m_glide.leaving();
    takeSession();
    takeFlights();
    takeValues();
    const bool wereFolded = logsFolded();
    takeElection();
    if (logsFolded() != wereFolded) emit looksChanged();
    takeWalls();
    m_labels.refresh(*m_session, m_shown, *m_frame.palette, m_frame.looks);
    tell();
    redraw();
}

void StageItem::takeSession() {
    m_frame.state = &m_session->view();
    m_frame.now = m_session->player()->atNs();
    m_frame.speed = m_session->player()->speed();
    m_frame.layout = &m_shown;
    m_frame.palette = &Theme::instance()->color();
    m_frame.reducedMotion = Theme::instance()->reducedMotion();
    m_frame.canAct = m_session->controllable();
    m_frame.bodySize = m_shown.text;
    m_frame.calls = callsShown(*m_frame.state, m_frame.now);
    m_frame.transfers = m_session->timeline().transfers().at(m_frame.now);
    m_frame.names = m_session->roster()->names();
    m_frame.links = stageLinks(*m_frame.state, m_frame.ids, m_frame.names);
    if (m_frame.looks.sheet || m_frame.looks.scripted) hideHolds(m_frame.links);
    m_frame.selected = m_frame.looks.sheet ? -1 : m_frame.placeOf(m_session->roster()->selectedId());
    const observe::Subject& subject = m_session->selection()->subject();
    const auto* message = std::get_if<telemetry::MessageKey>(&subject);
    const auto* entry = std::get_if<observe::EntryRef>(&subject);
    m_frame.selectedMessage = message ? std::optional(*message) : std::nullopt;
    m_frame.selectedIndex = entry ? entry->index : 0;
}

void StageItem::takeFlights() {
    m_frame.takeFlights(m_session->history());
    const double takesS = static_cast<double>(m_frame.typicalFlightNs) / 1e9;
    const bool blurred =
        !m_frame.looks.scripted && !m_frame.flights.empty() && takesS < kSeenS * std::min(1.0, m_frame.speed);
    // A round number, so that it does not change with every message.
    const double slow = blurred ? std::pow(10, std::round(std::log10(takesS / kWatchableS) * 2) / 2) : 0;
    if (qFuzzyCompare(1 + slow, 1 + m_slowMotion)) return;
    m_slowMotion = slow;
    emit slowMotionChanged();
}

// A value that has just changed stands out for a while, unless the playhead jumped.
void StageItem::takeValues() {
    constexpr observe::TimeNs kFreshNs = 3'000'000'000, kJumpNs = 1'000'000'000;
    m_frame.cells = m_frame.looks.values ? valueCells(*m_frame.state, m_shown) : std::vector<ValueCell>();
    m_frame.fresh.clear();
    if (!m_frame.looks.discValue) return;
    const observe::TimeNs now = m_frame.now;
    const bool jumped = now < m_valuesNs || now - m_valuesNs > kJumpNs;
    m_valuesNs = now;
    for (const auto& [id, node] : m_frame.state->nodes) {
        Value& value = m_values[id];
        if (QString said = valueOf(node.log); said != value.said) {
            value.sinceNs = jumped || value.said.isEmpty() ? 0 : now;
            value.said = std::move(said);
        }
        if (value.sinceNs > 0 && now >= value.sinceNs && now - value.sinceNs < kFreshNs) m_frame.fresh.insert(id);
    }
}

// The slips stay for a moment after the election is won.
void StageItem::takeElection() {
    constexpr observe::TimeNs kReadNs = 3'000'000'000;
    m_frame.firstVotes.clear();
    if (m_frame.looks.scripted) return takeScriptedVotes();
    const observe::ClusterState& state = *m_frame.state;
    const bool asks = std::any_of(state.nodes.begin(), state.nodes.end(), [&state](const auto& node) {
        return node.second.role == observe::Role::candidate && node.second.term == state.term && node.second.tally &&
               !node.second.tally->preVote;
    });
    if (asks) m_election = {state.term, m_frame.now};
    // Timers say nothing while there is a leader.
    m_frame.looks.quiet = m_looks.contains(QLatin1String("quiet")) && !isDown(state.node(state.leader));
    const bool recent =
        m_election.first == state.term && m_frame.now >= m_election.second && m_frame.now - m_election.second < kReadNs;
    // Not where all is over before anybody could read it.
    const bool readable =
        m_slowMotion == 0 && static_cast<double>(m_frame.typicalFlightNs) / 1e9 > kSeenS * std::min(1.0, m_frame.speed);
    m_frame.looks.ballots = (readable || !m_frame.held.empty()) && (asks || recent);
}

// A schedule is about votes from its beginning to its end, or not at all. Without a rule a member may vote twice.
void StageItem::takeScriptedVotes() {
    constexpr std::size_t kLookedAt = 5000;
    m_frame.looks.quiet = true;
    m_frame.looks.ballots = m_looks.contains(QLatin1String("ballots"));
    if (!m_frame.looks.ballots) return;
    const auto kinds = observe::kindSet<observe::VoteCast, observe::ActionTaken>();
    m_session->history().visitBack(m_frame.now, kinds, kLookedAt, [this](const observe::Event& event) {
        const auto* vote = std::get_if<observe::VoteCast>(&event.kind);
        const observe::NodeState* voter = m_frame.state->node(event.node);
        if (vote && voter && !vote->preVote && vote->result == observe::VoteResult::granted &&
            vote->term == voter->term && voter->votedFor != 0 && vote->candidate != voter->votedFor)
            m_frame.firstVotes[event.node] = vote->candidate;
        return !observe::isClusterReset(event);
    });
}

void StageItem::takeWalls() {
    const auto groups = groupsOf(*m_frame.state, m_frame.ids);
    const bool were = !m_frame.walls.empty();
    m_frame.takeWalls(groups);
    const bool changed = were != !m_frame.walls.empty();
    if (m_notes.refresh(m_frame, groups, m_frame.names)) emit notesChanged();
    if (changed) emit sceneChanged();
}

void StageItem::tell() {
    if (m_card.refresh(m_frame, *m_session, m_notes.places())) emit cardChanged();
    if (m_signs.look(m_frame, m_slowMotion > 0)) emit kindsChanged();
}

void StageItem::draw(ShapeList& shapes) {
    if (!m_frame.state || !m_frame.layout || m_shown.places.size() != m_frame.ids.size()) return;
    drawLinks(shapes, m_frame);
    drawWalls(shapes, m_frame);
    if (const QVariantMap& card = m_card.shown(); card.value(QStringLiteral("held")).toBool()) {
        const QPointF from = card.value(QStringLiteral("anchor")).toPointF();
        const QRectF place = m_card.place();
        // It ends under the card, which may be less high than its place.
        const qreal inset = 14 * m_shown.unit;
        const QPointF nearest(std::clamp(from.x(), place.left() + inset, place.right() - inset),
                              std::clamp(from.y(), place.top() + inset, place.top() + 0.55 * place.height()));
        shapes.line(from, nearest, 1.4 * m_shown.unit, m_frame.palette->warning);
    }
    shapes.beginPart();
    drawClients(shapes, m_frame);
    shapes.beginPart();
    drawNodes(shapes, m_frame);
    shapes.beginPart();
    drawLogs(shapes, m_frame);
    shapes.beginPart();
    drawDeadlines(shapes, m_frame);
    if (m_frame.looks.ballots) drawBallots(shapes, m_frame);
    drawAlarms(shapes, m_frame);
    drawFlights(shapes, m_frame);
    if (m_stroke.size() > 1) {
        shapes.polyline(m_stroke, 10 * m_shown.unit, withAlpha(m_frame.palette->danger, 0.25F));
        // It divides the whole stage: that shows while it is drawn.
        const QPointF first = m_stroke.front(), last = m_stroke.back();
        const qreal length = std::hypot(last.x() - first.x(), last.y() - first.y());
        if (length > 20) {
            const QPointF far = (last - first) / length * (width() + height());
            for (const auto& [from, to] : {std::pair(first, first - far), std::pair(last, last + far)})
                shapes.dashedLine(from, to, 2 * m_shown.unit, 5, 9, withAlpha(m_frame.palette->danger, 0.6F));
        }
        shapes.dashedPolyline(m_stroke, 2.5 * m_shown.unit, 9, 7, m_frame.palette->danger);
    }
}

}  // namespace raftarium::gui

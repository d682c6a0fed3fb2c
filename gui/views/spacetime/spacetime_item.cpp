// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/spacetime/spacetime_item.h"

#include "gui/kit/theme/theme.h"
#include "gui/session/models/view_input.h"

#include <algorithm>
#include <cmath>

namespace raftarium::gui {

namespace {

using observe::TimeNs;

constexpr TimeNs kFoldShownNs = 200'000'000;  // how old the length of the last fold may be

}  // namespace

SpaceTimeItem::SpaceTimeItem(QQuickItem* parent) : SessionItem(parent) {
    setClip(true);
    connect(Theme::instance(), &Theme::changed, this, &SpaceTimeItem::frame);
    connect(this, &QQuickItem::widthChanged, this, &SpaceTimeItem::frame);
    connect(this, &QQuickItem::heightChanged, this, &SpaceTimeItem::frame);
}

void SpaceTimeItem::followSession() {
    if (session()) {
        connect(session(), &Session::frameAdvanced, this, &SpaceTimeItem::frame);
        connect(session()->selection(), &Selection::changed, this, [this] {
            if (m_held) return;
            findCauses();
            frame();
        });
    }
    findCauses();
    frame();
}

void SpaceTimeItem::setTrail(TrailView* trail) {
    if (trail == m_trail) return;
    if (m_trail) m_trail->disconnect(this);
    m_trail = trail;
    if (m_trail) {
        connect(m_trail, &TrailView::hoveredChanged, this, &SpaceTimeItem::frame);
        connect(m_trail, &TrailView::changed, this, [this] {
            if (!m_held && m_trail->known()) fit();
        });
        m_fitted = false;  // it may know already what was selected
    }
    emit trailChanged();
}

void SpaceTimeItem::setHeld(bool held) {
    if (held == m_held) return;
    m_held = held;
    emit heldChanged();
    frame();
}

void SpaceTimeItem::setNsPerPixel(qreal value) {
    if (value <= 0 || qFuzzyCompare(value, m_view.nsPerPixel)) return;
    m_view.nsPerPixel = std::clamp(value, kMinNsPerPixel, kMaxNsPerPixel);
    emit viewChanged();
    frame();
}

void SpaceTimeItem::layOut() {
    const Theme& theme = *Theme::instance();
    m_layout = layOutSpaceTime(viewInputOf(*session(), size()),
                               {.unit = theme.u(), .labelPixels = theme.smallSize(), .namePixels = theme.titleSize()});
    m_layout.applyTo(m_view);
}

// Where the playhead stands in the picture. It leads the view, until somebody looks elsewhere.
void SpaceTimeItem::move() {
    const Player& player = *session()->player();
    const TimeNs playhead = player.atNs();
    const bool jumped = m_jumps != player.jumpCount();
    m_jumps = player.jumpCount();
    if (jumped) m_away = false;
    if (m_held || m_away) return;
    const bool follows = player.mode() != Player::Paused;
    const double x = m_scale.pieces().empty() ? -1 : m_scale.x(playhead) / m_view.width;
    const double place = player.mode() == Player::Following ? 0.86 : 0.72;
    if (follows && (x < 0.02 || x > place - 0.001)) {
        m_view.anchorNs = playhead;
        m_view.anchorX = place * m_view.width;
    } else if (jumped && !m_zoomed && !(x > 0.03 && x < 0.97)) {
        fit();
    } else if (jumped && (x < 0.03 || x > 0.97)) {
        m_view.anchorNs = playhead;
        m_view.anchorX = 0.45 * m_view.width;
    }
}

// Idle time is folded, so that following a cluster at rest changes nothing but the length of the fold.
bool SpaceTimeItem::standsStill() const {
    const TimeNs playhead = session()->player()->atNs();
    if (session()->player()->mode() != Player::Following || m_away || m_busy.spans().empty()) return false;
    const auto idle = static_cast<double>(playhead - m_busy.spans().back().toNs) / m_view.nsPerPixel;
    return m_busy.spans().size() == m_spansDrawn && idle > m_view.leastFold && playhead > m_drawnNs &&
           playhead - m_drawnNs < kFoldShownNs;
}

void SpaceTimeItem::frame() {
    if (!session() || width() <= 0 || session()->history().size() == 0) return;
    const observe::History& history = session()->history();
    if (m_readFrom != &history) {
        m_readFrom = &history;
        m_busy.clear();
        m_fitted = false;
    }
    m_busy.read(history);
    layOut();
    if (!m_causality.empty() && !m_held && history.endNs() > m_causesAgainNs && m_causesStepNs < 8'000'000'000)
        findCauses(true);
    // What was fitted into the first narrow shape of the item is not what fits now.
    if (!m_zoomed && !m_held && std::abs(m_view.width - m_fittedWidth) > 0.25 * m_fittedWidth) m_fitted = false;
    if (!m_fitted) {
        m_fitted = true;
        m_view.anchorNs = session()->player()->atNs();
        fit();
        return;
    }
    if (m_jumps == session()->player()->jumpCount() && sender() == session() && standsStill()) return;
    move();
    refresh();
}

void SpaceTimeItem::refresh() {
    const Player& player = *session()->player();
    m_spansDrawn = m_busy.spans().size();
    m_drawnNs = player.atNs();
    m_scale.set(m_view, m_busy, player.beginNs(), player.edgeNs(), m_opened);
    m_scene = collectScene(session()->history(), m_scale.from(), m_scale.to());
    refreshKinds();
    drawAll();
    redraw();
}

void SpaceTimeItem::drawAll() {
    m_drawn.clear();
    m_drawing.targets.clear();
    m_drawing.labels.clear();
    m_drawing.folds.clear();
    static const std::vector<observe::TrailInstant> none;
    const TimeNs hitNs = m_hit < 0 ? 0 : m_hits[static_cast<std::size_t>(m_hit)].atNs;
    const ViewInput input = viewInputOf(*session(), size());
    const SpaceTimeFrame frame{input,
                               session()->player()->edgeNs(),
                               m_layout,
                               m_scale,
                               m_scene,
                               m_causality,
                               m_trail ? m_trail->instants() : none,
                               m_trail && m_trail->isWrite(),
                               m_trail ? m_trail->hovered() : -1,
                               m_hit < 0 ? nullptr : &hitNs};
    drawSpaceTime(m_drawn, frame, m_drawing);
}

void SpaceTimeItem::findCauses(bool again) {
    if (!again && session()) m_causesNearNs = session()->player()->atNs();
    const std::size_t before = m_causality.events.size();
    const observe::Subject subject = session() ? session()->selection()->subject() : observe::Subject();
    m_causality = {};
    if (session() && subject.index() != 0)
        m_causality =
            observe::causalityOf(session()->history(), subject, m_causesNearNs, session()->view().configuration.voters);
    // What comes of it may still come: looked for again after 0.25, 0.5, 1 ... s.
    const bool same = again && m_causality.events.size() == before;
    m_causesStepNs = same && m_causesStepNs != 0 ? 2 * m_causesStepNs : 250'000'000;
    m_causesAgainNs = session() ? session()->history().endNs() + m_causesStepNs : 0;
    emit causesChanged();
}

QString SpaceTimeItem::summary() const {
    if (m_causality.empty()) return {};
    const QString text = tr("%1, %2").arg(tr("%n causes", "", static_cast<int>(m_causality.causes)),
                                          tr("%n effects", "", static_cast<int>(m_causality.effects)));
    return m_causality.incomplete ? tr("%1; some causes are unknown").arg(text) : text;
}

void SpaceTimeItem::fitTo(const DiagramRange& range) {
    fitView(m_view, range);
    m_fittedWidth = m_view.width;
    emit viewChanged();
    refresh();
}

void SpaceTimeItem::fit() {
    if (!session() || width() <= 0) return;
    m_zoomed = false;
    if (m_trail && m_trail->known()) {
        const auto& instants = m_trail->instants();
        m_away = true;
        return fitTo({instants.front().atNs(), instants.back().atNs()});
    }
    if (m_busy.spans().empty()) return refresh();
    const TimeNs playhead = session()->player()->atNs();
    fitTo(latestActivity(session()->history(), m_busy, playhead));
    // The playhead stays in sight where it moves.
    if (session()->player()->mode() != Player::Paused) {
        m_view.anchorNs = playhead;
        m_view.anchorX = 0.86 * m_view.width;
        refresh();
    }
}

void SpaceTimeItem::copyFrom(SpaceTimeItem* other) {
    if (!other) return;
    m_view = other->m_view;
    m_causality = other->m_causality;
    m_opened = other->m_opened;
    m_fitted = m_away = true;
    m_readFrom = other->m_readFrom;
    m_busy = other->m_busy;
    setHeld(true);
    emit causesChanged();
    frame();
}

}  // namespace raftarium::gui

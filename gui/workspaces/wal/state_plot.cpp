// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/wal/state_plot.h"

#include "gui/kit/theme/theme.h"
#include "gui/session/models/text/say.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

namespace raftarium::gui {

StatePlot::StatePlot(QQuickItem* parent) : ShapeItem(parent) {
    connect(Theme::instance(), &Theme::changed, this, [this] { redraw(); });
}

void StatePlot::setLog(WalModel* log) {
    if (log == m_log) return;
    if (m_log) m_log->disconnect(this);
    m_log = log;
    if (log) {
        connect(log, &WalModel::restarted, this, [this] {
            m_bends.clear();
            m_read = 0;
            emit changed();
        });
        connect(log, &WalModel::stateChanged, this, &StatePlot::read);
        connect(log, &WalModel::detailsChanged, this, &StatePlot::changed);
        connect(log, &WalModel::chosenChanged, this, [this] { redraw(); });
    }
    emit changed();
    read();
}

void StatePlot::setMoment(DiskMoment* moment) {
    if (moment == m_moment) return;
    if (m_moment) m_moment->disconnect(this);
    m_moment = moment;
    if (moment) connect(moment, &DiskMoment::changed, this, [this] { redraw(); });
    emit changed();
    redraw();
}

void StatePlot::read() {
    const std::size_t count = m_log ? m_log->log().marks().size() : 0;
    if (count == m_read) return;
    if (count < m_read) {
        m_bends.clear();
        m_read = 0;
    }
    for (; m_read < count; ++m_read) {
        const inspect::WalMark mark = m_log->log().marks()[m_read];
        if (mark.kind != inspect::WalRecordKind::state) continue;
        m_bends.push_back({m_read, mark.index, mark.term, mark.vote});
        if (m_bends.size() > m_bendsMost) thin();
    }
    emit changed();
    redraw();
}

// Every second one goes, but for those that begin or end a term.
void StatePlot::thin() {
    std::size_t kept = 1;
    for (std::size_t i = 1; i < m_bends.size(); ++i) {
        const bool atEdge =
            i + 1 == m_bends.size() || m_bends[i].term != m_bends[i - 1].term || m_bends[i].term != m_bends[i + 1].term;
        if (atEdge || i % 2 == 0) m_bends[kept++] = m_bends[i];
    }
    m_bends.resize(kept);
    m_bendsMost = std::max(kBendsMost, 2 * kept);
}

QString StatePlot::summary() const {
    if (m_bends.empty() || !m_log) return tr("none yet");
    const Bend& last = m_bends.back();
    const QString term = QString::number(last.term);
    if (last.vote == 0) return tr("commit %1, term %2, no vote").arg(lastCommit(), term);
    return tr("commit %1, term %2, vote %3")
        .arg(lastCommit(), term, say(inspect::memberText(last.vote, m_log->log().names())));
}

qreal StatePlot::xOf(double record) const { return width() * record / std::max(1.0, static_cast<double>(m_read) - 1); }

double StatePlot::recordAt(qreal x) const {
    return std::round(std::clamp(x / std::max(1.0, width()), 0.0, 1.0) *
                      std::max(0.0, static_cast<double>(m_read) - 1));
}

// A stair for each term; of many bends only those that fall into another pixel.
void StatePlot::drawLine(ShapeList& shapes, qreal base, qreal rise) const {
    const Palette& palette = Theme::instance()->color();
    const qreal unit = Theme::instance()->u();
    const double least = static_cast<double>(m_bends.front().commit);
    const double most =
        std::max({least + 1, static_cast<double>(m_bends.back().commit), m_moment ? m_moment->commit() : 0.0});
    const auto yOf = [&](double commit) { return base - rise * (commit - least) / (most - least); };
    std::vector<QPointF> points;
    std::uint64_t term = m_bends.front().term;
    qreal termBegin = 0;
    const auto finish = [&](qreal x) {
        if (points.size() > 1) shapes.polyline(points, 2.2 * unit, palette.termEdge(term));
        shapes.rect({termBegin, base + 5 * unit, std::max(1.0, x - termBegin), 5 * unit}, palette.termFill(term));
    };
    for (const Bend& bend : m_bends) {
        const qreal x = xOf(static_cast<double>(bend.record)), y = yOf(static_cast<double>(bend.commit));
        if (bend.term != term) {
            const QPointF from = points.empty() ? QPointF(x, y) : QPointF(x, points.back().y());
            points.push_back(from);
            finish(x);
            points = {from};
            term = bend.term;
            termBegin = x;
        }
        if (!points.empty() && x - points.back().x() < 0.5) {
            points.back().setY(y);
            continue;
        }
        if (!points.empty()) points.emplace_back(x, points.back().y());
        points.emplace_back(x, y);
    }
    points.emplace_back(width(), points.back().y());
    finish(width());
    if (m_moment && m_moment->commit() > 0) {
        const std::array line{points.back(), QPointF(width(), yOf(m_moment->commit()))};
        shapes.dashedPolyline(line, 2 * unit, 3 * unit, 3 * unit, palette.danger);
    }
}

void StatePlot::draw(ShapeList& shapes) {
    const Palette& palette = Theme::instance()->color();
    const qreal unit = Theme::instance()->u(), base = height() - 12 * unit;
    shapes.line({0, base}, {width(), base}, 1, palette.line);
    if (!m_log || m_bends.empty()) return;
    drawLine(shapes, base, base - 3 * unit);
    if (m_log->chosen() >= 0) {
        const qreal x = xOf(m_log->chosen());
        shapes.dashedLine({x, 0}, {x, height()}, 1.5 * unit, 3 * unit, 3 * unit, palette.accent);
    }
    if (m_moment && m_moment->any()) {
        const std::size_t synced = m_log->log().marks().countBefore(static_cast<std::uint64_t>(m_moment->segment()),
                                                                    static_cast<std::uint64_t>(m_moment->offset()));
        const qreal x = std::min(width() - unit, xOf(static_cast<double>(synced)));
        shapes.rect({x, 0, 2 * unit, height()}, m_moment->ended() ? palette.danger : palette.accent);
    }
}

}  // namespace raftarium::gui

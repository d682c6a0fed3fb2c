// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/page/player/scene.h"

#include "cluster/base/coding.h"
#include "gui/glyphs/node_disc.h"
#include "gui/page/player/json.h"
#include "gui/stage/layout_search.h"
#include "gui/stage/log_window.h"
#include "gui/stage/node_status_text.h"
#include "gui/stage/partition_shape.h"
#include "gui/stage/value_cells.h"

#include <QCoreApplication>

#include <algorithm>
#include <cmath>

namespace raftarium::player {

namespace {

void addColor(std::vector<float>& out, const QColor& color) {
    for (const int part : {color.red(), color.green(), color.blue()}) out.push_back(static_cast<float>(part));
    out.push_back(color.alphaF());
}

// Layout: kind, red, green, blue, alpha, x, y, radius, width, from, sweep, number of points, and then the points.
void addShape(std::vector<float>& out, const gui::ShapeList::Part& part, const gui::ShapeList::Shape& shape) {
    out.push_back(static_cast<float>(shape.kind));
    addColor(out, shape.color);
    for (const qreal number : {shape.centre.x(), shape.centre.y(), shape.radius, shape.width, shape.from, shape.sweep})
        out.push_back(static_cast<float>(number));
    const auto points = part.pointsOf(shape);
    out.push_back(static_cast<float>(points.size()));
    for (const QPointF& point : points) {
        out.push_back(static_cast<float>(point.x()));
        out.push_back(static_cast<float>(point.y()));
    }
}

std::string cssOf(const QColor& color) {
    const std::string alpha = std::to_string(static_cast<int>(std::lround(color.alphaF() * 100)));
    return "rgb(" + std::to_string(color.red()) + " " + std::to_string(color.green()) + " " +
           std::to_string(color.blue()) + " / " + alpha + "%)";
}

}  // namespace

void Scene::layOut(const View& view) {
    std::vector<observe::NodeId> ids;
    for (const Member& member : m_members) ids.push_back(member.id);
    const bool same = m_laidOut == ids.size() && view.width == m_view.width && view.height == m_view.height &&
                      view.unit == m_view.unit && view.letters == m_view.letters && view.values == m_view.values;
    m_frame.ids = std::move(ids);
    if (same) return;
    m_layout = gui::layOut({view.width, view.height}, static_cast<int>(m_members.size()),
                           {view.unit, static_cast<qreal>(view.letters), {0, 0}, 0, view.values});
    m_laidOut = m_members.size();
}

void Scene::draw(observe::TimeNs at, const View& view) {
    const observe::TimeNs now = m_session.clock(at);
    const observe::ClusterState& state = m_session.history().show(now);
    m_members = m_session.members(state);
    layOut(view);
    m_view = view;
    m_frame.state = &state;
    m_frame.now = now;
    m_frame.speed = view.speed;
    m_frame.layout = &m_layout;
    m_frame.palette = view.dark ? &gui::Palette::night() : &gui::Palette::projector();
    m_frame.reducedMotion = view.still;
    m_frame.canAct = false;
    m_frame.bodySize = m_layout.text;
    m_frame.names.clear();
    for (const Member& member : m_members) m_frame.names.append(QString::fromStdString(member.name));
    m_frame.calls = gui::callsShown(state, now);
    m_frame.transfers = m_session.timeline().transfers().at(now);
    m_frame.links = gui::stageLinks(state, m_frame.ids, m_frame.names);
    m_shapes.clear();
    m_numbers.clear();
    if (m_members.empty()) return;
    m_frame.takeFlights(m_session.history());
    takeLooks();
    m_frame.takeWalls(gui::groupsOf(state, m_frame.ids));
    drawPicture();
    drawNames();
    for (const gui::ShapeList::Part& part : m_shapes.parts())
        for (const gui::ShapeList::Shape& shape : part.shapes) addShape(m_numbers, part, shape);
}

// Works like StageItem, but uses only the history, so the result does not depend on the previous position. Nodes show
// their value, or their vote during an election.
void Scene::takeLooks() {
    constexpr observe::TimeNs kReadNs = 3'000'000'000;
    constexpr double kSeenNs = 120e6;  // a faster message is not visible
    const observe::ClusterState& state = *m_frame.state;
    m_frame.looks = {};
    m_frame.looks.values = m_view.values;
    m_frame.cells.clear();
    m_frame.fresh.clear();
    if (!m_view.values) return;
    gui::hideHolds(m_frame.links);
    m_frame.cells = gui::valueCells(state, m_layout);
    const auto asks = [&state](const auto& node) {
        return node.second.role == observe::Role::candidate && node.second.term == state.term && node.second.tally &&
               !node.second.tally->preVote;
    };
    const observe::NodeState* leader = state.node(state.leader);
    const observe::ClusterState& before = m_session.history().seek(m_frame.now - kReadNs);
    const bool elects = gui::isDown(leader) || before.term != state.term || before.leader != state.leader ||
                        std::any_of(state.nodes.begin(), state.nodes.end(), asks);
    const bool readable =
        !m_frame.held.empty() || static_cast<double>(m_frame.typicalFlightNs) > kSeenNs * std::min(1.0, m_frame.speed);
    m_frame.looks.ballots =
        readable && (before.term != state.term || std::any_of(state.nodes.begin(), state.nodes.end(), asks));
    m_frame.looks.discValue = !elects;
    m_frame.looks.quiet = !elects;
    for (const auto& [id, node] : before.nodes) {
        const observe::NodeState* now = state.node(id);
        const QString was = gui::valueOf(node.log);
        if (now && !was.isEmpty() && gui::valueOf(now->log) != was) m_frame.fresh.insert(id);
    }
}

// Mirrors StageItem::draw().
void Scene::drawPicture() {
    gui::drawLinks(m_shapes, m_frame);
    gui::drawWalls(m_shapes, m_frame);
    gui::drawClients(m_shapes, m_frame);
    gui::drawNodes(m_shapes, m_frame);
    gui::drawLogs(m_shapes, m_frame);
    gui::drawDeadlines(m_shapes, m_frame);
    if (m_frame.looks.ballots) gui::drawBallots(m_shapes, m_frame);
    gui::drawAlarms(m_shapes, m_frame);
    gui::drawFlights(m_shapes, m_frame);
}

// Draws the labels that the app renders in QML (gui/stage/NodeLabel.qml).
void Scene::drawNames() {
    const gui::Palette& palette = *m_frame.palette;
    const qreal disc = m_layout.discRadius;
    for (std::size_t place = 0; place < m_members.size(); ++place) {
        const observe::NodeState* node = m_frame.node(place);
        const bool down = gui::isDown(node);
        const bool hollow = down || !node->known || node->role == observe::Role::learner;
        const QColor ink = hollow ? palette.text : palette.termText(node->term);
        const QPointF centre = m_layout.places[place].centre;
        const int letters = m_frame.bodySize;
        const bool roomy = disc > 2 * letters && !down && node->term > 0;
        const bool valued = roomy && m_frame.looks.discValue && !gui::valueOf(node->log).isEmpty();
        const bool termShown = roomy && !valued;
        const auto name = static_cast<qreal>(std::max<std::size_t>(1, m_members[place].name.size()));
        const int pixels = std::max(letters, static_cast<int>(std::lround(disc *
                                                                          (valued ? 0.28
                                                                           : down ? 0.42
                                                                                  : 0.5) *
                                                                          std::min(1.0, 6 / name))));
        const qreal middle = centre.y() - (valued ? disc * 0.46 : termShown ? pixels * 0.34 : down ? pixels * 0.48 : 0);
        m_shapes.text({centre.x() - disc, middle - pixels * 0.6, 2 * disc, pixels * 1.2},
                      QString::fromStdString(m_members[place].name),
                      {.color = ink, .pixels = pixels, .weight = QFont::Bold, .shrinks = true});
        if (termShown) {
            const int small = std::max(letters, static_cast<int>(std::lround(disc * 0.27)));
            m_shapes.text({centre.x() - disc, middle + pixels * 0.55, 2 * disc, small * 1.2},
                          QCoreApplication::translate("raftarium::gui::StageModel", "term %1").arg(node->term),
                          {.color = ink, .pixels = small, .weight = QFont::Medium, .shrinks = true});
        }
        const QRectF words = gui::nodeLabelRect(m_layout, place, m_frame.looks);
        if (words.width() <= 0) continue;
        const QString line = node ? gui::nodeStatusText(*node, *m_frame.state,
                                                        m_layout.detail == gui::NodeDetail::full && !m_view.values)
                                  : QCoreApplication::translate("raftarium::gui::StageModel", "Not started");
        const bool alarmed = node && gui::alarmOf(*m_frame.state, node->id) != observe::AlarmType::none;
        m_shapes.text(words, line,
                      {.color = alarmed && !down ? palette.danger
                                : down           ? palette.dim
                                                 : palette.text,
                       .pixels = letters,
                       .weight = QFont::Medium,
                       .across = m_view.values && words.right() < centre.x() ? Qt::AlignRight : Qt::AlignLeft,
                       .shrinks = true});
    }
}

std::string Scene::texts() const {
    Json json;
    json.open('[');
    for (const gui::LetteredText& text : m_shapes.texts()) {
        json.open('{');
        const auto number = [&json](std::string_view name, qreal value) {
            json.add(name, static_cast<int>(std::lround(value * 4)));  // quarters of a pixel
        };
        number("x", text.box.x());
        number("y", text.box.y());
        number("width", text.box.width());
        number("height", text.box.height());
        json.add("text", text.text.toStdString()).add("color", cssOf(text.look.color));
        json.add("pixels", text.look.pixels).add("weight", text.look.weight);
        json.add("align", text.look.across == Qt::AlignLeft    ? "left"
                          : text.look.across == Qt::AlignRight ? "right"
                                                               : "center");
        json.add("fixed", text.look.fixed).add("shrinks", text.look.shrinks).add("upright", text.look.upright);
        if (text.look.halo.alpha() > 0) json.add("halo", cssOf(text.look.halo));
        json.close('}');
    }
    return json.close(']').take();
}

std::string Scene::at(double x, double y) const {
    const QPointF point(x, y);
    for (std::size_t place = 0; place < m_frame.ids.size() && place < m_layout.places.size(); ++place) {
        const QPointF away = m_layout.places[place].centre - point;
        if (std::hypot(away.x(), away.y()) <= m_layout.ringRadius)
            return Json().open('{').add("node", base::hexId(m_frame.ids[place])).close('}').take();
        if (m_view.values) {
            for (const gui::ValueCell& cell : m_frame.cells)
                if (gui::placeOf(cell, m_layout, place).contains(point))
                    return Json().open('{').add("entry", cell.last).close('}').take();
            continue;
        }
        const QRectF strip = m_layout.places[place].strip;
        if (m_layout.columns == 0 || !strip.adjusted(0, -m_layout.rulerHeight, 0, 8).contains(point)) continue;
        const gui::LogWindow window = gui::logWindow(*m_frame.state, m_layout.columns);
        const auto column = static_cast<std::uint64_t>((x - strip.left()) / (m_layout.cell + m_layout.cellGap));
        if (window.first + column <= window.highest)
            return Json().open('{').add("entry", window.first + column).close('}').take();
    }
    return "null";
}

}  // namespace raftarium::player

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/export/page/player/scene.h"

#include "cluster/common/base/byte_text.h"
#include "cluster/common/base/coding.h"
#include "gui/export/page/player/json.h"
#include "gui/kit/canvas/view_shapes.h"
#include "gui/views/host/view_registry.h"
#include "gui/views/ring/stage_frame.h"

#include <QCoreApplication>

#include <algorithm>
#include <utility>
#include <variant>

namespace raftarium::player {

namespace {

// Removes and returns the text up to the next separator.
std::string takeField(std::string_view& text, char separator) {
    std::string field(text.substr(0, text.find(separator)));
    text.remove_prefix(std::min(text.size(), field.size() + 1));
    return field;
}

constexpr const char* kChances = "chances";  // the button works like a fold

void drawChancesButton(const gui::ViewInput& input, gui::ShapeList& shapes, gui::ViewOutput& output) {
    const QRectF& rect = output.chancesButton;
    const gui::Palette& palette = *input.palette;
    gui::drawTag(
        shapes, rect, QCoreApplication::translate("ChancesButton", "Who could win?"),
        {.color = palette.text, .pixels = qRound(rect.width() / 8.8), .isData = false},
        {input.options.showsChances ? palette.selection : palette.stage, palette.strongLine, 1, rect.height() / 4});
    output.hitAreas.push_back({.rect = rect.adjusted(0, -rect.height() / 2, 0, rect.height() / 2), .fold = kChances});
}

void addTarget(std::string_view fields, std::vector<observe::Target>& targets) {
    const auto kind = observe::targetKindNamed(takeField(fields, '\t'));
    if (!kind) return;
    observe::Target target{*kind, takeField(fields, '\t'), takeField(fields, '\t')};
    std::vector<std::string> facts;
    while (!fields.empty()) facts.push_back(takeField(fields, '\t'));
    target.facts = observe::decodeFacts(*kind, facts);
    targets.push_back(std::move(target));
}

}  // namespace

std::string Scene::views() {
    Json json;
    json.open('[');
    for (const gui::ViewEntry& view : gui::stageViews())
        json.open('{').add("name", view.name).add("title", view.title().toStdString()).close('}');
    return json.close(']').take();
}

void Scene::choose(std::string_view lines) {
    observe::ViewChoice choice;
    choice.view = takeField(lines, '\n');
    choice.node = takeField(lines, '\n');
    const std::string layers = takeField(lines, '\n');
    for (std::string_view rest = layers; !rest.empty();) choice.layers.push_back(takeField(rest, ' '));
    choice.accent = takeField(lines, '\n');
    choice.pendingRequest = takeField(lines, '\n');
    const std::string targets = takeField(lines, '\n');
    for (std::string_view rest = targets; !rest.empty();) addTarget(takeField(rest, '\r'), choice.targets);
    while (!lines.empty())
        if (auto key = base::bytesOfText(takeField(lines, '\n'))) choice.keys.push_back(std::move(*key));
    choose(choice);
}

void Scene::choose(const observe::ViewChoice& choice) {
    if (std::exchange(m_viewName, choice.view) != choice.view) m_options.unfolded.clear();
    // A caption about a particular node shows that node, even if the reader has clicked another one before.
    m_nodeName = choice.node;
    if (!m_nodeName.empty()) m_clickedNode = 0;
    m_options.layers = choice.layers;
    m_options.accent = choice.accent;
    m_options.pendingRequest = choice.pendingRequest;
    m_options.keys = choice.keys;
    m_options.targets = choice.targets;
}

gui::StageView& Scene::currentView() {
    const gui::ViewEntry* entry = gui::findView(m_viewName);
    if (!entry) entry = &gui::stageViews().front();
    std::unique_ptr<gui::StageView>& view = m_views[entry->name];
    if (!view) view = entry->create();
    return *view;
}

void Scene::draw(observe::TimeNs at, const Viewport& viewport) {
    m_now = m_session.clock(at);
    gui::ViewInput input;
    input.history = &m_session.history();
    input.timeline = &m_session.timeline();
    input.state = &m_session.history().show(m_now);
    input.now = m_now;
    input.speed = viewport.speed;
    input.playing = viewport.playing;
    input.reducedMotion = viewport.reducedMotion;
    for (const Member& member : m_session.members(*input.state)) {
        input.nodes.push_back({member.id, QString::fromStdString(member.name)});
        if (m_clickedNode != 0 ? member.id == m_clickedNode : member.name == m_nodeName) input.selectedNode = member.id;
    }
    if (!std::holds_alternative<std::monostate>(m_selection)) input.selection.push_back(m_selection);
    input.options = m_options;
    input.options.values = viewport.values;
    input.options.freePlay = viewport.freePlay;
    if (viewport.freePlay) input.captionEntry = m_session.caption(at).entryIndex;
    input.options.showsChances = std::ranges::count(m_options.unfolded, kChances) > 0;
    input.size = viewport.size;
    input.corner = viewport.corner;
    input.palette = viewport.dark ? &gui::Palette::night() : &gui::Palette::projector();
    input.unit = viewport.unit;
    input.textPixels = viewport.textPixels;
    m_shapes.clear();
    m_output = input.size.isEmpty() ? gui::ViewOutput() : currentView().draw(input, m_shapes);
    if (!m_output.chancesButton.isNull()) drawChancesButton(input, m_shapes, m_output);
}

observe::TimeNs Scene::messageNs() const { return gui::typicalFlightAt(m_session.history(), m_now); }

std::string Scene::tooltipAt(QPointF point) const {
    const gui::HitArea* area = m_output.hitAt(point);
    return area ? area->tooltip.toStdString() : std::string();
}

std::string Scene::click(QPointF point) {
    const gui::HitArea* area = m_output.hitAt(point);
    if (!area) {
        m_selection = {};
        return "{}";
    }
    Json json;
    json.open('{');
    if (!area->fold.empty() && std::erase(m_options.unfolded, area->fold) == 0)
        m_options.unfolded.push_back(area->fold);
    if (area->node != 0) {
        m_clickedNode = area->node;
        json.add("node", base::hexId(area->node));
    }
    if (!std::holds_alternative<std::monostate>(area->subject)) {
        m_selection = area->subject;
        json.add("subject", true);
    }
    if (const auto* entry = std::get_if<observe::EntryRef>(&area->subject)) json.add("entry", entry->index);
    return json.close('}').take();
}

void Scene::clearSelection() {
    m_clickedNode = 0;
    m_selection = {};
    m_options.unfolded.clear();
}

}  // namespace raftarium::player

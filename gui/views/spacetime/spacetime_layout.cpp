// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/spacetime/spacetime_layout.h"

#include "gui/kit/canvas/short_names.h"
#include "gui/kit/canvas/view_metrics.h"
#include "gui/kit/glyphs/node_knowledge.h"

#include <QCoreApplication>

#include <algorithm>

namespace raftarium::gui {

namespace {

std::vector<SpaceTimeLane> spaceTimeLanes(const ViewInput& input) {
    std::map<observe::NodeId, QString> names;
    for (const auto& [id, node] : input.history->live().nodes)
        names[id] = node.name.empty() ? QString::number(id, 16) : QString::fromStdString(node.name);
    for (const ViewNode& node : input.nodes) names[node.id] = node.name;

    std::map<std::pair<qsizetype, std::string>, SpaceTimeLane> sorted;  // n2 comes before n10
    for (const auto& [id, name] : names) {
        SpaceTimeLane& lane = sorted[{name.size(), name.toStdString()}];
        lane.name = name;
        lane.ids.push_back(id);
    }
    std::vector<SpaceTimeLane> lanes;
    for (auto& [order, lane] : sorted) lanes.push_back(std::move(lane));
    return lanes;
}

// An empty lane would suggest that nothing happened there. Returns an empty string if all lanes can be observed.
QString unknownLanesNote(const observe::ClusterState& state, bool compact) {
    if (isPolledCluster(state))
        return compact ? QCoreApplication::translate("StageModel", "Polled: messages are not visible")
                       : QCoreApplication::translate(
                             "SpaceTime", "This cluster is polled, so messages and requests are not visible.");
    if (!state.has(observe::Facet::role) || state.has(observe::Facet::requests)) return {};
    return QCoreApplication::translate("SpaceTime", "etcd does not report requests or watchers.");
}

// Long names get up to a quarter of the width, except on a phone.
void fitLaneNames(SpaceTimeLayout& layout) {
    const qreal u = layout.unit;
    const Lettering look{.color = {}, .pixels = layout.metrics.namePixels, .weight = QFont::DemiBold};
    const qreal margins = layout.metrics.compact ? 0 : 60 * u;
    const qreal maxLeft = layout.metrics.compact ? layout.left : std::max(layout.left, layout.width / 4);
    std::vector<QString> names;
    for (const SpaceTimeLane& lane : layout.lanes) names.push_back(lane.name);
    names = shortNames(names, look, maxLeft - margins);
    for (std::size_t lane = 0; lane < names.size(); ++lane) {
        layout.lanes[lane].shortName = names[lane];
        layout.left = std::clamp(margins + textWidth(names[lane], look), layout.left, maxLeft);
    }
}

}  // namespace

QString SpaceTimeLayout::nameOf(observe::NodeId id) const {
    const auto found = laneOf.find(id);
    return found == laneOf.end() ? QString() : lanes[static_cast<std::size_t>(found->second)].name;
}

void SpaceTimeLayout::applyTo(FoldedScale::View& view) const {
    view.width = std::max(1.0, width - left - 4 * unit);
    view.foldWidth = (metrics.compact ? 34 : 52) * unit;
    view.leastFold = (metrics.compact ? 90 : 170) * unit;
    view.margin = (metrics.compact ? 14 : 24) * unit;
}

SpaceTimeLayout layOutSpaceTime(const ViewInput& input, const SpaceTimeMetrics& metrics) {
    SpaceTimeLayout layout;
    layout.metrics = metrics;
    const qreal u = layout.unit = metrics.unit;
    layout.width = input.size.width();
    layout.height = input.size.height();
    layout.left = (metrics.compact ? 76 : 128) * u;
    layout.lanes = spaceTimeLanes(input);
    fitLaneNames(layout);
    for (std::size_t lane = 0; lane < layout.lanes.size(); ++lane)
        for (const observe::NodeId id : layout.lanes[lane].ids) layout.laneOf[id] = static_cast<int>(lane);
    layout.note = unknownLanesNote(input.history->live(), metrics.compact);
    const qreal noteHeight = layout.note.isEmpty() ? 0 : 1.4 * metrics.labelPixels;
    const qreal above = metrics.top + 58 * u, below = metrics.bottom + 40 * u + noteHeight;
    const qreal room = layout.height - above - below;
    const auto gaps = static_cast<qreal>(layout.lanes.size() + 1);
    layout.pitch = std::clamp(room / gaps, 20 * u, 118 * u);
    layout.top = above + std::max(0.0, (room - layout.pitch * gaps) / 2);
    return layout;
}

const observe::NodeState* nodeOfLane(const SpaceTimeLane& lane, const observe::ClusterState& state) {
    const observe::NodeState* current = nullptr;
    for (const observe::NodeId id : lane.ids)
        if (const observe::NodeState* node = state.node(id); node && (!current || !node->left)) current = node;
    return current;
}

}  // namespace raftarium::gui

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/watch/watch_view.h"

#include "gui/kit/canvas/node_strip.h"
#include "gui/kit/canvas/view_metrics.h"
#include "gui/kit/canvas/view_notice.h"
#include "gui/kit/glyphs/node_disc.h"
#include "gui/views/watch/watch_fit.h"
#include "gui/views/watch/watch_painter.h"

#include <QCoreApplication>

namespace raftarium::gui {
namespace watchview {
namespace {

QString revisionStat(const observe::NodeState& node) {
    if (!node.has(observe::Facet::appliedIndex)) return {};
    return QCoreApplication::translate("WatchStage", "rev. %1").arg(node.revision);
}

// Returns an empty string if the node's watchers are known. A node that is down has none.
QString unknownWatchersNotice(const ViewInput& input, const observe::NodeState& node) {
    if (node.evidence.isEmpty())
        return isDown(&node) ? QCoreApplication::translate("WatchStage", "This node is down, so its watchers are gone.")
                             : silenceNotice(input, node);
    if (node.has(observe::Facet::internals)) return {};
    return QCoreApplication::translate("WatchStage", "etcd does not report its watchers, so they cannot be shown.");
}

QString sceneDescription(const ViewInput& input, const Scene& scene) {
    const QString summary =
        QCoreApplication::translate("WatchStage",
                                    "%1 is at revision %2. Its watchers: %3 synced, %4 unsynced, %5 victim.")
            .arg(QString::fromStdString(input.state->nameOf(scene.node->id)), QString::number(scene.head),
                 QString::number(scene.groups[kSynced].count), QString::number(scene.groups[kUnsynced].count),
                 QString::number(scene.groups[kVictim].count));
    return summary + QStringLiteral(" ") +
           (scene.lanes.empty() ? scene.notice.text : laneTooltip(scene, scene.lanes.front()));
}

void addLayerLandmarks(const Painter& painter, const Layout& layout) {
    for (const auto& [group, name] :
         {std::pair(kSynced, "synced"), std::pair(kUnsynced, "unsynced"), std::pair(kVictim, "victim")})
        if (layout.groups[group].rows > 0) painter.addLayerLandmark(name, layout.groups[group].rect);
    const auto inLanes = [&](qreal left, qreal right) {
        return QRectF(QPointF(left, layout.lanesTop), QPointF(right, layout.lanesBottom));
    };
    const auto inStream = [&](qreal right) {
        return QRectF(QPointF(layout.streamLeft, layout.cellTop), QPointF(right, layout.cellBottom));
    };
    painter.addLayerLandmark("keys", inLanes(layout.keysLeft, layout.keysRight));
    painter.addLayerLandmark("queues", inLanes(layout.queueLeft, layout.queueRight));
    painter.addLayerLandmark("stream", inStream(layout.nextRight));
    painter.addLayerLandmark("compaction", inStream(layout.boundaryX));
}

void drawWide(const Painter& painter, const Layout& layout, const QRectF& body) {
    addLayerLandmarks(painter, layout);
    drawGroups(painter, layout);
    drawFooter(painter, layout, body);
    painter.shapes.beginPart();
    drawStream(painter, layout, body);
    painter.shapes.beginPart();
    drawEventPaths(painter, layout);
    painter.shapes.beginPart();
    drawLanes(painter, layout);
    painter.shapes.beginPart();
    drawClients(painter, layout);
    const Label& notice = painter.scene.notice;
    if (notice.empty()) return;
    const bool offers = painter.scene.offersWatch && painter.input.host;
    const QPointF at(body.center().x(),
                     layout.lanesBottom - 1.6 * layout.size - (offers ? 30 * painter.input.unit : 0));
    painter.text(at, notice, {std::min(layout.size, body.width() / notice.em), painter.palette.dim});
    if (offers) painter.output.offer = {ViewOffer::Kind::watch, at + QPointF(0, 0.9 * layout.size)};
}

class WatchStageView final : public StageView {
public:
    ViewOutput draw(const ViewInput& input, ShapeList& shapes) override {
        ViewOutput output;
        const QRectF body = drawNodeStrip(input, revisionStat, shapes, output);
        const observe::NodeState* node = shownNode(input);
        if (const QString notice = node ? unknownWatchersNotice(input, *node) : QString(); !notice.isEmpty()) {
            drawViewNotice(input, body, notice, shapes, output);
            return output;
        }
        Scene scene = node ? buildScene(input, *node, isNarrow(input) ? kShortKeyEm : kLongKeyEm) : Scene{};
        const Painter painter{{input, *input.palette, shapes, output}, scene};
        const int minPixels = minTextPixels(input);
        if (!node) {
            output.description = QCoreApplication::translate("WatchStage", "No node has reported yet.");
            painter.text(body.center(), proseLabel(output.description), {1.3 * minPixels, input.palette->dim});
            return output;
        }
        auto layout = isNarrow(input) ? std::nullopt : fitLayout(scene, body, minPixels);
        if (!layout && !isNarrow(input)) {
            scene = buildScene(input, *node);
            layout = fitLayout(scene, body, minPixels);
        }
        if (layout)
            drawWide(painter, *layout, body);
        else
            drawCards(painter, body);
        output.moving = scene.moving;
        output.description = sceneDescription(input, scene);
        return output;
    }
};

}  // namespace
}  // namespace watchview

std::unique_ptr<StageView> makeWatchView() { return std::make_unique<watchview::WatchStageView>(); }

}  // namespace raftarium::gui

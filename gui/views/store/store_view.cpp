// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/store/store_view.h"

#include "gui/kit/canvas/node_strip.h"
#include "gui/kit/canvas/view_notice.h"
#include "gui/kit/glyphs/node_disc.h"
#include "gui/views/store/store_fit.h"
#include "gui/views/store/store_parts.h"
#include "gui/views/store/store_text.h"

namespace raftarium::gui {
namespace storeview {
namespace {

QString revisionStat(const observe::NodeState& node) {
    if (!node.has(observe::Facet::appliedIndex)) return {};
    return QCoreApplication::translate("StoreView", "revision %1").arg(node.revision);
}

// Returns an empty string if the node's key changes are known, or if it is down and has never reported.
QString unknownStoreNotice(const ViewInput& input, const observe::NodeState& node) {
    if (node.evidence.isEmpty()) return silenceNotice(input, node);
    if (node.has(observe::Facet::store)) return {};
    for (const ViewNode& other : input.nodes)
        if (hasFacet(input.state->node(other.id), observe::Facet::store))
            return QCoreApplication::translate("StoreView", "Keys are not watched on this node. Select %1 to see them.")
                .arg(nameInSentence(input, other.id));
    if (isPolled(&node))
        return QCoreApplication::translate(
            "StoreView", "Key changes are not visible. If you may read only a key prefix, reconnect with that prefix.");
    return QCoreApplication::translate("StoreView", "Key changes are not visible, because no watch is open on %1.")
        .arg(nameInSentence(input, node.id));
}

QString describe(const ViewInput& input, const Scene& scene) {
    QStringList sentences;
    sentences.append(
        QCoreApplication::translate("StoreView", "The store of %1 is at revision %2.")
            .arg(QString::fromStdString(input.state->nameOf(scene.node.id)), QString::number(scene.revision)));
    if (scene.compacted > 0)
        sentences.append(
            QCoreApplication::translate("StoreView", "Revisions before %1 are compacted.").arg(scene.compacted));
    if (scene.read)
        sentences.append(QCoreApplication::translate("StoreView", "The response to %1 is: %2.")
                             .arg(readRequestText(*scene.read), readResponseText(*scene.read)));
    return sentences.join(QStringLiteral(" "));
}

void drawWide(const Canvas& smallest, const Scene& scene, const QRectF& body) {
    const Layout layout = layOut(smallest, scene, body);
    const Canvas canvas{smallest, layout.em};
    ReadStops stops;
    if (layout.layers.chart) {
        drawChart(canvas, scene, layout);
        canvas.addLayerLandmark("chart", layout.chart);
        if (layout.layers.versions) canvas.addLayerLandmark("versions", layout.chart);
        if (layout.layers.generations) canvas.addLayerLandmark("generations", layout.chart);
        if (scene.compacted > 0) canvas.addLayerLandmark("compaction", layout.chart);
    }
    canvas.shapes.beginPart();
    if (layout.layers.index) drawIndex(canvas, scene, layout, stops);
    if (layout.layers.backend) drawBackend(canvas.scaled(layout.backendScale), scene, layout, stops);
    canvas.shapes.beginPart();
    if (canvas.input.options.names("rebuild")) drawIndexRebuild(canvas, scene, layout);
    if (layout.layers.read) drawRead(canvas.scaled(layout.readScale), scene, layout, stops);
    canvas.shapes.beginPart();
    if (layout.layers.size) drawSize(canvas.scaled(layout.sizeScale), scene, layout.size);
    canvas.shapes.beginPart();
    drawCards(canvas.scaled(layout.cardScale), layout.cards, layout.cardArea);
}

class StoreView final : public StageView {
public:
    ViewOutput draw(const ViewInput& input, ShapeList& shapes) override {
        ViewOutput output;
        QRectF body = drawNodeStrip(input, revisionStat, shapes, output);
        if (body.isEmpty()) return output;
        const Canvas canvas{{input, *input.palette, shapes, output}, static_cast<qreal>(minTextPixels(input))};
        const observe::NodeState* node = shownNode(input);
        if (const QString notice = node ? unknownStoreNotice(input, *node) : QString(); !notice.isEmpty()) {
            drawViewNotice(input, body, notice, shapes, output);
            return output;
        }
        if (!node || (node->revision == 0 && (!node->storage.store->hasFullState || runsEtcd(node)))) {
            output.description = node
                                     ? QCoreApplication::translate("StoreView", "This node has not reported its store.")
                                     : QCoreApplication::translate("StoreView", "Start a node to see its store.");
            canvas.elidedText(body, output.description, canvas.label(canvas.palette.dim, kLarge));
            return output;
        }
        if (isDown(node) || isUnreachable(node)) {
            const QRectF line(body.left(), body.top(), body.width(), 1.5 * canvas.em);
            const bool down = isDown(node);
            canvas.elidedText(
                line,
                down ? QCoreApplication::translate("StoreView", "This node is down. This is its last known state.")
                     : QCoreApplication::translate("StoreView", "Unreachable. This is the last known state."),
                canvas.label(down ? canvas.palette.danger : canvas.palette.warning, 1, QFont::DemiBold));
            body.setTop(line.bottom() + 0.3 * canvas.em);
        }
        const Scene scene = sceneOf(input, *node);
        if (isNarrow(input))
            drawNarrow(canvas, scene, body);
        else
            drawWide(canvas, scene, body);
        output.description = describe(input, scene);
        return output;
    }
};

}  // namespace
}  // namespace storeview

std::unique_ptr<StageView> makeStoreView() { return std::make_unique<storeview::StoreView>(); }

}  // namespace raftarium::gui

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/disk/disk_view.h"

#include "gui/kit/canvas/node_strip.h"
#include "gui/kit/canvas/view_metrics.h"
#include "gui/kit/canvas/view_notice.h"
#include "gui/kit/glyphs/node_knowledge.h"
#include "gui/views/disk/disk_sections.h"
#include "gui/views/disk/disk_text.h"

namespace raftarium::gui {
namespace diskview {
namespace {

QString durableStat(const observe::NodeState& node) {
    if (!node.has(observe::Facet::durableIndex)) return {};
    return QCoreApplication::translate("DiskView", "durable %1").arg(node.log.durableIndex);
}

// Returns an empty string if the node's WAL is known, or if it is down and has never reported.
QString unknownWalNotice(const ViewInput& input, const observe::NodeState& node) {
    if (node.evidence.isEmpty()) return silenceNotice(input, node);
    if (node.has(observe::Facet::durableIndex)) return {};
    return (isPolled(&node)
                ? QCoreApplication::translate("DiskView", "%1 is a remote member, so its WAL cannot be read from here.")
                : QCoreApplication::translate("DiskView", "The WAL of %1 has not been read, so its disk is unknown."))
        .arg(nameInSentence(input, node.id));
}

// Returns the part of `body` above the footnote.
QRectF drawEtcdFootnote(const Canvas& canvas, const QRectF& body) {
    const QRectF line(body.left(), body.bottom() - 1.4 * canvas.minPixels, body.width(), 1.4 * canvas.minPixels);
    canvas.label(line,
                 {QCoreApplication::translate(
                      "DiskView", "This is read from the WAL. etcd does not report its backend or its fsync times."),
                  QCoreApplication::translate("DiskView", "etcd does not report its backend.")},
                 {.color = canvas.palette.dim, .pixels = canvas.minPixels});
    return body.adjusted(0, 0, 0, -1.8 * canvas.minPixels);
}

QString descriptionOf(const Canvas& canvas, const observe::NodeState& node) {
    QString text = QCoreApplication::translate(
                       "DiskView", "The log of %1 ends at index %2. It is durable up to %3 and committed up to %4.")
                       .arg(nodeName(canvas, node.id), QString::number(node.log.lastIndex),
                            QString::number(node.log.durableIndex), QString::number(node.log.commitIndex));
    const auto replay = canvas.layers.restart ? observe::predictedReplay(node) : std::nullopt;
    if (!replay || replay->commitIndex <= replay->consistentIndex) return text;
    return text + QStringLiteral(" ") +
           QCoreApplication::translate("DiskView", "A restart would replay the WAL from index %1 to %2.")
               .arg(QString::number(replay->consistentIndex + 1), QString::number(replay->commitIndex));
}

void drawEmptyState(const Canvas& canvas, const QRectF& body, const QString& state, const QString& advice) {
    const qreal unit = canvas.minPixels;
    const QRectF line(body.left(), body.center().y() - 2.4 * unit, body.width(), 2.4 * unit);
    canvas.label(line, {state}, {.color = canvas.palette.text, .pixels = 1.6 * unit, .bold = true});
    canvas.label(line.translated(0, line.height()), {advice}, {.color = canvas.palette.dim, .pixels = 1.2 * unit});
    canvas.output.description = state + QStringLiteral(" ") + advice;
}

void drawSections(Canvas& canvas, const observe::NodeState& node, const QRectF& body) {
    const Sections sections = arrangeSections(canvas, node, body);
    const DiskMotion motion = diskMotion(canvas, node);
    DrawnTape tape;
    if (!sections.tape.isEmpty() && isNarrow(canvas.input))
        drawTapeColumn(canvas, motion.now, sections.tape);
    else if (!sections.tape.isEmpty())
        tape = drawTapeRow(canvas, motion, sections.tape);
    if (!sections.nodes.isEmpty()) drawNodeTapes(canvas, sections.nodes);
    canvas.shapes.beginPart();
    if (!sections.record.isEmpty()) drawRecordPanel(canvas, motion.now, sections.record, tape);
    if (!sections.snapshot.isEmpty()) drawSnapshotRow(canvas, motion.now, sections.snapshot, tape);
    canvas.shapes.beginPart();
    if (!sections.request.isEmpty())
        drawRequestRow(canvas, motion.now, sections.request, sections.snapshot.isEmpty() ? tape : DrawnTape(),
                       sections.tape.top());
    canvas.shapes.beginPart();
    if (!sections.stores.isEmpty()) drawStores(canvas, motion, sections.stores, tape);
    canvas.addLayerLandmark("tape", sections.tape);
    canvas.addLayerLandmark("nodes", sections.nodes);
    canvas.addLayerLandmark("stores", sections.stores);
    if (canvas.layers.cache) canvas.addLayerLandmark("cache", sections.tape);
    if (canvas.layers.commit)
        canvas.addLayerLandmark("commit", sections.tape.isEmpty() ? sections.nodes : sections.tape);
    canvas.output.description = descriptionOf(canvas, node);
}

class DiskView final : public StageView {
public:
    ViewOutput draw(const ViewInput& input, ShapeList& shapes) override {
        ViewOutput output;
        Canvas canvas{{input, *input.palette, shapes, output}, static_cast<qreal>(minTextPixels(input))};
        const QRectF body = drawNodeStrip(input, durableStat, shapes, output);
        if (body.isEmpty()) return output;
        const observe::NodeState* node = shownNode(input);
        const bool showsOneNode = node != nullptr && !input.options.names("nodes");
        if (const QString notice = showsOneNode ? unknownWalNotice(input, *node) : QString(); !notice.isEmpty())
            drawViewNotice(input, body, notice, shapes, output);
        else if (node == nullptr)
            drawEmptyState(canvas, body, QCoreApplication::translate("DiskView", "No node has reported yet."),
                           QCoreApplication::translate("DiskView", "Start a cluster to see its WAL."));
        else if (node->log.lastIndex == 0 && node->storage.disk->records.empty() && !input.options.names("nodes"))
            drawEmptyState(
                canvas, body,
                QCoreApplication::translate("DiskView", "%1 has not reported its log.").arg(nodeName(canvas, node->id)),
                node->process == observe::ProcessState::stopped
                    ? QCoreApplication::translate("DiskView", "Start the node to see its WAL.")
                    : QCoreApplication::translate("DiskView", "Select another node to see a WAL."));
        else
            drawSections(canvas, *node, runsEtcd(node) ? drawEtcdFootnote(canvas, body) : body);
        return output;
    }
};

}  // namespace
}  // namespace diskview

std::unique_ptr<StageView> makeDiskView() { return std::make_unique<diskview::DiskView>(); }

}  // namespace raftarium::gui

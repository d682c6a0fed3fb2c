// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/disk/disk_text.h"

#include "cluster/common/base/coding.h"
#include "cluster/common/telemetry/hanging_disk.h"
#include "cluster/common/telemetry/operation_text.h"
#include "gui/kit/canvas/view_metrics.h"
#include "gui/kit/canvas/view_notice.h"

namespace raftarium::gui::diskview {
namespace {

Lettering smallestBold(const Canvas& canvas) {
    return {.color = canvas.palette.text, .pixels = static_cast<int>(canvas.minPixels), .weight = QFont::Bold};
}

QString assignmentLabel(const Canvas& canvas, std::string_view key, std::string_view value, bool redacted,
                        qreal width) {
    const Lettering look = smallestBold(canvas);
    const QString name = keyLabel(key, look, width);
    const QString left = name + QStringLiteral(" = ");
    const qreal rest = width - textWidth(left, look);
    const QString whole = left + (redacted        ? QStringLiteral("…")
                                  : value.empty() ? QStringLiteral("\"\"")
                                                  : valueLabel(value, look, rest));
    return clippedLabel(
        canvas, (rest < canvas.minPixels && textWidth(whole, look) > width ? name : whole).toStdString(), width);
}

}  // namespace

QString clippedLabel(const Canvas& canvas, std::string text, qreal width) {
    return elidedLabel(std::move(text), smallestBold(canvas), width);
}

QString changeLabel(const Canvas& canvas, const observe::KeyChanged& change, qreal width) {
    if (!change.deleted)
        return assignmentLabel(canvas, change.key.view(), change.value.view(),
                               change.valueSize > 0 && change.value.view().empty(), width);
    const QString key = keyLabel(change.key.view(), smallestBold(canvas), width / 2);
    return clippedLabel(canvas, QCoreApplication::translate("DiskView", "%1 deleted").arg(key).toStdString(), width);
}

QString operationLabel(const Canvas& canvas, const observe::Operation& operation, qreal width) {
    if (operation.kind == observe::OperationKind::put && !operation.ignoreValue)
        return assignmentLabel(canvas, operation.key, operation.value, operation.redacted, width);
    return clippedLabel(canvas, observe::summaryOf(operation), width);
}

QString hexText(std::uint64_t value, std::size_t digits) {
    return QString::fromStdString(base::hexDigits(value, static_cast<int>(digits)));
}

QString nodeName(const Canvas& canvas, observe::NodeId id) { return nameInSentence(canvas.input, id); }

QString notRecordedText() { return QCoreApplication::translate("DiskView", "not recorded"); }

SyncStatus syncStatus(const Canvas& canvas, const DiskMoment& moment) {
    // A healthy fsync is over sooner, and a timer for it would only flicker.
    constexpr observe::TimeNs kNoticeableNs = 100'000'000;
    if (moment.down) return {};
    const observe::DiskModel& disk = *moment.disk;
    const observe::DiskFaults& faults = moment.node->disk;
    if (disk.syncBeganNs != 0 && moment.node->known && moment.node->has(observe::Facet::internals)) {
        canvas.output.moving |= canvas.input.playing;
        const observe::TimeNs elapsedNs = canvas.input.now - disk.syncBeganNs;
        const QString seconds = QString::number(static_cast<double>(elapsedNs) / 1e9, 'f', 1);
        if (elapsedNs >= kNoticeableNs)
            return {QCoreApplication::translate("DiskView", "fsync running for %1 s").arg(seconds),
                    QCoreApplication::translate("DiskView", "fsync: %1 s").arg(seconds)};
    }
    if (observe::hangs(faults))
        return {QCoreApplication::translate("DiskView", "The disk is stalled"),
                QCoreApplication::translate("DiskView", "stalled")};
    if (faults.syncDelayNs == 0) return {};
    return {QCoreApplication::translate("DiskView", "Slow disk: +%1 ms").arg(faults.syncDelayNs / 1'000'000),
            QCoreApplication::translate("DiskView", "slow disk")};
}

qreal keyWidth(const Canvas& canvas, std::string_view key) {
    const Lettering look = smallestBold(canvas);
    return textWidth(keyLabel(key, look, (isNarrow(canvas.input) ? 4 : 12) * canvas.minPixels), look);
}

}  // namespace raftarium::gui::diskview

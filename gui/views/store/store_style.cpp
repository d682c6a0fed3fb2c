// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/store/store_style.h"

#include "gui/views/store/store_text.h"

namespace raftarium::gui::storeview {
namespace {

bool isRemoved(const Canvas& canvas, const Scene& scene, const observe::StoreRow& row) {
    // The rows go after the boundary has finished sliding.
    return row.removed && canvas.animate(scene.model.compaction.finishedNs, 1, 700) >= 1;
}

}  // namespace

ChangeStyle changeStyle(const Canvas& canvas, const Scene& scene, const observe::StoreRow& row, bool lit) {
    const Palette& palette = canvas.palette;
    ChangeStyle style{{row.deleted ? palette.line : palette.stage, palette.dim, 0.08 * canvas.em, 0.35 * canvas.em},
                      palette.text,
                      palette.dim};
    if (row.deleted) style.dim = palette.text;
    if (isRemoved(canvas, scene, row)) {
        style.box.dashed = true;
        style.box.fill = palette.stage;
        style.ink = style.dim = palette.dim;
    } else if (lit) {
        style.box.fill = style.box.edge = palette.accent;
        style.ink = style.dim = palette.onAccent;
    }
    if (row.revision.main == scene.revision) {
        const auto share = static_cast<float>(writeProgress(canvas, scene));
        for (QColor* color : {&style.box.fill, &style.box.edge, &style.ink, &style.dim})
            *color = withAlpha(*color, share);
    }
    return style;
}

bool readLandsOn(const Scene& scene, const observe::StoreRow& row) {
    const observe::KeyRead* read = scene.read;
    if (read && read->outcome == observe::ReadOutcome::found && !read->rangeEnd.empty() && !scene.isFound(row)) {
        const std::string_view key = row.key.view(), end = read->rangeEnd.view();
        if (row.deleted || key < read->key.view() || (key >= end && end != std::string_view("\0", 1))) return false;
        const auto current = scene.model.store.lookUp(key, revisionRead(*read));
        return current.known && current.row == &row;
    }
    if (!read || read->outcome != observe::ReadOutcome::absent) return scene.isFound(row);
    return row.deleted && read->rangeEnd.empty() &&
           scene.model.store.lookUp(read->key.view(), revisionRead(*read)).row == &row;
}

void strikeThrough(const Canvas& canvas, QPointF left, qreal width) {
    // The width is an estimate on the wide side.
    if (width > 0) canvas.shapes.line(left, left + QPointF(0.9 * width, 0), 0.08 * canvas.em, canvas.palette.dim);
}

QString gapText(std::string_view key, const Cell& cell) {
    return (cell.kind == Cell::Kind::absent ? QCoreApplication::translate("StoreView", "no %1")
                                            : QCoreApplication::translate("StoreView", "%1: not recorded"))
        .arg(keyText(key));
}

qreal readBeat(const Canvas& canvas, const Scene& scene, int beat) {
    constexpr int kBeatMs = 600;
    return scene.read ? canvas.animate(scene.model.readNs, kBeatMs, beat * kBeatMs) : 0;
}

qreal writeProgress(const Canvas& canvas, const Scene& scene) {
    constexpr int kWriteMs = 400;
    const observe::StoreModel& model = scene.model;
    const qreal sincePreviousMs = static_cast<qreal>(model.writtenNs - model.previousWriteNs) / 1e6;
    return sincePreviousMs < kWriteMs * canvas.input.speed ? 1 : eased(canvas.animate(model.writtenNs, kWriteMs));
}

}  // namespace raftarium::gui::storeview

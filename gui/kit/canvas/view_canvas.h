// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ViewCanvas is what the parts of the Store, Watch and Disk views draw on. Each view adds its own scale and symbols.
#pragma once

#include "gui/kit/canvas/landmarks.h"
#include "gui/kit/canvas/view_metrics.h"
#include "gui/kit/canvas/view_shapes.h"

namespace raftarium::gui {

struct ViewCanvas {
    const ViewInput& input;
    const Palette& palette;
    ShapeList& shapes;
    ViewOutput& output;

    bool accents(std::string_view layer) const { return input.options.accent == layer; }
    qreal animate(observe::TimeNs atNs, int durationMs, int delayMs = 0) const {
        return runAnimation(input, output, atNs, durationMs, delayMs);
    }
    void addLayerLandmark(std::string_view layer, const QRectF& rect) const {
        addLandmark(input.options, output, {observe::TargetKind::layer, rect, 0, std::string(layer)});
    }
    // `change` is one version of a key, which may be a tombstone.
    void addKeyLandmark(const QRectF& rect, const auto& change, std::int64_t revision) const {
        if (!input.options.pointsAt(observe::TargetKind::key)) return;
        std::string name(change.key.view());
        name.append(change.deleted ? " deleted" : " = ").append(change.value.view());
        addLandmark(input.options, output,
                    {observe::TargetKind::key, rect, input.selectedNode, std::move(name),
                     static_cast<std::uint64_t>(revision)});
    }
    // Makes an area clickable, and outlines it if its subject is selected. `em` is the size of the text nearby.
    void addHitArea(HitArea area, qreal em) const {
        if (area.subject.index() != 0 && input.isSelected(area.subject))
            shapes.roundFrame(area.rect.adjusted(-em / 5, -em / 5, em / 5, em / 5), em / 2, 0.16 * em, palette.text);
        output.hitAreas.push_back(std::move(area));
    }
};

}  // namespace raftarium::gui

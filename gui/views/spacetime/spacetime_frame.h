// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What one frame of the space-time picture is drawn from, and what of it can be pointed at.
#pragma once

#include "cluster/observe/causes/causal_graph.h"
#include "cluster/observe/causes/trail_instant.h"
#include "gui/kit/theme/palette.h"
#include "gui/kit/theme/shape_list.h"
#include "gui/views/spacetime/folded_scale.h"
#include "gui/views/spacetime/scene.h"
#include "gui/views/spacetime/spacetime_layout.h"

#include <QPointF>
#include <QRectF>
#include <QString>

#include <variant>
#include <vector>

namespace raftarium::gui {

// Something drawn that answers to the pointer.
struct DiagramTarget {
    QPointF from, to;
    observe::Subject subject;
    observe::TimeNs atNs = 0;
    // Points into the scene that was drawn.
    std::variant<const observe::Flight*, const DiagramScene::Client*, const DiagramScene::Sync*,
                 const DiagramScene::Mark*>
        source;
    QPointF handle;  // where its glyph is
};

struct SpaceTimeFrame {
    const ViewInput& input;
    observe::TimeNs edgeNs = 0;  // the live edge, or the end of the recording
    const SpaceTimeLayout& layout;
    const FoldedScale& scale;
    const DiagramScene& scene;
    const observe::Causality& causality;  // empty: nothing is selected, and all is drawn at full strength
    const std::vector<observe::TrailInstant>& instants;  // numbered ones of the selected write or election
    bool isWrite = false;
    int hoveredStep = -1;
    const observe::TimeNs* hitNs = nullptr;  // of the search
    const Palette& palette = *input.palette;

    qreal x(observe::TimeNs time) const { return layout.left + scale.x(time); }
};

// What is written in the picture, by its middle.
struct PictureWord {
    enum Tone { Plain, Quiet, Strong, Warning };
    qreal x = 0, y = 0;
    QString text;
    Tone tone = Plain;
    bool upright = false;  // runs from bottom to top
};

struct DiagramFold {
    QRectF column;
    QString label;
};

struct SpaceTimeDrawing {
    std::vector<DiagramFold> folds;
    std::vector<DiagramTarget> targets;
    std::vector<PictureWord> labels;
};

}  // namespace raftarium::gui

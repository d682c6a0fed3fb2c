// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Scene draws a stage view at one moment of a session, and holds what the reader has selected and unfolded. It also
// compiles against the real Qt, so that tests can compare the browser with the app.
#pragma once

#include "cluster/observe/view_names.h"
#include "gui/export/page/player/session.h"
#include "gui/kit/canvas/stage_view.h"

#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace raftarium::player {

// Sizes are in CSS pixels. ViewInput (gui/kit/canvas/stage_view.h) explains the fields.
struct Viewport {
    QSizeF size{0, 0}, corner{0, 0};
    double unit = 1;
    int textPixels = 15;
    double speed = 1;
    bool playing = false, dark = false, reducedMotion = false, values = false;
    bool freePlay = false;  // the recording has no captions of its own
};

class Scene {
public:
    explicit Scene(Session& session) : m_session(session) {}

    static std::string views();  // [{name, title}]
    // Takes a ViewChoice as lines: view, node, layers (separated by spaces), accent, pending request, and then one key
    // per line, as base::byteText() writes it. An unknown view selects the first one.
    void choose(std::string_view lines);
    void choose(const observe::ViewChoice& choice);

    void draw(observe::TimeNs at, const Viewport& viewport);
    // The following describe the last drawing.
    const gui::ShapeList& shapes() const { return m_shapes; }
    const gui::ViewOutput& output() const { return m_output; }
    observe::TimeNs messageNs() const;  // a message's typical flight time
    std::string tooltipAt(QPointF point) const;

    // Selects or unfolds what is at this point. Returns {node, entry, subject}: the ID of the node, the index of the
    // log entry and whether there is a selection(), as far as they apply.
    std::string click(QPointF point);
    const observe::Subject& selection() const { return m_selection; }
    void clearSelection();

private:
    gui::StageView& currentView();

    Session& m_session;
    std::map<std::string_view, std::unique_ptr<gui::StageView>> m_views;  // created on first use
    std::string m_viewName, m_nodeName;
    gui::ViewOptions m_options;
    observe::NodeId m_clickedNode = 0;  // takes precedence over m_nodeName
    observe::Subject m_selection;
    observe::TimeNs m_now = 0;
    gui::ShapeList m_shapes;
    gui::ViewOutput m_output;
};

}  // namespace raftarium::player

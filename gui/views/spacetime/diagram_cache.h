// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// DiagramCache keeps the results of the Space-time view's searches through the history, which are too slow to repeat
// for every frame.
#pragma once

#include "cluster/observe/busy_times.h"
#include "cluster/observe/causes/causal_graph.h"
#include "cluster/observe/causes/trail_instant.h"
#include "gui/kit/canvas/stage_view.h"

namespace raftarium::gui {

class DiagramCache {
public:
    // What is known about the selection. Everything is empty if nothing is selected.
    struct Highlight {
        observe::Causality causality;
        std::vector<observe::TrailInstant> instants;  // of the write or election that the selection belongs to
        bool isWrite = false;
    };

    void update(const ViewInput& input);
    const observe::BusyTimes& busy() const { return m_busy; }
    const Highlight& highlight() const { return m_highlight; }

private:
    struct Query {
        observe::Subject subject;
        observe::TimeNs nearNs = 0, horizonNs = 0;
        std::vector<observe::NodeId> voters;
        friend bool operator==(const Query&, const Query&) = default;
    };
    bool continues(const observe::History& history) const;

    const observe::History* m_history = nullptr;
    observe::EventRef m_lastEvent;
    observe::BusyTimes m_busy;
    Query m_query;
    Highlight m_highlight;
};

}  // namespace raftarium::gui

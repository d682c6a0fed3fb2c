// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// SyntheticScene holds the history of a model cluster, and produces a view's input for any moment of it.
#pragma once

#include "tests/gui/views/drawn_view.h"
#include "tests/observe/synthetic_cluster.h"

#include <utility>

namespace raftarium::test {

inline constexpr std::pair<const char*, QSizeF> kNamedStages[] = {
    {"projector", kProjectorStage}, {"laptop", kLaptopStage}, {"small", kSmallStage}, {"phone", kPhoneStage}};

class SyntheticScene {
public:
    explicit SyntheticScene(const testing::SyntheticOptions& options = {})
        : SyntheticScene(options.startNs, testing::synthesize(options)) {}
    SyntheticScene(observe::TimeNs startNs, std::vector<observe::Event> events) : m_startNs(startNs) {
        m_history.append(std::move(events),
                         [this](const observe::Event& event, const observe::ClusterState&) { m_timeline.add(event); });
    }

    // A still picture. The result's state is valid until the next call.
    gui::ViewInput inputAt(double seconds, QSizeF size) {
        gui::ViewInput input = viewInputAtEnd(m_history, size);
        input.timeline = &m_timeline;
        input.now = m_startNs + static_cast<observe::TimeNs>(seconds * 1e9);
        input.state = &m_history.show(input.now);
        return input;
    }

private:
    observe::TimeNs m_startNs;
    observe::History m_history;
    observe::TimelineView m_timeline;
};

}  // namespace raftarium::test

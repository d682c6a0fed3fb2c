// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Scene converts the stage at one moment of a session into the numbers that script/painter.js draws.
#pragma once

#include "gui/page/player/session.h"
#include "gui/stage/stage_frame.h"

#include <string>
#include <vector>

namespace raftarium::player {

struct View {
    double width = 0, height = 0;  // in CSS pixels
    double unit = 1;               // the scale of lines and distances, like Theme::u
    int letters = 15;              // pixels of a text
    double speed = 1;
    bool dark = false, still = false;  // still: the reader prefers reduced motion
    bool values = false;               // show values in cells, nodes and messages, as beginner lessons do
};

class Scene {
public:
    explicit Scene(Session& session) : m_session(session) {}

    void draw(observe::TimeNs at, const View& view);
    const std::vector<float>& shapes() const { return m_numbers; }
    // [{x, y, width, height, text, color, pixels, weight, align, fixed, shrinks, halo, upright}]
    std::string texts() const;
    observe::TimeNs messageNs() const { return m_frame.typicalFlightNs; }  // a message's typical flight time
    // Returns the item at this point as {"node": id} or {"entry": index}, or null if there is none.
    std::string at(double x, double y) const;

private:
    void layOut(const View& view);
    void takeLooks();
    void drawPicture();
    void drawNames();

    Session& m_session;
    std::vector<Member> m_members;
    gui::StageLayout m_layout;
    gui::StageFrame m_frame;
    gui::ShapeList m_shapes;
    std::vector<float> m_numbers;
    View m_view;
    std::size_t m_laidOut = 0;  // the number of nodes in the layout
};

}  // namespace raftarium::player

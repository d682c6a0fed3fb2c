// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// How time maps to pixels where idle stretches are folded to narrow columns. One instant is held at a place; everything
// else follows from it.
#pragma once

#include "cluster/observe/busy_times.h"

#include <set>
#include <vector>

namespace raftarium::gui {

class FoldedScale {
public:
    using TimeNs = observe::TimeNs;
    struct Piece {
        TimeNs fromNs = 0, toNs = 0;
        double left = 0, right = 0;
        bool folded = false;
    };
    struct View {
        TimeNs anchorNs = 0;  // stands at anchorX
        double anchorX = 0;
        double nsPerPixel = 50'000;
        double width = 1;
        double foldWidth = 52, leastFold = 190;  // pixels: a shorter stretch is not folded
        double margin = 26;                      // left unfolded on both sides
    };

    // `opened`: idle stretches, by their beginning, that a person has unfolded.
    void set(const View& view, const observe::BusyTimes& busy, TimeNs beginNs, TimeNs edgeNs,
             const std::set<TimeNs>& opened);

    double x(TimeNs time) const;
    TimeNs at(double x) const;
    TimeNs from() const { return at(0); }
    TimeNs to() const { return at(m_view.width); }
    const std::vector<Piece>& pieces() const { return m_pieces; }  // ascending, from edge to edge
    const View& view() const { return m_view; }

private:
    View m_view;
    std::vector<Piece> m_pieces;
};

}  // namespace raftarium::gui

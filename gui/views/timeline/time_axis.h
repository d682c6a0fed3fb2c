// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Where an instant stands on the axis of the timeline. Places are counted like nanoseconds, so that TimeScale zooms and
// moves over them whatever they mean:
//   * time: a place is an instant;
//   * folded: idle stretches take as much room as two seconds do;
//   * index: each committed entry takes as much room as a second does, however long it took.
#pragma once

#include "cluster/observe/activity.h"

#include <vector>

namespace raftarium::gui {

class TimeAxis {
public:
    enum class Kind { time, folded, index };
    struct Fold {
        observe::TimeNs fromNs = 0, toNs = 0;
    };
    static constexpr observe::TimeNs kEntryPlace = 1'000'000'000, kFoldPlace = 2'000'000'000;

    // Once a frame.
    void update(Kind kind, const observe::Activity& activity, observe::TimeNs beginNs, observe::TimeNs edgeNs);

    Kind kind() const { return m_kind; }
    observe::TimeNs place(observe::TimeNs time) const;
    observe::TimeNs time(observe::TimeNs place) const;
    const std::vector<Fold>& folds() const { return m_folds; }
    observe::TimeNs foldedNs() const;  // left out in all
    // Of an index axis: the place of an entry, and the entry at a place.
    observe::TimeNs placeOfIndex(std::uint64_t index) const;
    std::uint64_t indexAt(observe::TimeNs place) const;

private:
    struct Knot {
        observe::TimeNs time = 0, place = 0;
    };
    void fold(const observe::Activity& activity);
    void count(const observe::Activity& activity, observe::TimeNs edgeNs);

    Kind m_kind = Kind::time;
    observe::TimeNs m_beginNs = 0;
    std::uint64_t m_firstIndex = 0;
    std::vector<Knot> m_knots;  // ascending in both; one for one before the first and after the last
    std::vector<Fold> m_folds;
};

}  // namespace raftarium::gui

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// layOutKeyAxis() places the changes, generations and leases of a key, and the compaction boundary, on a revision axis.
// Changes are at least `pitch` apart, and longer gaps are not to scale, so revisions 5, 6 and 90,000 all fit. The
// oldest changes are left out if there is no room.
#pragma once

#include "cluster/control/client/key_past.h"

#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

namespace raftarium::gui {

struct KeyAxis {
    struct Mark {
        enum class Kind : std::uint8_t { put, deletion, gone };  // gone: it was there, and is compacted
        Kind kind = Kind::put;
        double x = 0;
        std::int64_t revision = 0, version = 0;
        int change = -1;    // in KeyPast::changes; -1: gone
        bool kept = false;  // older than the compaction: only this one of its time is kept
        friend bool operator==(const Mark&, const Mark&) = default;
    };
    struct Generation {
        double from = 0, to = 0;
        int number = 0;                    // 1: the oldest that is stored; 0: unknown
        std::int64_t first = 0, last = 0;  // created (0: unknown) and deleted (0: it goes on), shown or not
        bool begunEarlier = false;         // its first versions are not shown
        friend bool operator==(const Generation&, const Generation&) = default;
    };
    struct Lease {
        double from = 0, to = 0;
        std::int64_t id = 0;
        bool goesOn = false;
        friend bool operator==(const Lease&, const Lease&) = default;
    };

    std::vector<Mark> marks;  // oldest first
    std::vector<Generation> generations;
    std::vector<Lease> leases;
    double horizon = -1;    // x of the compaction; -1: none is known
    std::size_t older = 0;  // changes that are left out

    // The place of any revision, and back. Between two marks in proportion.
    double xOf(std::int64_t revision) const;
    std::int64_t revisionAt(double x) const;
    // Where a flag that says "as of" this revision stands: behind the mark that is still in force, `half` beside its
    // middle, and before the next one.
    double flagOf(std::int64_t revision, double half) const;

    std::vector<std::pair<std::int64_t, double>> scale;  // revisions and their places, ascending
};

// `newest`: of the store; the axis ends there. `shift`: so many of the newest changes are left out at the right.
KeyAxis layOutKeyAxis(const client::KeyPast& past, std::int64_t newest, double width, double pitch,
                      std::size_t shift = 0);

}  // namespace raftarium::gui

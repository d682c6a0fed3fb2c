// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Which records of a log have rows of their own. A long run of entries of one term, and of states that only commit
// them, says little: its middle is folded into one row. Rows and records are numbered from 0.
#pragma once

#include "cluster/inspect/wal_marks.h"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <span>
#include <vector>

namespace raftarium::gui {

class WalRows {
public:
    static constexpr std::size_t kAtEdge = 4;      // records at each end of a run that are not folded
    static constexpr std::size_t kFoldLeast = 24;  // fewer are not worth it
    static constexpr std::size_t kNewest = 60;     // records at the end of the log that are not folded

    struct Range {
        std::size_t first = 0, count = 0;
        friend bool operator==(const Range&, const Range&) = default;
    };
    struct Row {
        Range records;
        bool folded = false;
    };

    int rowCount() const;
    std::size_t recordCount() const { return m_records; }
    Row at(int row) const;
    int rowOf(std::size_t record) const;  // its own row, or the one that it is folded into

    void clear() { *this = {}; }
    // Each gets a row at the end.
    void append(std::span<const inspect::WalMark> marks);
    // The next records to fold; each is asked for once. Nullopt: nothing more for now.
    std::optional<Range> nextFold();
    // A model may not change a row while it adds or removes others. So folding has two steps, between which records
    // have both a folded row and their own ones, behind it.
    //
    // These records have rows of their own, one behind the other. If the row before them is folded, it takes them in;
    // else they get a folded row.
    bool joinsRowBefore(const Range& range) const;
    void addFolded(const Range& range);
    void dropOwn(const Range& range);
    // The other way: the records of a folded row get rows of their own behind it, and keep them; then it goes.
    void addOwn(int row);
    void dropFolded(int row);

private:
    struct Stretch {
        Range records;
        bool folded = false;
        int firstRow = 0;
        int rows() const { return folded ? 1 : static_cast<int>(records.count); }
    };
    bool isQuiet(const inspect::WalMark& mark);
    std::size_t placeOf(std::size_t record) const;  // of its stretch; of two, that with its own row
    std::size_t placeOfFolded(int row) const;
    void count(std::size_t from);

    std::vector<Stretch> m_stretches;
    std::size_t m_records = 0;
    std::uint64_t m_term = 0, m_vote = 0;  // as the records so far have them
    std::size_t m_runBegin = 0;            // of the run that the newest record belongs to
    std::size_t m_folded = 0;              // the first record that was not yet looked at for folding
    std::deque<Range> m_ready;             // runs that have ended
};

}  // namespace raftarium::gui

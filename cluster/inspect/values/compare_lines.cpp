// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The shortest way from some lines to others (E. Myers, "An O(ND) difference algorithm and its variations", 1986): with
// d lines put in or taken out, how far can one get on each diagonal k (lines taken out of the old one less those put
// in)?
#include "cluster/inspect/values/compare_lines.h"

#include <algorithm>

namespace raftarium::inspect {

namespace {

constexpr std::size_t kLineChangesMax = 1500;  // lines that differ; with more the rest is shown as replaced whole
constexpr std::ptrdiff_t kLineComparisonsMax = 20'000'000;  // likewise; values with many equal lines reach this

using LineList = std::vector<std::string>;
using ReachedLines = std::vector<std::ptrdiff_t>;  // by diagonal: the line of the old one

// The trace of the search up to the end, or nothing if it is too far.
std::vector<ReachedLines> searchWay(const LineList& before, const LineList& after, std::size_t from, std::ptrdiff_t n,
                                    std::ptrdiff_t m) {
    const auto most =
        static_cast<std::ptrdiff_t>(std::min<std::size_t>(static_cast<std::size_t>(n + m), kLineChangesMax));
    ReachedLines reached(static_cast<std::size_t>(2 * most + 3), 0);
    const auto at = [&](std::ptrdiff_t k) -> std::ptrdiff_t& {
        return reached[static_cast<std::size_t>(k + most + 1)];
    };
    std::vector<ReachedLines> trace;
    std::ptrdiff_t comparisons = 0;
    for (std::ptrdiff_t d = 0; d <= most && comparisons < kLineComparisonsMax; ++d) {
        // Only the diagonals that the next steps can look at are kept.
        trace.emplace_back(reached.begin() + (most + 1 - d - 1), reached.begin() + (most + 1 + d + 2));
        for (std::ptrdiff_t k = -d; k <= d; k += 2) {
            const bool down = k == -d || (k != d && at(k - 1) < at(k + 1));
            std::ptrdiff_t x = down ? at(k + 1) : at(k - 1) + 1;
            const std::ptrdiff_t start = x;
            while (x < n && x - k < m &&
                   before[from + static_cast<std::size_t>(x)] == after[from + static_cast<std::size_t>(x - k)])
                ++x;
            comparisons += x - start + 1;
            at(k) = x;
            if (x >= n && x - k >= m) return trace;
        }
    }
    return {};
}

}  // namespace

std::vector<LineChange> compareLines(const LineList& before, const LineList& after) {
    std::size_t same = 0, sameEnd = 0;
    const std::size_t shorter = std::min(before.size(), after.size());
    while (same < shorter && before[same] == after[same]) ++same;
    while (sameEnd < shorter - same && before[before.size() - 1 - sameEnd] == after[after.size() - 1 - sameEnd])
        ++sameEnd;

    std::vector<LineChange> out;
    for (std::size_t i = 0; i < same; ++i) out.push_back({' ', i});
    const auto n = static_cast<std::ptrdiff_t>(before.size() - same - sameEnd);
    const auto m = static_cast<std::ptrdiff_t>(after.size() - same - sameEnd);
    const auto add = [&](char sign, std::ptrdiff_t line) {
        out.push_back({sign, same + static_cast<std::size_t>(line)});
    };
    const std::vector<ReachedLines> trace = searchWay(before, after, same, n, m);
    if (trace.empty()) {
        for (std::ptrdiff_t i = 0; i < n; ++i) add('-', i);
        for (std::ptrdiff_t i = 0; i < m; ++i) add('+', i);
    } else {
        const std::size_t begin = out.size();
        std::ptrdiff_t x = n, y = m;
        for (auto d = static_cast<std::ptrdiff_t>(trace.size()) - 1; d >= 0; --d) {
            const ReachedLines& reached = trace[static_cast<std::size_t>(d)];
            const auto at = [&](std::ptrdiff_t k) { return reached[static_cast<std::size_t>(k + d + 1)]; };
            const std::ptrdiff_t k = x - y;
            const bool down = k == -d || (k != d && at(k - 1) < at(k + 1));
            const std::ptrdiff_t fromK = down ? k + 1 : k - 1;
            const std::ptrdiff_t fromX = at(fromK), fromY = fromX - fromK;
            while (x > fromX && y > fromY) {
                add(' ', --y);
                --x;
            }
            if (d == 0) break;
            if (down)
                add('+', --y);
            else
                add('-', --x);
        }
        std::reverse(out.begin() + static_cast<std::ptrdiff_t>(begin), out.end());
    }
    for (std::size_t i = after.size() - sameEnd; i < after.size(); ++i) out.push_back({' ', i});
    return out;
}

}  // namespace raftarium::inspect

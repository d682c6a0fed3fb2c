// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/spacetime/folded_scale.h"

#include <algorithm>
#include <optional>

namespace raftarium::gui {

namespace {

constexpr int kPiecesMax = 4000;

// The idle stretches between busy ones. Number i lies before span i; the last one ends at the edge.
class IdleGaps {
public:
    using TimeNs = observe::TimeNs;
    IdleGaps(const FoldedScale::View& view, const observe::BusyTimes& busy, TimeNs begin, TimeNs edge,
             const std::set<TimeNs>& opened)
        : m_view(view), m_spans(busy.spans()), m_begin(begin), m_edge(edge), m_opened(opened) {}

    long count() const { return static_cast<long>(m_spans.size()) + 1; }
    // What is folded of it.
    std::optional<FoldedScale::Piece> fold(long number) const {
        if (number < 0 || number >= count()) return std::nullopt;
        const auto at = static_cast<std::size_t>(number);
        const TimeNs from = at == 0 ? m_begin : m_spans[at - 1].toNs;
        const TimeNs to = at == m_spans.size() ? m_edge : m_spans[at].fromNs;
        const auto pixels = static_cast<double>(to - from) / m_view.nsPerPixel;
        if (pixels < m_view.leastFold || m_opened.count(from) != 0) return std::nullopt;
        const auto margin = static_cast<TimeNs>(m_view.margin * m_view.nsPerPixel);
        // At the edge nothing follows that a margin could lead to.
        return FoldedScale::Piece{from + margin, at == m_spans.size() ? to : to - margin, 0, 0, true};
    }

private:
    const FoldedScale::View& m_view;
    const std::vector<observe::BusyTimes::Span>& m_spans;
    TimeNs m_begin, m_edge;
    const std::set<TimeNs>& m_opened;
};

}  // namespace

void FoldedScale::set(const View& view, const observe::BusyTimes& busy, TimeNs beginNs, TimeNs edgeNs,
                      const std::set<TimeNs>& opened) {
    m_view = view;
    m_pieces.clear();
    const IdleGaps gaps(m_view, busy, beginNs, edgeNs, opened);
    const auto pixels = [&view](TimeNs from, TimeNs to) { return static_cast<double>(to - from) / view.nsPerPixel; };
    const auto number = static_cast<long>(busy.after(view.anchorNs));  // the gap before the anchor's span, or around it
    TimeNs start = view.anchorNs;
    double startX = view.anchorX;
    const auto around = gaps.fold(number);
    const bool inside = around && around->fromNs < start && start < around->toNs;
    if (inside) {  // the anchor's place is one inside of a fold
        startX -= static_cast<double>(start - around->fromNs) / static_cast<double>(around->toNs - around->fromNs) *
                  view.foldWidth;
        start = around->fromNs;
    }
    // To the left.
    TimeNs time = start;
    double x = startX;
    long left = inside ? number - 1 : number;
    for (int i = 0; i < kPiecesMax && x > 0 && left >= 0; ++i, --left) {
        const auto fold = gaps.fold(left);
        if (!fold || fold->toNs > time) continue;
        const double edge = x - pixels(fold->toNs, time);
        m_pieces.push_back({fold->toNs, time, edge, x, false});
        m_pieces.push_back({fold->fromNs, fold->toNs, edge - view.foldWidth, edge, true});
        time = fold->fromNs;
        x = edge - view.foldWidth;
    }
    if (x > 0) m_pieces.push_back({time - static_cast<TimeNs>(x * view.nsPerPixel), time, 0, x, false});
    std::reverse(m_pieces.begin(), m_pieces.end());
    // To the right.
    time = start;
    x = startX;
    long right = inside || (around && around->fromNs >= start) ? number : number + 1;
    for (int i = 0; i < kPiecesMax && x < view.width && right < gaps.count(); ++i, ++right) {
        const auto fold = gaps.fold(right);
        if (!fold || fold->fromNs < time) continue;
        const double edge = x + pixels(time, fold->fromNs);
        m_pieces.push_back({time, fold->fromNs, x, edge, false});
        m_pieces.push_back({fold->fromNs, fold->toNs, edge, edge + view.foldWidth, true});
        time = fold->toNs;
        x = edge + view.foldWidth;
    }
    if (x < view.width)
        m_pieces.push_back(
            {time, time + static_cast<TimeNs>((view.width - x) * view.nsPerPixel), x, view.width, false});
}

double FoldedScale::x(TimeNs time) const {
    if (m_pieces.empty()) return 0;
    auto piece = std::upper_bound(m_pieces.begin(), m_pieces.end(), time,
                                  [](TimeNs wanted, const Piece& one) { return wanted < one.toNs; });
    if (piece == m_pieces.end()) --piece;
    if (piece->toNs <= piece->fromNs) return piece->left;
    const double share = static_cast<double>(time - piece->fromNs) / static_cast<double>(piece->toNs - piece->fromNs);
    return piece->left + share * (piece->right - piece->left);
}

FoldedScale::TimeNs FoldedScale::at(double x) const {
    if (m_pieces.empty()) return 0;
    auto piece = std::upper_bound(m_pieces.begin(), m_pieces.end(), x,
                                  [](double wanted, const Piece& one) { return wanted < one.right; });
    if (piece == m_pieces.end()) --piece;
    if (piece->right <= piece->left) return piece->fromNs;
    const double share = (x - piece->left) / (piece->right - piece->left);
    return piece->fromNs + static_cast<TimeNs>(share * static_cast<double>(piece->toNs - piece->fromNs));
}

}  // namespace raftarium::gui

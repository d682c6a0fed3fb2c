// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/timeline/branch_labels.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace raftarium::gui {
namespace branch_labels {
namespace {

double widthOf(const BranchLabel& label) { return label.widths[label.text]; }

// Pushes the labels to the right until they are apart, and then back into the row. Returns false if they do not fit.
bool arrange(std::vector<BranchLabel>& labels, const BranchLabelRow& row) {
    const auto overlaps = [&row](const BranchLabel& label, const BranchLabelRow::Span& span) {
        return label.left < span.right + row.gap && span.left - row.gap - widthOf(label) < label.left;
    };
    double limit = 0;
    for (BranchLabel& label : labels) {
        label.left = std::max(limit, label.forkX + row.gap);
        for (const BranchLabelRow::Span& span : row.occupied)
            if (overlaps(label, span)) label.left = span.right + row.gap;
        limit = label.left + widthOf(label) + row.gap;
    }
    limit = row.width;
    for (auto label = labels.rbegin(); label != labels.rend(); ++label) {
        label->left = std::min(label->left, limit - widthOf(*label));
        for (auto span = row.occupied.rbegin(); span != row.occupied.rend(); ++span)
            if (overlaps(*label, *span)) label->left = span->left - row.gap - widthOf(*label);
        limit = label->left - row.gap;
    }
    return labels.front().left >= 0;
}

}  // namespace
}  // namespace branch_labels

std::vector<BranchLabel> placeBranchLabels(std::vector<BranchLabel> labels, BranchLabelRow row) {
    std::ranges::sort(labels, {}, [](const BranchLabel& label) { return std::pair(label.forkX, label.number); });
    std::ranges::sort(row.occupied, {}, &BranchLabelRow::Span::left);
    // Labels with almost the same fork cannot be mistaken for another moment's, so only one of them has to be near it.
    const auto isNear = [&](const BranchLabel& label) {
        return std::ranges::any_of(labels, [&](const BranchLabel& other) {
            return std::abs(other.forkX - label.forkX) <= row.maxDistance &&
                   other.left - label.forkX <= row.maxDistance &&
                   label.forkX - other.left - branch_labels::widthOf(other) <= row.maxDistance;
        });
    };
    while (!labels.empty()) {
        const bool fits = branch_labels::arrange(labels, row);
        if (fits && std::ranges::all_of(labels, isNear)) break;
        const auto longest = std::ranges::min_element(
            labels, {}, [](const BranchLabel& label) { return std::pair(label.text, label.number); });
        if (longest->text + 1 < longest->widths.size())
            ++longest->text;
        else if (fits)
            break;
        else
            labels.erase(longest);
    }
    return labels;
}

}  // namespace raftarium::gui

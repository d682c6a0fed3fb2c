// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/ring/layout_search.h"

#include "gui/kit/canvas/view_metrics.h"
#include "gui/views/ring/layout_plan.h"

#include <algorithm>
#include <span>

namespace raftarium::gui {

namespace {

struct Limits {
    NodeDetail detail;
    qreal discLeast;  // in units
    int columnsLeast;
};
constexpr Limits kLimits[] = {{NodeDetail::full, 36, 5},    {NodeDetail::shortWords, 24, 3},
                              {NodeDetail::noRuler, 20, 3}, {NodeDetail::logOnly, 20, 3},
                              {NodeDetail::logOnly, 16, 3}, {NodeDetail::noLog, 20, 0}};
// A phone gives up the logs before the roles, unless only the logs fit.
constexpr Limits kPhoneLimits[] = {{NodeDetail::shortWords, 24, 3},
                                   {NodeDetail::noRuler, 20, 3},
                                   {NodeDetail::noLog, 20, 0},
                                   {NodeDetail::logOnly, 16, 3}};

constexpr qreal kEnlarged[] = {1.65, 1.45, 1.3, 1.15};
constexpr double kProbes[] = {1, 0.75, 0.5, 0.25};  // shares of the way from the largest disc to the smallest

using Side = BlockSide;
const std::vector<Side> kSides[] = {{Side::besideHigh, Side::beside, Side::above},
                                    {Side::besideHigh, Side::beside, Side::above, Side::belowOut},
                                    {Side::belowOut, Side::beside},
                                    {Side::below, Side::belowOut, Side::beside, Side::besideLow}};
// A phone has height to spare, and a block above its disc leaves the width to the ring.
const std::vector<Side> kPhoneSides[] = {
    kSides[0], kSides[1], {Side::above, Side::aboveOut, Side::belowOut, Side::beside}, kSides[3]};

// All ways to put the blocks that differ for these nodes.
std::vector<LayoutPlan> plansFor(NodeDetail detail, const std::vector<NodeDirection>& ways, bool phone, bool narrow) {
    std::vector<LayoutPlan> plans(1);
    plans.front().detail = detail;
    for (std::size_t group = 0; group < std::size(kSides); ++group) {
        if (std::none_of(ways.begin(), ways.end(), [&](const auto& way) { return way.group == group; })) continue;
        std::vector<LayoutPlan> more;
        for (LayoutPlan plan : plans)
            for (const Side side : (narrow ? kPhoneSides : kSides)[group]) {
                plan.sides[group] = side;
                more.push_back(plan);
            }
        plans = std::move(more);
    }
    const std::size_t count = plans.size();
    for (std::size_t i = 0; i < count; ++i) {
        if (phone) {
            // The tallest ring may not hold, because its links are steep and cross the blocks above the discs.
            plans[i].maxStretch = 1.4;
            for (const qreal stretch : {1.8, 2.2}) {
                plans.push_back(plans[i]);
                plans.back().maxStretch = stretch;
            }
            continue;
        }
        plans.push_back(plans[i]);
        plans.back().underSwitches = true;
        // Rather out of the middle than without logs.
        for (const qreal aside : {0.5, 1.0}) {
            if (detail != NodeDetail::logOnly) break;
            plans.push_back(plans[i]);
            plans.back().aside = aside;
        }
    }
    return plans;
}

// The best plan of this detail whose discs are at least so large.
std::optional<PlannedLayout> best(const Limits& limits, qreal discLeast, const QSizeF& size,
                                  const std::vector<NodeDirection>& ways, const StageMetrics& m) {
    const std::size_t nodes = ways.size();
    const qreal roomy = nodes <= 2 ? 72 : 62;
    // Half a stage needs its room for the messages, but the term should still fit on the disc.
    const qreal most = m.withoutLogs ? std::max(0.62 * roomy * m.unit, 2 * m.text + 1) : roomy * m.unit;
    std::vector<qreal> discs;
    for (int less = 0; most - less * m.unit > discLeast; less += 4) discs.push_back(most - less * m.unit);
    discs.push_back(discLeast);
    std::optional<PlannedLayout> found;
    std::vector<LayoutPlan> plans = plansFor(limits.detail, ways, isPhoneStage(size, m),
                                             isPhoneStage(size, m) || (m.withoutLogs && isNarrow(size)));
    // If there is height to spare, no block comes between the top node and the clients above it.
    if (m.above > 0 && size.height() > 1.4 * size.width())
        std::erase_if(plans, [](const LayoutPlan& plan) { return plan.sides[0] == Side::above; });
    for (const int columns : {12, 10, 8, 7, 6, 5, 4, 3, 0}) {
        const int least = m.values ? std::min(limits.columnsLeast, 4) : limits.columnsLeast;
        if (limits.columnsLeast == 0 ? columns > 0 : columns < least) continue;
        if (nodes > 1 && columns > (m.values ? 6 : 8)) continue;
        for (LayoutPlan& plan : plans) {
            plan.columns = columns;
            // For many nodes most plans hold with no disc at all: a few are tried first.
            plan.disc = discs.front();
            if (found && plan.scoreMost(m.unit) <= found->score) continue;
            if (nodes > 5 && std::none_of(std::begin(kProbes), std::end(kProbes), [&](double share) {
                    plan.disc = discs[static_cast<std::size_t>(share * static_cast<double>(discs.size() - 1))];
                    return tryPlan(plan, size, ways, m).has_value();
                }))
                continue;
            for (const qreal disc : discs) {
                plan.disc = disc;
                if (found && plan.scoreMost(m.unit) <= found->score) break;
                auto one = tryPlan(plan, size, ways, m);
                if (!one) continue;
                if (!found || one->score > found->score + 1e-6) found = std::move(one);
                break;
            }
        }
    }
    return found;
}

StageLayout search(const QSizeF& size, int nodes, const StageMetrics& m, qreal discLeast,
                   NodeDetail detailLeast = NodeDetail::discOnly) {
    std::vector<NodeDirection> ways = nodeDirections(nodes);
    // On a phone, the nodes at the sides move down, so that a block above one is not taken for the top node's.
    for (NodeDirection& way : ways)
        if (way.group == 2 && isPhoneStage(size, m)) way.y = std::max(way.y, -0.16);
    for (const Limits& limits : isPhoneStage(size, m) ? std::span<const Limits>(kPhoneLimits) : kLimits)
        if (limits.detail > detailLeast)
            return {};
        else if (m.withoutLogs && limits.detail != NodeDetail::noLog)
            continue;
        else if (auto found = best(limits, std::max(discLeast, limits.discLeast * m.unit), size, ways, m))
            return std::move(found->layout);
    LayoutPlan plan;
    plan.detail = NodeDetail::discOnly;
    for (plan.disc = std::max({discLeast, 40 * m.unit, m.withoutLogs ? 2 * m.text + 1 : 0}); plan.disc > 8;
         plan.disc *= 0.96)
        for (const bool under : {false, true}) {
            plan.underSwitches = under;
            if (auto found = tryPlan(plan, size, ways, m)) return std::move(found->layout);
        }
    return {};
}

}  // namespace

StageLayout layOut(const QSizeF& size, int nodes, const StageMetrics& metrics) {
    nodes = std::max(nodes, 1);
    if (metrics.withoutLogs) return search(size, nodes, metrics, 0);
    qreal discLeast = 0;
    if (metrics.unit > 1) {
        StageMetrics plain = metrics;
        plain.unit = 1;
        plain.text /= metrics.unit;
        plain.corner /= metrics.unit;
        plain.bottom /= metrics.unit;
        discLeast = search(size, nodes, plain, 0).discRadius;
    }
    StageLayout layout = search(size, nodes, metrics, discLeast);
    // In a large stage all of it gets larger, as long as nothing has to go for it.
    for (const qreal factor : kEnlarged) {
        if (factor > metrics.enlargedMost) continue;
        StageMetrics large = metrics;
        large.unit *= factor;
        large.text *= 1 + (factor - 1) * 0.7;
        StageLayout one = search(size, nodes, large, layout.discRadius * (1 + (factor - 1) / 2), layout.detail);
        if (one.places.empty() || one.columns < std::min(layout.columns, metrics.values ? 4 : 5)) continue;
        layout = std::move(one);
        break;
    }
    return layout;
}

}  // namespace raftarium::gui

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/watch/watch_fit.h"

#include "gui/views/watch/watch_plan.h"

#include <cmath>

namespace raftarium::gui::watchview {
namespace {

struct RatedPlan {
    Plan plan;
    qreal detail = 1;  // 1 if nothing had to be left out
};

// Lists the ways to save width, the richest first.
std::vector<RatedPlan> widthPlans(const Scene& scene, const Plan& base, qreal bodyWidth) {
    const std::size_t available = scene.revisions.size();
    const bool allOpen = available == 0 || scene.revisions.front().main == scene.first;
    const std::size_t usual = bodyWidth < 1500 ? 3 : 4;
    const std::size_t most = allOpen || scene.revisionsUnfolded ? available : std::min(usual, available);
    std::vector<RatedPlan> plans;
    for (const bool keyColumns : {true, false}) {
        if (keyColumns && scene.keys.empty()) continue;
        for (std::size_t folded = 0; folded < std::max<std::size_t>(most, 1); ++folded) {
            RatedPlan rated{base, std::pow(scene.revisionsUnfolded ? 0.7 : 0.91, folded)};
            rated.plan.keyColumns = keyColumns;
            rated.plan.openRevisions = most - folded;
            if (folded > 0 && allOpen) rated.detail *= 0.85;
            if (!keyColumns && !scene.keys.empty()) rated.detail *= scene.accent == "keys" ? 0.3 : 0.75;
            plans.push_back(rated);
            if (rated.plan.openRevisions > 2) continue;
            rated.plan.foldLabels = false;
            rated.detail *= 0.6;
            plans.push_back(rated);
        }
    }
    return plans;
}

// Returns the plan with the best balance of text size and detail among those that vary `base` in width.
std::optional<RatedPlan> bestWidthPlan(const Scene& scene, const Plan& base, const QRectF& body, int minPixels) {
    const qreal maxSize = std::max(2.3, 1.5 * base.emphasis) * minPixels / base.emphasis;
    // Without an accent, detail matters more than size.
    const qreal enoughSize = (scene.accent.empty() ? 1.1 : 1.5) * minPixels;
    std::optional<RatedPlan> best;
    if (body.height() / placeRows(scene, base).bottom < minPixels) return best;
    for (RatedPlan rated : widthPlans(scene, base, body.width())) {
        if (best && rated.detail * (enoughSize + 0.01 * maxSize) <= best->detail) continue;
        Plan& plan = rated.plan;
        Layout unit = placeRows(scene, plan);
        placeColumns(scene, plan, unit);
        plan.size = std::floor(std::min({maxSize, body.width() / unit.right, body.height() / unit.bottom}));
        if (plan.size < minPixels) continue;
        plan.origin = body.topLeft();
        plan.spareWidth = body.width() - unit.right * plan.size;
        plan.spareHeight = std::max(0.01, body.height() - unit.bottom * plan.size);
        rated.detail *= std::min(plan.size, enoughSize) + 0.01 * plan.size;
        if (!best || rated.detail > best->detail) best = rated;
    }
    return best;
}

std::optional<RatedPlan> bestPlan(const Scene& scene, Plan base, const QRectF& body, int minPixels) {
    for (const bool footer : {true, false}) {
        if (!footer && !scene.request.empty()) break;
        std::optional<RatedPlan> best;
        for (const bool titlesOnTop : {false, true}) {
            base.footer = footer;
            base.titlesOnTop = titlesOnTop;
            const auto rated = bestWidthPlan(scene, base, body, minPixels);
            if (rated && (!best || rated->detail > best->detail)) best = rated;
        }
        if (best) return best;
    }
    return std::nullopt;
}

// Enlarges the accented layer as far as possible without giving up too much size or detail elsewhere.
std::optional<RatedPlan> bestEmphasis(const Scene& scene, Plan base, const QRectF& body, int minPixels) {
    const auto withEmphasis = [&](qreal emphasis) {
        base.emphasis = emphasis;
        auto rated = bestPlan(scene, base, body, minPixels);
        if (rated) rated->detail *= emphasis;
        return rated;
    };
    if (scene.accent.empty()) return withEmphasis(1);
    auto best = withEmphasis(1.45);
    if (!best) return withEmphasis(1.2);
    // Queues and keys take up little of the stage, so they need more emphasis than a group or the stream.
    if (scene.accent != "queues" && scene.accent != "keys") return best;
    for (const qreal emphasis : {1.9, 2.4})
        if (const auto rated = withEmphasis(emphasis); rated && rated->detail > best->detail) best = rated;
    return best;
}

}  // namespace

std::optional<Layout> fitLayout(const Scene& scene, const QRectF& body, int minPixels) {
    Plan base;
    // Two lanes are the minimum, because with less room a list of cards says more.
    const std::size_t fewest = std::min<std::size_t>(scene.lanes.size(), 2);
    for (std::size_t dropped = 0; dropped + fewest <= scene.lanes.size(); ++dropped) {
        base.lanes = scene.lanes.size() - dropped;
        if (const auto rated = bestEmphasis(scene, base, body, minPixels)) {
            Layout layout = placeRows(scene, rated->plan);
            placeColumns(scene, rated->plan, layout);
            return layout;
        }
    }
    return std::nullopt;
}

}  // namespace raftarium::gui::watchview

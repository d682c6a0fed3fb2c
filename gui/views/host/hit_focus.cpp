// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/host/hit_focus.h"

#include <algorithm>
#include <tuple>
#include <vector>

namespace raftarium::gui {
namespace {

bool hasSameTarget(const HitArea& a, const HitArea& b) {
    return a.node == b.node && a.subject == b.subject && a.fold == b.fold;
}

template <typename Predicate>
const HitArea* nearestArea(std::span<const HitArea> areas, const HitArea& from, Predicate accepts) {
    const auto distance = [&from](const HitArea& area) {
        return (area.rect.center() - from.rect.center()).manhattanLength();
    };
    const HitArea* nearest = nullptr;
    for (const HitArea& area : areas)
        if (accepts(area) && (!nearest || distance(area) < distance(*nearest))) nearest = &area;
    return nearest;
}

}  // namespace

void HitFocus::update(std::span<const HitArea> areas) {
    if (!m_area) return;
    const HitArea before = *m_area;
    const HitArea* found = nearestArea(areas, before, [&](const HitArea& area) { return hasSameTarget(area, before); });
    if (!found) found = nearestArea(areas, before, [](const HitArea&) { return true; });
    m_area = found ? std::optional(*found) : std::nullopt;
}

void HitFocus::step(std::span<const HitArea> areas, int steps) {
    if (areas.empty()) return;
    std::vector<HitArea> ordered(areas.begin(), areas.end());
    std::stable_sort(ordered.begin(), ordered.end(), [](const HitArea& a, const HitArea& b) {
        return std::tuple(qRound(a.rect.top()), a.rect.left()) < std::tuple(qRound(b.rect.top()), b.rect.left());
    });
    // Of several identical areas, start from the last one in the direction of travel, so that the focus cannot stick.
    std::optional<std::ptrdiff_t> current;
    for (std::ptrdiff_t i = 0; m_area && i < std::ssize(ordered); ++i) {
        const HitArea& area = ordered[static_cast<std::size_t>(i)];
        if (area.rect == m_area->rect && hasSameTarget(area, *m_area) && (!current || steps > 0)) current = i;
    }
    const auto next = current ? std::clamp<std::ptrdiff_t>(*current + steps, 0, std::ssize(ordered) - 1) : 0;
    m_area = ordered[static_cast<std::size_t>(next)];
}

void HitFocus::stepVertically(std::span<const HitArea> areas, int direction) {
    if (!m_area) return step(areas, 0);
    const QRectF from = m_area->rect;
    const HitArea* found = nearestArea(areas, *m_area, [&](const HitArea& area) {
        return direction > 0 ? area.rect.center().y() > from.bottom() : area.rect.center().y() < from.top();
    });
    if (found) m_area = *found;
}

}  // namespace raftarium::gui

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/ring/link_state.h"

#include "gui/session/models/text/time_text.h"

#include <QCoreApplication>

#include <algorithm>
#include <cmath>

namespace raftarium::gui {

namespace {

using observe::LinkFaults;

QString said(const QString& pair, LaneKind kind, const LinkFaults& faults) {
    switch (kind) {
        case LaneKind::cut:
            return QCoreApplication::translate("StageLink", "%1 cut").arg(pair);
        case LaneKind::holding:
            return QCoreApplication::translate("StageLink", "%1 holding messages").arg(pair);
        case LaneKind::lossy:
            return QCoreApplication::translate("StageLink", "%1 dropping %2%")
                .arg(pair, QString::number(std::lround(faults.dropShare * 100)));
        case LaneKind::slow:
            return QCoreApplication::translate("StageLink", "%1 delayed by %2").arg(pair, durationText(faults.delayNs));
        case LaneKind::open:
        case LaneKind::plain:
            break;
    }
    return QCoreApplication::translate("StageLink", "%1 healthy").arg(pair);
}

// The delay that most links have. One whose sender does not run has none now, and does not count.
observe::TimeNs usualDelay(const observe::ClusterState& state, const std::vector<LinkFaults>& all) {
    std::vector<observe::TimeNs> delays;
    for (const LinkFaults& faults : all) {
        const observe::NodeState* const sender = state.node(faults.from);
        if (sender == nullptr || sender->process == observe::ProcessState::running) delays.push_back(faults.delayNs);
    }
    if (delays.empty()) return 0;
    const auto middle = delays.begin() + static_cast<std::ptrdiff_t>(delays.size() / 2);
    std::nth_element(delays.begin(), middle, delays.end());
    return *middle;
}

}  // namespace

std::vector<StageLink> stageLinks(const observe::ClusterState& state, std::span<const observe::NodeId> ids,
                                  const QStringList& names) {
    std::vector<LinkFaults> all;
    for (std::size_t a = 0; a < ids.size(); ++a)
        for (std::size_t b = a + 1; b < ids.size(); ++b) {
            all.push_back(faultsOf(state, ids[a], ids[b]));
            all.push_back(faultsOf(state, ids[b], ids[a]));
        }
    const observe::TimeNs usual = usualDelay(state, all);
    const auto kindOf = [usual](const LinkFaults& faults) {
        const LaneKind kind = laneKindOf(faults);
        return kind == LaneKind::slow && faults.delayNs <= usual + usual / 4 ? LaneKind::plain : kind;
    };
    std::vector<StageLink> links;
    auto next = all.begin();
    for (std::size_t a = 0; a < ids.size(); ++a)
        for (std::size_t b = a + 1; b < ids.size(); ++b) {
            const LinkFaults &forth = *next++, &back = *next++;
            StageLink link{.a = a, .b = b, .forth = kindOf(forth), .back = kindOf(back), .words = {}};
            const QString from = names.value(static_cast<int>(a)), to = names.value(static_cast<int>(b));
            if (!link.isPlain()) {
                const QString one = said(QStringLiteral("%1 → %2").arg(from, to), link.forth, forth);
                const QString other = said(QStringLiteral("%1 → %2").arg(to, from), link.back, back);
                const QString both = QStringLiteral("%1 ↔ %2").arg(from, to);
                if (said(both, link.forth, forth) == said(both, link.back, back))
                    link.words = {said(both, link.forth, forth)};
                else
                    link.words = {one, other};
                if (link.forth == LaneKind::plain) link.forth = LaneKind::open;
                if (link.back == LaneKind::plain) link.back = LaneKind::open;
            }
            links.push_back(std::move(link));
        }
    return links;
}

void hideHolds(std::vector<StageLink>& links) {
    const auto heldAtMost = [](LaneKind kind) {
        return kind == LaneKind::plain || kind == LaneKind::open || kind == LaneKind::holding;
    };
    for (StageLink& link : links)
        if (heldAtMost(link.forth) && heldAtMost(link.back))
            link = {link.a, link.b, LaneKind::plain, LaneKind::plain, {}};
}

}  // namespace raftarium::gui

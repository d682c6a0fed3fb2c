// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/kit/glyphs/member_sign.h"

#include "gui/kit/glyphs/node_disc.h"
#include "gui/kit/theme/theme.h"

#include <algorithm>

namespace raftarium::gui {

namespace {

observe::Role roleNamed(const QString& word) {
    if (word == QLatin1String("leader")) return observe::Role::leader;
    if (word == QLatin1String("candidate")) return observe::Role::candidate;
    if (word == QLatin1String("pre-candidate")) return observe::Role::preCandidate;
    if (word == QLatin1String("learner")) return observe::Role::learner;
    return observe::Role::follower;
}

}  // namespace

MemberSign::MemberSign(QQuickItem* parent) : ShapeItem(parent) {
    connect(this, &MemberSign::changed, this, &MemberSign::redraw);
    connect(Theme::instance(), &Theme::changed, this, &MemberSign::redraw);
}

void MemberSign::draw(ShapeList& shapes) {
    observe::NodeState node;
    node.role = roleNamed(m_role);
    node.process = static_cast<observe::ProcessState>(m_process);
    node.term = static_cast<std::uint64_t>(std::max(0.0, m_term));
    node.known = m_known;
    const qreal half = std::min(width(), height()) / 2;
    const bool ringed = node.role != observe::Role::follower && node.role != observe::Role::learner && !isDown(&node);
    const bool crowned = node.role == observe::Role::leader && !isDown(&node);
    const qreal ring = half * (crowned ? 0.8 : 0.96), body = ringed ? ring * 0.78 : half * 0.94;
    const QPointF centre(width() / 2, height() / 2 + (crowned ? half * 0.2 : 0));
    const DiscSize size{body, ring, std::max(half / 26, 0.5), m_named};
    if (crowned && !isCurrent(&node)) drawLeaderMark(shapes, node.term, centre, size, Theme::instance()->color());
    drawNodeDisc(shapes, &node, centre, size, Theme::instance()->color());
}

}  // namespace raftarium::gui

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/panels/members/promotion.h"

#include "cluster/common/base/clock.h"
#include "gui/panels/members/membership.h"
#include "gui/session/models/text/time_text.h"

#include <algorithm>

namespace raftarium::gui {

namespace {
constexpr int kLookEveryMs = 250;
constexpr qint64 kAskLeaderEachMs = 3000;  // the leader may know less than its telemetry: it is asked again
}  // namespace

Promotion::Promotion(QObject* parent) : QObject(parent) {
    m_timer.setInterval(kLookEveryMs);
    connect(&m_timer, &QTimer::timeout, this, &Promotion::look);
}

void Promotion::begin(Session* session, const QString& learner) {
    m_session = session;
    m_learner = learner;
    m_since.start();
    m_askedAt.invalidate();
    m_matchAtFirst = session ? learnerProgress(session->history().live()).match : 0;
    m_timer.start();
    emit changed();
    look();
}

void Promotion::cancel() {
    if (m_learner.isEmpty()) return;
    m_learner.clear();
    m_timer.stop();
    emit changed();
}

void Promotion::look() {
    if (m_learner.isEmpty()) return;
    if (!m_session || !m_session->controllable()) return cancel();
    const observe::ClusterState& now = m_session->history().live();
    const observe::NodeId id = m_session->roster()->idOf(m_learner);
    if (!hasMember(now.configuration.learners, id)) return cancel();  // it votes, or is gone
    emit changed();
    if (m_session->player()->past() || m_session->rewind()->busy() || !learnerProgress(now).ready()) return;
    // During a pause, the earlier request is still waiting for the clock.
    if (m_askedAt.isValid() && (m_askedAt.elapsed() < kAskLeaderEachMs || m_session->actions()->busy())) return;
    m_askedAt.start();
    m_session->actions()->node(Actions::Promote, m_learner);
}

QString Promotion::text() const {
    if (m_learner.isEmpty() || !m_session) return {};
    const LearnerProgress progress = learnerProgress(m_session->history().live());
    if (progress.ready() && m_session->player()->past())
        return tr("The learner is ready and will be promoted when you return to the live view.");
    if (progress.ready()) return tr("The learner is ready. Requesting promotion.");
    if (progress.match <= m_matchAtFirst) return tr("Waiting for the learner to catch up.");
    const auto perEntryMs = m_since.elapsed() / static_cast<qint64>(progress.match - m_matchAtFirst);
    const qint64 leftMs = perEntryMs * static_cast<qint64>(progress.needed - progress.match);
    return tr("About %1 remaining").arg(durationText(std::max<qint64>(1, leftMs / 1000) * 1000 * base::kMillisecond));
}

}  // namespace raftarium::gui

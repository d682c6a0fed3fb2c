// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/teaching/lessons/timer_race.h"

#include <algorithm>
#include <map>

namespace raftarium::gui {

std::vector<TimerRow> timersOfElection(const observe::History& history, observe::TimeNs atNs) {
    constexpr std::size_t kLookedAt = 100'000;
    constexpr observe::TimeNs kBeforeNs = 1'000'000;  // the timeout is randomized again as soon as it expires
    observe::NodeId first = 0;
    observe::TimeNs outNs = 0;
    std::map<std::pair<observe::NodeId, observe::NodeId>, observe::TimeNs> votes;  // by voter and candidate
    history.visitBack(atNs, observe::kindSet<observe::RoleChanged, observe::VoteCast>(), kLookedAt,
                      [&](const observe::Event& event) {
                          const auto* vote = std::get_if<observe::VoteCast>(&event.kind);
                          if (vote && !vote->preVote && vote->result == observe::VoteResult::granted)
                              votes[{event.node, vote->candidate}] = event.atNs;
                          const auto* change = std::get_if<observe::RoleChanged>(&event.kind);
                          if (change && change->cause == observe::RoleCause::electionTimeout) {
                              first = event.node;
                              outNs = event.atNs;
                          }
                          return first == 0 || !change || change->leader == 0;  // search back to the last leader
                      });
    if (first == 0) return {};
    const observe::ClusterState state = history.stateBefore(history.positionAt(outNs - kBeforeNs));
    const observe::NodeState* winner = state.node(first);
    if (!winner || winner->deadline.deadlineNs == 0) return {};
    const auto seconds = [startNs = winner->deadline.deadlineNs - winner->deadline.timeoutNs](observe::TimeNs time) {
        return static_cast<qreal>(time - startNs) / 1e9;
    };
    std::vector<TimerRow> rows;
    for (const auto& [id, node] : state.nodes) {
        if (node.process != observe::ProcessState::running || node.deadline.deadlineNs == 0) continue;
        const auto vote = votes.find({id, first});
        const bool voted = id != first && vote != votes.end() && vote->second >= outNs;
        rows.push_back({QString::fromStdString(node.name), seconds(node.deadline.deadlineNs),
                        seconds(std::min(node.deadline.deadlineNs, voted ? vote->second : atNs)), voted});
    }
    std::sort(rows.begin(), rows.end(), [](const TimerRow& a, const TimerRow& b) { return a.timeoutS < b.timeoutS; });
    return rows;
}

void TimerRace::look(Session* session) {
    m_rows.show(timersOfElection(session->history(), session->history().endNs()));
    emit changed();
}

QString TimerRace::lead() const {
    const std::vector<TimerRow>& rows = m_rows.rows();
    if (rows.size() < 2) return {};
    return tr("%1 timed out %2 s before %3 would have.")
        .arg(rows[0].name, QString::number(rows[1].timeoutS - rows[0].timeoutS, 'f', 1), rows[1].name);
}

}  // namespace raftarium::gui

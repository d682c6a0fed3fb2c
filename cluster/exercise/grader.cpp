// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/exercise/grader.h"

#include "cluster/base/clock.h"
#include "cluster/base/json_limits.h"
#include "cluster/control/action/action.h"
#include "cluster/lesson/placeholders.h"

#include <nlohmann/json.hpp>

#include <algorithm>

namespace raftarium::exercise {

Grader::Grader(const Exercise& exercise, const observe::ClusterState& state, observe::TimeNs beganNs)
    : m_exercise(exercise), m_first(state), m_beganNs(beganNs), m_names{{kSnapshots, std::int64_t{0}}} {
    for (const auto& [name, expression] : exercise.remember) m_names[name] = expression.of(state, m_names);
}

Words Grader::filled(const Words& words) const {
    return {lesson::fillIn(words.en, m_first, m_names), lesson::fillIn(words.zh, m_first, m_names)};
}

void Grader::judge(const observe::ActionTaken& taken) {
    if (taken.outcome != telemetry::ActionOutcome::done) return;
    const auto action = control::actionFromJson(base::parseLimitedJson<nlohmann::json>(taken.json));
    if (!action) return;
    const std::string verb = control::actionWords(*action).front();
    if (std::find(m_exercise.forbidden.begin(), m_exercise.forbidden.end(), verb) != m_exercise.forbidden.end())
        m_forfeit = {"\"" + verb + "\" was used, which this exercise does not allow.",
                     "用了“" + verb + "”，本练习不允许这样做。"};
}

void Grader::add(const observe::Event& event, const observe::ClusterState& after) {
    // Messages are most of all events, and change nothing that a condition can ask.
    if (decided() || std::holds_alternative<observe::MessageSent>(event.kind) ||
        std::holds_alternative<observe::MessageReceived>(event.kind))
        return;
    if (const auto* taken = std::get_if<observe::ActionTaken>(&event.kind)) judge(*taken);
    // The sender says so, too: a member that has just started may have its snapshot before anybody listens to it.
    const auto* const snapshot = std::get_if<observe::SnapshotProgress>(&event.kind);
    if (snapshot != nullptr && snapshot->phase == observe::SnapshotPhase::sent) {
        m_snapshots.emplace(snapshot->peer, snapshot->index);
    } else if (snapshot != nullptr && snapshot->phase == observe::SnapshotPhase::installed) {
        m_snapshots.emplace(event.node, snapshot->index);
    }
    if (snapshot != nullptr) m_names[kSnapshots] = static_cast<std::int64_t>(m_snapshots.size());
    for (const Limit& limit : m_exercise.never)
        if (!m_forfeit && limit.when.holds(after, m_names)) m_forfeit = filled(limit.text);
    while (!decided() && m_exercise.goals[reached()].when.holds(after, m_names)) m_reachedNs.push_back(event.atNs);
}

Words Grader::reasonOf(std::size_t goal, const observe::ClusterState& now) const {
    if (goal < reached()) {
        const std::string seconds = std::to_string((m_reachedNs[goal] - m_beganNs) / base::kSecond);
        return {"Reached after " + seconds + " s.", "第 " + seconds + " 秒达成。"};
    }
    if (m_forfeit) return *m_forfeit;
    if (goal > reached()) {
        const std::string open = std::to_string(reached() + 1);
        return {"Goal " + open + " comes first, and was not reached.", "要先达成目标 " + open + "，而它没有达成。"};
    }
    const std::string answers = m_exercise.goals[goal].when.answers(now, m_names);
    return {"This was never so. At the end: " + answers + ".", "这种情况始终没有出现。结束时：" + answers + "。"};
}

std::vector<GoalMark> Grader::marks(const observe::ClusterState& now) const {
    std::vector<GoalMark> out;
    out.reserve(m_exercise.goals.size());
    for (const Goal& goal : m_exercise.goals)
        out.push_back({filled(goal.text), reasonOf(out.size(), now), goal.points, out.size() < reached()});
    return out;
}

}  // namespace raftarium::exercise

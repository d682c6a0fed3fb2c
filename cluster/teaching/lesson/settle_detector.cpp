// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/lesson/settle_detector.h"

#include "cluster/common/base/clock.h"
#include "cluster/teaching/lesson/expression.h"

#include <absl/strings/str_cat.h>

#include <utility>

namespace raftarium::lesson {
namespace {

// These durations are in election timeouts. With a fault in place, timers are still running down: a node can take up to
// two timeouts to start an election, and a leader as long to step down.
constexpr std::int64_t kQuietWhenHealthy = 1, kQuietWithFaults = 3;
// Some clusters never come to rest. For example, an isolated node without PreVote keeps raising its term.
constexpr std::int64_t kLongestWait = 15;

bool isHealthy(const observe::ClusterState& state) {
    static const Expression condition = *Expression::parse(
        "calm and roles('leader') == 1 and in_touch(leader) >= majority and in_touch(leader) >= running and "
        "hanging == 0");
    static const Expression requestsAreWaiting = *Expression::parse("waiting > 0");  // unknown on etcd
    return condition.holds(state, {}) && !requestsAreWaiting.holds(state, {});
}

bool isAboutToChange(const observe::ClusterState& state) {
    static const Expression condition = *Expression::parse(
        "running + paused + stopped < members or (in_touch >= majority and in_touch(leader) < majority)");
    return condition.holds(state, {});  // a node is starting, or a connected majority has yet to elect its leader
}

// Terms and candidates are left out, because a minority can campaign forever without any effect.
std::string progressSummary(const observe::ClusterState& state) {
    std::string out;
    for (const auto& [id, node] : state.nodes)
        absl::StrAppend(&out, static_cast<int>(node.process), node.role == observe::Role::leader ? "L" : " ",
                        node.log.lastIndex, " ", node.log.durableIndex, " ", node.log.appliedIndex, ";");
    return out;
}

}  // namespace

SettleDetector::SettleDetector(std::int64_t electionTimeoutMs)
    : m_electionTimeoutNs(electionTimeoutMs * base::kMillisecond) {}

bool SettleDetector::hasSettled(const observe::ClusterState& state, const std::string& facts, observe::TimeNs nowNs) {
    const std::string summary = progressSummary(state) + facts;
    if (std::exchange(m_summary, summary) != summary || !m_startNs || isAboutToChange(state)) m_changedNs = nowNs;
    if (!m_startNs) m_startNs = nowNs;
    const std::int64_t quiet = isHealthy(state) ? kQuietWhenHealthy : kQuietWithFaults;
    return nowNs - m_changedNs >= quiet * m_electionTimeoutNs ||
           nowNs - *m_startNs >= kLongestWait * m_electionTimeoutNs;
}

}  // namespace raftarium::lesson

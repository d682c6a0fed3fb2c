// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/exercise/forbidden_actions.h"

#include "cluster/base/clock.h"
#include "cluster/base/json_limits.h"
#include "cluster/control/action/action.h"

#include <absl/strings/str_split.h>
#include <nlohmann/json.hpp>

#include <algorithm>

namespace raftarium::exercise {
namespace {

// A command is reported when it finishes, with a timestamp at most one second before that (LocalCluster::reportTaken).
constexpr observe::TimeNs kCommandReportNs = 1200 * base::kMillisecond;
// Removing the leader proposes the removal as soon as leadership has moved.
constexpr observe::TimeNs kRemovalAfterTransferNs = base::kSecond;

struct ActionRule {
    std::string_view verb;
    const char *en, *zh;           // what was detected
    std::string_view causes = {};  // the commands that have this action as a side effect
    int seconds = 0;               // how long such a command can keep running afterward
};

constexpr ActionRule kActionRules[] = {
    {"transfer", "Leadership was transferred", "检测到领导权转移"},
    {"put", "A key was written", "检测到写入键的操作"},
    {"del", "A client deleted a key", "检测到删除键的操作"},
    {"compact", "The store was compacted", "检测到压缩操作"},
    {"defragment", "A node was defragmented", "检测到碎片整理操作"},
    {"grant", "A lease was granted", "检测到创建租约的操作"},
    {"renew", "A lease was renewed", "检测到续约操作"},
    {"revoke", "A lease was revoked", "检测到撤销租约的操作"},
    {"disarm", "An alarm was cleared", "检测到解除告警的操作"},
    {"add", "A member was added", "检测到添加成员的操作", "wipe", 2},
    {"remove", "A member was removed", "检测到移除成员的操作", "wipe", 12},
    {"promote", "A learner was promoted", "检测到提升 learner 的操作"},
    {"update", "A member's peer URL was changed", "检测到修改成员 peer URL 的操作"},
    {"start", "A node was started", "检测到节点被启动", "restart add wipe update force-new", 1},
    {"stop", "A node was stopped", "检测到节点被停止", "restart update force-new remove wipe", 6},
    {"kill", "A node was killed", "检测到节点被强制终止", "stop restart update force-new remove wipe", 1},
    {"pause", "A node was paused", "检测到节点被暂停", "checkpoint", 3},
    {"resume", "A paused node was resumed", "检测到暂停的节点被恢复", "checkpoint stop restart remove wipe", 6},
    {"wipe", "A node's data was deleted", "检测到节点数据被删除", "force-new", 1},
    {"restore", "A node's data was replaced", "检测到节点数据被替换", "force-new", 1},
};

const ActionRule* ruleFor(std::string_view verb) {
    const auto* const rule = std::find_if(std::begin(kActionRules), std::end(kActionRules),
                                          [verb](const ActionRule& each) { return each.verb == verb; });
    return rule == std::end(kActionRules) ? nullptr : rule;
}

bool explains(const Violation& command, const Violation& violation) {
    if (!violation.detected) return false;
    const ActionRule& rule = *ruleFor(violation.verb);
    const std::set<std::string> causes = absl::StrSplit(std::string(rule.causes), ' ');
    const bool sameNode = command.node == 0 || violation.node == 0 || command.node == violation.node;
    // `wipe` starts its node under a new member ID. A kill comes at the very end of a command, never before it.
    const observe::TimeNs afterNs = violation.verb == "kill" ? base::kSecond / 4 : rule.seconds * base::kSecond;
    return causes.contains(command.verb) && (sameNode || violation.verb == "start") &&
           command.atNs >= violation.atNs - kCommandReportNs && command.atNs <= violation.atNs + afterNs;
}

}  // namespace

LocalizedText Violation::reason() const {
    if (const ActionRule* const rule = detected ? ruleFor(verb) : nullptr)
        return {rule->en + (", but this exercise does not allow \"" + verb + "\"."),
                rule->zh + ("，而本练习不允许“" + verb + "”。")};
    return {"\"" + verb + "\" was used, which this exercise does not allow.", "使用了本练习不允许的“" + verb + "”。"};
}

ForbiddenActions::ForbiddenActions(const Exercise& exercise, const observe::ClusterState& start)
    : m_forbidden(exercise.forbidden.begin(), exercise.forbidden.end()), m_detector(start) {
    // A background command of the preparation can take effect after the student has started.
    for (const lesson::Step& step : exercise.preparation) {
        for (const lesson::Command& command : step.commands) {
            if (!command.background) continue;
            const std::vector<std::string> words = absl::StrSplit(command.line, ' ', absl::SkipEmpty());
            const std::size_t at = !words.empty() && words.front() == "at" ? 2 : 0;
            if (at < words.size()) m_undetectable.insert(words[at] == "fill" || words[at] == "txn" ? "put" : words[at]);
        }
    }
    // Nodes that lack one of Raft's rules can lose committed entries by themselves.
    if (!exercise.cluster.missingRule.empty()) m_undetectable.insert({"wipe", "restore"});
}

void ForbiddenActions::add(const observe::Event& event, const observe::ClusterState& after) {
    if (m_forbidden.empty()) return;
    if (const auto* taken = std::get_if<observe::ActionTaken>(&event.kind)) {
        const auto action = control::actionFromJson(base::parseLimitedJson<nlohmann::json>(taken->json));
        if (!action || taken->outcome != telemetry::ActionOutcome::done) return;
        const std::string verb = control::actionWords(*action).front();
        if (const ActionRule* const rule = taken->by == kByOtherProgram ? ruleFor(verb) : nullptr)
            return onDetected({rule->verb, event.atNs, event.node});
        onCommand(event, verb);
    }
    for (const DetectedAction& action : m_detector.add(event, after)) onDetected(action);
}

void ForbiddenActions::onCommand(const observe::Event& event, const std::string& verb) {
    const Violation command{verb, event.atNs, event.node, event.atNs, false};
    std::erase_if(m_violations, [&](const Violation& violation) { return explains(command, violation); });
    std::erase_if(m_commands, [&](const Violation& old) { return old.atNs < event.atNs - 4 * kCommandReportNs; });
    m_commands.push_back(command);
    if (m_forbidden.contains(command.verb)) m_violations.push_back(command);
}

void ForbiddenActions::onDetected(DetectedAction action) {
    const bool followsTransfer = m_lastTransfer && m_lastTransfer->node == action.node &&
                                 m_lastTransfer->atNs >= action.atNs - kRemovalAfterTransferNs;
    if (followsTransfer && action.verb == "remove") {
        action.atNs = m_lastTransfer->atNs;
        std::erase_if(m_violations, [&](const Violation& violation) {
            return violation.detected && violation.verb == "transfer" && violation.atNs == action.atNs;
        });
    }
    if (action.verb == "transfer") m_lastTransfer = action;
    if (!m_forbidden.contains(action.verb) || m_undetectable.contains(action.verb)) return;
    const ActionRule& rule = *ruleFor(action.verb);
    // One violation that can never be excused is enough.
    const Violation* const earliest = first();
    if (earliest != nullptr && earliest->finalNs == earliest->atNs && earliest->atNs <= action.atNs) return;
    const observe::TimeNs waitNs = action.verb == "transfer" ? kRemovalAfterTransferNs
                                   : rule.causes.empty()     ? 0
                                                             : rule.seconds * base::kSecond + kCommandReportNs;
    const Violation violation{std::string(action.verb), action.atNs, action.node, action.atNs + waitNs, true};
    if (std::none_of(m_commands.begin(), m_commands.end(),
                     [&](const Violation& command) { return explains(command, violation); }))
        m_violations.push_back(violation);
}

const Violation* ForbiddenActions::first() const {
    const auto earliest = std::min_element(m_violations.begin(), m_violations.end(),
                                           [](const Violation& a, const Violation& b) { return a.atNs < b.atNs; });
    return earliest == m_violations.end() ? nullptr : &*earliest;
}

}  // namespace raftarium::exercise

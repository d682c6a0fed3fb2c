// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/exercise/forbidden_actions.h"

#include "cluster/common/base/catalog.h"
#include "cluster/common/base/clock.h"
#include "cluster/common/base/json_limits.h"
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
    base::TextTemplate text;       // what was detected
    std::string_view causes = {};  // the commands that have this action as a side effect
    int seconds = 0;               // how long such a command can keep running afterward
};

constexpr ActionRule kActionRules[] = {
    {"transfer", RAFTARIUM_TEXT("Course", "Leadership was transferred")},
    {"put", RAFTARIUM_TEXT("Course", "A key was written")},
    {"del", RAFTARIUM_TEXT("Course", "A client deleted a key")},
    {"compact", RAFTARIUM_TEXT("Course", "The store was compacted")},
    {"defragment", RAFTARIUM_TEXT("Course", "A node was defragmented")},
    {"grant", RAFTARIUM_TEXT("Course", "A lease was granted")},
    {"renew", RAFTARIUM_TEXT("Course", "A lease was renewed")},
    {"revoke", RAFTARIUM_TEXT("Course", "A lease was revoked")},
    {"disarm", RAFTARIUM_TEXT("Course", "An alarm was cleared")},
    {"add", RAFTARIUM_TEXT("Course", "A member was added"), "wipe", 2},
    {"remove", RAFTARIUM_TEXT("Course", "A member was removed"), "wipe", 12},
    {"promote", RAFTARIUM_TEXT("Course", "A learner was promoted")},
    {"update", RAFTARIUM_TEXT("Course", "A member's peer URL was changed")},
    {"start", RAFTARIUM_TEXT("Course", "A node was started"), "restart add wipe update force-new", 1},
    {"stop", RAFTARIUM_TEXT("Course", "A node was stopped"), "restart update force-new remove wipe", 6},
    {"kill", RAFTARIUM_TEXT("Course", "A node was killed"), "stop restart update force-new remove wipe", 1},
    {"pause", RAFTARIUM_TEXT("Course", "A node was frozen"), "checkpoint", 3},
    {"resume", RAFTARIUM_TEXT("Course", "A frozen node was resumed"), "checkpoint stop restart remove wipe", 6},
    {"wipe", RAFTARIUM_TEXT("Course", "A node's data was deleted"), "force-new", 1},
    {"restore", RAFTARIUM_TEXT("Course", "A node's data was replaced"), "force-new", 1},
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
        return base::localize(RAFTARIUM_TEXT("Course", "{0}, but this exercise does not allow \"{1}\"."),
                              {base::localize(rule->text), verb});
    return base::localize(RAFTARIUM_TEXT("Course", "\"{0}\" was used, which this exercise does not allow."), {verb});
}

ForbiddenActions::ForbiddenActions(const Exercise& exercise, const observe::ClusterState& start)
    : m_forbidden(exercise.forbidden.begin(), exercise.forbidden.end()), m_detector(start) {
    if (m_forbidden.contains("campaign")) m_forbidden.insert("timeout");  // it starts an election too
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
        // Cutting all links of a node, as Isolate does, partitions the cluster too.
        const auto* const cut = std::get_if<control::CutLink>(&*action);
        if (cut != nullptr && cut->cut && cut->bothWays && (cut->from == "*" || cut->to == "*"))
            onCommand(event, "partition");
    }
    if (const auto* change = std::get_if<observe::ClockChanged>(&event.kind); change != nullptr && change->requested)
        onCommand(event, "clock");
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

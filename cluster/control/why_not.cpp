// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/why_not.h"

#include "cluster/control/action/action_needs.h"
#include "cluster/control/action/action_words.h"
#include "cluster/control/capabilities.h"
#include "cluster/control/spec/paths.h"
#include "cluster/control/why_not_etcd.h"

#include <absl/strings/str_join.h>

#include <algorithm>

namespace raftarium::control {

using base::Errc;
using observe::ProcessState;

namespace {

constexpr std::int64_t kPeerPortMin = 1024, kPeerPortMax = 65535;  // lower ports are privileged

const NodeStatus* nodeOf(const ClusterStatus& status, const std::string& name) {
    for (const NodeStatus& node : status.nodes)
        if (node.spec.name == name) return &node;
    return nullptr;
}

template <typename T>
constexpr bool isAboutLinks =
    std::is_same_v<T, CutLink> || std::is_same_v<T, HealLink> || std::is_same_v<T, HealAll> ||
    std::is_same_v<T, Partition> || std::is_same_v<T, DelayLink> || std::is_same_v<T, DropOnLink> ||
    std::is_same_v<T, RepeatOnLink> || std::is_same_v<T, HoldLink>;

template <typename T>
constexpr bool isStall = std::is_same_v<T, StallBackend> || std::is_same_v<T, StallCatchUp> ||
                         std::is_same_v<T, StallCompaction> || std::is_same_v<T, CatchUp>;

// A link cannot have faults if neither end supports fault injection.
std::optional<base::Error> whyNoLink(const NodeStatus& from, const NodeStatus& to) {
    if (&from == &to || capabilitiesOf(from.spec.engine).linkFaults || capabilitiesOf(to.spec.engine).linkFaults)
        return {};
    return linkWithoutFaultSupport(from.spec.name, to.spec.name);
}

// Faults can be injected at either end of a link, so one capable end is enough.
struct LinkChecker {
    using Reason = std::optional<base::Error>;
    const ClusterStatus& status;

    // If `all` is set, as for a cut, every link must support faults. Otherwise faults are set wherever possible.
    Reason links(const std::string& from, const std::string& to, bool all) const {
        Reason first;
        for (const NodeStatus& a : status.nodes)
            for (const NodeStatus& b : status.nodes) {
                if (&a == &b || (from != "*" && from != a.spec.name) || (to != "*" && to != b.spec.name)) continue;
                Reason reason = whyNoLink(a, b);
                if (!reason && !all) return {};
                if (reason && !first) first = std::move(reason);
            }
        return first;
    }
    Reason operator()(const CutLink& a) const { return a.cut ? links(a.from, a.to, true) : Reason(); }
    Reason operator()(const DelayLink& a) const { return links(a.from, a.to, false); }
    Reason operator()(const DropOnLink& a) const { return links(a.from, a.to, false); }
    Reason operator()(const RepeatOnLink& a) const { return links(a.from, a.to, false); }
    Reason operator()(const HoldLink& a) const { return a.hold ? links(a.from, a.to, false) : Reason(); }
    Reason operator()(const Partition& action) const {
        const auto groupOf = [&](const std::string& name) {
            std::size_t group = 0;
            while (group < action.groups.size() && std::find(action.groups[group].begin(), action.groups[group].end(),
                                                             name) == action.groups[group].end())
                ++group;
            return group;
        };
        for (const NodeStatus& a : status.nodes)
            for (const NodeStatus& b : status.nodes)
                if (groupOf(a.spec.name) != groupOf(b.spec.name))
                    if (Reason reason = whyNoLink(a, b)) return reason;
        return {};
    }
    template <typename T>
    Reason operator()(const T&) const {
        return {};
    }
};

// Returns whether the action affects only our own member and its links in a remote cluster.
bool affectsOnlyOurMember(const Action& action) {
    return std::visit(
        [](const auto& one) {
            using T = std::decay_t<decltype(one)>;
            return std::is_same_v<T, StartAll> || std::is_same_v<T, StopAll> || std::is_same_v<T, StartNode> ||
                   std::is_same_v<T, StopNode> || std::is_same_v<T, KillNode> || std::is_same_v<T, PauseNode> ||
                   std::is_same_v<T, ResumeNode> || std::is_same_v<T, RestartNode> || std::is_same_v<T, SlowDisk> ||
                   std::is_same_v<T, FailDisk> || std::is_same_v<T, HealDisk> || std::is_same_v<T, ResolveHeld> ||
                   isAboutLinks<T> || isStall<T> || std::is_same_v<T, Unstall>;
        },
        action);
}

// Returns whether the action writes through the API, which a remote cluster allows only if the user has enabled writes.
bool writesToStore(const Action& action) {
    return std::visit(
        [](const auto& one) {
            using T = std::decay_t<decltype(one)>;
            return std::is_same_v<T, Put> || std::is_same_v<T, DeleteKey> || std::is_same_v<T, EditKey> ||
                   std::is_same_v<T, PutBackKeys> || std::is_same_v<T, DeleteKeys> || std::is_same_v<T, ImportKeys> ||
                   std::is_same_v<T, GrantLease> || std::is_same_v<T, RenewLease> || std::is_same_v<T, PutWithLease> ||
                   std::is_same_v<T, RevokeLease> || std::is_same_v<T, Compact> || std::is_same_v<T, DisarmAlarms>;
        },
        action);
}

std::optional<base::Error> whyNotInJoined(const Action& action, const NodeStatus* node, bool writesAllowed) {
    if (node != nullptr && node->spec.isForeign())
        return base::sayError(Errc::unimplemented,
                              {RAFTARIUM_TEXT("Control", "{0} is a remote member and cannot be controlled from here"),
                               {node->spec.name}});
    if (affectsOnlyOurMember(action)) return {};
    if (!writesToStore(action))
        return base::sayError(
            Errc::unimplemented,
            {RAFTARIUM_TEXT("Control", "this remote cluster is open read-only: use etcdctl to change it"), {}});
    if (writesAllowed) return {};
    return base::sayError(
        Errc::unimplemented,
        {RAFTARIUM_TEXT("Control",
                        "this remote cluster is open read-only: allow writes in the app's menu, or use etcdctl"),
         {}});
}

struct ActionChecker {
    using Reason = std::optional<base::Error>;
    const ClusterStatus& status;
    const NodeStatus* node;  // the action's target, or null

    bool stopped() const { return node != nullptr && node->process == ProcessState::stopped; }
    const std::string& name() const { return node->spec.name; }

    Reason operator()(const StartNode&) const { return stopped() ? Reason() : alreadyRunning(name(), node->process); }
    Reason operator()(const StopNode&) const { return stopped() ? Reason(notRunning(name())) : Reason(); }
    Reason operator()(const KillNode&) const { return stopped() ? Reason(notRunning(name())) : Reason(); }
    Reason operator()(const PauseNode&) const {
        if (stopped()) return notRunning(name());
        return node->process == ProcessState::paused ? Reason(alreadyPaused(name())) : Reason();
    }
    Reason operator()(const ResumeNode&) const {
        if (stopped()) return notRunning(name());
        return node->process == ProcessState::paused ? Reason() : Reason(notPaused(name()));
    }
    Reason operator()(const Campaign&) const {
        return node->process == ProcessState::running ? Reason() : Reason(notServing(name(), node->process));
    }
    Reason operator()(const TrimLog&) const {
        return node->process == ProcessState::running ? Reason() : Reason(notServing(name(), node->process));
    }
    Reason operator()(const TimeOut&) const {
        return node->process == ProcessState::running ? Reason() : Reason(notServing(name(), node->process));
    }
    Reason operator()(const SetClockSpeed& action) const {
        if (action.speed >= clock::kMinSpeed && action.speed <= clock::kMaxSpeed) return {};
        return base::sayError(Errc::outOfRange,
                              {RAFTARIUM_TEXT("Control", "speed {0}: must be from 1/100 to 4, such as 1/10 or 2"),
                               {speedText(action.speed)}});
    }
    Reason operator()(const FailDisk&) const {
        return node->process == ProcessState::running ? Reason() : Reason(notServing(name(), node->process));
    }
    Reason operator()(const Defragment&) const {
        return node->process == ProcessState::running ? Reason() : Reason(notServing(name(), node->process));
    }
    Reason operator()(const WipeNode& action) const { return action.node == "*" ? allStopped() : Reason(); }
    Reason operator()(const SwitchRule&) const {
        if (!status.spec.missingRule.empty()) return allStopped();
        return base::sayError(
            Errc::invalidArgument,
            {RAFTARIUM_TEXT("Control", "{0} was created as a regular cluster, so its Raft rules cannot be disabled"),
             {status.spec.name}});
    }
    Reason operator()(const RestoreCluster&) const {
        if (status.spec.missingRule.empty()) return othersStopped();
        return base::sayError(
            Errc::invalidArgument,
            {RAFTARIUM_TEXT("Control",
                            "{0} was created with a Raft rule disabled, so it cannot use data from another cluster"),
             {status.spec.name}});
    }
    Reason operator()(const ForceNewCluster&) const { return othersStopped(); }
    Reason operator()(const DamageStore&) const { return stopped() ? Reason() : Reason(stillRunning(name())); }
    Reason othersStopped() const {
        for (const NodeStatus& one : status.nodes)
            if (&one != node && one.process != ProcessState::stopped) return stillRunning(one.spec.name);
        return {};
    }
    Reason allStopped() const {
        for (const NodeStatus& one : status.nodes) {
            if (one.process == ProcessState::stopped) continue;
            return base::sayError(
                Errc::unavailable,
                {RAFTARIUM_TEXT("Control", "cannot wipe all nodes while {0} is running: stop the nodes first"),
                 {one.spec.name}});
        }
        return {};
    }
    Reason operator()(const Checkpoint& action) const {
        if (!status.spec.missingRule.empty())
            return base::sayError(
                Errc::invalidArgument,
                {RAFTARIUM_TEXT("Control",
                                "{0} was created with a Raft rule disabled, so its data cannot be used elsewhere"),
                 {status.spec.name}});
        const base::Status named = checkClusterName(action.name);
        return named ? Reason() : Reason(named.error());
    }
    Reason operator()(const AddNode&) const {
        if (!status.spec.missingRule.empty())
            return base::sayError(
                Errc::invalidArgument,
                {RAFTARIUM_TEXT("Control", "{0} was created with a Raft rule disabled, so no members can be added"),
                 {status.spec.name}});
        if (status.nodes.size() < kNodesMax) return {};
        return base::sayError(
            Errc::outOfRange,
            {RAFTARIUM_TEXT("Control", "cluster {0} already has the maximum of {1} nodes: remove a node first"),
             {status.spec.name, status.nodes.size()}});
    }
    Reason operator()(const RemoveNode&) const {
        if (status.nodes.size() > 1) return {};
        return base::sayError(
            Errc::invalidArgument,
            {RAFTARIUM_TEXT("Control", "{0} is the only node in the cluster: stop and destroy the cluster instead"),
             {name()}});
    }
    Reason operator()(const UpdateNode& action) const {
        if (action.peerPort == 0 || (action.peerPort >= kPeerPortMin && action.peerPort <= kPeerPortMax)) return {};
        return base::sayError(Errc::outOfRange,
                              {RAFTARIUM_TEXT("Control", "{0} is not a valid node port: it must be from {1} to {2}"),
                               {action.peerPort, kPeerPortMin, kPeerPortMax}});
    }
    template <typename T>
    Reason operator()(const T&) const {
        return {};
    }
};

}  // namespace

std::optional<base::Error> whyNot(const Action& action, const ClusterStatus& status) {
    const std::string name = actionNode(action);
    const NodeStatus* const node = nodeOf(status, name);
    if (node == nullptr && needsOneNode(action)) {
        std::vector<std::string> names;
        for (const NodeStatus& one : status.nodes) names.push_back(one.spec.name);
        return unknownNode(name, names);
    }
    const bool joined = std::any_of(status.nodes.begin(), status.nodes.end(),
                                    [](const NodeStatus& one) { return one.spec.isForeign(); });
    if (joined && isClockAction(action)) return noClock(status.spec);
    if (joined)
        if (auto reason = whyNotInJoined(action, node, status.spec.writesAllowed)) return reason;
    if (auto reason = std::visit(LinkChecker{status}, action)) return reason;
    if (auto reason = whyNotOnEtcd(action, status, node)) return reason;
    return std::visit(ActionChecker{status, node}, action);
}

base::Error noClock(const ClusterSpec& cluster) {
    if (cluster.joined)
        return base::sayError(
            Errc::unimplemented,
            {RAFTARIUM_TEXT("Control", "a remote cluster follows real time and cannot be paused"), {}});
    return base::sayError(
        Errc::unimplemented,
        {RAFTARIUM_TEXT("Control", "cluster {0} follows real time, because it was started with etcd nodes"),
         {cluster.name}});
}

base::Error rejectClockAction(const Action& action, const ClusterStatus& status) {
    return whyNot(action, status).value_or(noClock(status.spec));
}

base::Error notRunning(const std::string& node) {
    return base::sayError(Errc::unavailable, {RAFTARIUM_TEXT("Control", "{0} is not running"), {node}});
}

base::Error stillRunning(const std::string& node) {
    return base::sayError(Errc::unavailable,
                          {RAFTARIUM_TEXT("Control", "{0} is still running: stop it first"), {node}});
}

base::Error alreadyPaused(const std::string& node) {
    return base::sayError(Errc::exists, {RAFTARIUM_TEXT("Control", "{0} is already paused"), {node}});
}

base::Error notPaused(const std::string& node) {
    return base::sayError(Errc::unavailable, {RAFTARIUM_TEXT("Control", "{0} is not paused"), {node}});
}

base::Error alreadyRunning(const std::string& node, ProcessState state) {
    if (state == ProcessState::paused)
        return base::sayError(Errc::exists, {RAFTARIUM_TEXT("Control", "{0} is paused: resume it instead"), {node}});
    return base::sayError(Errc::exists, {RAFTARIUM_TEXT("Control", "{0} is already running"), {node}});
}

base::Error notServing(const std::string& node, ProcessState state) {
    if (state == ProcessState::paused)
        return base::sayError(Errc::unavailable, {RAFTARIUM_TEXT("Control", "{0} is paused: resume it first"), {node}});
    if (state == ProcessState::starting)
        return base::sayError(Errc::unavailable,
                              {RAFTARIUM_TEXT("Control", "{0} is still starting: try again"), {node}});
    return notRunning(node);
}

base::Error linkWithoutFaultSupport(const std::string& from, const std::string& to) {
    return base::sayError(
        Errc::unimplemented,
        {RAFTARIUM_TEXT("Control",
                        "cannot inject faults between {0} and {1}: at least one of them must be a Raftarium node"),
         {from, to}});
}

base::Error unknownNode(const std::string& node, const std::vector<std::string>& names) {
    return base::sayError(Errc::notFound, {RAFTARIUM_TEXT("Control", "there is no node \"{0}\"; the nodes are {1}"),
                                           {node.substr(0, 60), absl::StrJoin(names, ", ")}});
}

}  // namespace raftarium::control

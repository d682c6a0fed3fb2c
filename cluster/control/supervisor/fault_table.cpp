// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/supervisor/fault_table.h"

#include "cluster/common/base/clock.h"
#include "cluster/control/action/timer_actions.h"
#include "cluster/control/capabilities.h"
#include "cluster/control/why_not.h"

#include <algorithm>
#include <set>

namespace raftarium::control {
namespace {

constexpr std::int64_t kDelayMaxMs = 60'000;

}  // namespace

FaultTable::FaultTable(const std::vector<NodeSpec>& nodes) { setNodes(nodes); }

void FaultTable::setNodes(const std::vector<NodeSpec>& nodes) {
    std::vector<Node> now;
    for (const NodeSpec& node : nodes) {
        const Capabilities& can = capabilitiesOf(node.engine);
        now.push_back({node.name, node.id, can.linkFaults, can.timerControl});
    }
    if (now == m_nodes) return;
    std::map<std::uint64_t, std::uint64_t> idNow;  // by the id of before
    for (const Node& before : m_nodes) {
        auto it = std::find_if(now.begin(), now.end(), [&](const Node& node) { return node.id == before.id; });
        if (it == now.end())
            it = std::find_if(now.begin(), now.end(), [&](const Node& node) { return node.name == before.name; });
        if (it != now.end()) idNow[before.id] = it->id;
    }
    std::map<Link, Faults> faults;
    for (const auto& [link, of] : m_faults)
        if (idNow.contains(link.first) && idNow.contains(link.second))
            faults[{idNow[link.first], idNow[link.second]}] = of;
    m_faults = std::move(faults);
    m_nodes = std::move(now);
}

bool FaultTable::takes(std::uint64_t id) const {
    return std::any_of(m_nodes.begin(), m_nodes.end(), [id](const Node& node) { return node.id == id && node.takes; });
}

base::Result<std::vector<std::uint64_t>> FaultTable::ids(const std::string& name) const {
    std::vector<std::uint64_t> found;
    std::vector<std::string> names;
    for (const Node& node : m_nodes) {
        if (name == "*" || name == node.name) found.push_back(node.id);
        names.push_back(node.name);
    }
    if (found.empty()) return unknownNode(name, names);
    return found;
}

base::Result<std::vector<FaultTable::Link>> FaultTable::links(const std::string& from, const std::string& to,
                                                              bool bothWays) const {
    const auto begins = ids(from);
    if (!begins) return begins.error();
    if (targetsTimers(to)) {
        std::vector<Link> own;
        for (const Node& node : m_nodes)
            if (node.hasTimers && std::ranges::count(*begins, node.id) > 0) own.emplace_back(node.id, node.id);
        return own;
    }
    const auto ends = ids(to);
    if (!ends) return ends.error();
    std::set<Link> found;
    for (const std::uint64_t begin : *begins) {
        for (const std::uint64_t end : *ends) {
            if (begin == end || (!takes(begin) && !takes(end))) continue;
            found.insert({begin, end});
            if (bothWays) found.insert({end, begin});
        }
    }
    if (found.empty() && from != to) return linkWithoutFaultSupport(from, to);
    if (found.empty()) {
        return base::sayError(
            base::Errc::invalidArgument,
            {RAFTARIUM_TEXT("Control", "a link needs two different nodes: \"{0}\" and \"{1}\" are the same node"),
             {from, to}});
    }
    return std::vector<Link>(found.begin(), found.end());
}

void FaultTable::forgetEmpty() {
    std::erase_if(m_faults, [](const auto& entry) { return entry.second.none(); });
}

base::Status FaultTable::changeLinks(const std::string& from, const std::string& to, bool bothWays,
                                     const std::function<void(Faults&)>& change) {
    const auto chosen = links(from, to, bothWays);
    if (!chosen) return chosen.error();
    Faults tried;
    change(tried);
    if (targetsTimers(to) && (tried.cut || tried.dropShare > 0 || tried.repeatShare > 0)) {
        return base::sayError(base::Errc::invalidArgument,
                              {RAFTARIUM_TEXT("Control", "timers can only be held, delayed or healed"), {}});
    }
    for (const Link& link : *chosen) change(m_faults[link]);
    forgetEmpty();
    return {};
}

base::Status FaultTable::cut(const std::string& from, const std::string& to, bool bothWays, bool on) {
    return changeLinks(from, to, bothWays, [on](Faults& faults) { faults.cut = on; });
}

base::Status FaultTable::heal(const std::string& from, const std::string& to, bool bothWays) {
    const auto chosen = links(from, to, bothWays);
    if (!chosen) return chosen.error();
    for (const Link& link : *chosen) m_faults.erase(link);
    return {};
}

// A lesson may hold the timers while links change.
void FaultTable::healAll() {
    std::erase_if(m_faults, [](const auto& entry) { return entry.first.first != entry.first.second; });
}

base::Status FaultTable::partition(const std::vector<std::vector<std::string>>& groups) {
    std::map<std::uint64_t, std::size_t> groupOf;
    for (std::size_t group = 0; group < groups.size(); ++group) {
        for (const std::string& name : groups[group]) {
            const auto found = ids(name);
            if (!found) return found.error();
            for (const std::uint64_t id : *found) {
                if (!groupOf.emplace(id, group).second) {
                    return base::sayError(
                        base::Errc::invalidArgument,
                        {RAFTARIUM_TEXT(
                             "Control",
                             "node {0} is listed in two groups of the partition; each node can be in only one group"),
                         {name}});
                }
            }
        }
    }
    const auto group = [&](std::uint64_t id) {
        const auto it = groupOf.find(id);
        return it == groupOf.end() ? groups.size() : it->second;
    };
    for (const Node& from : m_nodes) {
        for (const Node& to : m_nodes) {
            if (from.id != to.id && (from.takes || to.takes))
                m_faults[{from.id, to.id}].cut = group(from.id) != group(to.id);
        }
    }
    forgetEmpty();
    return {};
}

base::Status FaultTable::delay(const std::string& from, const std::string& to, std::int64_t ms, std::int64_t jitterMs,
                               bool bothWays) {
    if (ms < 0 || ms > kDelayMaxMs || jitterMs < 0 || jitterMs > kDelayMaxMs) {
        return base::sayError(
            base::Errc::invalidArgument,
            {RAFTARIUM_TEXT("Control", "delay {0} ms with jitter {1} ms: each must be 0 to 60 s"), {ms, jitterMs}});
    }
    return changeLinks(from, to, bothWays, [&](Faults& faults) {
        faults.delayMs = ms;
        faults.jitterMs = jitterMs;
    });
}

base::Status FaultTable::drop(const std::string& from, const std::string& to, double share, bool bothWays) {
    if (!(share >= 0 && share <= 1)) {
        return base::sayError(base::Errc::invalidArgument,
                              {RAFTARIUM_TEXT("Control", "the message loss rate must be 0 to 1 (0% to 100%)"), {}});
    }
    return changeLinks(from, to, bothWays, [share](Faults& faults) { faults.dropShare = share; });
}

base::Status FaultTable::repeat(const std::string& from, const std::string& to, double share, bool bothWays) {
    if (!(share >= 0 && share <= 1)) {
        return base::sayError(
            base::Errc::invalidArgument,
            {RAFTARIUM_TEXT("Control", "the message duplication rate must be 0 to 1 (0% to 100%)"), {}});
    }
    return changeLinks(from, to, bothWays, [share](Faults& faults) { faults.repeatShare = share; });
}

base::Status FaultTable::hold(const std::string& from, const std::string& to, bool bothWays, bool on) {
    return changeLinks(from, to, bothWays, [on](Faults& faults) { faults.hold = on; });
}

std::vector<observe::LinkFaults> FaultTable::set() const {
    std::vector<observe::LinkFaults> out;
    for (const auto& [link, faults] : m_faults) {
        observe::LinkFaults entry;
        entry.from = link.first;
        entry.to = link.second;
        entry.cut = faults.cut;
        entry.delayNs = faults.delayMs.value_or(0) * base::kMillisecond;
        entry.jitterNs = faults.jitterMs * base::kMillisecond;
        entry.dropShare = faults.dropShare;
        entry.duplicateShare = faults.repeatShare;
        entry.hold = faults.hold;
        out.push_back(entry);
    }
    return out;
}

void FaultTable::addActions(std::vector<Action>& actions) const {
    const auto nameOf = [this](std::uint64_t id) { return std::ranges::find(m_nodes, id, &Node::id)->name; };
    for (const auto& [link, faults] : m_faults) {
        const std::string from = nameOf(link.first),
                          to = link.first == link.second ? kTimersTarget : nameOf(link.second);
        if (faults.cut) actions.emplace_back(CutLink{from, to, false});
        if (faults.delayMs) actions.emplace_back(DelayLink{from, to, *faults.delayMs, faults.jitterMs});
        if (faults.dropShare > 0) actions.emplace_back(DropOnLink{from, to, faults.dropShare});
        if (faults.repeatShare > 0) actions.emplace_back(RepeatOnLink{from, to, faults.repeatShare});
        if (faults.hold) actions.emplace_back(HoldLink{from, to});
    }
}

std::vector<observe::LinkFaults> FaultTable::forNode(std::uint64_t id, std::int64_t linkDelayMs,
                                                     bool delayAtReceiver) const {
    std::vector<observe::LinkFaults> out;
    for (const auto& [fromName, from, fromTakes, fromHasTimers] : m_nodes) {
        for (const auto& [toName, to, toTakes, toHasTimers] : m_nodes) {
            if (from != id && to != id) continue;
            if (from == to && !fromHasTimers) continue;
            const auto it = m_faults.find({from, to});
            const Faults faults = it == m_faults.end() ? Faults{} : it->second;
            observe::LinkFaults entry;
            entry.from = from;
            entry.to = to;
            entry.cut = faults.cut;
            if (from == id || !fromTakes || delayAtReceiver) {
                entry.delayNs = faults.delayMs.value_or(linkDelayMs) * base::kMillisecond;
                entry.jitterNs = faults.jitterMs * base::kMillisecond;
            }
            if (from == id || !fromTakes) {
                entry.dropShare = faults.dropShare;
                entry.duplicateShare = faults.repeatShare;
                entry.hold = faults.hold;
            }
            out.push_back(entry);
        }
    }
    return out;
}

}  // namespace raftarium::control

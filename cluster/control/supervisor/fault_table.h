// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The faults a person set on the directed links of a cluster, over the link delay of the pace. Pure.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/action/action.h"
#include "cluster/control/spec/cluster_spec.h"
#include "cluster/observe/event.h"

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace raftarium::control {

class FaultTable {
public:
    // The destination of a link can also be a node's timers (action/timer_actions.h). Their delay is the extra gap
    // between the election timeouts of the nodes, and it defaults to that of the pace. healAll() leaves timers alone.
    explicit FaultTable(const std::vector<NodeSpec>& nodes);
    // The members there are now. One that was wiped keeps its name under a new id, and its links their faults; those of
    // a removed one are forgotten.
    void setNodes(const std::vector<NodeSpec>& nodes);

    // Names of nodes; "*" stands for all. Nothing changes on an error. Links between two nodes that take no faults are
    // left out (why_not.h explains this to the user).
    base::Status cut(const std::string& from, const std::string& to, bool bothWays, bool on = true);
    base::Status heal(const std::string& from, const std::string& to, bool bothWays);
    void healAll();
    base::Status partition(const std::vector<std::vector<std::string>>& groups);
    base::Status delay(const std::string& from, const std::string& to, std::int64_t ms, std::int64_t jitterMs,
                       bool bothWays = false);
    base::Status drop(const std::string& from, const std::string& to, double share, bool bothWays = false);
    base::Status repeat(const std::string& from, const std::string& to, double share, bool bothWays = false);
    base::Status hold(const std::string& from, const std::string& to, bool bothWays = false, bool on = true);

    std::vector<observe::LinkFaults> set() const;         // links with a fault set by hand
    void addActions(std::vector<Action>& actions) const;  // those that would fill an empty table in the same way
    // What node `id` is sent about all links that begin or end at it: cuts at both ends, the rest where a link begins
    // (at both ends a delay would count twice), or where it ends if the other one takes no faults. Nodes with
    // `delayAtReceiver` know that only the receiver applies a delay, so both ends get it.
    std::vector<observe::LinkFaults> forNode(std::uint64_t id, std::int64_t linkDelayMs,
                                             bool delayAtReceiver = false) const;

private:
    using Link = std::pair<std::uint64_t, std::uint64_t>;
    struct Faults {
        bool cut = false;
        std::optional<std::int64_t> delayMs;  // instead of the pace's
        std::int64_t jitterMs = 0;
        double dropShare = 0, repeatShare = 0;
        bool hold = false;
        bool none() const { return !cut && !delayMs && dropShare == 0 && repeatShare == 0 && !hold; }
    };

    base::Result<std::vector<Link>> links(const std::string& from, const std::string& to, bool bothWays) const;
    base::Result<std::vector<std::uint64_t>> ids(const std::string& name) const;
    base::Status changeLinks(const std::string& from, const std::string& to, bool bothWays,
                             const std::function<void(Faults&)>& change);
    void forgetEmpty();

    bool takes(std::uint64_t id) const;

    struct Node {
        std::string name;
        std::uint64_t id = 0;
        bool takes = true;      // faults can be injected into its links
        bool hasTimers = true;  // its timers can be held and delayed
        friend bool operator==(const Node&, const Node&) = default;
    };
    std::vector<Node> m_nodes;
    std::map<Link, Faults> m_faults;
};

}  // namespace raftarium::control

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/observe/feed/feed_links.h"

#include "cluster/observe/feed/feed_parts.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <set>

namespace raftarium::observe {

namespace {

constexpr std::size_t kLinesMax = 3;

class Change {
public:
    Change(const Event& event, const Links& then, const Links& now, const ClusterState& state)
        : m_event(event), m_then(then), m_now(now), m_state(state) {
        for (const auto& [id, node] : state.nodes)
            if (!node.left && (state.configuration.voters.empty() || state.isMember(id))) m_members.push_back(id);
    }

    std::vector<FeedLine> lines() {
        if (m_then == m_now) return {};
        // A delay that all links have belongs to the pace of the cluster.
        if (!m_then.empty() && whole(m_now))
            return whole(m_then) ? delayOfAll() : std::vector{say(Say::allHealed, {}, 1)};
        if (!cuts()) pairs();
        onEveryLink([](const LinkFaults& link) { return link.hold ? 1.0 : 0.0; }, Say::held, Say::allHeld, nullptr);
        onEveryLink([](const LinkFaults& link) { return link.dropShare; }, Say::lossy, Say::allLossy,
                    [](double share) { return text(std::lround(share * 100)); });
        onEveryLink([](const LinkFaults& link) { return static_cast<double>(link.delayNs); }, Say::slow, Say::allSlow,
                    [](double delay) { return milliseconds(static_cast<TimeNs>(delay)); });
        if (m_lines.size() <= kLinesMax) return std::move(m_lines);
        std::set<NodeId> ends;
        for (const auto& [from, to] : m_changed) ends.insert({from, to});
        return {say(Say::linksChanged, {namesOf(m_state, {ends.begin(), ends.end()})}, 1)};
    }

private:
    // Nothing is cut, held or lost, and all links between the members that they join are equally slow.
    bool whole(const Links& links) const {
        std::set<TimeNs> delays;
        std::set<NodeId> joined;
        for (const auto& [ends, link] : links) {
            if (link.cut || link.hold || link.dropShare > 0 || link.duplicateShare > 0) return false;
            delays.insert(link.delayNs);
            joined.insert(ends.first);
        }
        if (links.empty()) return true;
        const bool all = joined.size() > 2 || joined.size() == m_members.size();
        return all && delays.size() == 1 && links.size() == joined.size() * (joined.size() - 1);
    }
    // New links get the delay of the old ones, which is no news.
    std::vector<FeedLine> delayOfAll() const {
        const TimeNs then = m_then.begin()->second.delayNs, now = m_now.empty() ? 0 : m_now.begin()->second.delayNs;
        if (then == now || now == 0) return {};
        return {say(Say::allSlow, {milliseconds(now)}, 1)};
    }
    FeedLine say(Say what, std::initializer_list<base::TextValue> values, std::uint8_t severity) const {
        return feedLine(m_event, what, values, severity);
    }
    std::string name(NodeId id) const { return m_state.nameOf(id); }
    static LinkFaults of(const Links& links, NodeId from, NodeId to) {
        const auto found = links.find({from, to});
        return found == links.end() ? LinkFaults{} : found->second;
    }
    bool isCut(NodeId from, NodeId to) const { return of(m_now, from, to).cut; }

    // Members that no way of open links joins are groups of their own. True if the groups say all about what is cut.
    bool cuts() {
        std::vector<std::vector<NodeId>> groups;
        std::vector<NodeId> rest = m_members;
        while (!rest.empty()) {
            std::vector<NodeId> group{rest.front()};
            rest.erase(rest.begin());
            for (std::size_t i = 0; i < group.size(); ++i) {
                const auto near = std::stable_partition(rest.begin(), rest.end(), [&](NodeId other) {
                    return isCut(group[i], other) && isCut(other, group[i]);
                });
                group.insert(group.end(), near, rest.end());
                rest.erase(near, rest.end());
            }
            groups.push_back(std::move(group));
        }
        const auto cutsInside = [&](const std::vector<NodeId>& group) {
            return std::any_of(group.begin(), group.end(), [&](NodeId a) {
                return std::any_of(group.begin(), group.end(), [&](NodeId b) { return a != b && isCut(a, b); });
            });
        };
        if (groups.size() < 2 || std::any_of(groups.begin(), groups.end(), cutsInside)) return false;
        std::string sides;
        for (const auto& group : groups) sides += (sides.empty() ? "" : " | ") + namesOf(m_state, group);
        const auto hasChanged = [this](const auto& link) {
            return of(m_then, link.first.first, link.first.second).cut != isCut(link.first.first, link.first.second);
        };
        if (std::ranges::any_of(m_now, hasChanged) || std::ranges::any_of(m_then, hasChanged))
            m_lines.push_back(say(Say::divided, {sides}, 2));
        return true;
    }

    void pairs() {
        for (const NodeId a : m_members) {
            for (const NodeId b : m_members) {
                if (a >= b) continue;
                const bool there = of(m_then, a, b).cut, back = of(m_then, b, a).cut;
                if (there == isCut(a, b) && back == isCut(b, a)) continue;
                m_changed.insert({a, b});
                if (isCut(a, b) && isCut(b, a))
                    m_lines.push_back(say(Say::cut, {name(a), name(b)}, 2));
                else if (isCut(a, b) || isCut(b, a))
                    m_lines.push_back(say(Say::cutOneWay, {name(isCut(a, b) ? a : b), name(isCut(a, b) ? b : a)}, 2));
                else
                    m_lines.push_back(say(Say::healed, {name(a), name(b)}, 1));
            }
        }
    }

    // A member that joins gets links like those of the others, which is no news.
    bool onlyJoined(const std::vector<std::pair<NodeId, NodeId>>& changed,
                    const std::function<double(const LinkFaults&)>& value, double now) const {
        std::set<NodeId> before;
        for (const auto& [ends, link] : m_then) {
            if (value(link) != now) return false;
            before.insert({ends.first, ends.second});
        }
        return !before.empty() && std::none_of(changed.begin(), changed.end(), [&before](const auto& ends) {
            return before.contains(ends.first) && before.contains(ends.second);
        });
    }

    // One value of the links: the same on all of them, or link by link.
    void onEveryLink(const std::function<double(const LinkFaults&)>& value, Say one, Say all,
                     const std::function<std::string(double)>& written) {
        std::vector<std::pair<NodeId, NodeId>> changed;
        std::set<double> values;
        for (const NodeId a : m_members)
            for (const NodeId b : m_members) {
                if (a == b) continue;
                const double now = value(of(m_now, a, b));
                values.insert(now);
                if (now != value(of(m_then, a, b))) changed.emplace_back(a, b);
            }
        if (changed.empty() || (values.size() == 1 && onlyJoined(changed, value, *values.begin()))) return;
        const auto add = [&](Say what, std::initializer_list<base::TextValue> names, double now) {
            m_lines.push_back(say(what, names, 1));
            if (written && now > 0) m_lines.back().text.values.emplace_back(written(now));
        };
        if (values.size() == 1 && *values.begin() > 0 && m_members.size() > 2) return add(all, {}, *values.begin());
        for (const auto& [from, to] : changed) {
            m_changed.insert({from, to});
            const double now = value(of(m_now, from, to));
            add(now > 0 ? one : Say::linkWorks, {name(from), name(to)}, now);
        }
    }

    const Event& m_event;
    const Links &m_then, &m_now;
    const ClusterState& m_state;
    std::vector<NodeId> m_members;
    std::set<std::pair<NodeId, NodeId>> m_changed;
    std::vector<FeedLine> m_lines;
};

}  // namespace

std::vector<FeedLine> tellLinks(const Event& event, const Links& then, const Links& now, const ClusterState& state) {
    return Change(event, then, now, state).lines();
}

}  // namespace raftarium::observe

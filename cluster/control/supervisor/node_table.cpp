// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/supervisor/node_table.h"

#include "cluster/common/base/clock.h"
#include "cluster/common/clock/clock_owner.h"
#include "cluster/control/spec/paths.h"
#include "cluster/control/spec/spec_file.h"
#include "cluster/control/supervisor/proxied_process.h"
#include "cluster/control/why_not.h"

#include <algorithm>
#include <span>
#include <utility>

namespace raftarium::control {

using observe::ProcessState;

bool NodeEntry::servesControl() const {
    return proxied ? proxyReady && proxied->bothRun() : pid != 0 && state == ProcessState::running;
}

NodeTable::NodeTable(ClusterSpec spec, Report report, clock::ClockPtr clock)
    : m_report(std::move(report)),
      m_clock(std::move(clock)),
      m_delaysAtReceiver(m_clock->isShared() && !spec.scripted),
      m_spec(std::move(spec)) {
    for (const NodeSpec& node : m_spec.nodes) {
        NodeEntry& entry = m_nodes.emplace_back();
        entry.spec = node;
        if (node.isForeign()) entry.state = ProcessState::running;  // assumed until the first poll
    }
}

void NodeTable::changed() {
    ++m_changes;
    m_changed.notify_all();
}

void NodeTable::publish(const NodeEntry& node) {
    observe::Event event;
    event.atNs = m_clock->stamp();
    event.node = node.spec.id;
    event.kind = observe::ProcessChanged{node.state,   node.spec.name,    node.exitCode,   node.signal,
                                         node.message, node.powerFailure, node.syncedIndex};
    m_report(std::move(event));
    changed();
}

NodeTable::View NodeTable::view() const {
    const MutexLock lock(m_mutex);
    return {m_spec, m_nodes};
}

ClusterStatus NodeTable::status() const {
    View now = view();
    ClusterStatus out;
    for (const NodeEntry& node : now.nodes) {
        if (node.removed) continue;
        out.nodes.push_back({node.spec, node.state, node.pid, node.text.english(),
                             logFile(now.spec.directory, node.spec.name), node.text});
        out.nodes.back().message = node.message;
        out.nodes.back().version = node.version;
    }
    out.spec = std::move(now.spec);
    out.clock = m_clock;
    return out;
}

ClusterSpec NodeTable::spec() const {
    const MutexLock lock(m_mutex);
    return m_spec;
}

std::vector<NodeEntry> NodeTable::nodes() const {
    const MutexLock lock(m_mutex);
    return m_nodes;
}

NodeEntry NodeTable::at(std::size_t index) const {
    const MutexLock lock(m_mutex);
    return m_nodes.at(index);
}

base::Result<std::size_t> NodeTable::find(const std::string& name) const {
    const MutexLock lock(m_mutex);
    std::vector<std::string> names;
    for (std::size_t i = 0; i < m_nodes.size(); ++i) {
        if (m_nodes[i].removed) continue;
        if (m_nodes[i].spec.name == name) return i;
        names.push_back(m_nodes[i].spec.name);
    }
    return unknownNode(name, names);
}

base::Status NodeTable::changeSpec(const std::function<void(ClusterSpec&)>& change) {
    const MutexLock lock(m_mutex);
    ClusterSpec changed = m_spec;
    change(changed);
    if (auto written = writeSpec(changed); !written) return written;
    takeSpec(std::move(changed));
    return {};
}

void NodeTable::reset(ClusterSpec spec) {
    const MutexLock lock(m_mutex);
    takeSpec(std::move(spec));
    // A node that comes back must have its old place, because a replay depends on the order.
    const std::span<const NodeSpec> order = m_spec.nodes;
    std::ranges::stable_sort(m_nodes, {}, [order](const NodeEntry& node) {
        return node.removed ? order.end() : std::ranges::find(order, node.spec.name, &NodeSpec::name);
    });
    for (NodeEntry& node : m_nodes) {
        node.exitCode = node.signal = 0;
        node.text = {};
        node.message.clear();
    }
}

void NodeTable::takeSpec(ClusterSpec spec) {
    m_spec = std::move(spec);
    std::vector<NodeSpec> added = m_spec.nodes;
    for (NodeEntry& node : m_nodes) {
        if (node.removed) continue;
        // Our nodes are matched by name, which survives a wipe. Remote members are matched by ID, which survives a
        // rename.
        const auto it = std::find_if(added.begin(), added.end(), [&](const NodeSpec& one) {
            return node.spec.isForeign() ? one.id == node.spec.id : one.name == node.spec.name;
        });
        if (it != added.end()) {
            const bool moved =
                node.spec.isForeign() && (node.spec.name != it->name || node.spec.clientUrls != it->clientUrls);
            // Observers know a process by its ID, so they see one end and another begin.
            const bool hasNewId = node.pid != 0 && node.spec.id != it->id;
            if (hasNewId) {
                NodeEntry former;
                former.spec = node.spec;
                publish(former);
            }
            node.spec = std::move(*it);
            if (moved || hasNewId) publish(node);
            added.erase(it);
            continue;
        }
        node.removed = true;
        node.state = ProcessState::stopped;
        node.text = {RAFTARIUM_TEXT("Control", "removed from the cluster"), {}};
        node.message.clear();
        publish(node);
    }
    for (NodeSpec& node : added) {
        NodeEntry& entry = m_nodes.emplace_back();
        entry.spec = std::move(node);
        if (!entry.spec.isForeign()) continue;  // our nodes are published when they start
        entry.state = ProcessState::unreachable;
        publish(entry);
    }
}

void NodeTable::setSockets(const std::string& directory, const std::string& learnerUrl) {
    const MutexLock lock(m_mutex);
    const auto set = [&](NodeSpec& node) {
        if (node.isForeign()) return;
        node.adminSocket = directory + "/" + node.name;
        if (!learnerUrl.empty()) node.clientUrls = {learnerUrl};
    };
    for (NodeSpec& node : m_spec.nodes) set(node);
    for (NodeEntry& node : m_nodes) set(node.spec);
}

base::Result<NodeEntry> NodeTable::begin(std::size_t index) {
    const MutexLock lock(m_mutex);
    NodeEntry& node = m_nodes.at(index);
    if (node.removed)
        return base::sayError(base::Errc::notFound,
                              {RAFTARIUM_TEXT("Control", "{0} was removed from the cluster"), {node.spec.name}});
    if (node.state != ProcessState::stopped) return alreadyRunning(node.spec.name, node.state);
    node.state = ProcessState::starting;
    node.starts++;
    node.wakes++;
    node.wasRunning = false;
    node.exitCode = node.signal = 0;
    node.text = {};
    node.message.clear();
    return node;
}

void NodeTable::notStarted(std::size_t index, base::Text why) {
    std::string message = why.english();
    exited(index, 0, 0, std::move(why), std::move(message));
}

void NodeTable::setProxied(std::size_t index, std::shared_ptr<ProxiedProcess> process, std::string version) {
    const MutexLock lock(m_mutex);
    NodeEntry& node = m_nodes.at(index);
    node.proxied = std::move(process);
    node.version = std::move(version);
}

void NodeTable::setProxyReady(std::size_t index, std::uint64_t starts) {
    const MutexLock lock(m_mutex);
    NodeEntry& node = m_nodes.at(index);
    if (node.starts != starts || !node.proxied) return;
    node.proxyReady = true;
    node.text = {RAFTARIUM_TEXT("Control", "etcd serves clients once it has reached a quorum"), {}};
}

void NodeTable::launching(std::size_t index) {
    const MutexLock lock(m_mutex);
    publish(m_nodes.at(index));
}

void NodeTable::started(std::size_t index, pid_t pid) {
    const MutexLock lock(m_mutex);
    m_nodes.at(index).pid = pid;
    changed();
}

void NodeTable::serves(std::size_t index, std::uint64_t starts, base::Text problem) {
    const MutexLock lock(m_mutex);
    NodeEntry& node = m_nodes.at(index);
    if (node.starts != starts || !node.listens()) return;
    const bool isNews = !node.wasRunning || !problem.english().empty();
    node.state = ProcessState::running;
    node.wasRunning = true;
    node.text = std::move(problem);
    node.message = node.text.english();
    if (isNews) publish(node);
}

bool NodeTable::paused(std::size_t index, std::uint64_t starts) {
    const MutexLock lock(m_mutex);
    NodeEntry& node = m_nodes.at(index);
    if (node.starts != starts || node.pid == 0) return false;
    node.state = ProcessState::paused;
    publish(node);
    return true;
}

bool NodeTable::resumed(std::size_t index, std::uint64_t starts) {
    const MutexLock lock(m_mutex);
    NodeEntry& node = m_nodes.at(index);
    if (node.starts != starts || node.pid == 0) return false;
    node.wakes++;
    node.state = node.wasRunning ? ProcessState::running : ProcessState::starting;
    publish(node);
    return true;
}

void NodeTable::exited(std::size_t index, int exitCode, int signal, base::Text text, std::string message) {
    const MutexLock lock(m_mutex);
    NodeEntry& node = m_nodes.at(index);
    node.state = ProcessState::stopped;
    clock::ClockOwner::releaseSlot(*m_clock, node.pid);
    node.pid = 0;
    node.proxied.reset();
    node.proxyReady = false;
    node.exitCode = exitCode;
    node.signal = signal;
    node.text = std::move(text);
    node.message = std::move(message);
    publish(node);
    node.powerFailure = false;
    node.syncedIndex = 0;
}

void NodeTable::expectPowerFailure(std::size_t index, std::uint64_t syncedIndex) {
    const MutexLock lock(m_mutex);
    NodeEntry& node = m_nodes.at(index);
    if (node.pid == 0) return;
    node.powerFailure = true;
    node.syncedIndex = syncedIndex;
}

void NodeTable::heard(std::uint64_t id, bool answers, base::Text why) {
    const MutexLock lock(m_mutex);
    const ProcessState now = answers ? ProcessState::running : ProcessState::unreachable;
    for (NodeEntry& node : m_nodes) {
        if (node.removed || !node.spec.isForeign() || node.spec.id != id) continue;
        const bool isNews = std::exchange(node.state, now) != now;
        node.text = answers ? base::Text{} : std::move(why);
        node.message = node.text.english();
        if (isNews) publish(node);
        return;
    }
}

NodeEntry NodeTable::settled(std::size_t index) {
    const MutexLock lock(m_mutex);
    m_changed.wait(m_mutex, [&] {
        m_mutex.assertHeld();
        return m_nodes.at(index).pid != 0 || m_nodes.at(index).state == ProcessState::stopped;
    });
    return m_nodes.at(index);
}

bool NodeTable::awaitEnd(const std::vector<std::pair<std::size_t, NodeEntry>>& nodes,
                         std::chrono::milliseconds within) {
    const MutexLock lock(m_mutex);
    return m_changed.wait_for(m_mutex, within, [&] {
        return std::all_of(nodes.begin(), nodes.end(), [&](const auto& one) {
            m_mutex.assertHeld();
            const NodeEntry& now = m_nodes.at(one.first);
            return now.state == ProcessState::stopped || now.starts != one.second.starts;
        });
    });
}

std::uint64_t NodeTable::changes() const {
    const MutexLock lock(m_mutex);
    return m_changes;
}

void NodeTable::awaitChange(std::uint64_t seen, std::optional<std::chrono::milliseconds> within) {
    const MutexLock lock(m_mutex);
    const auto isOver = [&] {
        m_mutex.assertHeld();
        return m_ending || m_changes != seen;
    };
    if (within)
        m_changed.wait_for(m_mutex, *within, isOver);
    else
        m_changed.wait(m_mutex, isOver);
}

void NodeTable::end() {
    const MutexLock lock(m_mutex);
    m_ending = true;
    changed();
}

bool NodeTable::ending() const {
    const MutexLock lock(m_mutex);
    return m_ending;
}

}  // namespace raftarium::control

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/supervisor/settings.h"

#include "cluster/common/base/clock.h"
#include "cluster/common/telemetry/hanging_disk.h"
#include "cluster/control/capabilities.h"
#include "cluster/control/engine.h"
#include "cluster/control/etcd_program.h"
#include "cluster/control/spec/paths.h"
#include "cluster/control/supervisor/proxied_process.h"

#include <algorithm>

namespace raftarium::control {

using observe::ProcessState;

namespace {

constexpr std::chrono::milliseconds kServesLookEvery{10};
constexpr std::chrono::seconds kTakenWithin{10};
constexpr std::chrono::seconds kProxyReadyWithin{60};  // a proxy reads the whole WAL before it listens
constexpr std::int64_t kTicksPerHeartbeat = 10;
constexpr observe::TimeNs kSyncDelayMax = 60 * base::kSecond;  // or telemetry::kHangingNs

client::PaceSettings paceSettings(const ClusterSpec& spec) {
    client::PaceSettings settings;
    settings.tickNs = spec.timing.heartbeatMs * base::kMillisecond / kTicksPerHeartbeat;
    settings.heartbeatTicks = kTicksPerHeartbeat;
    settings.electionTicks =
        static_cast<std::uint32_t>(spec.timing.electionMs * kTicksPerHeartbeat / spec.timing.heartbeatMs);
    settings.preVote = spec.preVote ? 1 : 0;
    settings.checkQuorum = spec.checkQuorum ? 1 : 0;
    return settings;
}

// A node without data joins under the ID that the cluster has for its peer URL. That ID is new to the supervisor if the
// member was added with etcdctl, or if the change was committed after it had timed out. Returns true if the ID changed.
bool adoptIdOfProcess(NodeTable& table, const NodeEntry& node) {
    if (!table.clock()->isShared() || !table.spec().reconfigured) return false;
    const clock::ClockFile& file = *table.clock()->file();
    const auto slot = std::ranges::find_if(file.pids, [&node](const auto& pid) { return pid == node.pid; });
    const std::uint64_t id = slot == file.pids.end() ? 0 : file.nodeIds[slot - file.pids.begin()].load();
    if (id == 0 || std::ranges::count(table.spec().nodes, id, &NodeSpec::id) > 0) return false;
    const base::Status written = table.changeSpec([&](ClusterSpec& spec) {
        for (NodeSpec& each : spec.nodes) {
            if (each.name != node.spec.name) continue;
            each.id = id;
            each.rejoinsAsLearner = false;
        }
    });
    return written.ok();
}

}  // namespace

Settings::Settings(NodeTable& table, const NodeAccess& access)
    : m_table(table), m_access(access), m_faults({}), m_thread([this] { run(); }) {}

Settings::~Settings() { m_thread.join(); }

bool Settings::needsSettings(const NodeEntry& node) const {
    const MutexLock lock(m_mutex);
    const auto sent = m_sent.find(node.spec.name);
    return node.listens() && !node.isGone() && (sent == m_sent.end() || sent->second.wakes != node.wakes);
}

bool Settings::isBehind() const {
    return std::ranges::any_of(m_table.nodes(), [this](const NodeEntry& node) {
        return node.state == ProcessState::starting || needsSettings(node);
    });
}

void Settings::run() {
    while (!m_table.ending()) {
        const std::uint64_t seen = m_table.changes();
        bool waiting = !configureProxies();
        const std::vector<NodeEntry> nodes = m_table.nodes();
        for (std::size_t index = 0; index < nodes.size(); ++index) {
            if (!needsSettings(nodes[index])) continue;
            // Checking an etcd node without a quorum blocks, which must not delay the nodes that are still suspended.
            const bool postponed = nodes[index].proxied && !configureProxies();
            if (postponed || !sendInitial(index, nodes[index])) waiting = true;
        }
        m_table.awaitChange(seen, waiting ? std::optional<std::chrono::milliseconds>(kServesLookEvery) : std::nullopt);
    }
}

// Returns true if no etcd node is waiting for its proxy anymore.
bool Settings::configureProxies() {
    bool done = true;
    const std::vector<NodeEntry> nodes = m_table.nodes();
    for (std::size_t index = 0; index < nodes.size(); ++index) {
        const NodeEntry& node = nodes[index];
        if (!node.proxied || node.pid == 0 || node.proxyReady) continue;
        const base::Status sent = configureProxy(index, node);
        if (sent) continue;
        done = false;
        if (!shouldRetry(node, kProxyReadyWithin))
            node.proxied->fail({RAFTARIUM_TEXT("Control", "etcd was stopped because its proxy is down ({0}); see {1}"),
                                {textOf(sent.error()), proxyLogFile(m_table.spec().directory, node.spec.name)}});
    }
    return done;
}

base::Status Settings::configureProxy(std::size_t index, const NodeEntry& node) {
    if (!listensOnAdminSocket(node.spec))
        return base::sayError(base::Errc::timeout, {RAFTARIUM_TEXT("Control", "not responding"), {}});
    const MutexLock order(m_order);
    if (auto sent = sendInOrder(node); !sent) return sent;
    m_table.setProxyReady(index, node.starts);
    node.proxied->release();
    return {};
}

// A node listens briefly before it knows its identity, and rejects requests until then.
bool Settings::shouldRetry(const NodeEntry& node, std::chrono::seconds within) {
    const MutexLock lock(m_mutex);
    SentSettings& sent = m_sent[node.spec.name];
    const auto now = std::chrono::steady_clock::now();
    if (!sent.refusedSince || sent.refusedWakes != node.wakes) {
        sent.refusedSince = now;
        sent.refusedWakes = node.wakes;
    }
    return now - *sent.refusedSince < within;
}

// Returns true if the node has its settings, or if retrying is pointless.
bool Settings::sendInitial(std::size_t index, const NodeEntry& node) {
    if (node.proxied && !node.proxyReady) return false;
    if (!engineOf(node.spec.engine).serves(node.spec, m_table.spec().credentials())) return false;
    const std::uint64_t before = version();
    const base::Status sent = node.proxied ? base::Status() : sendTo(node);  // a proxy already has them
    if (adoptIdOfProcess(m_table, node)) {
        (void)sendToAll();  // the faults of its links name it by ID
        return false;
    }
    if (!sent && shouldRetry(node, kTakenWithin)) return false;
    {
        const MutexLock lock(m_mutex);
        m_sent[node.spec.name].wakes = node.wakes;
    }
    base::Text problem;
    if (!sent) problem = {RAFTARIUM_TEXT("Control", "cannot set the pace and faults: {0}"), {textOf(sent.error())}};
    m_table.serves(index, node.starts, std::move(problem));
    // Concurrent changes only went to nodes marked as running, which this one was not yet.
    if (!node.proxied && version() != before) (void)sendTo(node);
    return true;
}

std::optional<client::ControlState> Settings::stateOf(const std::string& node) const {
    std::shared_ptr<client::ControlClient> control;
    {
        const MutexLock lock(m_mutex);
        if (const auto sent = m_sent.find(node); sent != m_sent.end()) control = sent->second.control;
    }
    if (!control) return std::nullopt;
    auto state = control->state();
    return state ? std::optional(std::move(*state)) : std::nullopt;
}

std::uint64_t Settings::version() const {
    const MutexLock lock(m_mutex);
    return m_version;
}

void Settings::noteChange() {
    const MutexLock lock(m_mutex);
    ++m_version;
}

// An injected failure is cleared once it has occurred or the process has exited.
observe::DiskFaults Settings::diskNow(const SentSettings& sent, const NodeEntry& node) {
    observe::DiskFaults disk = sent.disk;
    disk.failNext = disk.failNext && sent.diskStarts == node.starts && node.state != ProcessState::stopped;
    return disk;
}

base::Status Settings::sendTo(const NodeEntry& node) {
    const MutexLock order(m_order);
    return sendInOrder(node);
}

base::Status Settings::sendInOrder(const NodeEntry& node) {
    const ClusterSpec spec = m_table.spec();
    std::vector<observe::LinkFaults> links;
    observe::DiskFaults disk;
    bool knowsDisk = false;
    {
        const MutexLock lock(m_mutex);
        m_faults.setNodes(spec.nodes);
        links = m_faults.forNode(node.spec.id, spec.timing.linkDelayMs, m_table.delaysAtReceiver());
        const SentSettings& sent = m_sent[node.spec.name];
        disk = diskNow(sent, node);
        knowsDisk = disk == (sent.knowsStarts == node.starts ? sent.knows : observe::DiskFaults());
    }
    const std::shared_ptr control = m_access.control("unix:" + node.spec.adminSocket);
    if (!links.empty())
        if (auto set = control->setLinkFaults(links); !set) return set.error();
    if (!capabilitiesOf(node.spec.engine).liveSettings) return {};
    if (auto set = control->setPace(paceSettings(spec)); !set) return set.error();
    {
        const MutexLock lock(m_mutex);
        m_sent[node.spec.name].control = control;
    }
    if (knowsDisk) return {};
    if (auto set = control->setDiskFaults(disk); !set) return set.error();
    const MutexLock lock(m_mutex);
    SentSettings& sent = m_sent[node.spec.name];
    sent.knows = disk;
    sent.knowsStarts = node.starts;
    return {};
}

base::Status Settings::sendToAll() {
    base::Status first;
    const std::size_t count = m_table.nodes().size();
    for (std::size_t index = 0; index < count; ++index) {
        // Other nodes get all settings when they start, become reachable or resume.
        const auto running = [&]() -> std::optional<NodeEntry> {
            NodeEntry node = m_table.at(index);
            if (node.proxied && !node.proxyReady) {
                const MutexLock order(m_order);  // its proxy may be receiving the previous settings right now
                node = m_table.at(index);
            }
            if (!node.servesControl()) return std::nullopt;
            return node;
        };
        const std::optional<NodeEntry> node = running();
        if (!node) continue;
        const auto sent = sendTo(*node);
        if (!sent && first && running())
            first = base::sayError(sent.error().code, {RAFTARIUM_TEXT("Control", "{0} rejected the setting: {1}"),
                                                       {node->spec.name, textOf(sent.error())}});
    }
    return first;
}

base::Status Settings::changeFaults(const std::function<base::Status(FaultTable&)>& change) {
    {
        const std::vector<NodeSpec> nodes = m_table.spec().nodes;
        const MutexLock lock(m_mutex);
        m_faults.setNodes(nodes);
        if (auto changed = change(m_faults); !changed) return changed;
        ++m_version;
    }
    return sendToAll();
}

base::Status Settings::setDisk(const std::string& name, const observe::DiskFaults& disk) {
    const auto index = m_table.find(name);
    if (!index) return index.error();
    if (disk.syncDelayNs != telemetry::kHangingNs && (disk.syncDelayNs < 0 || disk.syncDelayNs > kSyncDelayMax)) {
        return base::sayError(
            base::Errc::invalidArgument,
            {RAFTARIUM_TEXT("Control", "invalid fsync delay {0} ms: use 0 to 60 s, or 24 h to freeze the disk"),
             {disk.syncDelayNs / base::kMillisecond}});
    }
    const NodeEntry node = m_table.at(*index);
    {
        const MutexLock lock(m_mutex);
        SentSettings& sent = m_sent[name];
        sent.disk = disk;
        sent.diskStarts = node.starts;
        ++m_version;
    }
    // A node that is not running gets the setting later.
    return node.state == ProcessState::running ? sendTo(node) : base::Status();
}

base::Status Settings::setPace(const PaceSpec& pace) {
    if (auto checked = checkPace(pace); !checked) return checked;
    const auto written = m_table.changeSpec([&](ClusterSpec& spec) {
        spec.timing = hasProxiedNode(spec) ? etcdPace(pace) : pace;
        spec.pace = presetOf(pace).value_or(spec.pace);
    });
    if (!written) return written;
    noteChange();
    return sendToAll();
}

base::Status Settings::setProtocol(std::optional<bool> preVote, std::optional<bool> checkQuorum) {
    const auto written = m_table.changeSpec([&](ClusterSpec& spec) {
        spec.preVote = preVote.value_or(spec.preVote);
        spec.checkQuorum = checkQuorum.value_or(spec.checkQuorum);
    });
    if (!written) return written;
    noteChange();
    return sendToAll();
}

void Settings::reset() {
    const MutexLock lock(m_mutex);
    m_faults = FaultTable({});
    m_sent.clear();
}

std::vector<Action> Settings::faultActions() {
    const std::vector<NodeSpec> nodes = m_table.spec().nodes;
    std::vector<Action> actions;
    for (const NodeSpec& node : nodes)
        if (const base::Nanoseconds delayNs = diskOf(node.name).syncDelayNs; delayNs != 0)
            actions.emplace_back(SlowDisk{node.name, delayNs / base::kMillisecond});
    const MutexLock lock(m_mutex);
    m_faults.setNodes(nodes);
    m_faults.addActions(actions);
    return actions;
}

std::vector<observe::LinkFaults> Settings::faults() {
    const std::vector<NodeSpec> nodes = m_table.spec().nodes;
    const MutexLock lock(m_mutex);
    m_faults.setNodes(nodes);
    return m_faults.set();
}

bool Settings::holdsTimers(std::uint64_t node) {
    const std::vector<NodeSpec> nodes = m_table.spec().nodes;
    const MutexLock lock(m_mutex);
    m_faults.setNodes(nodes);
    const std::vector<observe::LinkFaults> set = m_faults.set();
    return std::any_of(set.begin(), set.end(), [&](const observe::LinkFaults& link) {
        return link.hold && link.from == node && link.to == node;
    });
}

observe::DiskFaults Settings::diskOf(const std::string& name) const {
    const auto index = m_table.find(name);
    if (!index) return {};
    const NodeEntry node = m_table.at(*index);
    const MutexLock lock(m_mutex);
    const auto sent = m_sent.find(name);
    return sent == m_sent.end() ? observe::DiskFaults() : diskNow(sent->second, node);
}

}  // namespace raftarium::control

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/supervisor/members.h"

#include "cluster/common/telemetry/removed_exit.h"
#include "cluster/control/capabilities.h"
#include "cluster/control/client/receipt.h"
#include "cluster/control/given/first_disks.h"
#include "cluster/control/rewind/run_files.h"
#include "cluster/control/spec/paths.h"
#include "cluster/control/spec/ports.h"
#include "cluster/control/spec/spec_file.h"
#include "cluster/control/spec/tls_files.h"
#include "cluster/control/supervisor/stepped_task.h"
#include "cluster/control/why_not.h"

#include <algorithm>
#include <charconv>
#include <chrono>
#include <filesystem>
#include <unistd.h>

namespace raftarium::control {

using observe::ProcessState;
using ChangeKind = client::MemberChange::Kind;

namespace {

constexpr std::chrono::seconds kLeavesWithin{5};  // a removed member exits by itself after a second

std::uint32_t nextNumber(const ClusterSpec& spec) {
    std::uint32_t next = spec.nextNode;
    for (const NodeSpec& node : spec.nodes) {
        std::uint32_t number = 0;
        std::from_chars(node.name.data() + 1, node.name.data() + node.name.size(), number);
        next = std::max(next, number + 1);
    }
    return next;
}

// Returns a spec like those of the other nodes, with its own ports and directory.
NodeSpec nodeLikeOthers(const ClusterSpec& spec, std::uint32_t number, const std::vector<std::uint16_t>& ports) {
    const NodeSpec& other = spec.nodes.front();
    NodeSpec node;
    node.name = "n" + std::to_string(number);
    node.engine = other.engine;
    node.program = other.program;
    node.tls = spec.tls != ClientTls::off;
    node.peerTls = spec.peerTls;
    node.clientPort = ports.at(0);
    node.peerPort = ports.at(1);
    node.dataDir = spec.directory + "/" + node.name;
    if (!other.adminSocket.empty())
        node.adminSocket = other.adminSocket.substr(0, other.adminSocket.rfind('/') + 1) + node.name;
    return node;
}

base::Status deleteData(const std::string& directory) {
    std::error_code error;
    std::filesystem::remove_all(directory, error);
    if (error) return ioError("cannot delete " + directory, error.value());
    return {};
}

// A reservation keeps the user from creating clusters, which must not last for a whole pause.
void endReservationIfPausable(PortReservation& reservation, const NodeTable& table) {
    if (table.clock()->isShared()) reservation.lock = Fd();
}

bool hasData(const NodeSpec& node) {
    std::error_code error;
    return std::filesystem::exists(node.dataDir + "/member", error);
}

}  // namespace

// The earlier change may be waiting for a paused clock, so the caller's next command must not wait for this one.
std::unique_lock<std::mutex> Members::awaitEarlierChanges() {
    std::unique_lock lock(m_mutex, std::try_to_lock);
    if (lock) return lock;
    client::Receipt::current().confirm();
    lock.lock();
    return lock;
}

// A stepped task may wait through a whole pause, so it holds no lock. The tasks are queued instead.
std::unique_lock<std::mutex> Members::lockForChange() {
    return SteppedTask::current() != nullptr ? std::unique_lock<std::mutex>() : awaitEarlierChanges();
}

base::Result<std::string> Members::add(bool learner) {
    const auto lock = lockForChange();
    const ClusterSpec before = m_table.spec();
    const std::uint32_t number = nextNumber(before);
    auto reserved = reservePorts(2, memberId(before.token + before.instance, std::to_string(number)), before.name);
    if (!reserved) return reserved.error();
    endReservationIfPausable(*reserved, m_table);
    NodeSpec node = nodeLikeOthers(before, number, reserved->ports);
    const auto id = m_changes.make("", {learner ? ChangeKind::addLearner : ChangeKind::add, 0, node.peerUrl()});
    if (!id) return id.error();
    node.id = *id;
    const auto written = m_table.changeSpec([&](ClusterSpec& spec) {
        spec.nodes.push_back(node);
        spec.reconfigured = true;
        spec.nextNode = number + 1;
    });
    if (!written) {
        (void)m_changes.make("", {ChangeKind::remove, node.id});
        return written.error();
    }
    reserved->lock = Fd();
    m_changed();
    if (auto started = m_processes.start(node.name); !started) {
        return base::sayError(started.error().code,
                              {RAFTARIUM_TEXT("Control", "{0} was added as a member but did not start: {1}"),
                               {node.name, textOf(started.error())}});
    }
    return node.name;
}

base::Status Members::promote(const std::string& name) {
    const auto lock = lockForChange();
    const auto index = m_table.find(name);
    if (!index) return index.error();
    const std::uint64_t id = m_table.at(*index).spec.id;
    const auto promoted = m_changes.make("", {ChangeKind::promote, id});
    if (!promoted) return promoted.error();
    return {};
}

// Gives a removed member time to exit by itself, and then stops it.
base::Status Members::awaitExit(const std::string& name) {
    SteppedTask* const task = SteppedTask::current();
    if (task == nullptr) return m_processes.awaitLeave(name, kLeavesWithin);
    const auto index = m_table.find(name);
    if (!index) return index.error();
    const base::Nanoseconds deadlineNs = m_table.clock()->timerNow() + std::chrono::nanoseconds(kLeavesWithin).count();
    if (auto waited = task->await([&] { return !m_table.at(*index).listens(); }, deadlineNs); !waited) return waited;
    return m_processes.awaitLeave(name, {});
}

// Removes the node from the membership, stops its process and deletes its data.
base::Status Members::leave(const NodeEntry& node) {
    const auto removed = m_changes.make(node.spec.name, {ChangeKind::remove, node.spec.id});
    // The member may already have been removed, for example with etcdctl. Its own exit also proves the commit, which
    // the node that got the request may have missed.
    const auto index = m_table.find(node.spec.name);
    const bool hasExited = index && telemetry::exitedAsRemoved(m_table.at(*index).message);
    if (!removed && removed.error().code != base::Errc::notFound && !hasExited) return removed.error();
    if (auto ended = awaitExit(node.spec.name); !ended) return ended;
    return deleteData(node.spec.dataDir);
}

base::Status Members::remove(const std::string& name) {
    const auto lock = lockForChange();
    const auto index = m_table.find(name);
    if (!index) return index.error();
    if (auto left = leave(m_table.at(*index)); !left) return left;
    const auto written = m_table.changeSpec([&](ClusterSpec& spec) {
        spec.nextNode = nextNumber(spec);
        spec.reconfigured = true;
        std::erase_if(spec.nodes, [&](const NodeSpec& node) { return node.name == name; });
    });
    if (!written) return written;
    const std::string directory = m_table.spec().directory;
    for (const tls::CertificateFiles& own : {memberFiles(directory, name), peerFiles(directory, name)})
        for (const std::string& file : {own.certFile, own.keyFile}) ::unlink(file.c_str());  // its name is never reused
    return {};
}

base::Status Members::forceNew(const std::string& name) {
    const auto lock = awaitEarlierChanges();
    const auto index = m_table.find(name);
    if (!index) return index.error();
    if (!hasData(m_table.at(*index).spec))
        return base::sayError(
            base::Errc::notFound,
            {RAFTARIUM_TEXT("Control",
                            "cannot recover the cluster from {0} because that node has no data: choose another node"),
             {name}});
    if (auto started = m_processes.restart(name, {"--force-new-cluster"}); !started) return started;
    return m_table.changeSpec([&](ClusterSpec& spec) {
        spec.nextNode = nextNumber(spec);
        spec.reconfigured = true;
        std::erase_if(spec.nodes, [&](const NodeSpec& node) { return node.name != name; });
    });
}

// As etcd's manual prescribes, the cluster learns the new URL before the member listens on it.
base::Status Members::update(const std::string& name, std::uint16_t peerPort) {
    {
        const auto lock = lockForChange();
        const auto index = m_table.find(name);
        if (!index) return index.error();
        NodeSpec node = m_table.at(*index).spec;
        const std::string own = m_table.spec().name;
        auto reserved =
            peerPort == 0 ? reservePorts(1, memberId(node.peerUrl(), name), own) : reservePort(peerPort, own);
        if (!reserved) return reserved.error();
        endReservationIfPausable(*reserved, m_table);
        node.peerPort = reserved->ports.front();
        node.knownPeerPort = 0;
        if (const auto updated = m_changes.make("", {ChangeKind::update, node.id, node.peerUrl()}); !updated)
            return updated.error();
        const auto written = m_table.changeSpec([&](ClusterSpec& spec) {
            spec.reconfigured = true;
            for (NodeSpec& one : spec.nodes)
                if (one.name == name) one = node;
        });
        if (!written) return written;
    }
    const auto index = m_table.find(name);
    if (!index || m_table.at(*index).state == ProcessState::stopped) return {};
    // The other nodes must have read the node's last messages before they dial its new port.
    if (SteppedTask* const task = SteppedTask::current()) {
        if (auto stopped = m_processes.stop(name); !stopped) return stopped;
        if (auto waited = task->await({}, 0); !waited) return waited;
    }
    return m_processes.restart(name);
}

base::Status Members::wipe(const std::string& name) {
    const auto lock = lockForChange();
    if (name == "*") return wipeAll();
    const auto index = m_table.find(name);
    if (!index) return index.error();
    for (const NodeEntry& other : m_table.nodes()) {
        if (other.removed || other.spec.name == name) continue;
        if (hasData(other.spec) || other.state != ProcessState::stopped) return rejoin(*index);
    }
    const NodeEntry node = m_table.at(*index);
    const bool runs = node.state != ProcessState::stopped;
    if (runs)
        if (auto killed = m_processes.kill(name); !killed) return killed;
    if (auto deleted = deleteData(node.spec.dataDir); !deleted) return deleted;
    // No cluster is left to join. etcd also derives its ID from its current peer URL, which differs in a copy.
    if (const ClusterSpec spec = m_table.spec(); spec.reconfigured || hasProxiedNode(spec))
        if (auto written = m_table.changeSpec(makeFirstMembers); !written) return written;
    return runs ? m_processes.start(name) : base::Status{};
}

// Replaces a wiped member of a running cluster with an empty one that has a new ID but the same name and addresses.
base::Status Members::rejoin(std::size_t index) {
    const NodeEntry node = m_table.at(index);
    const NodeSpec& spec = node.spec;
    const auto isLearner = m_changes.isLearner(spec);
    if (!isLearner) {
        return base::sayError(
            isLearner.error().code,
            {RAFTARIUM_TEXT("Control",
                            "wiping only {0} is not safe, because a member that forgets its vote and its log could "
                            "vote twice in a term and lose acknowledged writes. The member must be removed from the "
                            "cluster and added again, which requires the other nodes to be running: {1}"),
             {spec.name, textOf(isLearner.error())}});
    }
    // If the wipe has to be repeated, the cluster may no longer know the member.
    if (*isLearner != spec.rejoinsAsLearner) {
        const auto noted = m_table.changeSpec([&](ClusterSpec& changed) {
            for (NodeSpec& one : changed.nodes)
                if (one.name == spec.name) one.rejoinsAsLearner = *isLearner;
        });
        if (!noted) return noted;
    }
    if (auto left = leave(node); !left) return left;
    // If the node is started before it is a member again, it must not bootstrap a cluster under its old ID.
    if (auto marked = m_table.changeSpec([](ClusterSpec& changed) { changed.reconfigured = true; }); !marked)
        return marked;
    const auto added =
        m_changes.make(spec.name, {*isLearner ? ChangeKind::addLearner : ChangeKind::add, 0, spec.peerUrl()});
    if (!added) {
        return base::sayError(added.error().code,
                              {RAFTARIUM_TEXT("Control",
                                              "{0} was removed from the cluster and wiped, but could not be added "
                                              "back: {1}; wipe the node again to retry"),
                               {spec.name, textOf(added.error())}});
    }
    // If somebody has started the node meanwhile, it may have taken its old ID from a member that lags behind.
    if (m_table.at(index).spec.id != *added) {
        if (auto ended = m_processes.awaitLeave(spec.name, {}); !ended) return ended;
        if (auto deleted = deleteData(spec.dataDir); !deleted) return deleted;
    }
    const auto written = m_table.changeSpec([&](ClusterSpec& changed) {
        for (NodeSpec& one : changed.nodes) {
            if (one.name != spec.name) continue;
            one.id = *added;
            one.knownPeerPort = 0;
            one.rejoinsAsLearner = false;
        }
    });
    if (!written) return written;
    m_changed();  // first, so that no message to the new ID escapes the faults of its links
    return m_processes.start(spec.name);
}

base::Status Members::wipeAll() {
    std::vector<std::string> directories;
    for (const NodeEntry& node : m_table.nodes()) {
        if (node.removed) continue;
        if (node.state != ProcessState::stopped) return alreadyRunning(node.spec.name, node.state);
        directories.push_back(node.spec.dataDir);
    }
    for (const std::string& directory : directories)
        if (auto deleted = deleteData(directory); !deleted) return deleted;
    if (auto removed = removeAllBranches(m_table.spec().directory); !removed) return removed;
    const bool hasGivenLogs = hasGivenNodes(m_table.spec());
    base::Status status = m_table.changeSpec([hasGivenLogs](ClusterSpec& spec) {
        makeFirstMembers(spec);
        if (!hasGivenLogs) spec.logs.clear();
    });
    if (status && hasGivenLogs) status = writeGivenDisks(m_processes.program(), m_table.spec());
    return status;
}

void Members::makeFirstMembers(ClusterSpec& spec) {
    spec.reconfigured = false;
    for (NodeSpec& node : spec.nodes) {
        node.knownPeerPort = 0;
        node.rejoinsAsLearner = false;
        node.id = memberId(node.peerUrl(), spec.token);
    }
}

}  // namespace raftarium::control

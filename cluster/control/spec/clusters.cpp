// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Creating, listing and deleting clusters.
#include "cluster/common/base/coding.h"
#include "cluster/control/capabilities.h"
#include "cluster/control/controller.h"
#include "cluster/control/etcd_program.h"
#include "cluster/control/given/first_disks.h"
#include "cluster/control/given/log_notation.h"
#include "cluster/control/rewind/run_files.h"
#include "cluster/control/socket/remote_cluster.h"
#include "cluster/control/spec/copy_cluster.h"
#include "cluster/control/spec/data_home.h"
#include "cluster/control/spec/paths.h"
#include "cluster/control/spec/ports.h"
#include "cluster/control/spec/spec_file.h"
#include "cluster/control/spec/temporary_marker.h"
#include "cluster/control/spec/tls_files.h"
#include "cluster/control/supervisor/cluster_lock.h"
#include "cluster/control/why_not_etcd.h"

#include <algorithm>
#include <fcntl.h>
#include <filesystem>
#include <sys/file.h>
#include <sys/random.h>

namespace raftarium::control {
namespace {

namespace fs = std::filesystem;

// One creation at a time, so that two do not choose the same ports.
base::Result<Fd> lockCreation() {
    const std::string path = clustersDirectory() + "/.creating";
    Fd file(::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600));
    if (!file) return ioError("cannot open " + path, errno);
    while (::flock(file.get(), LOCK_EX) != 0) {
        if (errno != EINTR) return ioError("cannot lock " + path, errno);
    }
    return file;
}

std::vector<std::string> clusterNames() {
    std::vector<std::string> names;
    std::error_code error;
    for (fs::directory_iterator it(clustersDirectory(), error), end; !error && it != end; it.increment(error)) {
        const std::string name = it->path().filename().string();
        std::error_code ignored;
        if (checkClusterName(name) && it->is_directory(ignored)) names.push_back(name);
    }
    std::sort(names.begin(), names.end());
    return names;
}

std::uint64_t randomNumber() {
    std::uint64_t value = 0;
    RAFTARIUM_CHECK(::getrandom(&value, sizeof value, 0) == sizeof value);
    return value;
}

ClusterStatus statusOf(const std::string& name) {
    ClusterStatus status;
    const std::string directory = clusterDirectory(name);
    const auto joined = joinCluster(name);
    if (joined)
        if (ClusterStatus reported = (*joined)->status(); reported.running || reported.problem.empty()) return reported;
    status.running = ClusterLock::holder(directory).held;
    auto spec = readSpec(directory);
    if (spec) {
        status.spec = std::move(*spec);
        // Errc::unavailable means that the supervisor started after the attempt to join it.
        const bool hasReason = !joined && joined.error().code != base::Errc::unavailable;
        if (status.running)
            status.problem = hasReason ? joined.error().text : "the supervisor of cluster " + name + " did not respond";
    } else {
        status.problem = spec.error().text;
    }
    status.spec.name = name;
    status.spec.directory = directory;
    const auto state = status.running ? observe::ProcessState::unreachable : observe::ProcessState::stopped;
    for (const NodeSpec& node : status.spec.nodes)
        status.nodes.push_back({node, state, 0, "", logFile(directory, node.name)});
    status.diskBytes = diskUse(directory);
    return status;
}

base::Status checkOptions(const CreateOptions& options) {
    if (auto checked = checkClusterName(options.name); !checked) return checked;
    if (auto reason = options.logs.empty() ? std::nullopt : whyNoGivenLogs(options)) return std::move(*reason);
    if (options.nodes >= 1 && options.nodes <= 9) return {};
    return base::sayError(
        base::Errc::invalidArgument,
        {RAFTARIUM_TEXT("Control", "cannot create a cluster of {0} nodes: choose 1 to 9"), {options.nodes}});
}

// Returns the absolute path of the etcd program, or an empty string if no node runs etcd.
base::Result<std::string> checkEtcdOptions(const CreateOptions& options) {
    if (!capabilitiesOf(options.engine).proxied) return std::string();
    if (options.etcdNodes < 0 || options.etcdNodes > options.nodes)
        return base::sayError(
            base::Errc::invalidArgument,
            {RAFTARIUM_TEXT("Control", "cannot run etcd on {0} nodes because the cluster has {1}: choose 1 to {1}"),
             {options.etcdNodes, options.nodes}});
    if (!options.checkQuorum) return etcdAlwaysChecksQuorum();
    if (!options.missingRule.empty())
        return base::sayError(
            base::Errc::unimplemented,
            {RAFTARIUM_TEXT("Control", "Raft rules cannot be disabled in etcd: use Raftarium nodes instead"), {}});
    auto version = etcdVersion(options.etcdProgram);
    if (!version) return version;
    if (options.etcdNodes != 0 && options.etcdNodes < options.nodes)
        if (auto mixes = checkMixesWithRaftarium(*version); !mixes) return mixes.error();
    return findEtcdProgram(options.etcdProgram);
}

// Makes the last nodes run etcd. In a mixed cluster, n1 and the nodes that are added later run Raftarium.
void assignEtcdNodes(ClusterSpec& spec, const CreateOptions& options, const std::string& program) {
    const int count = options.etcdNodes == 0 ? options.nodes : options.etcdNodes;
    for (auto node = spec.nodes.end() - count; node != spec.nodes.end(); ++node) {
        node->engine = options.engine;
        node->program = program;
    }
    spec.timing = etcdPace(spec.timing);
}

}  // namespace

std::set<std::uint16_t> portsOfAllClusters(const std::string& own) {
    std::set<std::uint16_t> ports;
    for (const std::string& name : clusterNames()) {
        const auto spec = readSpec(clusterDirectory(name));
        if (!spec) continue;
        for (const NodeSpec& node : spec->nodes) ports.insert({node.clientPort, node.peerPort, node.knownPeerPort});
        if (name != own) {
            for (const ClusterSpec& other : specsOfRuns(spec->directory))
                for (const NodeSpec& node : other.nodes) ports.insert({node.clientPort, node.peerPort});
        } else if (const auto first = readSpec(firstDisksOf(sessionDirectory(spec->directory)))) {
            // A copy's nodes keep redirecting a former member's original port, so a new member must not get it.
            for (const NodeSpec& node : first->nodes) ports.insert(node.knownPeerPort);
        }
    }
    return ports;
}

base::Result<PortReservation> reservePorts(std::size_t count, std::uint64_t seed, const std::string& own) {
    auto lock = lockCreation();
    if (!lock) return lock.error();
    auto ports = choosePorts(count, portsOfAllClusters(own), seed);
    if (!ports) return ports.error();
    return PortReservation{std::move(*lock), std::move(*ports)};
}

base::Result<PortReservation> reservePort(std::uint16_t port, const std::string& own) {
    auto lock = lockCreation();
    if (!lock) return lock.error();
    if (portsOfAllClusters(own).contains(port) || !portIsFree(port)) {
        return base::sayError(base::Errc::exists,
                              {RAFTARIUM_TEXT("Control", "port {0} is in use: choose another one"), {port}});
    }
    return PortReservation{std::move(*lock), {port}};
}

void useGivenLogs(CreateOptions& options, const GivenLogs& logs) {
    options.logs = formatGivenLogs(logs);
    options.nodes = static_cast<int>(logs.nodes.size());
    options.preVote = options.checkQuorum = false;
}

std::optional<base::Error> whyNoGivenLogs(const CreateOptions& options) {
    if (options.engine != EngineKind::raftarium)
        return base::sayError(base::Errc::invalidArgument,
                              {RAFTARIUM_TEXT("GivenLogs",
                                              "Real etcd cannot start from given logs, because it appends entries of "
                                              "its own at each start and cannot be paused. Use Raftarium nodes."),
                               {}});
    if (options.missingRule.empty()) return std::nullopt;
    return base::sayError(base::Errc::invalidArgument,
                          {RAFTARIUM_TEXT("GivenLogs", "A cluster with given logs needs all of Raft’s rules."), {}});
}

namespace {

std::string temporaryMarkerOf(const std::string& directory) { return directory + "/temporary"; }

// `complete` may add files to the directory before it gets the cluster's name.
base::Result<ClusterSpec> createClusterWith(const CreateOptions& options,
                                            const std::function<base::Status(const std::string&)>& complete) {
    if (auto checked = checkOptions(options); !checked) return checked.error();
    const auto etcdProgram = checkEtcdOptions(options);
    if (!etcdProgram) return etcdProgram.error();
    if (auto made = makeClustersDirectory(); !made) return made.error();
    const std::uint64_t random = randomNumber();
    const auto reserved = reservePorts(static_cast<std::size_t>(options.nodes) * 2, random);
    if (!reserved) return reserved.error();
    const std::vector<std::uint16_t>& ports = reserved->ports;

    ClusterSpec spec;
    spec.name = options.name;
    spec.pace = options.pace;
    spec.timing = paceOf(options.pace);
    spec.preVote = options.preVote;
    spec.checkQuorum = options.checkQuorum;
    spec.tls = options.tls;
    spec.peerTls = options.tls != ClientTls::off;
    spec.quotaBytes = options.quotaBytes;
    spec.snapshotCount = options.snapshotCount;
    spec.corruptCheckMs = options.corruptCheckMs;
    spec.scripted = options.scripted;
    spec.missingRule = options.missingRule;
    spec.logs = options.logs;
    const std::string directory = clusterDirectory(options.name);
    std::error_code error;
    if (fs::exists(directory, error)) {
        return base::sayError(
            base::Errc::exists,
            {RAFTARIUM_TEXT("Control",
                            "cluster \"{0}\" already exists ({1}): choose another name, or destroy it first"),
             {options.name, directory}});
    }
    spec.token = options.name + "-" + base::hexId(random);
    for (std::size_t i = 0; i < static_cast<std::size_t>(options.nodes); ++i) {
        NodeSpec node;
        node.name = "n" + std::to_string(i + 1);
        node.clientPort = ports[2 * i];
        node.peerPort = ports[2 * i + 1];
        node.peerTls = spec.peerTls;
        node.id = memberId(node.peerUrl(), spec.token);
        node.tls = options.tls != ClientTls::off;
        node.dataDir = directory + "/" + node.name;
        spec.nodes.push_back(std::move(node));
    }
    if (!etcdProgram->empty()) assignEtcdNodes(spec, options, *etcdProgram);
    // Built beside and renamed: a directory with a cluster's name always holds a spec.
    spec.directory = clustersDirectory() + "/.new-" + base::hexId(random);
    if (auto made = makeDirectory(spec.directory); !made) return made.error();
    auto written = ensureCertificates(spec);
    if (written) written = writeSpec(spec);
    if (written && !spec.logs.empty()) written = writeGivenDisks({}, spec);
    if (written && complete) written = complete(spec.directory);
    if (written && ::rename(spec.directory.c_str(), directory.c_str()) != 0) {
        written = ioError("cannot rename " + spec.directory + " to " + directory, errno);
    }
    if (!written) {
        fs::remove_all(spec.directory, error);
        return written.error();
    }
    spec.directory = directory;
    return spec;
}

}  // namespace

base::Result<ClusterSpec> createCluster(const CreateOptions& options) { return createClusterWith(options, {}); }

base::Result<ClusterLock> markTemporary(const std::string& clusterDirectory) {
    if (auto made = makeDirectory(temporaryMarkerOf(clusterDirectory)); !made) return made.error();
    return ClusterLock::acquire(temporaryMarkerOf(clusterDirectory));
}

base::Result<ClusterLock> createTemporaryCluster(const CreateOptions& options) {
    std::optional<ClusterLock> marker;
    const auto created = createClusterWith(options, [&marker](const std::string& directory) -> base::Status {
        auto lock = markTemporary(directory);
        if (!lock) return lock.error();
        marker = std::move(*lock);
        return {};
    });
    if (!created) return created.error();
    return std::move(*marker);
}

std::optional<base::Error> deleteAbandonedClusters(const std::string& name) {
    std::optional<base::Error> error;
    for (const std::string& each : clusterNames())
        if (const auto marker = ClusterLock::acquire(temporaryMarkerOf(clusterDirectory(each))))
            if (const base::Status deleted = destroyCluster(each); !deleted && each == name) error = deleted.error();
    return error;
}

base::Result<std::vector<ClusterStatus>> listClusters() {
    if (auto checked = checkDataHome(); !checked) return checked.error();
    std::vector<ClusterStatus> out;
    for (const std::string& name : clusterNames()) out.push_back(statusOf(name));
    return out;
}

base::Status forkCluster(const std::string& from, const std::string& to) {
    if (auto checked = checkDataHome(); !checked) return checked;
    if (auto checked = checkClusterName(from); !checked) return checked;
    const auto spec = readSpec(clusterDirectory(from));
    if (!spec) return spec.error();
    // Held while it is copied, so that nobody starts it. Who has it copies the cluster itself.
    const auto lock = ClusterLock::acquire(spec->directory);
    if (lock) {
        if (auto whole = returnToParkedRun(spec->directory); !whole) return whole;
        const auto wholeSpec = readSpec(spec->directory);
        const auto copied = wholeSpec ? copyCluster(*wholeSpec, to) : wholeSpec;
        return copied ? base::Status() : base::Status(copied.error());
    }
    if (lock.error().code != base::Errc::unavailable) return lock.error();
    auto running = joinCluster(from);
    if (!running) return running.error();
    const auto copied = (*running)->apply(Checkpoint{to});
    return copied ? base::Status() : base::Status(copied.error());
}

base::Status destroyCluster(const std::string& name) {
    if (auto checked = checkDataHome(); !checked) return checked;
    if (auto checked = checkClusterName(name); !checked) return checked;
    const std::string directory = clusterDirectory(name);
    std::error_code error;
    if (!fs::is_directory(directory, error)) {
        return base::sayError(base::Errc::notFound, {RAFTARIUM_TEXT("Control", "there is no cluster \"{0}\" in {1}"),
                                                     {name, clustersDirectory()}});
    }
    if (const auto spec = readSpec(directory); spec && spec->joined)
        return base::sayError(
            base::Errc::invalidArgument,
            {RAFTARIUM_TEXT("Control",
                            "your learner is still a member of the remote cluster {0}: run 'raftariumctl cluster leave "
                            "{0}' to remove the learner and delete its local data"),
             {name}});
    // Held until all is gone, so that nobody opens what is being deleted.
    const auto lock = ClusterLock::acquire(directory);
    if (!lock) {
        if (lock.error().code != base::Errc::unavailable) return lock.error();
        const LockHolder holder = ClusterLock::holder(directory);
        if (auto mismatch = RemoteCluster::versionError(name, holder.socket)) return std::move(*mismatch);
        return base::sayError(
            base::Errc::unavailable,
            {RAFTARIUM_TEXT("Control", "cluster {0} is running (supervised by process {1}): stop it first"),
             {name, holder.pid}});
    }
    if (auto sockets = socketDirectory(directory); sockets) fs::remove_all(*sockets, error);
    if (auto notes = notesDirectory(directory); notes) fs::remove_all(*notes, error);
    fs::remove_all(directory, error);
    if (error) return ioError("cannot delete " + directory, error.value());
    return {};
}

}  // namespace raftarium::control

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/rewind/run_files.h"

#include "cluster/common/base/audit.h"
#include "cluster/common/base/json_limits.h"
#include "cluster/common/base/numbers.h"
#include "cluster/common/os/atomic_write.h"
#include "cluster/control/rewind/custom_title.h"
#include "cluster/control/rewind/stored_disks.h"
#include "cluster/control/spec/copy_cluster.h"
#include "cluster/control/spec/paths.h"
#include "cluster/control/spec/spec_file.h"
#include "cluster/control/supervisor/node_command.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <unistd.h>

namespace raftarium::control {

namespace run_files {
namespace {

namespace fs = std::filesystem;

constexpr int kBranchFormatVersion = 1;
constexpr std::size_t kMaxBranchFileBytes = 64 << 10;

// While the disks are being moved, the run has this name.
std::string parkingDirectory(const std::string& cluster) { return cluster + "/parking"; }
std::string trashDirectory(const std::string& cluster) { return cluster + "/discarded"; }

bool isThere(const std::string& path) {
    std::error_code error;
    return fs::exists(path, error);
}

base::Status moveDurably(const std::string& from, const std::string& to) {
    if (::rename(from.c_str(), to.c_str()) != 0) return ioError("cannot rename " + from + " to " + to, errno);
    const fs::path oldParent = fs::path(from).parent_path(), newParent = fs::path(to).parent_path();
    if (auto synced = os::syncDirectory(newParent); !synced) return synced;
    return oldParent == newParent ? base::Status() : os::syncDirectory(oldParent);
}

// A power failure must not lose the directory after disks have been moved into it.
base::Status makeDirectoryDurably(const std::string& path) {
    if (isThere(path)) return {};
    if (auto made = makeDirectory(path); !made) return made;
    return os::syncDirectory(fs::path(path).parent_path());
}

base::Status discard(const std::string& cluster, const std::string& directory) {
    base::Status status = removeTree(trashDirectory(cluster));
    if (status) status = moveDurably(directory, trashDirectory(cluster));
    return status ? removeTree(trashDirectory(cluster)) : status;
}

std::vector<std::string> namesIn(const std::string& directory) {
    std::vector<std::string> names;
    std::error_code error;
    for (fs::directory_iterator it(directory, error), end; !error && it != end; it.increment(error))
        names.push_back(it->path().filename());
    return names;
}

// The data of former members counts too, because an earlier run may have a member of the same name.
std::vector<std::string> dataDirectoriesIn(const std::string& directory) {
    const auto spec = readSpec(directory);
    std::vector<std::string> names = namesIn(directory);
    std::erase_if(names, [&spec](const std::string& name) {
        const bool isMember = spec && std::ranges::count(spec->nodes, name, &NodeSpec::name) > 0;
        return !isMember && !(name.starts_with('n') && base::parseNumber<unsigned>(name.substr(1)));
    });
    return names;
}

base::Status forEachDisk(const std::string& from, const std::string& to,
                         base::Status (*transfer)(const std::string&, const std::string&)) {
    for (const std::string& name : dataDirectoriesIn(from))
        if (auto done = transfer(fs::path(from) / name, fs::path(to) / name); !done) return done;
    return {};
}

base::Status removeDisks(const std::string& cluster) {
    return forEachDisk(cluster, {}, [](const std::string& disk, const std::string&) { return removeTree(disk); });
}

base::Status copySpec(const std::string& from, const std::string& to) {
    auto spec = readSpec(from);
    if (!spec) return spec.error();
    spec->directory = to;
    if (auto made = makeDirectoryDurably(to); !made) return made;
    return writeSpec(*spec);
}

// This must also work on a full disk, where a second link to the file needs no space.
base::Status restoreSpec(const std::string& from, const std::string& cluster) {
    base::Status copied = copySpec(from, cluster);
    if (copied || copied.error().code != base::Errc::noSpace) return copied;
    const std::string linked = specFile(cluster) + ".part";
    return ::link(specFile(from).c_str(), linked.c_str()) == 0 ? moveDurably(linked, specFile(cluster)) : copied;
}

std::optional<Branch> readBranch(const std::string& directory, int number) {
    const auto object = base::parseLimitedJson<nlohmann::json>(readTail(branchFileOf(directory), kMaxBranchFileBytes));
    try {
        return Branch{number,
                      object.at("name").get<std::string>(),
                      object.at("originNs").get<base::Nanoseconds>(),
                      object.at("forkNs").get<base::Nanoseconds>(),
                      object.at("endNs").get<base::Nanoseconds>(),
                      object.at("seed").get<std::uint64_t>(),
                      directory};
    } catch (const nlohmann::json::exception&) {
        return std::nullopt;
    }
}

}  // namespace
}  // namespace run_files

base::Status checkFirstDisksSize(const ClusterSpec& spec) {
    constexpr std::uint64_t kMiB = 1 << 20, kMaxMiB = 256;
    std::uint64_t bytes = 0;
    for (const NodeSpec& node : spec.nodes) bytes += diskUse(node.dataDir);
    if (bytes <= kMaxMiB * kMiB) return {};
    return base::sayError(
        base::Errc::outOfRange,
        {RAFTARIUM_TEXT("Control",
                        "the cluster cannot be rewindable, because its nodes have {0} MiB of data and the limit is {1} "
                        "MiB: delete keys, compact and defragment, or create a new cluster"),
         {(bytes + kMiB - 1) / kMiB, kMaxMiB}});
}

base::Status createSession(const ClusterSpec& spec) {
    const std::string session = sessionDirectory(spec.directory);
    base::Status status = removeTree(session);
    if (status) status = run_files::copySpec(spec.directory, firstDisksOf(session));
    return status ? run_files::forEachDisk(spec.directory, firstDisksOf(session), copyTree) : status;
}

std::vector<ClusterSpec> specsOfRuns(const std::string& cluster) {
    std::vector<ClusterSpec> specs;
    const auto addSpecsOf = [&specs](const std::string& run) {
        if (auto first = readFirstSpec(run)) specs.push_back(std::move(*first));
        if (auto last = readSpec(lastDisksOf(run))) specs.push_back(std::move(*last));
    };
    // A rewind renames a run in this order.
    addSpecsOf(sessionDirectory(cluster));
    addSpecsOf(run_files::parkingDirectory(cluster));
    addSpecsOf(parkedDirectory(cluster));
    const std::filesystem::path branches = branchesDirectory(cluster);
    for (const std::string& name : run_files::namesIn(branches)) addSpecsOf(branches / name);
    return specs;
}

base::Status parkRun(const std::string& cluster) {
    using namespace run_files;
    const std::string parking = parkingDirectory(cluster);
    const std::vector<std::string> disks = dataDirectoriesIn(cluster);
    base::Status status = copySpec(cluster, lastDisksOf(sessionDirectory(cluster)));
    if (status) status = moveDurably(sessionDirectory(cluster), parking);
    if (status) status = forEachDisk(cluster, lastDisksOf(parking), moveDurably);
    if (status) status = moveDurably(parking, parkedDirectory(cluster));
    if (status) RAFTARIUM_AUDIT(auditParkedRun(cluster, disks));
    if (status) releaseUnusedSpace(lastDisksOf(parkedDirectory(cluster)));  // the replay can use that space
    return status;
}

base::Result<ClusterSpec> installDisks(const ClusterSpec& current, const std::string& from) {
    auto spec = readSpec(from);
    if (!spec) return spec.error();
    spec->name = current.name;
    spec->directory = current.directory;
    for (NodeSpec& node : spec->nodes) node.dataDir = current.directory + "/" + node.name;
    RAFTARIUM_AUDIT(auditParkedRun(current.directory));
    base::Status status = run_files::removeDisks(current.directory);
    if (status) status = writeSpec(*spec);
    if (status) status = run_files::forEachDisk(from, current.directory, copyTree);
    if (!status) return status.error();
    return spec;
}

base::Result<int> keepParkedRun(const std::string& cluster, const Branch& branch) {
    using namespace run_files;
    Branch parked = branch;
    parked.directory = parkedDirectory(cluster);
    int number = branch.number;
    while (isThere(branchesDirectory(cluster) + "/" + std::to_string(number))) ++number;
    base::Status status = updateBranch(parked);
    if (status) status = makeDirectoryDurably(branchesDirectory(cluster));
    const std::string kept = branchesDirectory(cluster) + "/" + std::to_string(number);
    if (status) status = moveDurably(parked.directory, kept);
    if (!status) return status.error();
    packFirstDisks(kept);
    return number;
}

base::Status discardParkedRun(const std::string& cluster) {
    return run_files::discard(cluster, parkedDirectory(cluster));
}

// Each step can be repeated, in case this is interrupted too.
base::Status returnToParkedRun(const std::string& cluster) {
    using namespace run_files;
    const std::string parked = parkedDirectory(cluster), parking = parkingDirectory(cluster);
    base::Status status = removeTree(trashDirectory(cluster));
    if (status && isThere(parked)) {
        status = removeDisks(cluster);
        if (status) status = removeTree(sessionDirectory(cluster));
        if (status) status = restoreSpec(lastDisksOf(parked), cluster);
        if (status) status = moveDurably(parked, parking);
    }
    if (!status || !isThere(parking)) return status;
    status = forEachDisk(lastDisksOf(parking), cluster, moveDurably);
    return status ? moveDurably(parking, sessionDirectory(cluster)) : status;
}

base::Status auditOneCurrentRun(const std::string& cluster) {
    if (!run_files::isThere(sessionDirectory(cluster))) return base::brokenInvariant(cluster + " has no current run");
    if (run_files::isThere(parkedDirectory(cluster)) || run_files::isThere(run_files::parkingDirectory(cluster)))
        return base::brokenInvariant(cluster + " still has a parked run, which would replace the current one");
    return {};
}

base::Status auditParkedRun(const std::string& cluster, const std::vector<std::string>& disks) {
    const std::string parkedDisks = lastDisksOf(parkedDirectory(cluster));
    if (run_files::isThere(run_files::parkingDirectory(cluster)) || !run_files::isThere(specFile(parkedDisks)))
        return base::brokenInvariant("the run of " + cluster + " has not been parked");
    for (const std::string& name : disks)
        if (!run_files::isThere(std::filesystem::path(parkedDisks) / name))
            return base::brokenInvariant("the parked run lacks the disk of " + name);
    return {};
}

std::vector<Branch> listBranches(const std::string& cluster) {
    const std::filesystem::path directory = branchesDirectory(cluster);
    std::vector<Branch> branches;
    for (const std::string& name : run_files::namesIn(directory)) {
        const auto number = base::parseNumber<int>(name);
        if (!number) continue;
        // A branch whose description is damaged still has its disks, so it is listed.
        const Branch unknown{.number = *number, .name = kUnknownBranchName, .directory = directory / name};
        branches.push_back(run_files::readBranch(unknown.directory, *number).value_or(unknown));
        branches.back().customTitle = readCustomTitle(unknown.directory);
    }
    std::ranges::sort(branches, {}, &Branch::number);
    return branches;
}

base::Status updateBranch(const Branch& branch) {
    const nlohmann::json object{{"formatVersion", run_files::kBranchFormatVersion},
                                {"name", branch.name},
                                {"originNs", branch.originNs},
                                {"forkNs", branch.forkNs},
                                {"endNs", branch.endNs},
                                {"seed", branch.seed}};
    const std::string text = object.dump(2, ' ', false, nlohmann::json::error_handler_t::replace) + "\n";
    return os::writeTextAtomically(branchFileOf(branch.directory), text, {.durable = true});
}

base::Result<Branch> findBranch(const std::string& cluster, int number) {
    for (Branch& branch : listBranches(cluster))
        if (branch.number == number) return std::move(branch);
    return base::sayError(
        base::Errc::notFound,
        {RAFTARIUM_TEXT("Control", "there is no branch {0}: list the branches with 'raftariumctl cluster branches'"),
         {number}});
}

base::Status setBranchTitle(const std::string& cluster, int number, const std::string& title) {
    const auto branch = findBranch(cluster, number);
    return branch ? writeCustomTitle(branch->directory, title) : base::Status(branch.error());
}

base::Status removeBranch(const std::string& cluster, int number) {
    const auto branch = findBranch(cluster, number);
    return branch ? run_files::discard(cluster, branch->directory) : base::Status(branch.error());
}

base::Status removeAllBranches(const std::string& cluster) {
    const std::string directory = branchesDirectory(cluster);
    return run_files::isThere(directory) ? run_files::discard(cluster, directory) : base::Status();
}

}  // namespace raftarium::control

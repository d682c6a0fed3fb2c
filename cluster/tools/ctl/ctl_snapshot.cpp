// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// raftariumctl snapshot save, status, restore.
#include "cluster/common/base/coding.h"
#include "cluster/common/os/atomic_write.h"
#include "cluster/inspect/database/backup_file.h"
#include "cluster/server/node/start/restore.h"
#include "cluster/server/storage/files/posix_file_system.h"
#include "cluster/server/storage/snapshot/snapshot_database.h"
#include "cluster/tools/ctl/ctl_command.h"
#include "cluster/tools/ctl/ctl_text.h"

#include <cstdio>
#include <filesystem>

namespace raftarium::tools {
namespace {

constexpr std::size_t kSyncEveryBytes = 64 << 20;  // so that the last sync of a large file does not take minutes

// Into `path`, which holds nothing of worth yet; checked.
base::Status receive(client::EtcdClient& client, base::FileSystem& fs, const std::string& path,
                     std::int64_t timeoutMs) {
    {
        auto file = fs.open(path, base::OpenMode::createOrTruncate, 0600);
        if (!file) return file.error();
        std::uint64_t bytes = 0, unsynced = 0;
        const auto received = client.snapshot(
            [&](std::string_view piece, std::uint64_t) -> base::Status {
                if (auto status = (*file)->writeAt(bytes, piece); !status) return status;
                bytes += piece.size();
                unsynced += piece.size();
                if (unsynced < kSyncEveryBytes) return {};
                unsynced = 0;
                return (*file)->syncData();
            },
            timeoutMs);
        if (!received) return received;
    }
    const auto checked = storage::checkSnapshotHash(fs, path);
    if (checked || checked.error().code != base::Errc::notFound) return checked;
    return base::Error{base::Errc::corruption, "the server sent a snapshot without a hash"};
}

base::Status save(Commands& commands, const std::string& path) {
    const auto endpoints = commands.endpoints();
    if (!endpoints) return endpoints.error();
    if (endpoints->size() > 1) {
        std::string all;
        for (const std::string& endpoint : *endpoints) all += (all.empty() ? "" : " ") + endpoint;
        return base::Error{base::Errc::invalidArgument,
                           "snapshot must be requested to one selected node, not multiple [" + all + "]"};
    }
    // As with etcdctl there is no time limit unless one is asked for.
    std::int64_t timeoutMs = 0;
    if (commands.app().get_option("--command-timeout")->count() > 0) {
        const auto options = commands.clientOptions();
        if (!options) return options.error();
        timeoutMs = options->requestTimeoutMs;
    }
    auto client = commands.clientOf(endpoints->front());
    if (!client) return client.error();
    const auto download = [&](const std::string& partial) {
        return receive(**client, storage::posixFileSystem(), partial, timeoutMs);
    };
    const auto status = os::writeAtomically(path, download, {.durable = true, .isPrivate = true});
    if (status) return print("Snapshot saved at " + path + "\n");
    return exitingWith(status.error(), Exit::interrupted);
}

base::Status status(const Commands& commands, const std::string& path) {
    const auto formatter = commands.formatter();
    if (!formatter) return formatter.error();
    base::FileSystem& fs = storage::posixFileSystem();
    const auto backup = inspect::BackupFile::open(path, archive::FileUse::snapshot);
    if (!backup) return backup.error();
    const auto found = storage::readSnapshotStatus(fs, backup->readablePath());
    if (!found) return backup->withOwnPath(found.error());
    // A database out of a data directory has no hash, and that is fine here.
    const auto hash = storage::checkSnapshotHash(fs, backup->readablePath());
    if (!hash && hash.error().code != base::Errc::notFound) return backup->withOwnPath(hash.error());
    return print(formatter->snapshotStatus(*found));
}

base::Status restore(node::RestoreOptions options, const std::string& path, bool hashIsOptional) {
    const auto backup = inspect::BackupFile::open(path, archive::FileUse::snapshot);
    if (!backup) return backup.error();
    options.snapshotPath = backup->readablePath();
    // A snapshot ends with its SHA-256; a database copied from a data directory does not.
    constexpr std::uintmax_t kPageBytes = 512;
    if (std::error_code error;
        hashIsOptional && std::filesystem::file_size(options.snapshotPath, error) % kPageBytes == 0)
        options.skipHashCheck = true;
    const auto restored = node::restoreMember(storage::posixFileSystem(), options);
    if (!restored) return backup->withOwnPath(restored.error());
    std::fprintf(stderr, "Restored %llu database rows from %s into %s: member %s of cluster %s\n",
                 static_cast<unsigned long long>(restored->pairs), path.c_str(), restored->dataDir.c_str(),
                 base::hexId(restored->nodeId).c_str(), base::hexId(restored->clusterId).c_str());
    return {};
}

// Exactly one file name.
void takeFile(CLI::App* command, std::vector<std::string>& names) {
    command->add_option("filename", names, "Snapshot file");
}
base::Result<std::string> onlyFile(const std::vector<std::string>& names, const char* complaint) {
    if (names.size() != 1) return usage(complaint);
    return names.front();
}

void addRestore(Commands& commands, CLI::App* snapshot) {
    auto* command = snapshot->add_subcommand(
        "restore", RAFTARIUM_TEXT("Commands", "Restores a snapshot into a member's data directory").source);
    auto options = std::make_shared<node::RestoreOptions>();
    auto names = std::make_shared<std::vector<std::string>>();
    takeFile(command, *names);
    command->add_option("--data-dir", options->dataDir, "Path to the data directory (default: NAME.etcd)");
    command->add_option("--wal-dir", options->walDir, "Path to the WAL directory (default: inside the data directory)");
    command
        ->add_option("--initial-cluster", options->initialCluster,
                     "Initial members of the restored cluster, as comma-separated NAME=URL pairs")
        ->capture_default_str();
    command
        ->add_option("--initial-cluster-token", options->initialClusterToken,
                     "Initial cluster token to use for the restored cluster")
        ->capture_default_str();
    command
        ->add_option("--initial-advertise-peer-urls", options->initialAdvertisePeerUrls,
                     "List of this member's peer URLs to advertise to the rest of the cluster")
        ->capture_default_str();
    command->add_option("--name", options->name, "Human-readable name for this member")->capture_default_str();
    command->add_flag("--skip-hash-check", options->skipHashCheck,
                      "Skip the snapshot's integrity check (required if the file was copied from a data directory)");
    auto markCompacted = std::make_shared<bool>(false);
    command->add_option("--bump-revision", options->bumpRevision, "Amount by which to increase the latest revision");
    command->add_flag("--mark-compacted", *markCompacted,
                      "Mark all earlier revisions as compacted (use together with --bump-revision)");
    command->add_option(
        "--initial-memory-map-size", commands.global().ignored,
        "Ignored because the size is determined by the snapshot; accepted for compatibility with etcdctl");
    if (commands.program() == Program::etcdutl) {
        commands.needs(command, "required flag(s) \"data-dir\" not set");
        command->get_option("--data-dir")->required();
    }
    options->forEtcd = commands.program() != Program::raftariumctl;
    if (!options->forEtcd)
        command->add_flag("--for-etcd", options->forEtcd, "Write a data directory that etcd can also start from");
    auto hashIsOptional = std::make_shared<bool>(false);
    if (commands.program() == Program::raftariumctl)
        command->add_flag("--allow-missing-hash", *hashIsOptional,
                          "Check the snapshot's hash only if the file has one");
    commands.onRun(command, [options, names, markCompacted, hashIsOptional]() -> base::Status {
        const auto file = onlyFile(*names, "snapshot restore requires exactly one argument");
        if (!file) return file.error();
        if ((options->bumpRevision > 0) != *markCompacted)
            return usage("--mark-compacted required if --revision-bump > 0");
        return restore(*options, *file, *hashIsOptional);
    });
}

void addSave(Commands& commands, CLI::App* snapshot) {
    auto saved = std::make_shared<std::vector<std::string>>();
    auto* saving = snapshot->add_subcommand(
        "save", RAFTARIUM_TEXT("Commands", "Saves a snapshot of a member's store to a file").source);
    takeFile(saving, *saved);
    commands.onRun(saving, [&commands, saved]() -> base::Status {
        if (commands.program() == Program::etcdutl)
            return usage("In order to download snapshot use: `etcdctl snapshot save ...`");
        const auto file = onlyFile(*saved, "snapshot save expects one argument");
        return file ? save(commands, *file) : base::Status(file.error());
    });
}

}  // namespace

void addSnapshotCommands(Commands& commands) {
    auto* snapshot = commands.app().add_subcommand(
        "snapshot", RAFTARIUM_TEXT("Commands", "Manages snapshots of a member's store").source);
    snapshot->require_subcommand(1);
    addSave(commands, snapshot);
    auto shown = std::make_shared<std::vector<std::string>>();
    auto* showing =
        snapshot->add_subcommand("status", RAFTARIUM_TEXT("Commands", "Shows the status of a snapshot file").source);
    takeFile(showing, *shown);
    commands.onRun(showing, [&commands, shown]() -> base::Status {
        const auto file = onlyFile(*shown, "snapshot status requires exactly one argument");
        return file ? status(commands, *file) : base::Status(file.error());
    });
    addRestore(commands, snapshot);
}

}  // namespace raftarium::tools

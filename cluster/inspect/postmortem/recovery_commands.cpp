// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file writes the shell commands for each recovery option. Every word is quoted, because names and
// URLs come from the examined files. The commands write only to paths that do not exist yet.
#include "cluster/common/base/shell_word.h"
#include "cluster/common/base/url.h"
#include "cluster/inspect/database/member_database.h"
#include "cluster/inspect/postmortem/examination.h"
#include "cluster/server/mvcc/store_types.h"

#include <algorithm>
#include <arpa/inet.h>
#include <filesystem>

namespace raftarium::inspect {
namespace {

using CommandWords = std::vector<std::string>;

std::string commandLine(const CommandWords& words) {
    std::string line;
    for (const std::string& word : words) line += (line.empty() ? "" : " ") + base::shellWord(word);
    return line;
}

std::string pathWord(const std::string& relative) { return relative.starts_with('-') ? "./" + relative : relative; }

std::string unusedPath(const PostMortemReport& report, const std::string& stem, const std::string& extension = {}) {
    for (int number = 1;; ++number) {
        const std::string path = stem + (number > 1 ? "-" + std::to_string(number) : "") + extension;
        std::error_code error;
        if (!std::filesystem::exists(std::filesystem::symlink_status(report.workingDirectory + "/" + path, error)))
            return pathWord(path);
    }
}

// A copied link would still lead to the original files.
bool containsLinks(const MemberReport& member) {
    std::error_code error;
    for (std::filesystem::recursive_directory_iterator it(member.directory, error), end; !error && it != end;
         it.increment(error)) {
        if (it->is_symlink(error)) return true;
    }
    return false;
}

// etcd listens only on an IP address or localhost.
std::string listenUrl(base::Url url) {
    in6_addr address{};
    const bool numeric =
        ::inet_pton(AF_INET, url.host.c_str(), &address) == 1 || ::inet_pton(AF_INET6, url.host.c_str(), &address) == 1;
    if (!numeric && !url.isUnix() && url.host != "localhost") url.host = "0.0.0.0";
    return url.text();
}

std::string urlList(const std::vector<std::string>& urls, bool forListening, const std::string& prefix = {}) {
    std::set<std::string> distinct;
    for (const std::string& text : urls) {
        if (const auto url = base::Url::parse(text)) distinct.insert(prefix + (forListening ? listenUrl(*url) : text));
    }
    std::string list;
    for (const std::string& url : distinct) list += (list.empty() ? "" : ",") + url;
    return list;
}

// --initial-cluster cannot express a name that contains its separators.
std::string flagName(const MemberReport& member) {
    return member.name.find_first_of(std::string_view(",=\0", 3)) == std::string::npos ? member.name : "recovered";
}

// A URL that the files don't record becomes a variable, so that the shell stops instead of using etcd's default.
std::string urlWord(const std::vector<std::string>& urls, const char* variable, bool forListening = false,
                    const std::string& prefix = {}) {
    const std::string list = urlList(urls, forListening, prefix);
    return !list.empty() ? base::shellWord(list)
                         : (prefix.empty() ? "" : base::shellWord(prefix)) + "\"${" + variable + ":?}\"";
}

// Returns a quota that leaves room for the data and the WAL's entries, or 0 if the default does.
std::uint64_t quotaFor(const Examination& exam, const RecoveryOption& option) {
    constexpr std::uint64_t kGiB = 1 << 30;
    std::uint64_t bytes = exam.backup && !option.source.backup.empty() ? exam.backup->file->fileBytes() : 0;
    for (const MemberPosition position : option.members) {
        const MemberEvidence& member = exam.members[position];
        std::error_code error;
        if (const std::uint64_t size = std::filesystem::file_size(member.files.database, error); !error)
            bytes = std::max(bytes, size);
    }
    const DatabaseEvidence* database = exam.databaseOf(option);
    for (const storage::WalSegment& segment : exam.newestMember().log.segments)
        if (!database || segment.name.index > database->index) bytes += storage::WalOptions().segmentBytes;
    return std::cmp_less(bytes + bytes / 8, mvcc::kDefaultQuotaBytes) ? 0 : (bytes / kGiB + 2) * kGiB;
}

std::string startCommand(const Examination& exam, const RecoveryOption& option, MemberPosition position,
                         const std::string& directory) {
    const MemberReport& member = exam.members[position].report;
    const std::uint64_t quota = quotaFor(exam, option);
    return commandLine({exam.runsEtcd(exam.members[position]) ? "etcd" : "raftarium-node", "--name", flagName(member),
                        "--data-dir", directory}) +
           " --listen-peer-urls " + urlWord(member.peerUrls, "PEER_URL", true) + " --initial-advertise-peer-urls " +
           urlWord(member.peerUrls, "PEER_URL") + " --listen-client-urls " +
           urlWord(member.clientUrls, "CLIENT_URL", true) + " --advertise-client-urls " +
           urlWord(member.clientUrls, "CLIENT_URL") +
           (quota != 0 ? " --quota-backend-bytes " + std::to_string(quota) : "");
}

// A restart keeps the member's v2 keys and learners, which etcd accepts only with the flags that the cluster must have
// had.
std::string restartFlags(const Examination& exam, const MemberEvidence& member) {
    const int minor = minorVersionOf(exam.report.clusterVersion);
    std::string flags;
    if (exam.hasV2Keys && exam.runsEtcd(member) && minor < 7)
        flags = minor == 6 ? " --v2-deprecation write-only-skip-check" : " --enable-v2";
    std::size_t learners = 0;
    for (const Configuration& each : member.history.configurations)
        learners = std::max(learners, each.membership.members.size() - each.voters().size());
    if (learners > 1 && (minor >= 6 || !exam.runsEtcd(member))) flags += " --max-learners " + std::to_string(learners);
    return flags;
}

void addRestartSteps(const Examination& exam, RecoveryOption& option) {
    const bool alone = option.kind == RecoveryKind::forceNewCluster;
    RecoveryStep copy{{RAFTARIUM_TEXT("PostMortem", "Work on a copy, never the original"), {}}, {}, false};
    RecoveryStep start{{alone ? RAFTARIUM_TEXT("PostMortem", "Start the copy as a one-member cluster")
                              : RAFTARIUM_TEXT("PostMortem", "Start each copy on its member’s original host"),
                        {}},
                       {},
                       true};
    for (const MemberPosition position : std::set(option.members.begin(), option.members.end())) {
        const MemberReport& member = exam.members[position].report;
        const std::string directory = unusedPath(exam.report, member.folder + (alone ? "-copy" : "-restarted"));
        copy.commands.push_back(
            commandLine({"cp", containsLinks(member) ? "-aL" : "-a", pathWord(member.folder), directory}));
        start.commands.push_back(startCommand(exam, option, position, directory) +
                                 restartFlags(exam, exam.members[position]) + (alone ? " --force-new-cluster" : ""));
    }
    option.steps = {copy, start};
}

std::string relativePath(const Examination& exam, const std::string& path) {
    const std::string relative = std::filesystem::path(path).lexically_relative(exam.report.workingDirectory);
    return relative.starts_with("..") ? path : pathWord(relative);
}

std::string exportCommand(const Examination& exam, const RecoveryOption& option, const std::string& from,
                          const std::string& to) {
    const OfflineOptions& source = option.source;
    CommandWords words{"raftariumctl", "db", "export", from, to};
    // Otherwise, the export would prefer a member's own database to a backup that is older than its WAL.
    const bool overridesDatabase =
        !source.backup.empty() && source.repair &&
        std::ranges::any_of(exam.members, [](const auto& each) { return each.database() != nullptr; });
    if (source.database != DatabaseMode::current || overridesDatabase)
        words.insert(words.end(), {"--database", kDatabaseModeNames[static_cast<std::size_t>(source.database)]});
    if (!source.backup.empty() && relativePath(exam, source.backup) != from)
        words.insert(words.end(), {"--base", relativePath(exam, source.backup)});
    if (source.repair) words.emplace_back("--repair");
    if (!option.lossless) words.emplace_back("--force");  // the option has already stated its losses and doubts
    for (const std::string& peer : source.peers) words.insert(words.end(), {"--with", relativePath(exam, peer)});
    return commandLine(words);
}

// Kubernetes' caches and controllers would ignore changes at revisions that they have already seen.
std::string bumpFlags(const Examination& exam, RecoveryOption& option) {
    constexpr std::int64_t kBump = 1'000'000'000;
    option.revisionBump = kBump;
    // etcdutl counts from the last row, which a compaction may have removed.
    const DatabaseEvidence* database = exam.databaseOf(option);
    if (database && option.revision == database->revision && exam.runsEtcd(exam.members[option.members.front()]))
        option.revisionBump -= database->revision - database->file->lastRowRevision();
    return " --bump-revision " + std::to_string(kBump) + " --mark-compacted";
}

void addRestoreSteps(const Examination& exam, RecoveryOption& option, std::set<std::string>& stems) {
    const MemberPosition position = option.members.front();
    const MemberReport& member = exam.members[position].report;
    const bool etcd = exam.runsEtcd(exam.members[position]), rebuilds = option.kind != RecoveryKind::databaseOnly;
    std::string stem = member.folder + (!rebuilds                             ? "-restored"
                                        : option.kind == RecoveryKind::replay ? "-replayed"
                                                                              : "-salvaged");
    while (!stems.insert(stem).second) stem += "-b";
    RecoveryStep restore{{RAFTARIUM_TEXT("PostMortem", "Restore into a new data directory"), {}}, {}, false};
    std::string file = relativePath(exam, option.path);
    const bool exported = rebuilds || !etcd;
    if (exported) {
        const std::string snapshot = unusedPath(exam.report, stem, ".db");
        restore.commands.push_back(exportCommand(exam, option, file, snapshot));
        file = snapshot;
    }
    const int minor = minorVersionOf(exam.report.clusterVersion);
    const bool beforeEtcdutl = etcd && minor != 0 && minor < 5;
    const std::string directory = unusedPath(exam.report, stem);
    // The token gives the restored cluster a new ID, so that it rejects messages from the old members.
    restore.commands.push_back(
        commandLine({!etcd           ? "raftariumctl"
                     : beforeEtcdutl ? "etcdctl"
                                     : "etcdutl",
                     "snapshot", "restore", file, "--data-dir", directory, "--name", flagName(member)}) +
        " --initial-cluster " + urlWord(member.peerUrls, "PEER_URL", false, flagName(member) + "=") +
        " --initial-advertise-peer-urls " + urlWord(member.peerUrls, "PEER_URL") +
        " --initial-cluster-token recovered-at-" + std::to_string(option.upToIndex) +
        (exported ? "" : " --skip-hash-check") + (exam.isKubernetes && !beforeEtcdutl ? bumpFlags(exam, option) : ""));
    option.steps = {restore,
                    {{RAFTARIUM_TEXT("PostMortem", "Start the restored member"), {}},
                     {startCommand(exam, option, position, directory)},
                     true}};
}

// The start commands leave room in the quota, so the alarm can be disarmed without compacting any history away.
void addAlarmStep(const Examination& exam, RecoveryOption& option) {
    if (alarmsAfter(exam, option).empty()) return;
    const MemberEvidence& member = exam.members[option.members.front()];
    option.steps.push_back(
        {{RAFTARIUM_TEXT("PostMortem", "Disarm the alarm once the cluster is up"), {}},
         {std::string(exam.runsEtcd(member) ? "etcdctl" : "raftariumctl") + " --endpoints " +
          urlWord(member.report.clientUrls, "CLIENT_URL") + " --dial-timeout 60s --command-timeout 60s alarm disarm"},
         false});
}

}  // namespace

void addRecoveryCommands(Examination& exam) {
    PostMortemReport& report = exam.report;
    const bool links = std::any_of(exam.members.begin(), exam.members.end(),
                                   [](const auto& each) { return containsLinks(each.report); });
    const std::string name = std::filesystem::path(report.workingDirectory).filename();
    CommandWords tar{"tar", links ? "-chzf" : "-czf",
                     unusedPath(report, "../" + (name.empty() ? "backup" : name), ".tar.gz")};
    for (const MemberEvidence& member : exam.members) tar.push_back(pathWord(member.report.folder));
    report.backup = {{RAFTARIUM_TEXT("PostMortem", "Back up all the directories first"), {}},
                     {"(umask 077 && " + commandLine(tar) + ")"},
                     false};
    std::set<std::string> stems;
    for (RecoveryOption& option : report.options) {
        if (option.restarts()) {
            addRestartSteps(exam, option);
        } else {
            addRestoreSteps(exam, option, stems);
        }
        addAlarmStep(exam, option);
    }
}

}  // namespace raftarium::inspect

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file writes the shell commands and the notes for each recovery option. Every word is quoted, because names and
// URLs come from the examined files. The commands write only to paths that do not exist yet.
#include "cluster/base/shell_word.h"
#include "cluster/base/url.h"
#include "cluster/inspect/postmortem/examination.h"
#include "cluster/inspect/postmortem/phrases.h"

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

bool runsEtcd(const Examination& exam, const MemberReport& member) {
    if (member.format != DatabaseFormat::none) return member.format == DatabaseFormat::bbolt;
    return std::none_of(exam.members.begin(), exam.members.end(),
                        [](const auto& each) { return each.report.format == DatabaseFormat::lmdb; });
}

CommandWords startWords(const Examination& exam, const MemberReport& member, const std::string& directory) {
    CommandWords words{runsEtcd(exam, member) ? "etcd" : "raftarium-node", "--name", flagName(member), "--data-dir",
                       directory};
    if (const std::string peers = urlList(member.peerUrls, false); !peers.empty())
        words.insert(words.end(),
                     {"--listen-peer-urls", urlList(member.peerUrls, true), "--initial-advertise-peer-urls", peers});
    if (const std::string clients = urlList(member.clientUrls, false); !clients.empty())
        words.insert(words.end(),
                     {"--listen-client-urls", urlList(member.clientUrls, true), "--advertise-client-urls", clients});
    return words;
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
        start.commands.push_back(commandLine(startWords(exam, member, directory)) +
                                 (alone ? " --force-new-cluster" : ""));
    }
    option.steps = {copy, start};
}

void addRestoreSteps(const Examination& exam, RecoveryOption& option) {
    const MemberReport& member = exam.members[option.members.front()].report;
    const bool etcd = runsEtcd(exam, member), replay = option.kind == RecoveryKind::replay;
    RecoveryStep restore{{RAFTARIUM_TEXT("PostMortem", "Restore into a new data directory"), {}}, {}, false};
    std::string file = pathWord(
        replay ? member.folder
               : std::filesystem::path(member.databasePath).lexically_relative(exam.report.workingDirectory).string());
    const bool exported = replay || !etcd;
    if (exported) {
        const std::string snapshot =
            unusedPath(exam.report, member.folder + (replay ? "-replayed" : "-database"), ".db");
        restore.commands.push_back(commandLine({"raftariumctl", "db", "export", file, snapshot}));
        file = snapshot;
    }
    const bool beforeEtcdutl =
        exam.report.clusterVersion.starts_with("3.4.") || exam.report.clusterVersion.starts_with("3.3.");
    const std::string directory = unusedPath(exam.report, member.folder + (replay ? "-replayed" : "-restored"));
    const std::vector<std::string> peers =
        urlList(member.peerUrls, false).empty() ? std::vector<std::string>{"http://localhost:2380"} : member.peerUrls;
    // The token gives the restored cluster a new ID, so that it rejects messages from the old members.
    restore.commands.push_back(
        commandLine({!etcd           ? "raftariumctl"
                     : beforeEtcdutl ? "etcdctl"
                                     : "etcdutl",
                     "snapshot", "restore", file, "--data-dir", directory, "--name", flagName(member),
                     "--initial-cluster", urlList(peers, false, flagName(member) + "="),
                     "--initial-advertise-peer-urls", urlList(peers, false), "--initial-cluster-token",
                     "recovered-at-" + std::to_string(option.upToIndex)}) +
        (exported ? "" : " --skip-hash-check"));
    option.steps = {restore,
                    {{RAFTARIUM_TEXT("PostMortem", "Start the restored member"), {}},
                     {commandLine(startWords(exam, member, directory))},
                     true}};
}

// A member grants its vote only to a log that is at least as up to date as its own. A missing log may be older.
bool olderLogCanWin(const Examination& exam, const MemberEvidence& source) {
    return std::any_of(exam.configurations.begin(), exam.configurations.end(), [&](const Configuration& each) {
        MemberIds older;
        for (const auto& [id, member] : each.membership.members) older.insert(id);
        for (const MemberPosition position : exam.ranked) {
            const MemberEvidence& other = exam.members[position];
            if (other.hasIntactWal() && other.logEnd() >= source.logEnd()) older.erase(other.report.id);
        }
        return each.hasQuorum(older);
    });
}

void addOptionNotes(const Examination& exam, RecoveryOption& option, bool hasLeases) {
    const MemberEvidence& source = exam.members[option.members.front()];
    const MemberReport& member = source.report;
    const auto note = [&](base::TextTemplate pattern, std::vector<base::TextValue> values = {}) {
        option.notes.push_back({pattern, std::move(values)});
    };
    const std::size_t position = option.notes.size();
    if (const RecoveryOption& best = exam.report.options.front(); option.lostWrites > best.lostWrites) {
        note(RAFTARIUM_TEXT("PostMortem", "This discards {0} ({1}). To keep more, choose “{2}”."),
             {entryCountText(option.lostEntries.size()), indexRangeText(option.lostEntries), best.title});
    } else if (option.lostEntries.size() > 0) {
        note(RAFTARIUM_TEXT("PostMortem", "This discards {0} ({1})."),
             {entryCountText(option.lostEntries.size()), indexRangeText(option.lostEntries)});
    }
    if (option.notes.size() > position) option.lossNote = position;
    if (const MemberPosition best = exam.ranked.front();
        option.kind == RecoveryKind::forceNewCluster && source.knownCommit() > exam.members[best].knownCommit())
        note(RAFTARIUM_TEXT("PostMortem", "This uses {0}, because it recorded a higher commit index than {1}."),
             {exam.nameOf(option.members.front()), exam.nameOf(best)});
    if (option.kind != RecoveryKind::quorum) {
        note(RAFTARIUM_TEXT("PostMortem",
                            "Keep the other members stopped, and add them back later with empty data directories."));
    } else if (exam.configurations.back().membership.members.size() > option.members.size() &&
               olderLogCanWin(exam, source)) {
        note(RAFTARIUM_TEXT("PostMortem",
                            "Start the remaining members only after a leader is elected, because a member with an "
                            "older log could otherwise win."));
    }
    if (option.kind == RecoveryKind::forceNewCluster && runsEtcd(exam, member) &&
        member.consistentIndex > member.commit)
        note(RAFTARIUM_TEXT("PostMortem",
                            "The database is ahead of the recorded commit, so etcd will skip new entries up to index "
                            "{0}. Restoring the database is safer."),
             {member.consistentIndex});
    if (option.kind == RecoveryKind::replay)
        note(RAFTARIUM_TEXT("PostMortem",
                            "This applies every entry in the WAL, including writes that no client saw succeed."));
    if (hasLeases) note(RAFTARIUM_TEXT("PostMortem", "The revision will rise when leases that have keys expire."));
    if ((urlList(member.peerUrls, false) + urlList(member.clientUrls, false)).find("https://") != std::string::npos)
        note(RAFTARIUM_TEXT("PostMortem", "Add your TLS flags, because a data directory does not record them."));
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
    report.backup = {
        {RAFTARIUM_TEXT("PostMortem", "Back up all the directories first"), {}}, {commandLine(tar)}, false};
    const bool hasLeases = std::any_of(exam.ranked.begin(), exam.ranked.end(),
                                       [&](MemberPosition each) { return exam.members[each].hasLeases; }) ||
                           (exam.store && exam.store->info().leases > 0);
    for (RecoveryOption& option : report.options) {
        if (option.kind == RecoveryKind::quorum || option.kind == RecoveryKind::forceNewCluster) {
            addRestartSteps(exam, option);
        } else {
            addRestoreSteps(exam, option);
        }
        addOptionNotes(exam, option, hasLeases);
    }
}

}  // namespace raftarium::inspect

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/postmortem/postmortem.h"

#include "cluster/common/archive/file_use.h"
#include "cluster/common/base/byte_text.h"
#include "cluster/common/base/coding.h"
#include "cluster/inspect/postmortem/examination.h"

#include <algorithm>
#include <filesystem>

namespace raftarium::inspect {
namespace {

// Returns true for a directory without files, as a wiped member leaves it.
bool isWiped(const std::filesystem::path& path) {
    namespace fs = std::filesystem;
    std::error_code error;
    for (fs::recursive_directory_iterator it(path, error), end; !error && it != end; it.increment(error)) {
        if (!it->is_directory(error) && it->path().extension() != ".tmp" && it->path().extension() != ".snap")
            return false;
        if (it->path().filename() == "lost+found") it.disable_recursion_pending();
    }
    return !error;
}

base::Result<std::set<std::string>> directoriesToExamine(const std::vector<std::string>& paths) {
    std::set<std::string> directories;
    for (const std::string& path : paths) {
        const std::vector<std::string> found = findDataDirectories(path);
        directories.insert(found.begin(), found.end());
        if (!found.empty()) continue;
        std::error_code error;
        if (isWiped(path) && !std::ranges::all_of(paths, isWiped)) {
            directories.insert(std::filesystem::canonical(path, error));
            continue;
        }
        if (auto checked = archive::checkFileKind(path, archive::FileUse::dataDirectory); !checked)
            return checked.error();
        if (const auto files = findMemberFiles(path);
            !files && (files.error().code != base::Errc::notFound || !std::filesystem::exists(path, error)))
            return files.error();
        return base::sayError(
            base::Errc::notFound,
            {RAFTARIUM_TEXT(
                 "PostMortem",
                 "{0} contains no data directory; specify the directories that contain member/wal, or their parent"),
             {path}});
    }
    if (!directories.empty()) return directories;
    return base::sayError(base::Errc::invalidArgument,
                          {RAFTARIUM_TEXT("PostMortem", "specify at least one data directory"), {}});
}

std::filesystem::path commonParent(const std::set<std::string>& directories) {
    std::filesystem::path parent = std::filesystem::path(*directories.begin()).parent_path();
    for (const std::string& directory : directories) {
        while (parent != parent.root_path() && !directory.starts_with(parent.string() + "/"))
            parent = parent.parent_path();
    }
    return parent;
}

base::Status readMembers(Examination& exam, const std::set<std::string>& directories) {
    const std::filesystem::path parent = exam.report.workingDirectory;
    std::vector<std::string> all(directories.begin(), directories.end());
    for (std::size_t i = 0; i < all.size(); ++i) {
        auto evidence = readEvidence(all[i], exam.progress);
        if (!evidence) return evidence.error();
        evidence->report.folder = std::filesystem::path(all[i]).lexically_relative(parent);
        // A wiped directory can be recognized only by its name.
        for (const auto& [id, member] : evidence->history.known) {
            const std::string sibling = parent / member.name;
            if (!member.name.empty() && member.name.find('/') == std::string::npos &&
                std::ranges::count(all, sibling) == 0 && isWiped(sibling))
                all.push_back(sibling);
        }
        exam.members.push_back(std::move(*evidence));
    }
    return {};
}

base::Status analyzeMembers(Examination& exam) {
    selectCluster(exam);
    diagnoseMembers(exam);
    rankMembers(exam);
    if (auto found = findSplit(exam); !found) return found;
    selectMembers(exam);
    if (exam.ranked.empty()) return {};
    addAlarms(exam);
    if (auto compared = compareData(exam); !compared) return compared;
    rankMembers(exam);
    compareLogs(exam);
    addTermHistory(exam);
    addWarnings(exam);
    if (auto added = addWalOnlyWrites(exam); !added) return added;
    return addRecoveryOptions(exam);
}

}  // namespace

std::uint64_t MemberReport::termAt(std::uint64_t index) const {
    const auto range = std::partition_point(terms.begin(), terms.end(),
                                            [&](const TermRange& each) { return each.entries.last < index; });
    return range != terms.end() && range->entries.first <= index ? range->term : 0;
}

base::TextValue Examination::nameOf(MemberPosition position) const {
    const MemberReport& own = members[position].report;
    const auto isConfusable = [&own](const MemberEvidence& other) {
        return &other.report != &own && other.report.folder == own.name;
    };
    return base::byteText(std::ranges::any_of(members, isConfusable) ? own.name + " (" + own.folder + ")" : own.name);
}

std::string Examination::nameOfId(std::uint64_t id) const {
    const auto member = known.find(id);
    return member != known.end() && !member->second.name.empty() ? member->second.name : base::hexId(id);
}

base::Result<const OfflineStore*> Examination::storeOf(const std::string& path, const OfflineOptions& source) {
    if (store && storePath == path && storeSource == source) return store.get();
    store.reset();
    auto loaded = OfflineStore::load(path, source, progress);
    if (!loaded) return loaded.error();
    store = std::move(*loaded);
    storePath = path;
    storeSource = source;
    return store.get();
}

std::vector<const MemberLog*> Examination::logsAround(MemberPosition position) const {
    std::vector<const MemberLog*> logs;
    const auto add = [&](const MemberEvidence& member) {
        logs.push_back(&member.log);
        for (const MemberLog& fragment : member.fragments) logs.push_back(&fragment);
    };
    add(members[position]);
    for (const MemberPosition other : ranked)
        if (other != position && members[other].side == members[position].side) add(members[other]);
    return logs;
}

const DatabaseEvidence* Examination::databaseOf(const RecoveryOption& option) const {
    if (backup && !option.source.backup.empty()) return &*backup;
    const auto& all = members[option.members.front()].databases;
    const auto found = std::ranges::find(all, option.source.database, &DatabaseEvidence::mode);
    return found == all.end() ? nullptr : &*found;
}

bool Examination::runsEtcd(const MemberEvidence& member) const {
    const auto isOurs = [](const MemberEvidence& each) { return each.files.database.ends_with(".lmdb"); };
    return member.files.database.empty() ? std::ranges::none_of(members, isOurs) : !isOurs(member);
}

base::Result<PostMortemReport> examineCluster(const std::vector<std::string>& paths, const ProgressCallback& progress,
                                              const std::string& backup) {
    const auto directories = directoriesToExamine(paths);
    if (!directories) return directories.error();
    Examination exam;
    exam.progress = progress;
    PostMortemReport& report = exam.report;
    report.workingDirectory = commonParent(*directories);
    if (!backup.empty()) {
        const auto files = findMemberFiles(backup);
        if (!files) return files.error();
        auto database = readDatabase(*files, DatabaseMode::current, progress);
        if (!database) return database.error();
        exam.backup = std::move(*database);
    }
    if (auto read = readMembers(exam, *directories); !read) return read.error();
    if (auto analyzed = analyzeMembers(exam); !analyzed) return analyzed.error();
    addRecoveryCommands(exam);
    addRecoveryNotes(exam);
    addVerdict(exam);
    std::stable_sort(report.warnings.begin(), report.warnings.end(),
                     [](const ReportWarning& a, const ReportWarning& b) { return a.kind < b.kind; });
    for (MemberEvidence& member : exam.members) report.members.push_back(std::move(member.report));
    return std::move(report);
}

base::Status writeRecoverySnapshot(const RecoveryOption& option, const std::string& path,
                                   const ProgressCallback& progress) {
    const auto store = OfflineStore::load(option.path, option.dataOptions(), progress);
    if (!store) return store.error();
    if (const OfflineInfo info = (*store)->info(); info.replayedIndex != option.upToIndex)
        return base::sayError(
            base::Errc::unavailable,
            {RAFTARIUM_TEXT("PostMortem",
                            "the data in {0} reaches index {1} instead of {2}; examine the directories again"),
             {option.path, info.replayedIndex, option.upToIndex}});
    return (*store)->writeSnapshot(path);
}

}  // namespace raftarium::inspect

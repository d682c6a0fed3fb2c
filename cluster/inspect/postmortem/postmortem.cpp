// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/postmortem/postmortem.h"

#include "cluster/base/byte_text.h"
#include "cluster/base/coding.h"
#include "cluster/inspect/postmortem/examination.h"

#include <algorithm>
#include <filesystem>

namespace raftarium::inspect {
namespace {

base::Result<std::set<std::string>> directoriesToExamine(const std::vector<std::string>& paths) {
    std::set<std::string> directories;
    for (const std::string& path : paths) {
        const std::vector<std::string> found = findDataDirectories(path);
        directories.insert(found.begin(), found.end());
        if (!found.empty()) continue;
        std::error_code error;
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

base::Status analyzeMembers(Examination& exam) {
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
    return base::byteText(members[position].report.name);
}

std::string Examination::nameOfId(std::uint64_t id) const {
    const auto member = known.find(id);
    return member != known.end() && !member->second.name.empty() ? member->second.name : base::hexId(id);
}

base::Result<const OfflineStore*> Examination::storeOf(MemberPosition position) {
    if (store && storeOwner == position) return store.get();
    store.reset();
    auto loaded = OfflineStore::load(members[position].report.directory, {}, progress);
    if (!loaded) return loaded.error();
    store = std::move(*loaded);
    storeOwner = position;
    return store.get();
}

base::Result<PostMortemReport> examineCluster(const std::vector<std::string>& paths, const ProgressCallback& progress) {
    const auto directories = directoriesToExamine(paths);
    if (!directories) return directories.error();
    Examination exam;
    exam.progress = progress;
    PostMortemReport& report = exam.report;
    report.workingDirectory = commonParent(*directories);
    for (const std::string& directory : *directories) {
        auto evidence = readEvidence(directory, progress);
        if (!evidence) return evidence.error();
        evidence->report.folder = std::filesystem::path(directory).lexically_relative(report.workingDirectory);
        exam.members.push_back(std::move(*evidence));
    }
    selectMembers(exam);
    if (!exam.ranked.empty()) {
        if (auto analyzed = analyzeMembers(exam); !analyzed) return analyzed.error();
    }
    addRecoveryCommands(exam);
    addVerdict(exam);
    std::stable_sort(report.warnings.begin(), report.warnings.end(),
                     [](const ReportWarning& a, const ReportWarning& b) { return a.kind < b.kind; });
    for (MemberEvidence& member : exam.members) report.members.push_back(std::move(member.report));
    return std::move(report);
}

base::Status writeRecoverySnapshot(const PostMortemReport& report, const RecoveryOption& option,
                                   const std::string& path, const ProgressCallback& progress) {
    const MemberReport& member = report.members[option.members.front()];
    const bool fileOnly = option.kind == RecoveryKind::databaseOnly;
    const auto store = OfflineStore::load(fileOnly ? member.databasePath : member.directory,
                                          {.lastIndex = option.upToIndex}, progress);
    if (!store) return store.error();
    if (const OfflineInfo info = (*store)->info(); info.replayedIndex != option.upToIndex)
        return base::sayError(
            base::Errc::unavailable,
            {RAFTARIUM_TEXT("PostMortem",
                            "the data in {0} reaches index {1} instead of {2}; examine the directories again"),
             {member.directory, info.replayedIndex, option.upToIndex}});
    return (*store)->writeSnapshot(path);
}

}  // namespace raftarium::inspect

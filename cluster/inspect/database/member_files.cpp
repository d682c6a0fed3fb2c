// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/database/member_files.h"

#include "cluster/server/storage/files/posix_file_system.h"
#include "cluster/server/storage/wal/wal_reader.h"

#include <algorithm>
#include <fcntl.h>
#include <filesystem>
#include <unistd.h>

namespace raftarium::inspect {
namespace {

bool isWalLocked(const std::vector<storage::WalSegment>& segments) {
    return std::any_of(segments.rbegin(), segments.rend(), [](const auto& each) { return isFileLocked(each.path); });
}

MemberFiles filesInMemberFolder(const std::filesystem::path& member) {
    MemberFiles files;
    std::error_code error;
    files.dataDirectory = member.filename() == "member" ? member.parent_path() : member;
    const std::string wal = member / "wal";
    const auto segments = storage::listWalSegments(storage::posixFileSystem(), wal);
    // A WAL that cannot be listed still counts, so that reading it reports the reason.
    if (segments ? !segments->empty() : std::filesystem::exists(wal, error)) files.walDirectory = wal;
    files.inUse = segments && isWalLocked(*segments);
    if (std::filesystem::is_directory(member / "snap", error)) files.snapDirectory = member / "snap";
    // While a node imports etcd's directory, both files exist and have the same content.
    for (const char* name : {"snap/db", "snap/backend.lmdb"}) {
        if (std::filesystem::is_regular_file(member / name, error)) files.database = member / name;
        // A database that cannot be reached is not missing, and opening it reports the reason.
        if (error == std::errc::permission_denied && !files.snapDirectory.empty()) files.database = member / "snap/db";
    }
    return files;
}

// Like findMemberFiles(), but does not look at what else a folder may be.
base::Result<MemberFiles> memberFilesAt(const std::string& path) {
    if (path.empty())
        return base::sayError(base::Errc::invalidArgument, {RAFTARIUM_TEXT("Offline", "the path is empty"), {}});
    std::error_code error;
    const std::filesystem::path real = std::filesystem::canonical(path, error);
    // An anonymous pipe has no canonical path.
    if (std::error_code ignored; !std::filesystem::is_directory(path, ignored))
        if (auto checked = archive::checkFileKind(path, archive::FileUse::store); !checked) return checked.error();
    if (error)
        return base::sayError(base::Errc::notFound,
                              {RAFTARIUM_TEXT("Offline", "cannot open {0}: {1}"), {path, error.message()}});
    if (std::filesystem::is_regular_file(real, error)) {
        MemberFiles file;
        file.database = real;
        const MemberFiles owner = filesInMemberFolder(real.parent_path().parent_path());
        file.inUse = owner.inUse && owner.database == file.database;
        return file;
    }
    const bool inside = real.filename() == "wal" || real.filename() == "snap";
    for (const std::filesystem::path& member : {real / "member", inside ? real.parent_path() : real}) {
        // A renamed `member` folder, such as a backup, is recognized by its two subfolders.
        if (member.filename() != "member" && !(std::filesystem::is_directory(member / "wal", error) &&
                                               std::filesystem::is_directory(member / "snap", error)))
            continue;
        MemberFiles files = filesInMemberFolder(member);
        if (!files.walDirectory.empty() || !files.database.empty()) return files;
    }
    // etcd creates `member` with mode 0700, so it is often readable only by another user.
    if (const auto names = storage::posixFileSystem().list(real / "member");
        !names && std::filesystem::is_directory(real / "member", error))
        return base::Error{base::Errc::ioError, names.error().text};
    if (const auto names = storage::posixFileSystem().list(real); !names && std::filesystem::is_directory(real, error))
        return base::Error{base::Errc::unavailable, names.error().text};
    return base::sayError(
        base::Errc::notFound,
        {RAFTARIUM_TEXT("Offline",
                        "{0} is not a data directory: it has no WAL in member/wal and no database in member/snap"),
         {path}});
}

void collectDataDirectories(const std::filesystem::path& path, int levels, std::vector<std::string>& found) {
    std::error_code error;
    if (!std::filesystem::is_directory(path, error)) return;
    // etcd cannot start from a renamed `member` folder, so a recovery must not rely on one.
    if (const auto files = memberFilesAt(path); files ? std::filesystem::exists(files->dataDirectory + "/member", error)
                                                      : files.error().code == base::Errc::ioError) {
        found.push_back(files ? files->dataDirectory : path.string());
        return;
    }
    // k3s and RKE2 keep the member deep in their tree, often next to an outdated etcd-old-*.
    for (const char* inner :
         {"server", "k3s/server", "rke2/server", "var/lib/rancher/k3s/server", "var/lib/rancher/rke2/server", ""}) {
        const std::filesystem::path member = path / inner / "db/etcd";
        // A folder named "db" may also be one of several members' folders, which the loop below finds.
        const bool isServerFolder = *inner != '\0' || levels < 2 || path.filename() == "server";
        if (levels >= 0 && isServerFolder && std::filesystem::is_directory(member, error))
            return collectDataDirectories(member, -1, found);
    }
    const auto names = storage::posixFileSystem().list(path);
    if (levels <= 0 || !names) return;
    for (const std::string& name : *names) collectDataDirectories(path / name, levels - 1, found);
}

// The returned paths start with `folder` as it was typed, unless a link leads elsewhere.
std::vector<std::string> dataDirectoriesBelow(const std::filesystem::path& folder) {
    std::error_code error;
    const std::string real = std::filesystem::canonical(folder, error) / "";
    std::vector<std::string> below;
    for (const std::string& found : findDataDirectories(folder)) {
        if (real.starts_with(found + "/")) continue;  // the folder is part of this data directory
        below.push_back(found.starts_with(real) ? (folder / found.substr(real.size())).string() : found);
    }
    return below;
}

}  // namespace

base::Status checkMemberPath(const std::string& path, archive::FileUse use) {
    constexpr std::size_t kMaxNamed = 9;
    const archive::FileType type = archive::detectFile(path);
    const bool mayBeParent = type.kind == archive::FileKind::folder || type.kind == archive::FileKind::clusterFolder;
    const auto below = mayBeParent ? dataDirectoriesBelow(path) : std::vector<std::string>();
    if (below.empty()) return archive::checkFileKind(path, type, use);
    std::string names = below.front();
    for (std::size_t i = 1; i < std::min(below.size(), kMaxNamed); ++i) names += ", " + below[i];
    if (below.size() > kMaxNamed) names += ", ...";
    return base::sayError(
        base::Errc::notFound,
        {below.size() == 1
             ? RAFTARIUM_TEXT("Offline", "{0} is {1} that contains a data directory; use {2} instead")
             : RAFTARIUM_TEXT("Offline", "{0} is {1} that contains several data directories; use one of them: {2}"),
         {path, archive::describeFile(type), names}});
}

bool isFileLocked(const std::string& path) {
    const int descriptor = ::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK);
    if (descriptor < 0) return false;
    struct flock whole{};
    whole.l_type = F_WRLCK;
    whole.l_whence = SEEK_SET;
    const bool locked = ::fcntl(descriptor, F_OFD_GETLK, &whole) == 0 && whole.l_type != F_UNLCK;
    ::close(descriptor);
    return locked;
}

base::Result<MemberFiles> findMemberFiles(const std::string& path) {
    auto files = memberFilesAt(path);
    if (files || files.error().code != base::Errc::notFound) return files;
    if (auto checked = checkMemberPath(path, archive::FileUse::store); !checked)
        return base::sayError(base::Errc::notFound, *checked.error().said);
    return files;
}

std::vector<std::string> findDataDirectories(const std::string& path) {
    std::vector<std::string> found;
    std::error_code error;
    collectDataDirectories(std::filesystem::canonical(path, error), 2, found);
    std::sort(found.begin(), found.end());
    found.erase(std::unique(found.begin(), found.end()), found.end());
    return found;
}

}  // namespace raftarium::inspect

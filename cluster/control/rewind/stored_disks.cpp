// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/rewind/stored_disks.h"

#include "cluster/common/base/coding.h"
#include "cluster/common/os/atomic_write.h"
#include "cluster/control/fd.h"
#include "cluster/control/rewind/run_paths.h"
#include "cluster/control/spec/copy_cluster.h"
#include "cluster/control/spec/paths.h"
#include "cluster/control/spec/spec_file.h"
#include "cluster/control/supervisor/node_command.h"

#include <cerrno>
#include <fcntl.h>
#include <filesystem>

namespace raftarium::control {

namespace stored_disks {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kPageBytes = 4096, kMaxSegmentBytes = 8 << 20, kMaxTrimmedBytes = 1 << 20;
// Below this range there is nothing to save, and above it, packing would slow down each rewind.
constexpr std::uint64_t kMinPackedBytes = 64 << 10, kMaxPackedBytes = 8 << 20;

std::string archiveOf(const std::string& runDirectory) { return firstDisksOf(runDirectory) + ".zip"; }

bool isPacked(const std::string& runDirectory) {
    std::error_code error;
    return fs::exists(archiveOf(runDirectory), error);
}

std::vector<fs::path> filesBelow(const std::string& directory) {
    std::vector<fs::path> files;
    std::error_code error, unknown;
    for (fs::recursive_directory_iterator it(directory, error), end; !error && it != end; it.increment(error))
        if (it->is_regular_file(unknown)) files.push_back(it->path());
    return files;
}

// Returns nothing if the file cannot be read completely, or is larger than a local node's segment.
std::optional<std::string> readSegment(const fs::path& path) {
    std::error_code error;
    const std::uintmax_t size = fs::file_size(path, error);
    if (error || size > kMaxSegmentBytes) return std::nullopt;
    std::string bytes = readTail(path, kMaxSegmentBytes);
    if (bytes.size() != size) return std::nullopt;
    return bytes;
}

// Most of a segment is zeros, so whole pages are skipped first.
std::size_t sizeWithoutZeros(std::string_view bytes) {
    const std::string emptyPage(kPageBytes, '\0');
    while (bytes.ends_with(emptyPage)) bytes.remove_suffix(kPageBytes);
    return bytes.find_last_not_of('\0') + 1;
}

// A file system that has no holes keeps the space.
void punchTrailingZeros(const fs::path& path) {
    const auto bytes = readSegment(path);
    const Fd file(::open(path.c_str(), O_WRONLY | O_CLOEXEC));
    if (!bytes || !file) return;
    const std::size_t used = (sizeWithoutZeros(*bytes) + kPageBytes - 1) / kPageBytes * kPageBytes;
    if (used >= bytes->size()) return;
    (void)::fallocate(file.get(), FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, static_cast<off_t>(used),
                      static_cast<off_t>(bytes->size() - used + kPageBytes));
}

// Returns a segment up to a page after its last frame, if that is small. A frame may itself end in zeros, so this
// follows the frames' lengths (cluster/server/storage/FORMATS.md).
std::optional<std::string> trimmedSegment(const fs::path& path) {
    constexpr std::size_t kLengthBytes = 8, kPaddingShift = 56, kPaddingMask = 7;
    const auto bytes = readSegment(path);
    if (!bytes) return std::nullopt;
    const std::size_t used = sizeWithoutZeros(*bytes);
    std::uint64_t end = 0;
    while (end < used && end + kLengthBytes <= bytes->size()) {
        const std::uint64_t length = base::readFixed64Le(bytes->data() + end);
        if (length == 0) return std::nullopt;  // there is data behind a gap
        end += kLengthBytes + (length & ((std::uint64_t{1} << kPaddingShift) - 1)) +
               (length >> kPaddingShift & kPaddingMask);
    }
    if (end > kMaxTrimmedBytes) return std::nullopt;
    return bytes->substr(0, end + kPageBytes);
}

base::Status unpackAll(const std::string& path, const std::string& directory) {
    const base::Error damaged{base::Errc::corruption, path + " is damaged"};
    archive::ZipReader zip(path);
    while (const auto entry = zip.next()) {
        if (entry->path.find("..") != std::string::npos) return damaged;
        if (auto unpacked = unpackEntry(zip, directory + "/" + entry->path); !unpacked) return unpacked;
    }
    return zip.damaged() ? base::Status(damaged) : base::Status();
}

}  // namespace
}  // namespace stored_disks

void releaseUnusedSpace(const std::string& directory) {
    for (const std::filesystem::path& file : stored_disks::filesBelow(directory)) {
        if (file.string().ends_with("-lock"))
            ::unlink(file.c_str());
        else if (file.parent_path().filename() == "wal")
            stored_disks::punchTrailingZeros(file);
    }
}

void addDiskFiles(const std::string& directory, const std::string& prefix, std::vector<archive::ZipSource>& sources) {
    for (const std::filesystem::path& file : stored_disks::filesBelow(directory)) {
        const std::string path = prefix + file.lexically_relative(directory).string();
        if (path.ends_with("-lock") || path.ends_with(".tmp")) continue;
        std::optional<std::string> trimmed = path.ends_with(".wal") ? stored_disks::trimmedSegment(file) : std::nullopt;
        if (trimmed)
            sources.push_back({path, {}, std::move(*trimmed)});
        else
            sources.push_back({path, file.string()});
    }
}

base::Status unpackEntry(archive::ZipReader& zip, const std::string& target) {
    if (auto made = makeDirectory(std::filesystem::path(target).parent_path()); !made) return made;
    const Fd file(::open(target.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600));
    if (!file) return ioError("cannot write " + target, errno);
    off_t size = 0;
    base::Status written;
    const base::Status read = zip.readAll([&](std::string_view chunk) {
        written = writeSparsely(file.get(), chunk, size, target);
        size += static_cast<off_t>(chunk.size());
        return written;
    });
    if (!written) return written;
    if (!read) return base::Error{base::Errc::corruption, read.error().text};
    return ::ftruncate(file.get(), size) == 0 ? base::Status() : base::Status(ioError("cannot write " + target, errno));
}

void packFirstDisks(const std::string& runDirectory) {
    const std::string directory = firstDisksOf(runDirectory);
    const std::uint64_t bytes = diskUse(directory);
    if (stored_disks::isPacked(runDirectory) || bytes < stored_disks::kMinPackedBytes ||
        bytes > stored_disks::kMaxPackedBytes)
        return;
    std::vector<archive::ZipSource> sources;
    addDiskFiles(directory, {}, sources);
    const auto write = [&sources](const std::string& partial) { return archive::writeZip(partial, sources); };
    if (os::writeAtomically(stored_disks::archiveOf(runDirectory), write, {.durable = true}))
        (void)removeTree(directory);
}

base::Status withFirstDisks(const std::string& runDirectory,
                            const std::function<base::Status(const std::string&)>& use) {
    const std::string directory = firstDisksOf(runDirectory);
    if (!stored_disks::isPacked(runDirectory)) return use(directory);
    base::Status status = removeTree(directory);
    if (status) status = stored_disks::unpackAll(stored_disks::archiveOf(runDirectory), directory);
    if (status) status = use(directory);
    (void)removeTree(directory);
    return status;
}

base::Result<ClusterSpec> readFirstSpec(const std::string& runDirectory) {
    const std::string directory = firstDisksOf(runDirectory), path = stored_disks::archiveOf(runDirectory);
    // In this order, the spec is found even if another process is packing the disks.
    if (auto spec = readSpec(directory); spec || !stored_disks::isPacked(runDirectory)) return spec;
    archive::ZipReader zip(path);
    while (const auto entry = zip.next()) {
        if (directory + "/" + entry->path != specFile(directory)) continue;
        if (const auto text = zip.read(entry->size)) return decodeSpec(*text, directory);
    }
    return base::Error{base::Errc::corruption, path + " is damaged"};
}

void addFirstDiskFiles(const std::string& runDirectory, const std::string& prefix,
                       std::vector<archive::ZipSource>& sources) {
    if (!stored_disks::isPacked(runDirectory)) return addDiskFiles(firstDisksOf(runDirectory), prefix, sources);
    archive::ZipReader zip(stored_disks::archiveOf(runDirectory));
    while (const auto entry = zip.next())
        if (auto content = zip.read(entry->size)) sources.push_back({prefix + entry->path, {}, std::move(*content)});
}

}  // namespace raftarium::control

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/rewind/situation_file.h"

#include "cluster/archive/file_use.h"
#include "cluster/archive/zip_reader.h"
#include "cluster/archive/zip_writer.h"
#include "cluster/base/byte_text.h"
#include "cluster/base/json_limits.h"
#include "cluster/control/capabilities.h"
#include "cluster/control/controller.h"
#include "cluster/control/rewind/run_files.h"
#include "cluster/control/spec/copy_cluster.h"
#include "cluster/control/spec/data_home.h"
#include "cluster/control/spec/paths.h"
#include "cluster/control/spec/spec_file.h"
#include "cluster/os/atomic_write.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <functional>
#include <regex>
#include <unistd.h>

namespace raftarium::control {

namespace situation {
namespace {

namespace fs = std::filesystem;

constexpr const char* kFormat = "raftarium-situation";
constexpr int kFormatVersion = 1;
constexpr std::uint64_t kMaxBytes = 1 << 30;  // unpacked
constexpr std::size_t kMaxFiles = 2000, kMaxManifestBytes = 4096, kMaxPathBytes = 200;

base::Error damaged() {
    return base::sayError(base::Errc::corruption,
                          {RAFTARIUM_TEXT("Control", "the file is damaged or incomplete: save or copy it again"), {}});
}

base::Error tooLarge() {
    return base::sayError(base::Errc::outOfRange,
                          {RAFTARIUM_TEXT("Control", "a situation can hold at most 1 GiB in {0} files"), {kMaxFiles}});
}

// Nothing else is unpacked, so a file can neither leave its directory nor replace one of the cluster's own.
bool isExpectedPath(const std::string& path) {
    static const std::regex kExpected(
        R"(run|recording\.raftrace|(start|disks)/(cluster\.json|n[0-9]{1,7}/member(/[0-9A-Za-z][-._0-9A-Za-z]*){1,3}))");
    return path.size() <= kMaxPathBytes && std::regex_match(path, kExpected);
}

void addDisks(const std::string& directory, const ClusterSpec& spec, const std::string& prefix,
              std::vector<archive::ZipSource>& sources) {
    sources.push_back({prefix + "/cluster.json", specFile(directory)});
    for (const NodeSpec& node : spec.nodes) {
        std::error_code error;
        for (fs::recursive_directory_iterator it(fs::path(directory) / node.name, error), end; !error && it != end;
             it.increment(error)) {
            const std::string path = prefix / it->path().lexically_relative(directory);
            const bool isScratch = path.ends_with("-lock") || path.ends_with(".tmp");
            if (it->is_regular_file() && !isScratch && isExpectedPath(path)) sources.push_back({path, it->path()});
        }
    }
}

// A program that zips the files again adds entries for folders, and often files of its own.
std::optional<archive::ZipEntry> nextFile(archive::ZipReader& zip) {
    auto entry = zip.next();
    while (entry && (entry->path.ends_with('/') || archive::isSystemFile(entry->path))) entry = zip.next();
    return entry;
}

base::Status checkManifest(const std::string& text) {
    const auto object = base::parseLimitedJson<nlohmann::json>(text);
    if (!object.is_object() || object.value("format", nlohmann::json()) != kFormat)
        return base::sayError(base::Errc::invalidArgument,
                              {RAFTARIUM_TEXT("Control", "it is not a situation that Raftarium saved"), {}});
    const nlohmann::json version = object.value("formatVersion", nlohmann::json());
    if (!version.is_number_unsigned() || version == 0) return damaged();
    if (version <= kFormatVersion) return {};
    return base::sayError(
        base::Errc::unimplemented,
        {RAFTARIUM_TEXT("Control", "it was saved by a newer version of Raftarium (format {0}): update Raftarium"),
         {version.dump()}});
}

base::Error unreadableEntry() {
    return base::sayError(base::Errc::unimplemented,
                          {RAFTARIUM_TEXT("Control",
                                          "it was zipped again with a password or an unsupported compression method; "
                                          "unpack it, and zip it with the default settings"),
                           {}});
}

// Checks the manifest, and returns the folder that it is in, such as "a/". That is empty in a file that Raftarium
// saved.
base::Result<std::string> findRoot(const std::string& path) {
    archive::ZipReader zip(path);
    while (const auto entry = nextFile(zip)) {
        if (!archive::isSituationManifest(entry->path)) continue;
        if (entry->encrypted || !entry->supported) return unreadableEntry();
        const auto text = zip.read(std::min<std::uint64_t>(entry->size, kMaxManifestBytes));
        if (!text) break;
        if (auto checked = checkManifest(*text); !checked) return checked.error();
        return entry->path.substr(0, entry->path.size() - archive::kSituationManifest.size());
    }
    return damaged();
}

using EntryVisitor = std::function<base::Status(archive::ZipReader&, const std::string& path, std::uint64_t size)>;

// Visits the files other than the manifest, with their paths below `root`. Fails at a file that must not be unpacked.
base::Status visitEntries(const std::string& path, const std::string& root, const EntryVisitor& visit) {
    archive::ZipReader zip(path);
    std::uint64_t bytes = 0;
    for (std::size_t files = 1; const auto entry = nextFile(zip); ++files) {
        if (files > kMaxFiles || entry->size > kMaxBytes - bytes) return tooLarge();
        bytes += entry->size;
        const std::string inner = entry->path.starts_with(root) ? entry->path.substr(root.size()) : std::string();
        if (inner == archive::kSituationManifest) continue;
        if (!isExpectedPath(inner))
            return base::sayError(base::Errc::corruption,
                                  {RAFTARIUM_TEXT("Control",
                                                  "it contains {0}, so it is damaged or was zipped again with other "
                                                  "files; use the original, or remove that file from the archive"),
                                   {base::byteText(entry->path)}});
        if (entry->encrypted || !entry->supported) return unreadableEntry();
        if (auto visited = visit(zip, inner, entry->size); !visited) return visited;
    }
    return zip.damaged() ? base::Status(damaged()) : base::Status();
}

// A WAL segment is mostly zeros, which stay holes in the file.
base::Status unpackEntry(archive::ZipReader& zip, const fs::path& target, std::uint64_t size) {
    if (auto made = makeDirectory(target.parent_path()); !made) return made;
    std::ofstream file(target, std::ios::binary | std::ios::trunc);
    const base::Status read = zip.readAll([&file](std::string_view chunk) {
        if (chunk.find_first_not_of('\0') == std::string_view::npos)
            file.seekp(std::ssize(chunk), std::ios::cur);
        else
            file.write(chunk.data(), std::ssize(chunk));
        return base::Status();
    });
    if (!read) return damaged();
    if (!file.flush() || ::truncate(target.c_str(), static_cast<off_t>(size)) != 0)
        return ioError("cannot write " + target.string(), errno);
    return {};
}

base::Result<ClusterSpec> readSavedSpec(const std::string& directory) {
    static const std::regex kNodeName("n[0-9]{1,7}");
    auto spec = readSpec(directory);
    if (!spec) return damaged();
    if (auto reason = whyNotSaveSituation(*spec)) return std::move(*reason);
    const bool isPlain = std::ranges::all_of(spec->nodes, [](const NodeSpec& node) {
        return node.program.empty() && node.peerUrls.empty() && node.listenPeerUrl.empty() &&
               std::regex_match(node.name, kNodeName);
    });
    if (!isPlain || !isPlainName(spec->token, kMaxPathBytes)) return damaged();
    return spec;
}

// Turns the unpacked files into the session of `cluster`, which has the saved nodes on ports of this computer.
base::Status moveIntoCluster(const std::string& unpacked, const ClusterSpec& cluster) {
    if (const auto saved = readSpec(firstDisksOf(unpacked))) {
        ClusterSpec first = cluster;
        first.directory = firstDisksOf(unpacked);
        first.pace = saved->pace;
        first.timing = saved->timing;
        first.preVote = saved->preVote;
        first.checkQuorum = saved->checkQuorum;
        if (auto written = writeSpec(first); !written) return written;
    }
    if (auto removed = removeTree(lastDisksOf(unpacked)); !removed) return removed;
    if (::rename(unpacked.c_str(), sessionDirectory(cluster.directory).c_str()) != 0)
        return ioError("cannot rename " + unpacked, errno);
    return os::writeTextAtomically(resumeMarkerOf(cluster.directory), "", {.durable = true});
}

base::Status createFrom(const std::string& path, const std::string& root, const std::string& name,
                        const std::string& scratch) {
    const auto unpack = [&scratch](archive::ZipReader& zip, const std::string& inner, std::uint64_t size) {
        return unpackEntry(zip, fs::path(scratch) / inner, size);
    };
    if (auto unpacked = visitEntries(path, root, unpack); !unpacked) return unpacked;
    if (!readRun(runFileOf(scratch))) return damaged();
    auto saved = readSavedSpec(lastDisksOf(scratch));
    if (!saved) return saved.error();
    saved->instance = kSituationInstance;
    const auto created =
        copyCluster(*saved, name, [&scratch](const ClusterSpec& cluster) { return moveIntoCluster(scratch, cluster); });
    return created ? base::Status() : base::Status(created.error());
}

base::Status importFile(const std::string& path, const std::string& name) {
    if (::access(path.c_str(), R_OK) != 0)
        return base::Error{base::Errc::ioError, std::generic_category().message(errno)};
    const auto root = findRoot(path);
    if (!root) return root.error();
    // The limits are checked before anything is written.
    const auto skip = [](archive::ZipReader&, const std::string&, std::uint64_t) { return base::Status(); };
    if (auto checked = visitEntries(path, *root, skip); !checked) return checked;
    if (auto made = makeClustersDirectory(); !made) return made;
    std::string scratch = clustersDirectory() + "/.new-XXXXXX";
    if (::mkdtemp(scratch.data()) == nullptr) return ioError("cannot create " + scratch, errno);
    base::Status created = createFrom(path, *root, name, scratch);
    static_cast<void>(removeTree(scratch));
    return created;
}

}  // namespace
}  // namespace situation

std::optional<base::Error> whyNotSaveSituation(const ClusterSpec& spec) {
    if (supportsClock(spec) && spec.missingRule.empty()) return std::nullopt;
    return base::sayError(
        base::Errc::unimplemented,
        {RAFTARIUM_TEXT("Control", "a situation can hold only a local cluster of ordinary Raftarium nodes"), {}});
}

base::Status writeSituation(const std::string& path, const ClusterSpec& spec, const Run& run,
                            const std::string& session) {
    using namespace situation;
    const nlohmann::json manifest{{"format", kFormat}, {"formatVersion", kFormatVersion}};
    std::vector<archive::ZipSource> sources{{std::string(archive::kSituationManifest), {}, manifest.dump()},
                                            {"run", {}, encodeRun(run)}};
    addDisks(spec.directory, spec, "disks", sources);
    if (!run.cutoff) addDisks(firstDisksOf(session), spec, "start", sources);
    if (!session.empty()) sources.push_back({"recording.raftrace", recordingOf(session)});
    std::uint64_t bytes = 0;
    std::error_code error;
    for (const archive::ZipSource& source : sources)
        bytes += source.file.empty() ? source.content.size() : fs::file_size(source.file, error);
    base::Status status;
    if (bytes > kMaxBytes || sources.size() > kMaxFiles)
        status = tooLarge();
    else if (fs::exists(path, error) && archive::detectFile(path).kind != archive::FileKind::situation)
        status =
            base::sayError(base::Errc::invalidArgument,
                           {RAFTARIUM_TEXT("Control", "it exists and is not a situation, so choose another name"), {}});
    else if (!fs::is_directory(fs::absolute(path, error).parent_path(), error))
        status = base::sayError(base::Errc::notFound, {RAFTARIUM_TEXT("Control", "its folder does not exist"), {}});
    else
        status = archive::writeZip(path, sources);
    if (status) return status;
    return base::sayError(status.error().code,
                          {RAFTARIUM_TEXT("Control", "cannot save {0}: {1}"), {path, textOf(status.error())}});
}

base::Status importSituation(const std::string& path, const std::string& name) {
    if (auto checked = checkDataHome(); !checked) return checked;
    if (auto checked = archive::checkFileKind(path, archive::FileUse::situation); !checked) return checked;
    const base::Status imported = situation::importFile(path, name);
    if (imported || imported.error().code == base::Errc::exists) return imported;
    return base::sayError(imported.error().code,
                          {RAFTARIUM_TEXT("Control", "cannot open {0}: {1}"), {path, textOf(imported.error())}});
}

}  // namespace raftarium::control

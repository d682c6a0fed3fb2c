// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/rewind/situation_file.h"

#include "cluster/common/archive/file_use.h"
#include "cluster/common/archive/zip_reader.h"
#include "cluster/common/archive/zip_writer.h"
#include "cluster/common/base/byte_text.h"
#include "cluster/common/base/json_limits.h"
#include "cluster/common/os/atomic_write.h"
#include "cluster/control/controller.h"
#include "cluster/control/rewind/custom_title.h"
#include "cluster/control/rewind/full_disk.h"
#include "cluster/control/rewind/run_files.h"
#include "cluster/control/rewind/stored_disks.h"
#include "cluster/control/spec/data_home.h"
#include "cluster/control/spec/paths.h"
#include "cluster/control/spec/spec_file.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <filesystem>
#include <functional>
#include <regex>
#include <unistd.h>

namespace raftarium::control {

namespace situation {
namespace {

namespace fs = std::filesystem;

constexpr const char* kFormat = "raftarium-situation";
constexpr int kFormatVersion = 2;
constexpr std::uint64_t kMaxBytes = 1 << 30;  // unpacked
constexpr std::size_t kMaxFiles = 10'000, kMaxManifestBytes = 4096, kMaxPathBytes = 200;

base::Error tooLarge() {
    return base::sayError(base::Errc::outOfRange,
                          {RAFTARIUM_TEXT("Control",
                                          "a situation can hold at most 1 GiB in {0} files, and {1} branches: delete "
                                          "some branches or keys before you save it"),
                           {kMaxFiles, kMaxSituationBranches}});
}

// Nothing else is unpacked, so a file can neither leave its directory nor replace one of the cluster's own.
bool isExpectedPath(const std::string& path) {
    static const std::regex kExpected(
        R"(branches/[1-9][0-9]{0,5}/branch\.json|(branches/[1-9][0-9]{0,5}/)?(run|title|recording\.raftrace|)"
        R"((start|disks)/(cluster\.json|n[0-9]{1,7}/member(/[0-9A-Za-z][-._0-9A-Za-z]*){1,3})))");
    return path.size() <= kMaxPathBytes && std::regex_match(path, kExpected);
}

void addIfPresent(const std::string& file, const std::string& path, std::vector<archive::ZipSource>& sources) {
    std::error_code error;
    if (fs::exists(file, error)) sources.push_back({path, file});
}

// Adds the files that the current run and the branches have in common. A run with a cutoff is never repeated.
void addRun(const Run& run, const std::string& directory, const std::string& prefix,
            std::vector<archive::ZipSource>& sources) {
    sources.push_back({prefix + "run", {}, encodeRun(run)});
    if (directory.empty()) return;
    if (!run.cutoff) addFirstDiskFiles(directory, prefix + "start/", sources);
    addIfPresent(recordingOf(directory), prefix + "recording.raftrace", sources);
    addIfPresent(customTitleFileOf(directory), prefix + "title", sources);
}

base::Result<std::vector<archive::ZipSource>> listSources(const ClusterSpec& spec, const Run& run,
                                                          const std::string& session) {
    const std::vector<Branch> branches = listBranches(spec.directory);
    if (branches.size() > kMaxSituationBranches) return tooLarge();
    std::vector<archive::ZipSource> sources;
    addRun(run, session, {}, sources);
    sources.push_back({"disks/cluster.json", specFile(spec.directory)});
    for (const NodeSpec& node : spec.nodes)
        addDiskFiles(spec.directory + "/" + node.name, "disks/" + node.name + "/", sources);
    for (const Branch& branch : branches) {
        const auto branchRun = readRun(runFileOf(branch.directory));
        if (!branchRun || !readSpec(lastDisksOf(branch.directory)))
            return base::sayError(
                base::Errc::corruption,
                {RAFTARIUM_TEXT("Control", "branch {0} is damaged: delete it, and save again"), {branch.number}});
        const std::string prefix = "branches/" + std::to_string(branch.number) + "/";
        addRun(*branchRun, branch.directory, prefix, sources);
        addIfPresent(branchFileOf(branch.directory), prefix + "branch.json", sources);
        addDiskFiles(lastDisksOf(branch.directory), prefix + "disks/", sources);
    }
    std::erase_if(sources, [](const archive::ZipSource& source) { return !isExpectedPath(source.path); });
    const nlohmann::json manifest{{"format", kFormat}, {"formatVersion", kFormatVersion}};
    sources.insert(sources.begin(), archive::ZipSource{std::string(archive::kSituationManifest), {}, manifest.dump()});
    std::uint64_t bytes = 0;
    std::error_code error;
    for (const archive::ZipSource& source : sources)
        bytes += source.file.empty() ? source.content.size() : fs::file_size(source.file, error);
    if (bytes > kMaxBytes || sources.size() > kMaxFiles) return tooLarge();
    return sources;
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
    if (!version.is_number_unsigned() || version == 0) return damagedSituation();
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
    return damagedSituation();
}

using EntryVisitor = std::function<base::Status(archive::ZipReader&, const std::string& path)>;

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
        if (auto visited = visit(zip, inner); !visited) return visited;
    }
    return zip.damaged() ? base::Status(damagedSituation()) : base::Status();
}

base::Status createFrom(const std::string& path, const std::string& root, const std::string& name,
                        const std::string& scratch) {
    const auto unpack = [&scratch](archive::ZipReader& zip, const std::string& inner) {
        const base::Status written = unpackEntry(zip, scratch + "/" + inner);
        return written || written.error().code != base::Errc::corruption ? written : base::Status(damagedSituation());
    };
    if (auto unpacked = visitEntries(path, root, unpack); !unpacked) return unpacked;
    return createSituationCluster(scratch, name);
}

base::Status importFile(const std::string& path, const std::string& name) {
    if (::access(path.c_str(), R_OK) != 0)
        return base::Error{base::Errc::ioError, std::generic_category().message(errno)};
    const auto root = findRoot(path);
    if (!root) return root.error();
    // The limits are checked before anything is written.
    const auto skip = [](archive::ZipReader&, const std::string&) { return base::Status(); };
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

base::Status writeSituation(const std::string& path, const ClusterSpec& spec, const Run& run,
                            const std::string& session) {
    using namespace situation;
    const auto sources = listSources(spec, run, session);
    std::error_code error;
    base::Status status;
    if (!sources)
        status = sources.error();
    else if (fs::exists(path, error) && archive::detectFile(path).kind != archive::FileKind::situation)
        status =
            base::sayError(base::Errc::invalidArgument,
                           {RAFTARIUM_TEXT("Control", "it exists and is not a situation, so choose another name"), {}});
    else if (!fs::is_directory(fs::absolute(path, error).parent_path(), error))
        status = base::sayError(base::Errc::notFound, {RAFTARIUM_TEXT("Control", "its folder does not exist"), {}});
    else
        status =
            os::writeAtomically(path, [&](const std::string& partial) { return archive::writeZip(partial, *sources); },
                                {.isPrivate = true});
    if (status) return status;
    return base::sayError(status.error().code,
                          {RAFTARIUM_TEXT("Control", "cannot save {0}: {1}"), {path, textOf(status.error())}});
}

base::Status importSituation(const std::string& path, const std::string& name) {
    if (auto checked = checkDataHome(); !checked) return checked;
    if (auto checked = archive::checkFileKind(path, archive::FileUse::situation); !checked) return checked;
    const base::Status imported = situation::importFile(path, name);
    if (imported || imported.error().code == base::Errc::exists) return imported;
    const base::Error error =
        imported.error().code == base::Errc::noSpace ? fullDiskError(clustersDirectory()) : imported.error();
    return base::sayError(error.code, {RAFTARIUM_TEXT("Control", "cannot open {0}: {1}"), {path, textOf(error)}});
}

}  // namespace raftarium::control

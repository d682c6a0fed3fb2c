// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/exercise/submission_tree.h"

#include "cluster/common/archive/file_name.h"
#include "cluster/common/archive/file_use.h"
#include "cluster/common/archive/zip_reader.h"
#include "cluster/common/base/catalog.h"

#include <absl/strings/match.h>
#include <absl/strings/str_cat.h>
#include <absl/strings/str_split.h>

#include <algorithm>
#include <cstring>
#include <filesystem>
#include <map>

namespace raftarium::exercise {
namespace {

namespace fs = std::filesystem;
using NodeKind = SubmissionNode::Kind;

constexpr int kZipFolderDepthMax = 32;        // deeper folders become part of the file's name
constexpr std::size_t kEntryHeadBytes = 512;  // enough to detect a recording or an archive

LocalizedText localizeFileText(const base::Text& text) {
    std::vector<base::LocalizedValue> values;
    for (const base::TextValue& value : text.values)
        values.push_back(value.text ? base::LocalizedValue(localizeFileText(*value.text))
                                    : base::LocalizedValue(value.plain));
    return base::localize(text.pattern, values);
}

SubmissionNode folderNode(const std::string& name) {
    SubmissionNode node;
    node.grade.file = name;
    return node;
}

// Arranges the flat list of a zip archive's entries into folders.
struct ZipFolder {
    std::map<std::string, std::unique_ptr<ZipFolder>> folders;
    std::vector<SubmissionNode> files;

    ZipFolder& subfolder(const std::string& name) {
        auto& folder = folders[name];
        if (!folder) folder = std::make_unique<ZipFolder>();
        return *folder;
    }
    SubmissionNode takeNode(const std::string& name) {
        SubmissionNode node = folderNode(name);
        node.children = std::move(files);
        for (auto& [part, folder] : folders) node.children.push_back(folder->takeNode(absl::StrCat(name, "/", part)));
        return node;
    }
};

class SubmissionScanner {
public:
    SubmissionScanner(const GradeOptions& options, const RecordingVisitor& visit)
        : m_options(options), m_visit(visit) {}

    SubmissionNode scanPath(const fs::path& path, const std::string& name) {
        std::error_code error;
        if (fs::is_directory(path, error)) return scanFolder(path, name);
        const archive::FileType type = archive::detectFile(path);
        if (type.kind == archive::FileKind::unreadable) return cannotRead(name, std::strerror(type.errorNumber));
        if (type.kind == archive::FileKind::special) return cannotRead(name, "not a regular file");
        return scanFile({path, {}}, type, name);
    }

private:
    // What may still be extracted from one open archive.
    struct Budget {
        std::uint64_t bytes = 0, entries = 0;
    };

    SubmissionNode rejected(const std::string& name, const LocalizedText& reason,
                            NodeKind kind = NodeKind::unreadable) const {
        return {kind, rejectSubmission(name, reason, m_options), {}};
    }
    SubmissionNode cannotRead(const std::string& name, const std::string& error) const {
        return rejected(name,
                        base::localize(RAFTARIUM_TEXT("Course", "This file or folder cannot be read: {0}."), {error}));
    }
    SubmissionNode damagedZip(const std::string& name) const {
        return rejected(name, base::localize(RAFTARIUM_TEXT("Course", "The zip archive is damaged or incomplete.")));
    }
    SubmissionNode overLimit(const std::string& name, const std::string& limit) const {
        return rejected(
            name,
            base::localize(
                RAFTARIUM_TEXT("Course", "The zip archive exceeds a limit ({0}). Extract it and grade its contents."),
                {limit}));
    }
    SubmissionNode notARecording(const std::string& name, const archive::FileType& type) const {
        const bool expected = absl::EndsWithIgnoreCase(name, ".raftrace") || absl::EndsWithIgnoreCase(name, ".zip");
        base::Text reason{RAFTARIUM_TEXT("Course", "This file is not a Raftarium recording. It is {0}."),
                          {archive::describeFile(type)}};
        // No command can be given a file that is inside an archive.
        if (const auto advice = archive::adviceOnFile(name, type); advice && m_budgets.empty())
            reason = {RAFTARIUM_TEXT("Course", "This file is not a Raftarium recording. It is {0}; {1}."),
                      {archive::describeFile(type), *advice}};
        return rejected(name, localizeFileText(reason), expected ? NodeKind::unreadable : NodeKind::otherFile);
    }

    SubmissionNode scanFolder(const fs::path& path, const std::string& name) {
        SubmissionNode node = folderNode(name);
        std::error_code error;
        for (fs::directory_iterator it(path, error), end; !error && it != end; it.increment(error)) {
            if (m_options.isCanceled()) break;
            const std::string own = it->path().filename();
            if (archive::isSystemFile(own)) continue;
            const std::string child = fs::path(name) / archive::decodeFileName(own);
            // A link could form a loop, or lead into the rest of the teacher's disk.
            if (std::error_code ignored; it->is_symlink(ignored) && it->is_directory(ignored))
                node.children.push_back(
                    rejected(child,
                             base::localize(RAFTARIUM_TEXT("Course",
                                                           "Symbolic links to folders are not followed. To grade this "
                                                           "folder, pass it on the command line.")),
                             NodeKind::otherFile));
            else
                node.children.push_back(scanPath(it->path(), child));
        }
        if (error) node.children.push_back(cannotRead(name, error.message()));
        return node;
    }

    SubmissionNode scanFile(const InputFile& file, const archive::FileType& type, const std::string& name) {
        const bool isRecording = type.kind == archive::FileKind::recording;
        if (!isRecording && !type.isArchive()) return notARecording(name, type);
        if (type.kind == archive::FileKind::compressedDatabase && !type.isZip()) return notARecording(name, type);
        if (!isRecording && !type.isZip())
            return rejected(
                name, base::localize(RAFTARIUM_TEXT(
                          "Course", "Only zip archives can be read. Extract this archive and grade its contents.")));
        if (isRecording) {
            SubmissionNode node{NodeKind::recording, m_visit(file, name), {}};
            node.grade.file = name;
            return node;
        }
        if (m_budgets.size() == kZipDepthMax) return overLimit(name, absl::StrCat(kZipDepthMax, " nested archives"));
        m_budgets.push_back(m_budgets.empty() ? Budget{kZipBytesMax, kZipEntriesMax}
                                              : Budget{kInnerZipBytesMax, kInnerZipEntriesMax});
        SubmissionNode node = scanZip(file, name);
        m_budgets.pop_back();
        return node;
    }

    SubmissionNode scanZip(const InputFile& file, const std::string& name) {
        archive::ZipReader zip(file.name, file.content);
        ZipFolder root;
        bool isDocument = false, hasOnlyOtherFiles = true;
        while (const auto entry = zip.next()) {
            if (m_options.isCanceled()) break;
            if (!spend(&Budget::entries, 1)) {
                root.files.push_back(overLimit(
                    name, absl::StrCat(kZipEntriesMax, " files, or ", kInnerZipEntriesMax, " in a nested archive")));
                return root.takeNode(name);
            }
            if (archive::isSystemFile(entry->path)) continue;
            std::vector<std::string> parts = absl::StrSplit(entry->path, absl::MaxSplits('/', kZipFolderDepthMax));
            isDocument = isDocument || archive::isDocumentPart(entry->path);
            const bool isFolder = parts.back().empty();
            parts.pop_back();
            ZipFolder* folder = &root;
            for (const std::string& part : parts)
                if (!part.empty() && part != ".") folder = &folder->subfolder(part);
            if (isFolder) continue;
            folder->files.push_back(scanEntry(zip, *entry, name + "/" + entry->path));
            hasOnlyOtherFiles = hasOnlyOtherFiles && folder->files.back().kind == NodeKind::otherFile;
        }
        if (zip.damaged()) root.files.push_back(damagedZip(name));
        // Office and OpenDocument files are zip archives too.
        if (isDocument && hasOnlyOtherFiles && !zip.damaged())
            return notARecording(name, {archive::FileKind::document});
        return root.takeNode(name);
    }

    SubmissionNode scanEntry(archive::ZipReader& zip, const archive::ZipEntry& entry, const std::string& name) {
        if (entry.encrypted)
            return rejected(name, base::localize(RAFTARIUM_TEXT(
                                      "Course", "The zip archive is encrypted. Extract it and grade its contents.")));
        if (!entry.supported)
            return rejected(
                name,
                base::localize(RAFTARIUM_TEXT(
                    "Course",
                    "The zip archive uses an unsupported compression method. Extract it and grade its contents.")));
        const auto leading = zip.read(std::min<std::uint64_t>(entry.size, kEntryHeadBytes));
        if (!leading) return damagedZip(name);
        const archive::FileType type = archive::detectContent(*leading);
        if (type.kind != archive::FileKind::recording && !type.isZip()) return scanFile({name, {}}, type, name);
        if (entry.size > kZipEntryBytesMax)
            return overLimit(name, absl::StrCat(kZipEntryBytesMax >> 20, " MiB per file"));
        if (!spend(&Budget::bytes, entry.size))
            return overLimit(name, absl::StrCat(kZipBytesMax >> 30, " GiB in total, or ", kInnerZipBytesMax >> 30,
                                                " GiB in a nested archive"));
        const auto content = zip.read(entry.size);
        if (!content) return damagedZip(name);
        return scanFile({name, *content}, type, name);
    }

    // Nested archives have smaller budgets, so that one student cannot use up the budget of the whole class.
    bool spend(std::uint64_t Budget::* resource, std::uint64_t amount) {
        for (const Budget& budget : m_budgets)
            if (budget.*resource < amount) return false;
        for (Budget& budget : m_budgets) budget.*resource -= amount;
        return true;
    }

    const GradeOptions& m_options;
    const RecordingVisitor& m_visit;
    std::vector<Budget> m_budgets;  // one per open archive, outermost first
};

void sortByName(SubmissionNode& node) {
    std::stable_sort(node.children.begin(), node.children.end(),
                     [](const SubmissionNode& a, const SubmissionNode& b) { return a.grade.file < b.grade.file; });
    for (SubmissionNode& child : node.children) sortByName(child);
}

}  // namespace

SubmissionNode scanSubmissions(const std::string& path, const GradeOptions& options, const RecordingVisitor& visit) {
    SubmissionNode root = SubmissionScanner(options, visit).scanPath(path, archive::decodeFileName(path));
    sortByName(root);
    return root;
}

}  // namespace raftarium::exercise

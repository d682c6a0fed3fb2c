// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/exercise/submissions.h"

#include "cluster/common/base/catalog.h"
#include "cluster/common/base/json_limits.h"
#include "cluster/control/spec/paths.h"
#include "cluster/control/text_blocks.h"
#include "cluster/teaching/exercise/submission_tree.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <fstream>
#include <map>
#include <optional>
#include <set>

namespace raftarium::exercise {
namespace {

using RowKind = SubmissionNode::Kind;

bool containsKind(const SubmissionNode& node, RowKind kind) {
    return node.kind == kind || std::any_of(node.children.begin(), node.children.end(),
                                            [kind](const SubmissionNode& child) { return containsKind(child, kind); });
}

bool needsOwnRows(const SubmissionNode& node) {
    return containsKind(node, RowKind::recording) || containsKind(node, RowKind::unreadable);
}

void collectStudents(const SubmissionNode& node, std::set<std::string>& students) {
    if (!node.grade.seal.student.empty()) students.insert(node.grade.seal.student);
    for (const SubmissionNode& child : node.children) collectStudents(child, students);
}

bool isFolderOfOneStudent(const SubmissionNode& folder) {
    std::set<std::string> students;
    collectStudents(folder, students);
    return students.size() <= 1 && std::any_of(folder.children.begin(), folder.children.end(),
                                               [](const auto& child) { return child.kind == RowKind::recording; });
}

// `isTop` means that the node was named on the command line, or is the only thing inside such a node.
void addRows(const SubmissionNode& node, bool isTop, const GradeOptions& options, std::vector<Grade>& rows) {
    if (node.kind != RowKind::folder) return rows.push_back(node.grade);
    if (node.children.empty())
        return rows.push_back(rejectSubmission(
            node.grade.file, base::localize(RAFTARIUM_TEXT("Course", "This folder or archive is empty.")), options));
    if (!isTop && !needsOwnRows(node)) {
        rows.push_back(rejectSubmission(
            node.grade.file, base::localize(RAFTARIUM_TEXT("Course", "This folder or archive contains no recording.")),
            options));
        for (const SubmissionNode& child : node.children) rows.back().attachments.push_back(child.grade.file);
        return;
    }
    const bool hasRecording = containsKind(node, RowKind::recording);
    const bool ofOneStudent = !isTop && (!hasRecording || isFolderOfOneStudent(node));
    std::vector<std::string> attachments;
    for (const SubmissionNode& child : node.children) {
        if (ofOneStudent && !needsOwnRows(child)) {
            attachments.push_back(child.grade.file);
            continue;
        }
        addRows(child, isTop && node.children.size() == 1, options, rows);
        if (child.kind == RowKind::otherFile) rows.back().skipped = hasRecording;
    }
    rows.back().attachments.insert(rows.back().attachments.end(), attachments.begin(), attachments.end());
}

// Nothing tells which of two such files is the original, so each names the other.
void markCopies(std::vector<Grade>& rows) {
    std::map<std::string, std::size_t> firstRows;
    for (std::size_t row = 0; row < rows.size(); ++row) {
        for (const std::string& id : rows[row].processIds) {
            const std::size_t first = firstRows.try_emplace(id, row).first->second;
            if (first == row) continue;
            if (rows[row].copyOf.empty()) rows[row].copyOf = rows[first].file;
            if (rows[first].copyOf.empty()) rows[first].copyOf = rows[row].file;
        }
    }
}

std::size_t countRecordings(const std::vector<std::string>& paths, const GradeOptions& options) {
    std::size_t total = 0;
    const auto count = [&total](const InputFile&, const std::string&) {
        ++total;
        return Grade();
    };
    for (const std::string& path : paths) (void)scanSubmissions(path, options, count);
    return total;
}

base::Status copyInputFile(const InputFile& file, const std::string& destination) {
    // Opening the destination would empty the source.
    if (std::error_code ignored; !file.content && std::filesystem::equivalent(file.name, destination, ignored))
        return {};
    std::ofstream out(destination, std::ios::binary);
    if (file.content)
        out << *file.content;
    else
        out << std::ifstream(file.name, std::ios::binary).rdbuf();
    if (!out.flush()) return control::ioError("cannot copy " + file.name + " to " + destination, errno);
    return {};
}

}  // namespace

std::vector<Grade> gradeSubmissions(const std::vector<std::string>& paths, const GradeOptions& options) {
    std::vector<Grade> rows;
    const std::size_t total = options.onProgress ? countRecordings(paths, options) : 0;
    std::size_t done = 0;
    const auto grade = [&](const InputFile& file, const std::string&) {
        if (options.onProgress) options.onProgress(std::min(done++, total), total);
        return gradeRecording(file, options);
    };
    for (const std::string& path : paths) addRows(scanSubmissions(path, options, grade), true, options, rows);
    if (options.isCanceled()) return {};
    if (options.onProgress) options.onProgress(total, total);
    markCopies(rows);
    return rows;
}

base::Status copySubmission(const std::vector<std::string>& paths, const std::string& file,
                            const std::string& destination) {
    std::optional<base::Status> copied;
    GradeOptions options;
    options.stopRequested = [&copied] { return copied.has_value(); };
    const auto copy = [&](const InputFile& recording, const std::string& name) {
        if (name == file && !copied) copied = copyInputFile(recording, destination);
        return Grade();
    };
    for (const std::string& path : paths) (void)scanSubmissions(path, options, copy);
    return copied.value_or(base::Error{base::Errc::notFound, "cannot find the recording " + file});
}

base::Result<std::vector<std::string>> readGradescopeSubmitters(const std::string& path) {
    const auto text = control::readText(path);
    if (!text) return text.error();
    const auto metadata = base::parseLimitedJson<nlohmann::json>(*text);
    std::vector<std::string> submitters;
    if (const auto users = metadata.find("users"); users != metadata.end() && users->is_array()) {
        for (const nlohmann::json& user : *users) {
            for (const char* key : {"email", "sid"}) {
                const auto value = user.find(key);
                if (value == user.end()) continue;
                if (value->is_string()) submitters.push_back(value->get<std::string>());
                if (value->is_number_integer()) submitters.push_back(value->dump());
            }
        }
    }
    std::erase(submitters, std::string());
    if (submitters.empty())
        return base::Error{base::Errc::invalidArgument,
                           "cannot find a submitter in " + path +
                               ": expected Gradescope's submission_metadata.json, with an \"email\" under \"users\""};
    return submitters;
}

}  // namespace raftarium::exercise

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// scanSubmissions() walks a download from a course platform, including its zip archives, and visits every recording in
// it. Files are recognized by their content, and a problem with one file never affects the others.
#pragma once

#include "cluster/teaching/exercise/grade.h"

#include <cstdint>
#include <string>
#include <vector>

namespace raftarium::exercise {

// These limits are stated in resources/exercises/README.md. The totals include the contents of nested archives.
inline constexpr std::size_t kZipDepthMax = 4;
inline constexpr std::uint64_t kZipEntryBytesMax = std::uint64_t{512} << 20;
inline constexpr std::uint64_t kZipBytesMax = std::uint64_t{4} << 30, kInnerZipBytesMax = std::uint64_t{1} << 30;
inline constexpr std::uint64_t kZipEntriesMax = 200'000, kInnerZipEntriesMax = 20'000;

struct SubmissionNode {
    enum class Kind {
        folder,      // or a zip archive
        recording,   // graded or rejected
        unreadable,  // it might be or contain a recording
        otherFile,
    };
    Kind kind = Kind::folder;
    Grade grade;  // `file` is always set; the rest is empty for a folder
    std::vector<SubmissionNode> children;
};

// Returns the grade of a recording. `name` is what Grade::file will be.
using RecordingVisitor = std::function<Grade(const InputFile& file, const std::string& name)>;
SubmissionNode scanSubmissions(const std::string& path, const GradeOptions& options, const RecordingVisitor& visit);

}  // namespace raftarium::exercise

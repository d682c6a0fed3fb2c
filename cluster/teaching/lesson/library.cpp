// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/lesson/library.h"

#include "cluster/common/archive/file_use.h"
#include "cluster/common/yaml/embedded_file.h"
#include "cluster/teaching/laboratory/find_schedule.h"
#include "cluster/teaching/lesson/experiment.h"
#include "cluster/teaching/lesson/lesson_file.h"

#include <algorithm>

namespace raftarium::lesson {
namespace {

base::Result<Lesson> parseBuiltInLesson(const yaml::EmbeddedFile& file) {
    auto lesson = parseLesson(file.text, std::string(file.name) + ".yaml", file.name);
    if (lesson) lesson->builtIn = true;
    return lesson;
}

base::Result<std::vector<Lesson>> readAll() {
    std::vector<Lesson> out;
    for (const yaml::EmbeddedFile& one : lessonFiles()) {
        auto lesson = parseBuiltInLesson(one);
        if (!lesson) return lesson.error();
        out.push_back(std::move(*lesson));
    }
    std::ranges::sort(out, {}, &Lesson::name);
    return out;
}

}  // namespace

// They are a part of the program, so they are read once.
base::Result<std::vector<Lesson>> allLessons() {
    static const base::Result<std::vector<Lesson>> lessons = readAll();
    return lessons;
}

base::Result<Lesson> findLesson(const std::string& wanted) {
    if (wanted.starts_with(kExperimentPrefix)) {
        auto found = laboratory::findSchedule(wanted.substr(kExperimentPrefix.size()));
        if (!found) return found.error();
        return experimentOf(std::move(*found));
    }
    if (yaml::meansFile(wanted)) return readLesson(wanted);
    // Parsing all lessons takes a noticeable time, and a name selects its file without that.
    for (const yaml::EmbeddedFile& file : lessonFiles())
        if (wanted == file.name) return parseBuiltInLesson(file);
    std::string names;
    for (const yaml::EmbeddedFile& file : lessonFiles()) names += (names.empty() ? "" : ", ") + std::string(file.name);
    if (auto checked = archive::checkFileKind(wanted, archive::FileUse::lesson); !checked) return checked.error();
    return base::Error{base::Errc::notFound, "unknown lesson \"" + wanted + "\"; choose one of " + names +
                                                 ", or give a file path such as ./mine.yaml"};
}

}  // namespace raftarium::lesson

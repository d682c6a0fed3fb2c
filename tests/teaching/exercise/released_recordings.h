// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These helpers give tests access to the files in recordings/. Student "1001" recorded them with a release whose seals
// had no goals digest and whose exercises were worded differently. Do not regenerate them.
#pragma once

#include "cluster/observe/trace/trace_format.h"
#include "cluster/teaching/exercise/exercise_file.h"
#include "cluster/teaching/exercise/seal.h"
#include "tests/runner/paths.h"

#include <QFile>

#include <string>

namespace raftarium::exercise::fixtures {

inline std::string pathOf(const std::string& name) {
    return test::sourcePath("tests/teaching/exercise/recordings/").toStdString() + name + ".raftrace";
}

inline std::string load(const std::string& path) {
    QFile file(QString::fromStdString(path));
    return file.open(QIODevice::ReadOnly) ? file.readAll().toStdString() : std::string();
}

inline bool save(const std::string& path, const std::string& bytes) {
    QFile file(QString::fromStdString(path));
    return file.open(QIODevice::WriteOnly) && file.write(QByteArray::fromStdString(bytes)) >= 0;
}

// "week1-students" is a correct solution of this exercise.
inline constexpr const char* kWeek1 =
    "title: One write\ntask: Write a key.\ncluster: {nodes: 1, pace: etcd}\nprepare: [{do: [put x 0], wait: calm}]\n"
    "remember: {was: revision}\ngoals: [{say: A key was written., when: revision > was}]\n";

// Writes the events of a recording to `path` with a new, valid seal.
inline bool reseal(const std::string& name, const std::string& path, const Seal& seal) {
    const auto records = observe::TraceRecords::open(pathOf(name));
    if (!records) return false;
    std::string bytes(observe::kTraceMagic);
    std::size_t sealOffset = 0;
    for (std::string_view record; *(*records)->next(record);) {
        sealOffset = bytes.size();
        observe::putFrame(bytes, std::string(record));
    }
    return save(path, bytes.substr(0, sealOffset)) && addSeal(path, seal).ok();
}

}  // namespace raftarium::exercise::fixtures

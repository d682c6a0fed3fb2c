// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Fuzzes the reader of exercise files.

#include "cluster/teaching/exercise/exercise_file.h"
#include "tests/fuzz/yaml_seeds.h"

using namespace raftarium;

std::vector<std::string> fuzz::seeds() {
    std::vector<yaml::EmbeddedFile> files = exercise::embeddedFiles();
    files.insert(files.end(), exercise::puzzleFiles().begin(), exercise::puzzleFiles().end());
    return yamlSeeds(files);
}

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const std::string text(reinterpret_cast<const char*>(data), size);
    if (const auto read = exercise::parseExercise(text, "FILE", "mine"); !read) fuzz::checkNamesLine(read.error());
    return 0;
}

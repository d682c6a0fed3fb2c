// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Fuzzes the reader of schedule files, and the writer with every schedule that the reader accepts.

#include "cluster/teaching/schedule/library.h"
#include "cluster/teaching/schedule/schedule_file.h"
#include "tests/fuzz/yaml_seeds.h"

using namespace raftarium;

std::vector<std::string> fuzz::seeds() { return yamlSeeds(schedule::embeddedFiles()); }

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const std::string text(reinterpret_cast<const char*>(data), size);
    const auto read = schedule::parseSchedule(text, "FILE", "mine");
    if (read)
        (void)schedule::parseSchedule(schedule::writeSchedule(*read), "FILE", "mine");
    else
        fuzz::checkNamesLine(read.error());
    return 0;
}

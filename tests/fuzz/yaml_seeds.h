// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These helpers are shared by the fuzz targets that read lessons, exercises and schedules.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/common/yaml/embedded_file.h"
#include "tests/fuzz/fuzz_target.h"

namespace raftarium::fuzz {

// Returns the built-in files, plus documents with YAML features that they do not use.
inline std::vector<std::string> yamlSeeds(const std::vector<yaml::EmbeddedFile>& files) {
    std::vector<std::string> out{"title: &t {en: T}\nabout: *t\nsteps: &s [a, {b: c}, [d], ~, *s]\n",
                                 "\xEF\xBB\xBF%YAML 1.2\r\n---\r\n? [a]\r\n: !!str |\r\n  b\r\n...\r\n"};
    for (const yaml::EmbeddedFile& file : files) out.emplace_back(file.text);
    return out;
}

// Every error must start with the file's name and a line number.
inline void checkNamesLine(const base::Error& error) {
    const std::string& text = error.text;
    if (!text.starts_with("FILE:") || text[5] < '0' || text[5] > '9') finding("no line in: " + text);
}

}  // namespace raftarium::fuzz

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Fuzzes the readers of lessons and of the glossary.

#include "cluster/teaching/lesson/glossary.h"
#include "cluster/teaching/lesson/lesson_file.h"
#include "cluster/teaching/lesson/library.h"
#include "tests/fuzz/yaml_seeds.h"

using namespace raftarium;

std::vector<std::string> fuzz::seeds() {
    std::vector<std::string> out = yamlSeeds(lesson::lessonFiles());
    out.emplace_back(
        "title: T\nabout: A\nsteps: [{ask: Q, choices: [a, {en: b, right: true}], say: S}, {do: [kill: n1]}]\nplan: "
        "[Introduction]\n");
    out.emplace_back("- {id: a, name: {en: a, zh_CN: b}, says: {en: c, zh_CN: d}, also: [e], unlike: [f], see: [a]}\n");
    return out;
}

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const std::string text(reinterpret_cast<const char*>(data), size);
    if (text.starts_with('-')) {
        const auto terms = lesson::parseGlossary(text, "FILE");
        if (terms) (void)lesson::termsIn(*terms, "a leader");
    }
    const auto languages = size % 4 == 0 ? lesson::Languages::both : lesson::Languages::oneIsEnough;
    if (const auto read = lesson::parseLesson(text, "FILE", "mine", languages); !read)
        fuzz::checkNamesLine(read.error());
    return 0;
}

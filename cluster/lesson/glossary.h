// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The words of the course, each explained in both languages: resources/glossary/terms.yaml, compiled in.
#pragma once

#include "cluster/lesson/lesson.h"
#include "cluster/yaml/embedded_file.h"

#include <string>
#include <string_view>
#include <vector>

namespace raftarium::lesson {

struct Term {
    std::string id;
    Words name;
    std::vector<std::string> also;    // other forms in which texts use it, in either language: "heartbeats"
    std::vector<std::string> unlike;  // longer words that have it in them and mean something else
    Words says;
    std::vector<std::string> see;  // ids of related terms
    std::string lesson;            // name of the one that shows it
    friend bool operator==(const Term&, const Term&) = default;
};

const std::vector<yaml::EmbeddedFile>& glossaryFiles();  // made while building: terms.yaml
inline const char* glossaryText() { return glossaryFiles().front().text; }

// Errc::invalidArgument with all that is wrong, one line each: "FILE:12: ...". A term without one of the languages is
// wrong, and so is a related term that there is not.
base::Result<std::vector<Term>> parseGlossary(const std::string& text, const std::string& file);
// Those that come with the programs, in the order of the file. The tests read them, so they are right.
const std::vector<Term>& allTerms();

// The terms that a label names as a whole; none if it is no term. A word may have several: "synced" is said of disks
// and of watchers. Small and capital letters are the same.
std::vector<const Term*> termsCalled(const std::vector<Term>& terms, std::string_view label);
// A word that the glossary knows, where it stands in a text. term: null if it is only like one (Term::unlike).
struct FoundWord {
    std::size_t first = 0, size = 0;
    const Term* term = nullptr;
};
// In their order. Where one word is part of a longer one, the longer one counts; one with two meanings is there twice.
std::vector<FoundWord> wordsIn(const std::vector<Term>& terms, std::string_view text);
// The terms that occur in a text, each once.
std::vector<const Term*> termsIn(const std::vector<Term>& terms, std::string_view text);

}  // namespace raftarium::lesson

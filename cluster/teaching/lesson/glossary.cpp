// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/lesson/glossary.h"

#include "cluster/teaching/lesson/step_reader.h"

#include <absl/strings/ascii.h>

#include <algorithm>
#include <set>

namespace raftarium::lesson {
namespace {

std::vector<std::string> textList(YamlReader& yaml, const YAML::Node& map, const char* key) {
    std::vector<std::string> out;
    for (const YAML::Node& item : yaml.list(map, key)) out.push_back(yaml.text(item));
    return out;
}

// All in small letters.
std::vector<std::string> formsOf(const Term& term) {
    std::vector<std::string> forms = term.also;
    forms.push_back(term.name.en);
    for (const auto& [language, name] : term.name.translations()) forms.push_back(name);
    for (std::string& form : forms) absl::AsciiStrToLower(&form);
    return forms;
}

// The word does not go on at this side of it. Chinese has no spaces between words.
bool endsThere(std::string_view text, std::size_t first, std::size_t size) {
    const auto isLetter = [&](std::size_t at) {
        return at < text.size() && absl::ascii_isalnum(static_cast<unsigned char>(text[at]));
    };
    return !(first > 0 && isLetter(first) && isLetter(first - 1)) &&
           !(isLetter(first + size - 1) && isLetter(first + size));
}

}  // namespace

base::Result<std::vector<Term>> parseGlossary(const std::string& text, const std::string& file) {
    YamlReader yaml(file);
    StepReader texts(yaml);
    const auto loaded = yaml.load(text);
    if (!loaded) return yaml.error();
    const YAML::Node& root = *loaded;
    if (!root.IsSequence()) {
        yaml.note(root, "a glossary must be a list of terms, each starting with a dash");
        return yaml.error();
    }
    std::vector<Term> terms;
    std::set<std::string> ids;
    for (const YAML::Node& item : root) {
        if (!yaml.isMap(item, "a term", {"id", "name", "also", "unlike", "says", "see", "lesson"})) continue;
        Term term;
        if (item["id"])
            term.id = yaml.text(item["id"]);
        else
            yaml.note(item, "\"id\" is missing");
        if (!ids.insert(term.id).second) yaml.note(item, "duplicate term ID \"" + term.id + "\"");
        term.name = texts.requiredText(item, "name", StepReader::kTitle);
        term.also = textList(yaml, item, "also");
        term.unlike = textList(yaml, item, "unlike");
        term.says = texts.requiredText(item, "says", StepReader::kProse);

        term.see = textList(yaml, item, "see");
        if (item["lesson"]) term.lesson = yaml.text(item["lesson"]);
        terms.push_back(std::move(term));
    }
    for (const YAML::Node& item : root)
        if (item.IsMap())
            for (const std::string& other : textList(yaml, item, "see"))
                if (!ids.contains(other)) yaml.note(item["see"], "unknown term ID \"" + other + "\"");
    if (!yaml.good()) return yaml.error();
    return terms;
}

base::Status addReasons(std::vector<Term>& terms, const std::string& text, const std::string& file) {
    YamlReader yaml(file);
    StepReader texts(yaml);
    const auto root = yaml.load(text);
    if (!root) return yaml.error();
    for (const auto& field : *root) {
        const std::string id = yaml.text(field.first);
        const auto term = std::ranges::find(terms, id, &Term::id);
        if (term == terms.end())
            yaml.note(field.first, "unknown term ID \"" + id + "\"");
        else
            for (const YAML::Node& reason : yaml.list(*root, id.c_str()))
                term->why.push_back(texts.localizedText(reason, StepReader::kProse));
    }
    if (!yaml.good()) return yaml.error();
    return {};
}

const std::vector<Term>& allTerms() {
    static const std::vector<Term> terms = [] {
        auto read = parseGlossary(glossaryText(), "terms.yaml");
        const auto isAdded = [&read](const yaml::EmbeddedFile& file) {
            return addReasons(*read, file.text, file.name).ok();
        };
        return read && std::ranges::all_of(reasonFiles(), isAdded) ? std::move(*read) : std::vector<Term>();
    }();
    return terms;
}

std::vector<const Term*> termsCalled(const std::vector<Term>& terms, std::string_view label) {
    std::string wanted(label);
    absl::StripAsciiWhitespace(&wanted);
    absl::AsciiStrToLower(&wanted);
    std::vector<const Term*> out;
    for (const Term& term : terms) {
        const std::vector<std::string> forms = formsOf(term);
        if (std::find(forms.begin(), forms.end(), wanted) != forms.end()) out.push_back(&term);
    }
    return out;
}

std::vector<FoundWord> wordsIn(const std::vector<Term>& terms, std::string_view text) {
    std::string searched(text);
    absl::AsciiStrToLower(&searched);
    std::vector<FoundWord> all;
    const auto find = [&](const std::string& form, const Term* term) {
        for (std::size_t at = searched.find(form); at != std::string::npos; at = searched.find(form, at + 1))
            if (endsThere(searched, at, form.size())) all.push_back({at, form.size(), term});
    };
    for (const Term& term : terms) {
        for (const std::string& form : formsOf(term)) find(form, &term);
        for (const std::string& other : term.unlike) find(other, nullptr);
    }
    std::stable_sort(all.begin(), all.end(), [](const FoundWord& a, const FoundWord& b) {
        return a.first != b.first ? a.first < b.first : a.size > b.size;
    });
    std::vector<FoundWord> out;
    for (const FoundWord& one : all) {
        const bool isSameWord = !out.empty() && one.first == out.back().first && one.size == out.back().size;
        if (out.empty() || one.first >= out.back().first + out.back().size || isSameWord) out.push_back(one);
    }
    return out;
}

std::vector<const Term*> termsIn(const std::vector<Term>& terms, std::string_view text) {
    std::vector<const Term*> out;
    for (const FoundWord& word : wordsIn(terms, text))
        if (word.term != nullptr && std::find(out.begin(), out.end(), word.term) == out.end()) out.push_back(word.term);
    return out;
}

}  // namespace raftarium::lesson

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/exercise/results.h"

#include "cluster/common/base/catalog.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_replace.h>
#include <nlohmann/json.hpp>

#include <algorithm>

namespace raftarium::exercise {
namespace {

using nlohmann::ordered_json;

std::string dumped(const ordered_json& value) {
    return value.dump(2, ' ', false, ordered_json::error_handler_t::replace);
}

// Returns one line of valid UTF-8, without terminal control characters or characters that XML forbids.
std::string printable(const std::string& bytes) {
    auto text = ordered_json::parse(dumped(bytes)).get<std::string>();
    std::replace_if(text.begin(), text.end(), [](unsigned char c) { return c < ' ' || c == 0x7F; }, ' ');
    return absl::StrReplaceAll(text, {{"\uFFFE", "\uFFFD"}, {"\uFFFF", "\uFFFD"}, {"\xC2\x9B", " "}});
}

std::string attribute(const char* name, const std::string& value) {
    return absl::StrCat(
        " ", name, "=\"",
        absl::StrReplaceAll(printable(value), {{"&", "&amp;"}, {"<", "&lt;"}, {">", "&gt;"}, {"\"", "&quot;"}}), "\"");
}

// A spreadsheet evaluates a cell that starts like a formula. Chinese versions also accept the full-width symbols.
std::string cell(const std::string& value) {
    const std::string text = printable(value);
    const std::string_view rest = std::string_view(text).substr(std::min(text.find_first_not_of(' '), text.size()));
    bool formula = false;
    for (const char* symbol : {"=", "+", "-", "@", "＝", "＋", "－", "＠"})
        formula = formula || rest.starts_with(symbol);
    return absl::StrCat(formula ? "\"'" : "\"", absl::StrReplaceAll(text, {{"\"", "\"\""}}), "\"");
}

std::string attachmentList(const std::vector<std::string>& files) {
    constexpr std::size_t kListedMax = 20;
    const auto listed = std::span(files).first(std::min(files.size(), kListedMax));
    return printable(absl::StrJoin(listed, ", ")) + (files.size() > kListedMax ? ", …" : "");
}

// If the exercise is unknown there are no goals, so one failing case takes their place.
std::vector<GoalResult> casesOf(const Grade& grade) {
    if (!grade.goals.empty()) return grade.goals;
    return {{base::localize(RAFTARIUM_TEXT("Course", "The recording is valid.")), grade.rejection, 0, false, {}}};
}

}  // namespace

std::string resultsText(std::span<const Grade> grades, Language language) {
    std::string out;
    for (const Grade& grade : grades) {
        absl::StrAppend(&out, printable(grade.file), "  ", printable(grade.seal.student), "  ",
                        printable(grade.exercise), "  ", grade.points(), "/", grade.pointsMax(), "\n");
        if (const std::string other = printable(grade.copyOf); !other.empty())
            absl::StrAppend(
                &out, "  ! ",
                base::localize(RAFTARIUM_TEXT("Course", "Same recorded events as {0}"), {other}).in(language), "\n");
        if (!grade.attachments.empty())
            absl::StrAppend(&out, "  - ", base::localize(RAFTARIUM_TEXT("Course", "Other files: ")).in(language),
                            attachmentList(grade.attachments), "\n");
        if (!grade.rejection.empty()) {
            absl::StrAppend(&out, grade.skipped ? "  - " : "  ✗ ", printable(grade.rejection.in(language)), "\n");
            continue;
        }
        for (const GoalResult& goal : grade.goals)
            absl::StrAppend(&out, goal.reached ? "  ✓ " : "  ✗ ", printable(goal.goal.in(language)), " ",
                            printable(goal.reason.in(language)), "\n");
    }
    return out;
}

std::string resultsCsv(std::span<const Grade> grades, Language language) {
    std::string out = "\uFEFF";  // Excel needs this byte order mark to read UTF-8
    out += "student,exercise,points,of,reason,file,copy of\r\n";
    for (const Grade& grade : grades)
        absl::StrAppend(&out, cell(grade.seal.student), ",", cell(grade.exercise), ",", grade.points(), ",",
                        grade.pointsMax(), ",", cell(grade.reason().in(language)), ",", cell(grade.file), ",",
                        cell(grade.copyOf), "\r\n");
    return out;
}

std::string resultsJunit(std::span<const Grade> grades, Language language) {
    std::string out = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites>\n";
    for (const Grade& grade : grades) {
        const std::vector<GoalResult> cases = casesOf(grade);
        const auto failures = std::count_if(cases.begin(), cases.end(),
                                            [&](const GoalResult& one) { return !one.reached && !grade.skipped; });
        absl::StrAppend(&out, "  <testsuite",
                        attribute("name", grade.seal.student.empty() ? grade.file : grade.seal.student),
                        attribute("file", grade.file), attribute("tests", std::to_string(cases.size())),
                        attribute("failures", std::to_string(failures)), " errors=\"0\">\n");
        for (const GoalResult& one : cases) {
            absl::StrAppend(&out, "    <testcase", attribute("classname", grade.exercise),
                            attribute("name", one.goal.in(language)), ">");
            if (!one.reached)
                absl::StrAppend(&out, grade.skipped ? "<skipped" : "<failure",
                                attribute("message", one.reason.in(language)), "/>");
            out += "</testcase>\n";
        }
        out += "  </testsuite>\n";
    }
    return out + "</testsuites>\n";
}

std::string resultsGradescope(const Grade& grade, Language language) {
    auto tests = ordered_json::array();
    for (const GoalResult& one : casesOf(grade))
        tests.push_back({{"name", one.goal.in(language)},
                         {"score", one.reached ? one.points : 0},
                         {"max_score", one.points},
                         {"status", one.reached ? "passed" : "failed"},
                         {"output", one.reason.in(language)}});
    return dumped({{"score", grade.points()},
                   {"output", grade.reason().in(language)},
                   {"output_format", "text"},
                   {"test_output_format", "text"},
                   {"test_name_format", "text"},
                   {"extra_data", {{"exercise", grade.exercise}, {"student", grade.seal.student}}},
                   {"tests", tests}}) +
           "\n";
}

}  // namespace raftarium::exercise

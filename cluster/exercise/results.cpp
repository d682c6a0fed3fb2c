// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/exercise/results.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_replace.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <map>

namespace raftarium::exercise {
namespace {

using nlohmann::ordered_json;

std::string dumped(const ordered_json& value) {
    return value.dump(2, ' ', false, ordered_json::error_handler_t::replace);
}

// UTF-8 on one line, without the characters that a terminal obeys or XML forbids.
std::string printable(const std::string& bytes) {
    auto text = ordered_json::parse(dumped(bytes)).get<std::string>();
    std::replace_if(
        text.begin(), text.end(), [](unsigned char c) { return c < ' ' || c == 0x7F; }, ' ');
    return absl::StrReplaceAll(text, {{"\uFFFE", "\uFFFD"}, {"\uFFFF", "\uFFFD"}});
}

std::string attribute(const char* name, const std::string& value) {
    return absl::StrCat(
        " ", name, "=\"",
        absl::StrReplaceAll(printable(value), {{"&", "&amp;"}, {"<", "&lt;"}, {">", "&gt;"}, {"\"", "&quot;"}}), "\"");
}

// A spreadsheet would compute what begins like a formula.
std::string cell(const std::string& value) {
    const std::string text = printable(value);
    const std::size_t first = text.find_first_not_of(' ');
    const bool formula = first != std::string::npos && text.find_first_of("=+-@") == first;
    return absl::StrCat(formula ? "\"'" : "\"", absl::StrReplaceAll(text, {{"\"", "\"\""}}), "\"");
}

class Copies {
public:
    // The file of the same recording that came before; empty: none did.
    std::string originalOf(const Grade& grade) {
        const auto [known, isNew] = m_files.try_emplace(grade.seal.digest, grade.file);
        return isNew || grade.seal.digest.empty() ? std::string() : known->second;
    }

private:
    std::map<std::string, std::string> m_files;
};

// A recording whose exercise is not known still fails one case.
std::vector<GoalMark> casesOf(const Grade& grade) {
    if (!grade.goals.empty()) return grade.goals;
    return {{{"The recording can be graded.", "录制可以评分。"}, grade.refusal, 0, false}};
}

}  // namespace

std::string resultsText(std::span<const Grade> grades, Language language) {
    std::string out;
    Copies copies;
    for (const Grade& grade : grades) {
        absl::StrAppend(&out, printable(grade.file), "  ", printable(grade.seal.student), "  ",
                        printable(grade.exercise), "  ", grade.points(), "/", grade.pointsMax(), "\n");
        if (const std::string original = printable(copies.originalOf(grade)); !original.empty())
            absl::StrAppend(&out, "  ! ",
                            Words{"The same recording as " + original, "与 " + original + " 是同一份录制"}.*language,
                            "\n");
        if (!grade.refusal.empty()) {
            absl::StrAppend(&out, "  ✗ ", printable(grade.refusal.*language), "\n");
            continue;
        }
        for (const GoalMark& goal : grade.goals)
            absl::StrAppend(&out, goal.reached ? "  ✓ " : "  ✗ ", printable(goal.goal.*language), " ",
                            printable(goal.reason.*language), "\n");
    }
    return out;
}

std::string resultsCsv(std::span<const Grade> grades, Language language) {
    std::string out = "\uFEFF";  // without it Excel does not read UTF-8
    out += "student,exercise,points,of,reason,file,copy of\r\n";
    Copies copies;
    for (const Grade& grade : grades)
        absl::StrAppend(&out, cell(grade.seal.student), ",", cell(grade.exercise), ",", grade.points(), ",",
                        grade.pointsMax(), ",", cell(grade.reason().*language), ",", cell(grade.file), ",",
                        cell(copies.originalOf(grade)), "\r\n");
    return out;
}

std::string resultsJunit(std::span<const Grade> grades, Language language) {
    std::string out = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites>\n";
    for (const Grade& grade : grades) {
        const std::vector<GoalMark> cases = casesOf(grade);
        const auto failures =
            std::count_if(cases.begin(), cases.end(), [](const GoalMark& one) { return !one.reached; });
        absl::StrAppend(&out, "  <testsuite",
                        attribute("name", grade.seal.student.empty() ? grade.file : grade.seal.student),
                        attribute("file", grade.file), attribute("tests", std::to_string(cases.size())),
                        attribute("failures", std::to_string(failures)), " errors=\"0\">\n");
        for (const GoalMark& one : cases) {
            absl::StrAppend(&out, "    <testcase", attribute("classname", grade.exercise),
                            attribute("name", one.goal.*language), ">");
            if (!one.reached) absl::StrAppend(&out, "<failure", attribute("message", one.reason.*language), "/>");
            out += "</testcase>\n";
        }
        out += "  </testsuite>\n";
    }
    return out + "</testsuites>\n";
}

std::string resultsGradescope(const Grade& grade, Language language) {
    auto tests = ordered_json::array();
    for (const GoalMark& one : casesOf(grade))
        tests.push_back({{"name", one.goal.*language},
                         {"score", one.reached ? one.points : 0},
                         {"max_score", one.points},
                         {"status", one.reached ? "passed" : "failed"},
                         {"output", one.reason.*language}});
    return dumped({{"score", grade.points()},
                   {"output", grade.reason().*language},
                   {"output_format", "text"},
                   {"test_output_format", "text"},
                   {"test_name_format", "text"},
                   {"extra_data", {{"exercise", grade.exercise}, {"student", grade.seal.student}}},
                   {"tests", tests}}) +
           "\n";
}

}  // namespace raftarium::exercise

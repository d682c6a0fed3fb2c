// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/lesson/command.h"

#include "cluster/teaching/lesson/command_fields.h"
#include "cluster/teaching/lesson/placeholders.h"
#include "cluster/teaching/schedule/library.h"

#include <absl/strings/numbers.h>
#include <absl/strings/str_replace.h>

#include <algorithm>

namespace raftarium::lesson {
namespace {

constexpr std::size_t kMaxPlaceholders = 6;
constexpr double kMaxFieldValue = 9e15;  // a double holds every integer up to here

base::Error invalidCommand(std::string text) { return {base::Errc::invalidArgument, std::move(text)}; }

std::string markerOf(std::size_t index) { return "{" + std::to_string(index) + "}"; }

// Replaces each marker in a single pass, so a value that looks like a marker is left alone.
std::string replaceMarkers(const std::string& text, const std::vector<std::string>& values) {
    std::vector<std::pair<std::string, std::string>> replacements;
    for (std::size_t i = 0; i < values.size(); ++i) replacements.emplace_back(markerOf(i), values[i]);
    return absl::StrReplaceAll(text, replacements);
}

// Removes a final "as NAME" and returns the name, or an empty string.
std::string takeResultName(std::vector<std::string>& words) {
    if (words.size() < 2 || words[words.size() - 2] != "as") return {};
    std::string name = words.back();
    words.resize(words.size() - 2);
    return name;
}

base::Result<PlaySchedule> parsePlay(const std::vector<std::string>& words, bool withRule) {
    PlaySchedule play{words.empty() ? std::string() : words.front(), 0, withRule};
    const schedule::Schedule* const found = schedule::builtInSchedule(play.schedule);
    if (found == nullptr)
        return base::Error{base::Errc::notFound, "unknown schedule \"" + play.schedule +
                                                     "\"; run 'raftariumctl schedule list' to list the schedules"};
    const auto all = static_cast<std::int64_t>(found->steps.size());
    play.steps = all;
    if (words.size() > 2 || (words.size() == 2 && !absl::SimpleAtoi(words[1], &play.steps)) || play.steps < 0 ||
        play.steps > all)
        return invalidCommand("usage: play " + play.schedule + " [STEPS] [--with-rule] [as NAME], with 0 to " +
                              std::to_string(all) + " steps");
    return play;
}

template <typename Parsed>
base::Result<Command> commandOf(base::Result<Parsed> parsed, const std::string& resultName = {}) {
    if (!parsed) return parsed.error();
    Command command(std::move(*parsed));
    command.resultName = resultName;
    return command;
}

// Parses the line with one stand-in for each placeholder.
base::Result<Command> parseWith(std::string_view line, const std::vector<std::string>& standIns) {
    auto words = control::shellWords(fillWith(line, standIns));
    if (!words) return words.error();
    if (words->empty()) return invalidCommand("the command is empty");
    const bool isPlay = words->front() == "play";
    if (!isPlay && words->front() != "at") return commandOf(control::actionOfWords(std::move(*words)));
    words->erase(words->begin());
    const bool withRule = isPlay && std::erase(*words, "--with-rule") > 0;
    const std::string resultName = takeResultName(*words);
    if (isPlay) return commandOf(parsePlay(*words, withRule), resultName);
    return commandOf(control::parseClientRequest(std::move(*words), !resultName.empty()), resultName);
}

// A placeholder is a string unless the line parses only with a number in its place. Strings get their marker as a
// stand-in, and numbers get "1". Returns the first combination that parses, or only markers if none does.
std::vector<std::string> chooseStandIns(std::string_view line, const std::vector<Expression>& expressions) {
    std::vector<std::string> markers;
    for (const Expression& one : expressions) {
        const auto first = std::ranges::find(expressions, one.text(), &Expression::text);
        markers.push_back(markerOf(static_cast<std::size_t>(first - expressions.begin())));
    }
    if (markers.empty()) return markers;
    for (unsigned numbers = 0; numbers < (1U << markers.size()); ++numbers) {
        std::vector<std::string> standIns = markers;
        for (std::size_t i = 0; i < standIns.size(); ++i)
            if (((numbers >> i) & 1U) != 0) standIns[i] = "1";
        if (parseWith(line, standIns)) return standIns;
    }
    return markers;
}

// A number placeholder belongs to the field that doubles when its stand-in changes from 1 to 2.
bool bindNumber(Placeholder& placeholder, const CommandFields& withOne, base::Result<Command> parsedWithTwo) {
    if (!parsedWithTwo) return false;
    const CommandFields withTwo(parsedWithTwo->body);
    for (std::size_t i = 0; i < std::min(withOne.numbers.size(), withTwo.numbers.size()); ++i) {
        if (withOne.number(i) == 0 || withTwo.number(i) != 2 * withOne.number(i)) continue;
        placeholder.numberField = i;
        placeholder.unit = withOne.number(i);
        return true;
    }
    return false;
}

}  // namespace

base::Result<Command> Command::parse(std::string_view line) {
    const auto expressions = placeholdersOf(line);
    if (!expressions) return expressions.error();
    if (expressions->size() > kMaxPlaceholders) return invalidCommand("too many {...} placeholders in one line");
    std::vector<std::string> asWritten;
    for (const Expression& one : *expressions) asWritten.push_back("{" + one.text() + "}");
    const std::vector<std::string> standIns = chooseStandIns(line, *expressions);
    auto command = parseWith(line, standIns);
    if (!command) return base::Error{command.error().code, replaceMarkers(command.error().text, asWritten)};
    command->line = line;
    command->resultName = replaceMarkers(command->resultName, asWritten);
    const CommandFields fields(command->body);
    for (std::size_t i = 0; i < standIns.size(); ++i) {
        command->placeholders.push_back({(*expressions)[i], std::nullopt});
        if (standIns[i] != "1") continue;
        std::vector<std::string> doubled = standIns;
        doubled[i] = "2";
        if (!bindNumber(command->placeholders.back(), fields, parseWith(line, doubled)))
            return invalidCommand(asWritten[i] + " must be the entire number; it can have a unit, as in {delay}ms");
    }
    return command;
}

base::Result<Command> Command::resolved(const std::vector<Value>& values) const {
    Command out = *this;
    out.placeholders.clear();
    if (placeholders.empty()) return out;
    std::vector<std::string> texts;
    for (const Value& value : values) texts.push_back(textOf(value));
    out.line = fillWith(line, texts);
    const CommandFields fields(out.body);
    for (std::string* field : fields.strings) *field = replaceMarkers(*field, texts);
    for (std::size_t i = 0; i < placeholders.size(); ++i) {
        const Placeholder& placeholder = placeholders[i];
        if (!placeholder.numberField) continue;
        std::uint64_t number = 0;
        if (!absl::SimpleAtoi(texts[i], &number) || static_cast<double>(number) * placeholder.unit > kMaxFieldValue)
            return invalidCommand("{" + placeholder.expression.text() + "} is \"" + texts[i] +
                                  "\", but the command needs a non-negative integer");
        fields.setNumber(*placeholder.numberField, static_cast<double>(number) * placeholder.unit);
    }
    return out;
}

const Expression* Command::until() const {
    const auto* wait = std::get_if<WaitUntil>(&body);
    return wait == nullptr ? nullptr : &wait->condition;
}

std::vector<std::string> Command::nodeNames() const {
    CommandBody copy = body;
    const CommandFields fields(copy);
    std::vector<std::string> names;
    for (const std::string* name : fields.nodes) names.push_back(*name);
    return names;
}

}  // namespace raftarium::lesson

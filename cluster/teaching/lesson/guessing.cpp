// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/lesson/guessing.h"

#include "cluster/teaching/lesson/placeholders.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_cat.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <set>
#include <utility>

namespace raftarium::lesson {
namespace guessing {
namespace {

// A question as a student sees it in one language.
struct ShownQuestion {
    std::string ask;
    std::vector<std::string> choices;
};

// The student picks one of the choices with the highest score.
using Scores = std::vector<int>;

bool contains(std::string_view text, std::string_view piece) { return text.find(piece) != std::string_view::npos; }
bool isWide(char byte) { return static_cast<unsigned char>(byte) >= 0xE3; }  // starts a Chinese character

// English words, in lowercase, and pairs of adjacent Chinese characters.
std::set<std::string> tokensOf(std::string_view text) {
    constexpr std::size_t kWideBytes = 3;
    std::set<std::string> tokens;
    std::string word;
    for (std::size_t i = 0; i < text.size(); ++i) {
        if (i + kWideBytes < text.size() && isWide(text[i]) && isWide(text[i + kWideBytes]))
            tokens.emplace(text.substr(i, 2 * kWideBytes));
        if (!absl::ascii_isalpha(text[i])) continue;
        word += absl::ascii_tolower(text[i]);
        if (i + 1 == text.size() || !absl::ascii_isalpha(text[i + 1])) tokens.insert(std::exchange(word, {}));
    }
    return tokens;
}

// An English word must match as a whole.
bool mentions(std::string_view text, std::initializer_list<std::string_view> words) {
    const std::set<std::string> tokens = tokensOf(text);
    return std::ranges::any_of(words, [&](std::string_view word) {
        return absl::ascii_isalpha(word.front()) ? tokens.contains(std::string(word)) : contains(text, word);
    });
}

// Chinese asks with 吗, or by repeating a verb around 不, as in 会不会.
bool isChineseYesOrNoQuestion(std::string_view ask) {
    constexpr std::string_view kNot = "不";
    for (std::size_t at = ask.find(kNot, kNot.size()); at != std::string_view::npos; at = ask.find(kNot, at + 1))
        if (ask.substr(at - kNot.size(), kNot.size()) == ask.substr(at + kNot.size(), kNot.size())) return true;
    return contains(ask, "吗");
}

// Returns 1 for Yes, -1 for No, and 0 for any other choice. Chinese answers with the question's verb or its negation.
int verdictOf(std::string_view ask, std::string_view choice) {
    constexpr std::size_t kLongestVerdict = std::string_view("找不到").size();
    for (const std::string_view mark : {",", ".", ":", ";", "，", "。", "：", "；"})
        choice = choice.substr(0, choice.find(mark));
    if (choice == "Yes") return 1;
    if (choice == "No" || choice == "Never") return -1;
    if (!isChineseYesOrNoQuestion(ask) || choice.size() > kLongestVerdict) return 0;
    return mentions(choice, {"不", "没"}) ? -1 : 1;
}

template <typename Score>
Scores scoreEach(const ShownQuestion& question, Score score) {
    Scores scores;
    scores.reserve(question.choices.size());
    for (const std::string& choice : question.choices) scores.push_back(static_cast<int>(score(choice)));
    return scores;
}

Scores negated(Scores scores) {
    for (int& score : scores) score = -score;
    return scores;
}

Scores widths(const ShownQuestion& question) {
    return scoreEach(question, [](std::string_view choice) {
        const auto startsCharacter = [](char byte) { return (static_cast<unsigned char>(byte) & 0xC0) != 0x80; };
        return std::ranges::count_if(choice, startsCharacter) + std::ranges::count_if(choice, isWide);
    });
}

Scores mediumWidths(const ShownQuestion& question) {
    Scores scores = widths(question);
    const auto [shortest, longest] = std::ranges::minmax(scores);
    for (int& score : scores) score = score != shortest && score != longest ? 1 : 0;
    return scores;
}

Scores verdicts(const ShownQuestion& question) {
    return scoreEach(question, [&](std::string_view choice) { return verdictOf(question.ask, choice); });
}

// Marks the nonzero scores that occur only once.
Scores loneOnes(const Scores& scores) {
    Scores lone = scores;
    for (int& score : lone) score = score != 0 && std::ranges::count(scores, score) == 1 ? 1 : 0;
    return lone;
}

Scores mentioning(const ShownQuestion& question, std::initializer_list<std::string_view> words) {
    return scoreEach(question, [words](std::string_view choice) { return mentions(choice, words); });
}

Scores sharedWords(const ShownQuestion& question) {
    constexpr std::size_t kShortestWord = 4;  // leaves out "the", "it" and the like
    const std::set<std::string> asked = tokensOf(question.ask);
    return scoreEach(question, [&](std::string_view choice) {
        return std::ranges::count_if(tokensOf(choice), [&](const std::string& token) {
            return token.size() >= kShortestWord && asked.contains(token);
        });
    });
}

Scores shownAt(const ShownQuestion& question, std::size_t position) {
    Scores scores(question.choices.size());
    scores[position] = 1;
    return scores;
}

struct Cue {
    std::string_view name;
    Scores (*score)(const ShownQuestion&);
};
using Q = const ShownQuestion&;  // keeps the lambdas in the table short

constexpr std::array kCues{
    Cue{"the longest choice", widths},
    Cue{"the shortest choice", [](Q q) { return negated(widths(q)); }},
    Cue{"a choice of medium length", mediumWidths},
    Cue{"the only Yes or the only No", [](Q q) { return loneOnes(verdicts(q)); }},
    Cue{"No rather than Yes", [](Q q) { return negated(verdicts(q)); }},
    Cue{"the only choice with a colon", [](Q q) { return loneOnes(mentioning(q, {":", "："})); }},
    Cue{"a choice with a comma", [](Q q) { return mentioning(q, {",", "，"}); }},
    Cue{"a choice that says \"because\"", [](Q q) { return mentioning(q, {"because", "因为"}); }},
    Cue{"a choice with a condition such as \"if\"",
        [](Q q) { return mentioning(q, {"if", "unless", "once", "如果", "只要", "除非"}); }},
    Cue{"a choice with a hedge such as \"may\"",
        [](Q q) { return mentioning(q, {"may", "might", "could", "usually", "可能", "也许", "通常"}); }},
    Cue{"a choice with an absolute such as \"always\"",
        [](Q q) {
            return mentioning(
                q, {"always", "never", "only", "all", "every", "must", "总是", "一定", "绝不", "只有", "所有", "必须"});
        }},
    Cue{"the choice that repeats most of the question", sharedWords},
    Cue{"the first choice", [](Q q) { return shownAt(q, 0); }},
    Cue{"the second choice", [](Q q) { return shownAt(q, 1); }},
    Cue{"the last choice", [](Q q) { return shownAt(q, q.choices.size() - 1); }},
};

// A lesson in one language has the same text in both, and counts only for the language that it is written in.
std::optional<ShownQuestion> shownIn(const Step& step, bool chinese) {
    if (step.ask.en == step.ask.in(base::kChinese) && std::ranges::any_of(step.ask.en, isWide) != chinese)
        return std::nullopt;
    const auto shown = [chinese](const LocalizedText& text) {
        return fillWith(chinese ? text.in(base::kChinese) : text.en, {"n1"});
    };
    ShownQuestion question{shown(step.ask), {}};
    for (const Choice& choice : step.choices) question.choices.push_back(shown(choice.text));
    return question;
}

void addGuess(GuessingRate& rate, const Cue& cue, const Step& step) {
    const auto expected = expectedChoice(step);
    if (!expected || step.review != rate.review) return;
    const auto question = shownIn(step, rate.chinese);
    if (!question) return;
    const Scores scores = cue.score(*question);
    const int best = std::ranges::max(scores);
    const auto picked = std::ranges::count(scores, best);
    if (picked == std::ssize(scores)) return;
    ++rate.questions;
    rate.byChance += 1 / static_cast<double>(scores.size());
    if (scores[*expected] == best) rate.correct += 1 / static_cast<double>(picked);
}

int percentOf(double part, std::size_t whole) {
    return static_cast<int>(std::lround(100 * part / static_cast<double>(whole)));
}

}  // namespace
}  // namespace guessing

bool GuessingRate::givesAwayAnswers() const {
    constexpr double kCoincidence = 2.01;  // two questions, and room for rounding errors
    return std::abs(correct - byChance) > std::max(kTolerance * static_cast<double>(questions), kCoincidence);
}

int GuessingRate::percent() const { return guessing::percentOf(correct, questions); }
int GuessingRate::percentByChance() const { return guessing::percentOf(byChance, questions); }

std::string GuessingRate::group() const {
    return absl::StrCat(chinese ? "Chinese" : "English", review ? " review" : " in-lesson", " questions");
}

std::string GuessingRate::warning() const {
    return absl::StrCat(std::string(cue), " is correct in ", percent(), "% of the ", questions, " ", group(),
                        " where that can be picked, but chance is ", percentByChance(), "%; students can ",
                        correct > byChance ? "guess it" : "rule it out", " without understanding the question");
}

std::optional<std::size_t> expectedChoice(const Step& step) {
    std::vector<std::size_t> possible;
    for (std::size_t i = 0; i < step.choices.size(); ++i) {
        const Choice& choice = step.choices[i];
        if (choice.expected || choice.right.text() == "1") return i;
        if (choice.right.text() != "0") possible.push_back(i);
    }
    return possible.size() == 1 ? std::optional(possible.front()) : std::nullopt;
}

std::vector<GuessingRate> guessingRates(std::span<const Lesson> course) {
    std::vector<GuessingRate> rates;
    for (const bool chinese : {false, true}) {
        for (const bool review : {true, false}) {
            for (const guessing::Cue& cue : guessing::kCues) {
                GuessingRate rate{.chinese = chinese, .review = review, .cue = cue.name};
                for (const Lesson& lesson : course)
                    for (const Step& step : lesson.steps) guessing::addGuess(rate, cue, step);
                if (rate.questions > 0) rates.push_back(rate);
            }
        }
    }
    return rates;
}

}  // namespace raftarium::lesson

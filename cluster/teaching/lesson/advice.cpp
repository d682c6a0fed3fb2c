// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/lesson/advice.h"

#include "cluster/teaching/lesson/certainty.h"
#include "cluster/teaching/lesson/glossary.h"
#include "cluster/teaching/lesson/placeholders.h"

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

namespace raftarium::lesson {
namespace {

bool has(std::string_view text, std::string_view piece) { return text.find(piece) != std::string_view::npos; }

template <typename... Pieces>
std::string together(const Pieces&... pieces) {
    std::string out;
    (out.append(std::string_view(pieces)), ...);
    return out;
}

class Adviser {
public:
    std::vector<Advice> out;

    void read(const Step& step) {
        m_line = step.fileLine;
        for (const auto& [words, what] :
             {std::pair(&step.ask, "question"), {&step.task, "task"}, {&step.first, "text"}})
            checkNodesAreKnown(*words, what);
        for (const Choice& choice : step.choices) checkNodesAreKnown(choice.text, "choice");
        if (!step.ask.empty() && !step.review && step.commands.empty() && !step.done && step.pick == Pick::none)
            say("nothing happens after this question is answered; either add an action, or mark it as a review "
                "question if it is about something already shown");
        if (!step.task.empty() && !step.isDirected() && step.mistakes.empty())
            say("this task lists no \"mistakes\"; add wrong attempts, and check that the task rejects them with "
                "'lesson run --mistakes'");
        if (!step.task.empty() && step.ask.empty() && !step.done && !step.commands.empty())
            say("\"do\" is ignored in a task; move these commands to a setup step before it");
        for (const std::vector<Command>* commands : {&step.solution, &step.commands})
            for (const Command& command : *commands)
                command.until() != nullptr ? noteWaited(command.until()->text()) : noteWrites(command);
        if (step.wait) noteWaited(step.wait->text());
        checkCaptionIsGuaranteed(step);
        checkQuotedLabels(step.task);
        for (const Hint& hint : step.hints) checkQuotedLabels(hint.text);
        checkTermIsWholeWord(step);
    }

private:
    void say(std::string text) { out.push_back({m_line, std::move(text)}); }

    // These are shown before the step waits for anything.
    void checkNodesAreKnown(const LocalizedText& words, const char* what) {
        for (const std::string& missing : missingIn(words))
            say(together("the ", what, " uses {", missing, "}, which may not match any node; save it with ",
                         "\"remember\", which waits for a match"));
    }

    void checkCaptionIsGuaranteed(const Step& step) {
        for (const std::string& missing : missingIn(step.say)) {
            if (step.wait && !Certainty::canHoldWithout(*step.wait, missing)) continue;
            say(together("the caption uses {", missing, "}, but \"wait\" does not guarantee that such a node exists"));
        }
        for (const std::string& write : m_unsure)
            if (has(step.say.en, write))
                say(together("the caption mentions ", write, ", which is written in the background, but no ",
                             "\"wait\" checks for its entry; add entry(NODE, 'put ", write, "') > 0"));
    }
    static std::vector<std::string> missingIn(const LocalizedText& words) {
        std::vector<std::string> found;
        const auto placeholders = placeholdersOf(words.en);
        if (!placeholders) return found;
        for (const Expression& one : *placeholders)
            for (std::string& missing : Certainty::mayBeMissing(one)) found.push_back(std::move(missing));
        return found;
    }

    // The step does not wait for a background write, so only a condition can guarantee that it has happened.
    void noteWrites(const Command& command) {
        std::string write;
        if (const auto* request = command.request<requests::Put>())
            write = together(request->key, " = ", request->value);
        else if (const auto* put = command.action<control::Put>())
            write = together(put->key, " = ", put->value);
        if (write.empty() || has(write, "{")) return;  // the value of a placeholder is not known yet
        if (command.background)
            m_unsure.insert(write);
        else
            m_unsure.erase(write);
    }
    void noteWaited(const std::string& condition) {
        for (auto it = m_unsure.begin(); it != m_unsure.end();)
            it = has(condition, *it) ? m_unsure.erase(it) : std::next(it);
    }

    // A label that the student is told to click must appear on the screen with exactly that spelling.
    void checkQuotedLabels(const LocalizedText& words) {
        const std::vector<std::string_view> en = quotedIn(words.en), zh = quotedIn(words.in(base::kChinese));
        if (en.size() != zh.size()) {
            say("the English and Chinese texts quote different numbers of labels in “…”");
            return;
        }
        for (std::size_t i = 0; i < en.size(); ++i) {
            // A lesson in one language says the same in both.
            const auto isPair = [&](const Label& label) {
                const bool inEnglish = bare(label.en) == bare(en[i]), inChinese = bare(label.zh) == bare(zh[i]);
                return en[i] == zh[i] ? inEnglish || inChinese : inEnglish && inChinese;
            };
            if (std::any_of(screenLabels().begin(), screenLabels().end(), isPair)) continue;
            std::string known;
            for (const Label& label : screenLabels())
                if (bare(label.en) == bare(en[i])) known = together("; the Chinese label is “", bare(label.zh), "”");
            say(together("no button or menu item in the app is labeled “", en[i], "” and “", zh[i], "”", known));
        }
    }
    static std::vector<std::string_view> quotedIn(std::string_view text) {
        constexpr std::string_view kOpen = "“", kClose = "”";
        std::vector<std::string_view> found;
        while (true) {
            const std::size_t begin = text.find(kOpen);
            if (begin == std::string_view::npos) return found;
            text.remove_prefix(begin + kOpen.size());
            const std::size_t end = text.find(kClose);
            if (end == std::string_view::npos) return found;
            // A quoted placeholder is not a label.
            if (!has(text.substr(0, end), "{")) found.push_back(text.substr(0, end));
            text.remove_prefix(end);
        }
    }
    // "Kill (SIGKILL)" is called Kill, and "Compact…" Compact.
    static std::string_view bare(std::string_view label) {
        for (const std::string_view sign : {" (", "（"})
            if (const std::size_t at = label.find(sign); at != std::string_view::npos && at > 0)
                label = label.substr(0, at);
        constexpr std::string_view kMore = "…";
        while (label.ends_with(kMore)) label.remove_suffix(kMore.size());
        return label.substr(0, label.find_last_not_of(' ') + 1);
    }

    // The caption highlights the first occurrence of the new term, even if that is part of another word.
    void checkTermIsWholeWord(const Step& step) {
        for (const auto& [term, text] :
             {std::pair(&step.term.en, &step.say.en), {&step.term.in(base::kChinese), &step.say.in(base::kChinese)}}) {
            if (term->empty()) continue;
            if (term->size() == 3 && static_cast<unsigned char>((*term)[0]) >= 0xE3)
                say(together("the new term “", *term,
                             "” is a single character, so it would match inside many other words"));
            const std::size_t at = text->find(*term);
            for (const FoundWord& word : wordsIn(allTerms(), *text)) {
                const bool isInside = word.first <= at && word.first + word.size >= at + term->size();
                if (!isInside || word.size == term->size()) continue;
                const auto called = termsCalled(allTerms(), *term);
                if (word.term != nullptr && std::find(called.begin(), called.end(), word.term) != called.end())
                    continue;
                say(together("the new term “", *term, "” first appears inside “", text->substr(word.first, word.size),
                             "”"));
            }
        }
    }

    int m_line = 0;
    std::set<std::string> m_unsure;
};

}  // namespace

std::vector<Advice> adviceOn(const Lesson& lesson) {
    Adviser adviser;
    for (const Step& step : lesson.steps) adviser.read(step);
    return std::move(adviser.out);
}

}  // namespace raftarium::lesson

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/lesson/advice.h"

#include "cluster/lesson/certainty.h"
#include "cluster/lesson/deed.h"
#include "cluster/lesson/glossary.h"
#include "cluster/lesson/placeholders.h"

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
            nameOnlyWhoIsKnown(*words, what);
        for (const Choice& choice : step.choices) nameOnlyWhoIsKnown(choice.text, "choice");
        if (!step.ask.empty() && !step.review && step.deeds.empty())
            say("nothing happens after this question is answered; either add an action, or mark it as a review "
                "question if it is about something already shown");
        for (const std::vector<Deed>* deeds : {&step.deeds, &step.solution})
            for (const Deed& deed : *deeds) deed.until ? noteWaited(deed.until->text()) : noteWrites(deed);
        if (step.wait) noteWaited(step.wait->text());
        nameOnlyWhatIsSure(step);
        quoteOnlyLabels(step.task);
        for (const Hint& hint : step.hints) quoteOnlyLabels(hint.text);
        setWholeWordsApart(step);
    }

private:
    void say(std::string text) { out.push_back({m_line, std::move(text)}); }

    // These are shown before the step waits for anything.
    void nameOnlyWhoIsKnown(const Words& words, const char* what) {
        for (const std::string& missing : missingIn(words))
            say(together("the ", what, " uses {", missing, "}, which may not match any node; save it with ",
                         "\"remember\", which waits for a match"));
    }

    void nameOnlyWhatIsSure(const Step& step) {
        for (const std::string& missing : missingIn(step.say)) {
            if (step.wait && !Certainty::canHoldWithout(*step.wait, missing)) continue;
            say(together("the caption uses {", missing, "}, but \"wait\" does not guarantee that such a node exists"));
        }
        for (const std::string& write : m_unsure)
            if (has(step.say.en, write))
                say(together("the caption mentions ", write, ", which is written in the background, but no ",
                             "\"wait\" checks for its entry; add entry(NODE, 'put ", write, "') > 0"));
    }
    static std::vector<std::string> missingIn(const Words& words) {
        std::vector<std::string> found;
        const auto placeholders = placeholdersOf(words.en);
        if (!placeholders) return found;
        for (const Expression& one : *placeholders)
            for (std::string& missing : Certainty::mayBeMissing(one)) found.push_back(std::move(missing));
        return found;
    }

    // Nobody waits for what is written in the background: only a condition can tell that it is there.
    void noteWrites(const Deed& deed) {
        const auto doing = parseDeed(deed.line);
        if (!doing) return;
        std::string write;
        if (const auto* call = std::get_if<Call>(&*doing); call != nullptr && call->verb == Call::Verb::put)
            write = together(call->key, " = ", call->value);
        else if (const auto* action = std::get_if<control::Action>(&*doing))
            if (const auto* put = std::get_if<control::Put>(action)) write = together(put->key, " = ", put->value);
        if (write.empty()) return;
        if (deed.background)
            m_unsure.insert(write);
        else
            m_unsure.erase(write);
    }
    void noteWaited(const std::string& condition) {
        for (auto it = m_unsure.begin(); it != m_unsure.end();)
            it = has(condition, *it) ? m_unsure.erase(it) : std::next(it);
    }

    // What a learner is told to click stands on the screen, letter by letter.
    void quoteOnlyLabels(const Words& words) {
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
            // What a placeholder stands for is no label.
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

    // The caption sets the first place apart where it finds the new word, be it a piece of another one.
    void setWholeWordsApart(const Step& step) {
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

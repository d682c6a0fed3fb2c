// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/course/search.h"

#include "cluster/common/base/catalog.h"
#include "cluster/teaching/course/search_words.h"

#include <absl/strings/str_join.h>
#include <absl/strings/str_split.h>

#include <algorithm>
#include <array>

namespace raftarium::course {
namespace {

// A match counts more the more directly the text names the item's topic.
constexpr int kLabelWeight = 200, kMainKeywordWeight = 100, kKeywordWeight = 84, kTitleWeight = 70, kTopicWeight = 64,
              kTermWeight = 52, kNameWeight = 44, kSummaryWeight = 36, kAboutWeight = 26, kChapterWeight = 20;
constexpr std::size_t kHanBytes = 3;  // in UTF-8

}  // namespace

void SearchIndex::Entry::add(std::string_view text, int weight) {
    std::vector<std::string> words = searchWords(text);
    std::string joined = absl::StrJoin(words, "");
    if (!words.empty()) phrases.push_back({std::move(words), std::move(joined), weight});
}

void SearchIndex::Entry::add(const base::LocalizedText& text, int weight) {
    add(text.en, weight);
    for (const auto& [language, translation] : text.translations()) add(translation, weight);
}

void SearchIndex::Entry::addKeywords(const std::string& list) {
    const std::vector<std::string> keywords = absl::StrSplit(list, ',');
    int position = 0;
    for (const std::string& keyword : keywords) {
        add(keyword, position == 0 ? kMainKeywordWeight : std::max(kTitleWeight, kKeywordWeight - position));
        ++position;
    }
}

// Returns 0 if the word does not occur.
int SearchIndex::Entry::scoreWord(std::string_view word) const {
    int best = 0;
    for (const Phrase& phrase : phrases) {
        for (const std::string& candidate : phrase.words) {
            if (candidate == word)
                best = std::max(best, phrase.weight);
            else if (isChineseWord(word) ? candidate.find(word) != std::string::npos : candidate.starts_with(word))
                best = std::max(best, phrase.weight * 3 / 4);
        }
    }
    return best;
}

// Chinese has no spaces, so 租约过期 may be two words that occur in different places. This takes the longest known word
// of at least two characters from the front until nothing is left.
int SearchIndex::Entry::scoreCompound(std::string_view word) const {
    if (const int whole = scoreWord(word); whole > 0 || !isChineseWord(word)) return whole;
    int lowest = kLabelWeight;
    while (!word.empty()) {
        std::size_t length = 0;
        while (length + kHanBytes <= word.size() && scoreWord(word.substr(0, length + kHanBytes)) > 0)
            length += kHanBytes;
        if (word.size() - length == kHanBytes && length > 2 * kHanBytes) length -= kHanBytes;
        if (length < 2 * kHanBytes) return 0;
        lowest = std::min(lowest, scoreWord(word.substr(0, length)));
        word.remove_prefix(length);
    }
    return lowest * 3 / 4;
}

SearchIndex::SearchIndex(const Course& course) {
    for (const Item& item : course.items) {
        Entry& entry = m_entries.emplace_back();
        entry.isLesson = item.kind == ItemKind::lesson;
        constexpr std::array kKinds{RAFTARIUM_TEXT("Course", "lesson"), RAFTARIUM_TEXT("Course", "experiment"),
                                    RAFTARIUM_TEXT("Course", "exercise"), RAFTARIUM_TEXT("Course", "puzzles")};
        const base::LocalizedText kind = base::localize(kKinds.at(static_cast<std::size_t>(item.kind)));
        entry.add(kind, entry.isLesson ? kChapterWeight : kTitleWeight);
        if (item.isCore) entry.add(base::localize(RAFTARIUM_TEXT("Course", "core path, core lesson")), kChapterWeight);
        if (item.number > 0) {
            const std::string number = std::to_string(item.number);
            entry.add(number, kLabelWeight);
            // "puzzle 6" counts only as a whole, or every puzzle would match it.
            for (const std::string& word : {kind.en, kind.in(base::kChinese)})
                entry.phrases.push_back({{}, absl::StrJoin(searchWords(word), "") + number, kLabelWeight});
        }
        entry.add(item.playedSchedule, kNameWeight);
        entry.addKeywords(item.keywords.en);
        for (const auto& [language, list] : item.keywords.translations()) entry.addKeywords(list);
        entry.add(item.title, kTitleWeight);
        for (const base::LocalizedText& topic : item.topics) entry.add(topic, kTopicWeight);
        for (const base::LocalizedText& term : item.terms) entry.add(term, kTermWeight);
        entry.add(item.name, kNameWeight);
        entry.add(item.summary, kSummaryWeight);
        entry.add(item.about, kAboutWeight);
        for (const Chapter& chapter : course.chapters)
            if (std::ranges::count(chapter.ids, item.id()) > 0) entry.add(chapter.title, kChapterWeight);
    }
}

std::vector<Match> SearchIndex::search(std::string_view query) const {
    const std::vector<std::string> words = searchWords(query);
    if (words.empty()) return {};
    const std::string joined = absl::StrJoin(words, "");
    std::vector<Match> matches;
    for (std::size_t item = 0; item < m_entries.size(); ++item) {
        const Entry& entry = m_entries[item];
        int phraseScore = 0, wordScore = 0;
        for (const Phrase& phrase : entry.phrases)
            if (phrase.joined == joined) phraseScore = std::max(phraseScore, phrase.weight);
        for (const std::string& word : words) {
            const int score = entry.scoreCompound(word);
            wordScore = score > 0 ? wordScore + score : 0;
            if (score == 0) break;
        }
        const int score = std::max(phraseScore, wordScore / static_cast<int>(words.size())) + phraseScore;
        // The lesson about a topic comes before the schedules and exercises that build on it.
        if (score > 0) matches.push_back({item, entry.isLesson ? score : score * 2 / 3, phraseScore >= kTitleWeight});
    }
    std::stable_sort(matches.begin(), matches.end(), [](const Match& a, const Match& b) { return a.score > b.score; });
    return matches;
}

}  // namespace raftarium::course

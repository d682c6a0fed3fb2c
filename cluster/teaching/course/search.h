// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// SearchIndex finds the items of a course by topic. It searches every language at once, so the results do not depend on
// the language of the app.
#pragma once

#include "cluster/teaching/course/course.h"

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace raftarium::course {

struct Match {
    std::size_t item = 0;  // an index into Course::items
    int score = 0;
    bool exact = false;  // the whole query is the item's number, title or one of its keywords
};

class SearchIndex {
public:
    explicit SearchIndex(const Course& course);

    // Returns the items that match every word of the query, best first. An English word also matches the start of a
    // longer word, and Chinese matches anywhere. A query without words matches nothing.
    std::vector<Match> search(std::string_view query) const;

private:
    struct Phrase {
        std::vector<std::string> words;
        std::string joined;  // without spaces, so that "PreVote" equals "pre-vote"
        int weight = 0;
    };
    struct Entry {
        std::vector<Phrase> phrases;
        bool isLesson = false;

        void add(std::string_view text, int weight);
        void add(const base::LocalizedText& text, int weight);
        void addKeywords(const std::string& list);
        int scoreWord(std::string_view word) const;
        int scoreCompound(std::string_view word) const;
    };

    std::vector<Entry> m_entries;  // parallel to Course::items
};

}  // namespace raftarium::course

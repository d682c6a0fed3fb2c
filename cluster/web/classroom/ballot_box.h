// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// BallotBox holds the students of a class and their votes. The server and the teacher's window share it, so a vote is
// either acknowledged and counted, or rejected. Every call is brief and thread-safe.
#pragma once

#include "cluster/web/classroom/screen.h"

#include <map>
#include <mutex>

namespace raftarium::classroom {

inline constexpr std::size_t kMaxStudents = 250;

class BallotBox {
public:
    using Ballot = std::array<int, 2>;  // the choice in each round, or -1
    struct Receipt {
        std::uint64_t serial = 0;  // counts the student's votes, so that a phone can ignore a late response
        Ballot ballot{-1, -1};
    };
    struct Tally {
        int round = 0;                // 1 or 2, or 0 if voting is closed
        int students = 0, voted = 0;  // a student who has voted counts even if the phone is asleep
        Totals totals{};
        friend bool operator==(const Tally&, const Tally&) = default;
    };
    enum class Verdict : std::uint8_t { accepted, closed, invalid };

    // In a full class, a newcomer replaces an absent student who has not voted on the open question.
    bool join(const std::string& token, base::Nanoseconds now);
    bool markPresent(const std::string& token, base::Nanoseconds now);  // returns false for an unknown token
    Verdict vote(const std::string& token, std::uint64_t question, int round, int choice);
    Receipt receipt(const std::string& token, std::uint64_t question) const;

    void open(std::uint64_t question, std::size_t choices);  // does nothing if this question was opened last
    void openSecondRound();
    Totals close();
    Tally tally(base::Nanoseconds now) const;

private:
    struct Student {
        base::Nanoseconds seenNs = 0;
        std::uint64_t serial = 0;
        std::map<std::uint64_t, Ballot> ballots{};  // by question
    };
    bool isPresent(const Student& student, base::Nanoseconds now) const;

    mutable std::mutex m_mutex;
    std::map<std::string, Student> m_students;  // by token
    std::uint64_t m_question = 0;
    std::size_t m_choices = 0;
    int m_round = 0;
    Totals m_totals;
};

}  // namespace raftarium::classroom

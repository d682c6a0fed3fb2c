// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/web/classroom/ballot_box.h"

#include <algorithm>
#include <numeric>
#include <utility>

namespace raftarium::classroom {

bool BallotBox::isPresent(const Student& student, base::Nanoseconds now) const {
    constexpr base::Nanoseconds kAbsentAfter = 30 * base::kSecond;
    return now - student.seenNs < kAbsentAfter || (m_round != 0 && student.ballots.contains(m_question));
}

bool BallotBox::join(const std::string& token, base::Nanoseconds now) {
    const std::lock_guard lock(m_mutex);
    if (m_students.size() == kMaxStudents) {
        const auto longestAbsent = std::ranges::min_element(m_students, {}, [&](const auto& each) {
            return std::pair(isPresent(each.second, now), each.second.seenNs);
        });
        if (isPresent(longestAbsent->second, now)) return false;
        m_students.erase(longestAbsent);
    }
    m_students[token].seenNs = now;
    return true;
}

bool BallotBox::markPresent(const std::string& token, base::Nanoseconds now) {
    const std::lock_guard lock(m_mutex);
    const auto student = m_students.find(token);
    if (student != m_students.end()) student->second.seenNs = now;
    return student != m_students.end();
}

BallotBox::Verdict BallotBox::vote(const std::string& token, std::uint64_t question, int round, int choice) {
    const std::lock_guard lock(m_mutex);
    const auto student = m_students.find(token);
    if (m_round == 0 || question != m_question || round != m_round) return Verdict::closed;
    if (student == m_students.end() || choice < 0 || std::cmp_greater_equal(choice, m_choices)) return Verdict::invalid;
    const auto place = static_cast<std::size_t>(round - 1);
    Ballot& ballot = student->second.ballots.try_emplace(question, Ballot{-1, -1}).first->second;
    m_totals[place].resize(m_choices);
    if (const int previous = std::exchange(ballot[place], choice); previous >= 0)
        --m_totals[place][static_cast<std::size_t>(previous)];
    ++m_totals[place][static_cast<std::size_t>(choice)];
    ++student->second.serial;
    return Verdict::accepted;
}

BallotBox::Receipt BallotBox::receipt(const std::string& token, std::uint64_t question) const {
    const std::lock_guard lock(m_mutex);
    const auto found = m_students.find(token);
    if (found == m_students.end()) return {};
    const Student& student = found->second;
    return student.ballots.contains(question) ? Receipt{student.serial, student.ballots.at(question)}
                                              : Receipt{student.serial};
}

void BallotBox::open(std::uint64_t question, std::size_t choices) {
    const std::lock_guard lock(m_mutex);
    if (std::exchange(m_question, question) == question) return;
    m_choices = choices;
    m_round = 1;
    m_totals = {};
}

void BallotBox::openSecondRound() {
    const std::lock_guard lock(m_mutex);
    if (m_round == 1) m_round = 2;
}

Totals BallotBox::close() {
    const std::lock_guard lock(m_mutex);
    m_round = 0;
    return std::exchange(m_totals, {});
}

BallotBox::Tally BallotBox::tally(base::Nanoseconds now) const {
    const std::lock_guard lock(m_mutex);
    const std::vector<int>& votes = m_totals[m_round == 2 ? 1 : 0];
    const auto students =
        std::ranges::count_if(m_students, [&](const auto& each) { return isPresent(each.second, now); });
    return {m_round, static_cast<int>(students), std::accumulate(votes.begin(), votes.end(), 0), m_totals};
}

}  // namespace raftarium::classroom

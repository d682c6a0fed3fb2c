// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RecordSet is a subset of the records of a WAL that takes little more than one bit per record. It converts between
// record numbers and positions in the subset, such as the rows of a filtered list.
#pragma once

#include <algorithm>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <vector>

namespace raftarium::inspect {

class RecordSet {
public:
    // Adds the next record of the WAL.
    void append(bool included) {
        if (m_size % 64 == 0) m_words.push_back({0, m_count});
        if (included) m_words.back().bits |= std::uint64_t{1} << m_size % 64;
        m_count += included ? 1 : 0;
        ++m_size;
    }
    // Forgets the records from this one on.
    void truncate(std::size_t record) {
        if (record >= m_size) return;
        m_count = countBefore(record);
        m_size = record;
        m_words.resize((record + 63) / 64);
        if (record % 64 != 0) m_words.back().bits &= (std::uint64_t{1} << record % 64) - 1;
    }

    std::size_t size() const { return m_size; }    // of the WAL so far
    std::size_t count() const { return m_count; }  // of the subset
    bool contains(std::size_t record) const { return countBefore(record + 1) > countBefore(record); }
    std::size_t countBefore(std::size_t record) const {
        if (record >= m_size) return m_count;
        const Word& word = m_words[record / 64];
        return word.before +
               static_cast<std::size_t>(std::popcount(word.bits & ((std::uint64_t{1} << record % 64) - 1)));
    }
    // `position` must be less than count().
    std::size_t recordAt(std::size_t position) const {
        const auto word = std::partition_point(m_words.begin(), m_words.end(),
                                               [position](const Word& each) { return each.before <= position; }) -
                          1;
        std::uint64_t bits = word->bits;
        for (std::size_t skipped = word->before; skipped < position; ++skipped) bits &= bits - 1;
        return static_cast<std::size_t>((word - m_words.begin()) * 64 + std::countr_zero(bits));
    }

private:
    struct Word {
        std::uint64_t bits = 0;
        std::size_t before = 0;  // the number of included records in earlier words
    };
    std::vector<Word> m_words;
    std::size_t m_size = 0, m_count = 0;
};

}  // namespace raftarium::inspect

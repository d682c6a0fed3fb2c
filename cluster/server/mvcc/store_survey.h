// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What fills the store: its keys by their beginnings, with the bytes of their newest and of their older versions.
//
// It is found out in short steps (Store::survey), each under the node's reader gate, so that the writer never waits for
// the whole. Every stored row up to one revision is counted, so the result is exact even if writes go on meanwhile.
//
// Example: course/room with versions of 60, 61 and 62 bytes, and course/old, deleted after one of 50, whose deletion
// takes 30: {"course/", keys 1, newestBytes 62, oldVersions 4, oldBytes 201}.
#pragma once

#include <cstddef>
#include <cstdint>
#include <limits>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace raftarium::mvcc {

class KeyHistory;
class KeyIndex;
class Rows;

// Sizes are those of rows in the backend: the 17 or 18 bytes of the revision, and the record.
struct StoragePart {
    std::string prefix;
    std::uint64_t keys = 0;  // that exist
    std::uint64_t newestBytes = 0;
    std::uint64_t oldVersions = 0;  // and deletions: what a compaction could remove
    std::uint64_t oldBytes = 0;
    std::uint64_t bytes() const { return newestBytes + oldBytes; }
};

struct SurveyOptions {
    // A part is what stands up to and with the first separator behind what all keys have in common up to one:
    // /registry/pods/a and /registry/events/b belong to /registry/pods/ and /registry/events/. Empty: one part for all.
    std::string separator = "/";
    std::size_t partsMax = 12;
    std::int64_t revision = std::numeric_limits<std::int64_t>::max();  // later changes are not counted
};

class StoreSurvey {
public:
    explicit StoreSurvey(SurveyOptions options) : m_options(std::move(options)) {}

    bool step(const KeyIndex& index, const Rows& rows);  // false: that was all
    bool complete() const { return m_complete; }
    std::uint64_t examined() const { return m_examined; }  // keys, also those that are deleted
    std::uint64_t indexedKeys() const { return m_keys; }   // at the first step, including deleted keys

    // The largest parts first. Keys of smaller parts, and keys without a part of their own, are in one whose prefix is
    // what all keys have in common up to a separator, which may be nothing.
    std::vector<StoragePart> parts() const;

private:
    // Bounds how long one step holds the reader gate. A key with more versions than this takes several steps.
    static constexpr std::size_t kRowsPerStep = 128;

    void begin(const KeyIndex& index);
    std::string_view partOf(std::string_view key) const;
    StoragePart& partFor(std::string_view key);
    bool examine(const KeyHistory& history, const Rows& rows, std::size_t& rowsRead);  // false: continue next step
    void dropSmallParts(std::size_t keep);

    SurveyOptions m_options;
    std::string m_common, m_next;
    std::int64_t m_countedThrough = 0;  // the changes of key `m_next` up to this revision are already counted
    std::vector<StoragePart> m_parts;   // in the order of keys, the last may still grow
    StoragePart m_others;
    std::uint64_t m_keys = 0, m_examined = 0;
    bool m_begun = false, m_complete = false;
};

}  // namespace raftarium::mvcc

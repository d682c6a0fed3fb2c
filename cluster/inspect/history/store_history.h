// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// StoreHistory lists every known version of every key: those that the store has, and those that outlived a compaction
// in the WAL or in a backup. It never changes, so any thread can read it. read_history.h creates one from files.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/inspect/history/history_values.h"

#include <deque>
#include <functional>
#include <memory>
#include <mutex>

namespace raftarium::inspect {

class OfflineStore;
class RowArena;

class StoreHistory {
public:
    using KeyId = std::uint32_t;  // the position in key order
    struct KeyRange {
        KeyId begin = 0, end = 0;
    };
    struct Versions {
        std::size_t size() const { return static_cast<std::size_t>(last - first); }
        const HistoryVersion& operator[](std::size_t i) const { return first[static_cast<std::ptrdiff_t>(i)]; }
        auto begin() const { return first; }
        auto end() const { return last; }
        std::deque<HistoryVersion>::const_iterator first, last;
    };
    // If the state is not certain, `put` is the last value that the key may have had by then.
    struct KeyState {
        const HistoryVersion* put = nullptr;
        bool certain = true;
    };

    StoreHistory();
    ~StoreHistory();

    const HistoryInfo& info() const { return m_info; }
    base::Status checkRevision(std::int64_t revision) const;  // Errc::outOfRange names the known revisions

    std::string_view key(KeyId id) const { return m_keys[id]; }
    KeyRange find(std::string_view key, bool asPrefix) const;
    // Visits the keys and branches directly below a prefix. A branch's name ends with a slash.
    void visitChildren(std::string_view prefix,
                       const std::function<void(std::string_view name, bool branch, KeyRange)>& visit) const;
    Versions versions(KeyRange keys) const;  // by key, oldest first
    Versions versions(KeyId id) const { return versions({id, id + 1}); }
    KeyState stateAt(KeyId id, std::int64_t revision) const;
    const HistoryVersion* lastPut(KeyId id, std::int64_t upTo) const;  // the newest with a known value; may be null

    // Returns what the WAL says instead, if it contradicts the database about a key at a revision.
    std::optional<KeyDoubt> contradictionAt(std::string_view key, std::int64_t revision) const;

    // The next three are the only source of a key's possible states. They include the doubts of a salvaged store.
    // Returns nullopt if the key's state at a revision is certain. `shown` is null if the key is shown as absent.
    base::Result<std::optional<KeyDoubt>> doubtAt(std::string_view key, std::int64_t revision,
                                                  const HistoryVersion* shown) const;
    // Adds the states other than `shown` that a key may have had at a revision. `shown` is nullopt for an absent key.
    base::Status addOtherStates(KeyDoubt& doubt, KeyId id, std::int64_t revision,
                                const std::optional<std::string>& shown) const;
    // Adds the values other than `shown` that may have been the last one of a key that was deleted by `upTo`.
    base::Status addLastValues(KeyDoubt& doubt, KeyId id, std::int64_t upTo,
                               const std::optional<std::string>& shown) const;

    Usage usage(KeyRange keys) const;  // takes constant time

    base::Result<std::string> value(const HistoryVersion& version) const;  // empty if it has none
    std::int64_t lease(const HistoryVersion& version) const { return m_leases[version.leaseId]; }
    const std::string& user(const HistoryVersion& version) const { return m_users[version.userId]; }
    std::uint64_t entryIndex(const HistoryVersion& version) const {
        return version.entryId == 0 ? 0 : m_indexBase + version.entryId;
    }
    // Leaves the value empty. A put whose version number is unknown has version -1.
    KeyVersion describe(const HistoryVersion& version) const;

private:
    friend class HistoryBuilder;
    static constexpr std::size_t kVersionsPerTotal = 64;

    // Visits the versions that may have been current at a revision, newest first, until `visit` returns false. It gets
    // a position in versions(), and true for the last one, which had taken effect by then.
    template <typename Visitor>
    void visitCandidates(KeyId id, std::int64_t revision, Visitor visit) const;
    bool mayBeStale(const Versions& all, std::size_t position, std::int64_t revision) const;
    bool mayPrecedeLostWrite(const Versions& all, std::size_t position, std::int64_t upTo) const;
    bool isFollowedByGap(const Versions& all, std::size_t position, std::int64_t revision) const;
    bool isDoubtedByStore(KeyId id, std::int64_t revision) const {
        return revision >= m_info.doubtfulFrom && m_doubtfulKeys[id];
    }
    // Returns what the store doubts about a key. It knows the other states only after the key's last version.
    base::Result<KeyDoubt> doubtOfStore(std::string_view key, std::int64_t revision) const;
    bool isAbsentBeforeVersions(KeyId id, std::int64_t revision) const;
    Usage addUsage(Usage total, std::size_t first, std::size_t end) const;

    HistoryInfo m_info;
    std::deque<std::string> m_keyBytes;
    std::vector<std::string_view> m_keys;
    std::vector<std::uint32_t> m_firstVersion;  // of each key, and the end
    std::deque<HistoryVersion> m_versions;
    std::vector<Usage> m_runningTotals;
    std::vector<std::int64_t> m_leases{0};
    std::vector<std::string> m_users{""};
    std::uint64_t m_indexBase = 0;
    std::vector<bool> m_doubtfulKeys;                   // by key, according to the next one
    std::shared_ptr<const OfflineStore> m_doubtSource;  // null if the store has no doubtful keys
    // These two own the values.
    std::vector<std::shared_ptr<const OfflineStore>> m_stores;
    std::unique_ptr<RowArena> m_arena;
    struct Reads;
    std::unique_ptr<Reads> m_reads;
};

}  // namespace raftarium::inspect

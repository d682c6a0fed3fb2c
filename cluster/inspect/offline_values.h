// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These plain values describe a store that was opened from files (see offline_store.h).
#pragma once

#include "cluster/common/base/text.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <vector>

namespace raftarium::inspect {

enum class DatabaseFormat : std::uint8_t { none, lmdb, bbolt };  // Raftarium uses LMDB, and etcd uses bbolt

// Where a change is stored. An entry beyond the recorded commit may still have been committed and acknowledged,
// because a member does not fsync its commit index. Only a StoreHistory has the last two.
enum class ChangeOrigin : std::uint8_t { database, walCommitted, walBeyondCommit, walCompacted, backup };

// DatabaseMode says what the WAL is replayed on.
enum class DatabaseMode : std::uint8_t {
    automatic,  // the first of the following that works
    current,    // the last commit of the database
    previous,   // the commit before it, from the other meta page
    none,       // an empty store, so the WAL must start at index 1
    readable,   // the pages that are not damaged
};
inline constexpr std::array kDatabaseModeNames{"auto", "current", "previous", "none", "readable"};

struct OfflineOptions {
    std::uint64_t lastIndex = std::numeric_limits<std::uint64_t>::max();  // replay() stops after this entry
    DatabaseMode database = DatabaseMode::automatic;
    std::string backup{};              // a snapshot file that takes the place of the database
    std::vector<std::string> peers{};  // other members' directories, which supply missing entries and rows
    bool repair = false;  // ends the replay with repairKeys(), which also uses the entries after a gap in the WAL

    std::int64_t lastRevision = std::numeric_limits<std::int64_t>::max();  // replay() stops at this revision
    friend bool operator==(const OfflineOptions&, const OfflineOptions&) = default;
};

// The changes between two revisions were on damaged pages. `before` is 0 if no later change is readable.
struct RevisionGap {
    std::int64_t after = 1, before = 0;
};

struct DatabaseSize {
    std::uint64_t bytes = 0;  // as the quota counts it; the file may have more space reserved. 0 if unknown
    std::optional<std::uint64_t> freeBytes{};
};

struct OfflineInfo {
    std::string databasePath;  // empty if the directory has no database
    std::string walDirectory;  // empty if only a file was opened, or the directory has no WAL
    DatabaseFormat format = DatabaseFormat::none;
    bool inUse = false;                         // a process is running on the directory
    std::uint64_t clusterId = 0, memberId = 0;  // known once replay() has read the WAL, as are the next two
    std::uint64_t commit = 0;                   // the last commit index that the WAL records
    std::uint64_t lastIndex = 0;
    std::uint64_t consistentIndex = 0;  // the last entry that the database contains
    std::uint64_t replayedIndex = 0;    // the last entry that reads can see
    std::int64_t databaseRevision = 0;
    std::int64_t commitRevision = 0;  // later revisions come from entries beyond the recorded commit
    std::int64_t revision = 0;
    std::int64_t compactRevision = 0;  // 0 if the store was never compacted
    DatabaseSize size;
    std::uint64_t liveKeys = 0;
    std::uint64_t leases = 0;
    bool authEnabled = false;
    bool needsRecovery = false;      // the files are damaged or do not fit together, or the member was removed
    bool incomplete = false;         // rows were lost with damaged pages, or entries were skipped
    std::uint64_t doubtfulKeys = 0;  // see OfflineStore::visitDoubts()
    // This is set if the replay began with a backup or an empty store, and could be compared with the member's
    // database.
    std::optional<bool> matchesDatabase;
    std::vector<RevisionGap> gaps;
    std::vector<base::Text> caveats;   // the warnings that cast doubt on the keys as of `replayedIndex`
    std::vector<base::Text> warnings;  // reasons why the store may be incomplete
};

// One version of a key. A deletion has version 0 and no value.
struct KeyVersion {
    std::string key, value;
    std::int64_t createRevision = 0, modRevision = 0, version = 0, lease = 0;
    ChangeOrigin origin = ChangeOrigin::database;
    std::uint64_t entryIndex = 0;  // the log entry that made the change; 0 if that entry was not replayed
};

// KeyDoubt says that a key may have had another state than the one that a result gives it.
struct KeyDoubt {
    struct State {
        std::optional<std::string> value;  // nullopt if the key does not exist
        std::uint64_t entryIndex = 0;      // 0 if the state does not come from a log entry
    };

    std::string key;
    std::vector<State> others{};  // newest first
    bool mayBeUnknown = false;    // it may also have had a state that no file records
};

struct RangeQuery {
    static RangeQuery allKeys() { return {std::string(1, '\0'), std::string(1, '\0')}; }

    std::string key;
    std::string rangeEnd{};     // as in etcd's API: empty for one key, and "\0" for all keys from `key` on
    std::int64_t revision = 0;  // 0 for the latest
    std::size_t limit = 1000;   // a page also ends after 16 MiB of values
    bool keysOnly = false;
};

struct KeyPage {
    std::vector<KeyVersion> versions;
    std::int64_t revision = 0;  // at which the page was read
    bool more = false;
};

enum class TxnBranch : std::uint8_t { none, success, failure };

// Without a database, nothing bounds the revision. Inferred limits stay close to this number.
inline constexpr std::int64_t kNoRevisionLimit = std::int64_t{1} << 62;

struct EntryOutcome {
    enum class Kind : std::uint8_t { applied, rejected, unknown };
    Kind kind() const {
        if (!error.empty()) return Kind::rejected;
        return mayBeRejected || mayChangeKeys ? Kind::unknown : Kind::applied;
    }
    bool knowsRevision() const { return maxRevision <= revision; }
    bool hasRevisionLimit() const { return maxRevision < kNoRevisionLimit / 2; }

    std::uint64_t index = 0;
    std::int64_t revision = 0;  // of the store after the entry; the lowest possible one if it is not known
    bool changedKeys = false;   // the entry created `revision`
    TxnBranch branch = TxnBranch::none;
    std::uint32_t deletedKeys = 0;  // by a DeleteRange request; deletions inside a transaction don't count
    std::string error{};            // etcd's message if the request failed, such as "etcdserver: permission denied"
    ChangeOrigin origin = ChangeOrigin::database;
    // Only an entry that could not be replayed has these (see outcomes/log_model.h).
    std::int64_t maxRevision = 0;
    bool mayChangeKeys = false, mayBeRejected = false;
};

}  // namespace raftarium::inspect

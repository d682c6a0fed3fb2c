// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// OfflineStore reads a data directory or a snapshot file, Raftarium's or etcd's, without starting a node. It never
// creates, changes or locks a file there, so read-only media work.
//
// Loading has two steps. open() indexes the database, after which keys can be read. replay() then applies the WAL on
// top with the node's own code. Replayed values beyond the first 64 MiB go to an unnamed file in $TMPDIR or /var/tmp.
// All methods are thread-safe, so one thread can read while another replays.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/inspect/load_progress.h"
#include "cluster/inspect/offline_values.h"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace raftarium::inspect {

class ReplayedStore;

class OfflineStore {
public:
    // `path` is a data directory, its `member` folder, a database file or a snapshot file.
    static base::Result<std::unique_ptr<OfflineStore>> open(const std::string& path, const OfflineOptions& options = {},
                                                            const ProgressCallback& progress = {});
    // Quickly indexes only the newest `revisions` of the database, to have something to show while open() runs. Keys
    // and versions are missing from it, but the ones it lists are the database's newest. Do not call replay() on it.
    // Returns null if there are no older revisions, or if the files are in use or cannot be read.
    static std::unique_ptr<OfflineStore> preview(const std::string& path, std::int64_t revisions);
    // Calls open() and replay().
    static base::Result<std::unique_ptr<OfflineStore>> load(const std::string& path, const OfflineOptions& options = {},
                                                            const ProgressCallback& progress = {});
    // Replays a folder of segments that is outside a data directory, starting from an empty store.
    static base::Result<std::unique_ptr<OfflineStore>> loadWal(const std::string& directory,
                                                               const ProgressCallback& progress = {});
    ~OfflineStore();

    // For a snapshot file, only verifies the checksum. A wrong checksum adds a warning to info(), as does a damaged
    // WAL, which is replayed up to the first missing entry. After a cancellation the store stays readable, and another
    // call continues.
    base::Status replay(const ProgressCallback& progress = {});

    OfflineInfo info() const;
    // Returns keys in ascending order. For the next page, pass the last key plus '\0' and the page's revision. A
    // revision that is compacted or in the future is Errc::outOfRange.
    base::Result<KeyPage> range(const RangeQuery& query) const;
    base::Result<std::int64_t> count(const RangeQuery& query) const;  // ignores the limit
    // Returns the versions of a key below `beforeRevision` (0 for all), newest first, including deletions.
    base::Result<KeyPage> history(std::string_view key, std::int64_t beforeRevision = 0, std::size_t limit = 100) const;
    // Returns the puts and deletions of all keys from `fromRevision` on, in revision order and without values.
    // Compacted revisions are skipped. A page ends after the revision in which it reaches `limit`.
    base::Result<KeyPage> changes(std::int64_t fromRevision, std::size_t limit) const;
    struct Lease {
        std::int64_t grantedTtlSeconds = 0;
        std::int64_t checkpointedTtlSeconds = 0;  // the remaining time at the last checkpoint; 0 if there is none
    };
    std::optional<Lease> lease(std::int64_t id) const;  // nullopt if it expired or was revoked

    // Visits each key in the query's range that may differ from what etcd had at the end of the replay.
    base::Status visitDoubts(const RangeQuery& query, const std::function<void(const KeyDoubt&)>& visit) const;

    // Returns nullopt for an entry that was not replayed. The outcome is that of the entry in the final log, not of an
    // earlier record with the same index that was overwritten.
    std::optional<EntryOutcome> outcome(std::uint64_t index) const;

    // Writes the current state to a new file in etcd's snapshot format. See RewoundView for an earlier `revision`.
    base::Status writeSnapshot(const std::string& path, std::int64_t revision = 0) const;

    const OfflineOptions& options() const;
    // Calls `read` with the store locked, and fails if the database is damaged or has changed. The backend's rows stay
    // valid as long as this object. Whoever reads them later should call releasePages() now and then.
    base::Status withStore(const std::function<void(ReplayedStore&)>& read) const;
    void releasePages() const;

private:
    struct State;
    explicit OfflineStore(std::unique_ptr<State> state);

    std::unique_ptr<State> m_state;
};

}  // namespace raftarium::inspect

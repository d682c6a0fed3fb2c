// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// KeyReader is the interface through which the Keys models read a store: a running cluster, a recording or files on
// disk. Its methods block, so call them on a pool thread (see KeySource::run()).
#pragma once

#include "cluster/control/client/key_past.h"
#include "cluster/control/keys/key_page.h"
#include "cluster/control/keys/key_search.h"
#include "cluster/inspect/offline_values.h"

#include <optional>
#include <string>
#include <vector>

namespace raftarium::keys {

struct StoredHistory {
    client::KeyPast past;
    std::int64_t keepVersions = -1;  // the key's version limit; 0 for none, and -1 if the store does not report it
    std::optional<inspect::KeyDoubt> doubt{};  // set if salvaged files do not prove the key's latest state
};

struct StoredValue {
    std::string bytes;
    std::size_t size = 0;  // of the whole value; a recording has only the beginning of a long value
    inspect::ChangeOrigin origin = inspect::ChangeOrigin::database;
    std::uint64_t entryIndex = 0;  // the log entry that wrote the value; 0 if it is unknown
};

// LeaseTime is what a store knows about the time that a lease has left.
struct LeaseTime {
    enum class Kind : std::uint8_t {
        unknown,       // the store does not record it, or the read failed
        remaining,     // according to a running cluster
        checkpointed,  // the remaining time at the last checkpoint in the files
        granted,       // the files have only the granted TTL
        revoked,       // which includes a lease that expired
    };
    Kind kind = Kind::unknown;
    std::int64_t seconds = 0;
};

class KeyReader {
public:
    virtual ~KeyReader() = default;

    virtual base::Result<client::RangeResult> range(const std::string& key,
                                                    const client::RangeOptions& options) const = 0;
    // Returns the newest `max` changes of a key, up to the revision `upTo` unless that is 0.
    // `known` is the result of an earlier call, or null.
    // Generations that ended before `scanFrom` may be left out, if they are expensive to find.
    virtual base::Result<StoredHistory> history(const std::string& key, std::size_t max, const client::KeyPast* known,
                                                std::int64_t scanFrom, std::int64_t upTo = 0) const = 0;
    // Returns the value that was put at `revision`, which may be the one version that `compactRevision` kept.
    virtual base::Result<StoredValue> value(const std::string& key, std::int64_t revision,
                                            std::int64_t compactRevision) const = 0;
    // Returns a window that ends at `revision` (0: the latest). The reader chooses its size.
    virtual base::Result<KeyChanges> changesUpTo(std::int64_t revision) const = 0;
    virtual std::int64_t compactRevision() const = 0;  // 0 if there is none, or if it cannot be read
    virtual LeaseTime leaseTime(std::int64_t /*lease*/) const { return {}; }

    // Searches and changesUpTo() cover only the keys with this prefix.
    virtual std::string keyPrefix() const { return {}; }

    // The defaults of the next three use range(). Files have cheaper ways.
    virtual base::Result<KeyPage> page(const KeyPageQuery& query) const;
    // Returns for each item, as read at `revision`, whether the key or a key below the branch has changed since.
    virtual std::vector<LaterChange> changedSince(const std::vector<KeyItem>& items, std::int64_t revision) const;
    // Returns a key that was changed at this revision, or an empty string. The default cannot find a deletion.
    virtual std::string keyChangedAt(std::int64_t revision) const;

    RangeCall rangeCall() const {
        return [this](const std::string& key, const client::RangeOptions& options) { return range(key, options); };
    }
};

}  // namespace raftarium::keys

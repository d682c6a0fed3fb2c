// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// PossibleStore follows a replay past the requests that etcd may or may not have applied (see etcd_quirks.h). The
// replay picks one outcome for each. This class keeps every state that the keys, leases and revisions can have with any
// mix of outcomes, including what a later comparison or a lease makes of the difference. It stores only what may differ
// from the replayed store, and it may list a state that no mix leads to, but it never misses one.
#pragma once

#include "cluster/inspect/offline_values.h"
#include "cluster/inspect/outcomes/write_log.h"
#include "cluster/server/mvcc/store.h"

#include <map>
#include <set>

namespace raftarium::inspect {

class PossibleStore {
public:
    struct Admission {
        Known passes = Known::yes;    // the permissions and the alarms, in the replayed store
        bool needsLeaseKeys = false;  // it matters which keys a lease has
        bool mayDropReads = false;
    };
    struct Effect {
        Known applied = Known::yes, succeeded = Known::yes, changesKeys = Known::no;
        bool isExact = true;           // it writes the same values in every case
        bool wouldChangeKeys = false;  // for certain, if it was applied
    };
    struct Bounds {
        std::int64_t min = 0, max = 0;
    };

    explicit PossibleStore(const mvcc::Store& replayed) : m_store(replayed) {}

    // Call this before the replay applies the request. While firstIndex() is 0, a certain request may be left out.
    Effect add(std::uint64_t index, const mvcc::Request& request, const Admission& admission);
    void clear();
    // Describes the store at this revision, so no request is certain once etcd may have reached it.
    void stopAt(std::int64_t revision) { m_lastRevision = revision; }

    std::uint64_t firstIndex() const { return m_firstIndex; }  // of the first entry that left a doubt; 0 if none did
    Bounds revision() const { return m_revision; }             // after the last add()
    std::vector<KeyDoubt> doubts() const;

private:
    struct State {
        std::optional<std::string> value;  // nullopt if the key does not exist
        std::int64_t lease = 0;
        friend auto operator<=>(const State&, const State&) = default;
    };
    struct Key {
        std::map<State, std::uint64_t> states;  // each with the entry that wrote it, or 0
        bool isExact = true;                    // even its version is that of the replayed key
    };
    struct Plan;

    Known holds(const mvcc::Compare& compare) const;
    Known keyExists(std::string_view name) const;
    Known leaseExists(std::int64_t lease) const;
    bool hasDoubtfulKeys(std::int64_t lease) const;
    Known canRead(const mvcc::RangeOp& read) const;
    Known canCompact(std::int64_t revision) const;

    Key& load(std::string_view name);
    // These return whether they change a key.
    Known put(const mvcc::PutOp& op, Known runs);
    Known erase(std::string_view name, Known runs, std::int64_t onlyWithLease = 0);
    Known erase(const mvcc::KeyRange& range, Known runs);
    Known revoke(std::int64_t lease, Known runs);
    Known write(const Plan& plan, Known applied);

    const mvcc::Store& m_store;
    std::uint64_t m_firstIndex = 0, m_index = 0;
    Bounds m_revision, m_compacted;
    std::int64_t m_lastRevision = INT64_MAX;
    std::int64_t m_sharedRevision = INT64_MAX;  // up to here, revisions have the same numbers as in the replay
    std::map<std::string, Key, std::less<>> m_keys;
    std::set<std::string> m_touched;                            // by the current entry
    std::map<std::int64_t, std::set<std::string>> m_leaseKeys;  // those of m_keys that have had the lease
    std::set<std::int64_t> m_doubtfulLeases;                    // which may or may not exist
};

}  // namespace raftarium::inspect

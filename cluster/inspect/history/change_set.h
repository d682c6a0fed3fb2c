// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A ChangeSet lists the keys that changed between revisions A and B of a store, or between two stores.
#pragma once

#include "cluster/inspect/history/read_history.h"
#include "cluster/inspect/values/kubernetes_object.h"

namespace raftarium::inspect {

struct KeyChange {
    // A transient key was created and deleted again. A written key exists at B, but may not have existed at A.
    enum class Kind : std::uint8_t { added, changed, deleted, transient, written };

    bool isDeletion() const { return kind == Kind::deleted || kind == Kind::transient; }
    bool wasDeleted() const { return isDeletion() || recreated; }
    // A proven value is selected by default.
    bool isProven() const { return recoveredIsAtA || (!uncertain && recovered && !recovered->uncertain); }

    std::string_view key;
    const HistoryVersion* recovered = nullptr;  // the value at A, or else the last known value
    const HistoryVersion* after = nullptr;      // the value at B
    const HistoryVersion* last = nullptr;       // the last write up to B
    std::uint32_t writes = 0;                   // 0 if it is unknown
    Kind kind = Kind::changed;
    bool recoveredIsAtA = false;
    bool recreated = false;  // it exists at B, but was deleted after A
    bool uncertain = false;  // the key may not have changed in this way
};

struct ChangeDetails {
    std::optional<std::string> before, after;  // the sides of the diff
    base::Text summary;
    // These describe the last write, and are empty unless they are recorded. The time of a deletion is that of its
    // request.
    std::string user;
    FieldManager manager;
    std::optional<base::Text> cause;
    std::int64_t terminatingFrom = 0;  // Kubernetes marked the object for deletion no earlier than this revision
};

struct ChangeSet {
    static base::Result<ChangeSet> between(const SharedHistory& history, std::string_view prefix, std::int64_t from,
                                           std::int64_t to);
    static base::Result<ChangeSet> ofStores(const SharedHistory& older, const SharedHistory& newer,
                                            std::string_view prefix, const ProgressCallback& progress = {});

    base::Result<ChangeDetails> details(const KeyChange& change) const;
    // Returns nullopt if the recovered value is the key's value at A, or its last value if it did not exist at A.
    // Otherwise, that value is a guess. An error means that the doubt is unknown, not that there is none.
    base::Result<std::optional<KeyDoubt>> doubtOf(const KeyChange& change) const;
    base::Result<std::optional<KeyDoubt>> doubtAtB(const KeyChange& change) const {
        return newer->doubtAt(change.key, to, change.after);
    }
    const HistoryVersion* lastPutOf(const KeyChange& change) const;  // in the newer store, up to B; may be null
    KubernetesKey partsOf(std::string_view key) const { return KubernetesKey::parse(key, kubernetesRoots); }
    const StoreHistory& ownerOfRecovered(const KeyChange& change) const {
        return change.recovered == change.after ? *newer : *older;
    }

    SharedHistory older, newer;  // the same one, unless two stores are compared
    std::int64_t from = 0, to = 0;
    std::deque<KeyChange> changes{};             // in key order
    std::vector<base::Text> notes{};             // why the list may be incomplete
    std::vector<base::Text> warnings{};          // why the two stores may be the wrong pair
    std::vector<std::string> kubernetesRoots{};  // as the values show them
};

std::vector<base::Text> whyIncomplete(const StoreHistory& history, std::string_view prefix, std::int64_t from,
                                      std::int64_t to);
// Returns a sentence such as "Revision 7, recovered from WAL entry 12".
base::Text provenanceOf(const StoreHistory& history, const HistoryVersion& version);
std::optional<base::Text> causeOf(const StoreHistory& history, const HistoryVersion& version);

}  // namespace raftarium::inspect

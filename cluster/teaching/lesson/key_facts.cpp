// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/base/coding.h"
#include "cluster/common/telemetry/app_watch.h"
#include "cluster/control/action/key_set.h"
#include "cluster/observe/storage/store_model.h"
#include "cluster/observe/storage/watch_model.h"
#include "cluster/observe/store_events.h"
#include "cluster/teaching/lesson/fact_tables.h"

#include <algorithm>
#include <array>
#include <utility>

namespace raftarium::lesson::fact_tables {
namespace {

// Returns the key's latest version or tombstone, or null if the key never existed or its state was not recorded.
const observe::StoreRow* currentRowOf(const ClusterState& state, Arguments arguments) {
    const NodeState* const node = member(state, arguments[0]);
    if (node == nullptr) return nullptr;
    const observe::StoreRows& store = node->storage.store->store;
    return store.lookUp(textOf(arguments[1]), store.revision).row;
}

// Returns null if the key does not exist now.
const observe::StoreRow* liveRowOf(const ClusterState& state, Arguments arguments) {
    const observe::StoreRow* const row = currentRowOf(state, arguments);
    return row == nullptr || row->deleted ? nullptr : row;
}

template <typename Get>
Value ofKey(const ClusterState& state, Arguments arguments, Get get) {
    const observe::StoreRow* const row = liveRowOf(state, arguments);
    return row == nullptr ? std::int64_t{0} : std::int64_t{get(*row)};
}

// Only the node that received a request knows its response.
Value wasSwapped(const ClusterState& state, Arguments arguments) {
    const observe::StoreRow* const row = liveRowOf(state, arguments);
    for (const NodeState* node : members(state))
        for (const observe::StoreRequest& request : node->storage.store->transactions)
            if (row != nullptr && request.error.empty() && request.revision == row->revision.main &&
                std::ranges::count(request.operation->transaction->compares, row->key.view(), &observe::Compare::key) >
                    0)
                return std::int64_t{1};
    return std::int64_t{0};
}

Value leaseOfKey(const ClusterState& state, Arguments arguments) {
    const observe::StoreRow* const row = liveRowOf(state, arguments);
    return row == nullptr || row->lease == 0 ? std::string() : base::hexId(static_cast<std::uint64_t>(row->lease));
}

// A final '*' makes the argument a prefix.
control::KeySet keysOf(const Value& argument) {
    control::KeySet keys{textOf(argument)};
    keys.prefix = keys.key.ends_with('*');
    if (keys.prefix) keys.key.pop_back();
    return keys;
}

Value newestChange(const ClusterState& state, Arguments arguments, bool includeDeletes) {
    return ofMember(state, arguments[0], [&](const NodeState& node) {
        const control::KeySet keys = keysOf(arguments[1]);
        std::int64_t newest = 0;
        for (const observe::StoreRow& row : node.storage.store->store.rows)
            if ((includeDeletes || !row.deleted) && keys.holds(row.key.view()))
                newest = std::max(newest, row.revision.main);
        return newest;
    });
}

Value keysUnder(const ClusterState& state, Arguments arguments) {
    return ofMember(state, arguments[0], [&](const NodeState& node) {
        const auto& folders = node.storage.store->store.prefixes;
        const auto found = std::ranges::find(folders, keysOf(arguments[1]).key, &observe::KeyPrefix::prefix);
        return found == folders.end() ? std::int64_t{0} : found->keys;
    });
}

Value readRevision(const ClusterState& state, Arguments arguments) {
    return ofMember(state, arguments[0], [&](const NodeState& node) {
        const auto& read = node.storage.store->read;
        return read && read->key.view() == textOf(arguments[1]) ? read->requestedRevision : std::int64_t{0};
    });
}

// A client's watcher. `details` is null if the node has more watchers than the watch model tracks.
struct ClientWatcher {
    const observe::Watcher* watcher = nullptr;
    const observe::TrackedWatcher* details = nullptr;

    std::int64_t events() const { return details == nullptr ? 0 : static_cast<std::int64_t>(details->sentEvents); }
    std::pair<observe::TimeNs, std::uint32_t> creationOrder() const {
        if (details == nullptr) return {};
        return {details->steps->empty() ? details->activeNs : details->steps->front().atNs, details->name.number};
    }
};

bool watchesAnyOf(const observe::Watcher& watcher, const control::KeySet& keys) {
    return keys.holds(watcher.key) || observe::isWatched(watcher, keys.key);
}

std::vector<ClientWatcher> watchersOf(const ClusterState& state, const control::KeySet& keys) {
    std::vector<ClientWatcher> found;
    for (const NodeState* node : members(state)) {
        if (!runs(*node)) continue;
        for (const auto& [id, watcher] : node->watchers)
            if (!telemetry::isInternalWatch(watcher.id) && watchesAnyOf(watcher, keys))
                found.push_back({&watcher, node->storage.watch->findTracked(watcher.stream, watcher.id)});
    }
    return found;
}

ClientWatcher newestWatcher(const ClusterState& state) {
    const std::vector<ClientWatcher> all = watchersOf(state, {.key = "", .prefix = true});
    return all.empty() ? ClientWatcher() : std::ranges::max(all, {}, &ClientWatcher::creationOrder);
}

Value eventsSent(const ClusterState& state, Arguments arguments) {
    std::int64_t events = 0;
    for (const ClientWatcher& each : watchersOf(state, keysOf(arguments[0]))) events += each.events();
    return events;
}

constexpr std::array kKeyFacts{
    Fact{"value", 2, 2, "value(NODE, 'x')", "the current value of a recently written key, or '' if it has none",
         [](S s, A a) -> Value {
             const observe::StoreRow* row = currentRowOf(s, a);
             return std::string(row == nullptr ? std::string_view() : row->value.view());
         },
         ofNode({Facet::store}), true},
    Fact{"deleted", 2, 2, "deleted(NODE, 'x')", "the revision of a recently deleted key's tombstone, or 0",
         [](S s, A a) {
             const observe::StoreRow* row = currentRowOf(s, a);
             return number(row != nullptr && row->deleted ? row->revision.main : 0);
         },
         ofNode({Facet::store}), true},
    Fact{"exists", 2, 2, "exists(NODE, 'x')", "true if a recently written key exists",
         [](S s, A a) -> Value { return std::int64_t{liveRowOf(s, a) != nullptr}; }, ofNode({Facet::store}), true},
    Fact{"version", 2, 2, "version(NODE, 'x')", "the version of a recently written key, or 0 if it does not exist",
         [](S s, A a) { return ofKey(s, a, [](auto& row) { return row.version; }); }, ofNode({Facet::store}), true},
    Fact{"mod_revision", 2, 2, "mod_revision(NODE, 'x')", "the key's mod revision, or 0 if it does not exist",
         [](S s, A a) { return ofKey(s, a, [](auto& row) { return row.revision.main; }); }, ofNode({Facet::store}),
         true},
    Fact{"create_revision", 2, 2, "create_revision(NODE, 'x')", "the key's create revision, or 0 if it does not exist",
         [](S s, A a) { return ofKey(s, a, [](auto& row) { return row.createRevision; }); }, ofNode({Facet::store}),
         true},
    Fact{"lease", 2, 2, "lease(NODE, 'x')", "the ID (in hex) of the lease that the key is attached to, or ''",
         leaseOfKey, ofNode({Facet::store}), true},
    Fact{"swapped", 2, 2, "swapped(NODE, 'x')",
         "true if the key was last written by a recent transaction that compared it", wasSwapped,
         ofNode({Facet::store, Facet::requests}), true},
    Fact{"changed", 2, 2, "changed(NODE, 'notes/*')",
         "the newest revision that put or deleted the key; a final * matches all keys with that prefix",
         [](S s, A a) { return newestChange(s, a, true); }, ofNode({Facet::store}), true},
    Fact{"last_put", 2, 2, "last_put(NODE, 'notes/*')", "like changed, but ignores deletions",
         [](S s, A a) { return newestChange(s, a, false); }, ofNode({Facet::store}), true},
    Fact{"keys_under", 2, 2, "keys_under(NODE, 'notes/')", "number of keys in a top-level folder", keysUnder,
         ofNode({Facet::store}), true},
    Fact{"read_revision", 2, 2, "read_revision(NODE, 'x')",
         "the revision at which the node's latest read requested this key, or 0; a write resets it", readRevision,
         ofNode({Facet::internals}), true},
    Fact{"watching", 1, 1, "watching('x')",
         "number of watchers on all running nodes that cover the key; a final * matches all keys with that prefix",
         [](S s, A a) { return count(watchersOf(s, keysOf(a[0])).size()); }, ofEveryNode({Facet::internals}), true},
    Fact{"events", 1, 1, "events('x')", "number of events sent to the watchers that cover the key or prefix",
         eventsSent, ofEveryNode({Facet::internals}), true},
    Fact{"newest_watcher_key", 0, 0, "newest_watcher_key", "the key or prefix of the most recently created watcher",
         [](S s, A) -> Value {
             const observe::Watcher* watcher = newestWatcher(s).watcher;
             return watcher == nullptr ? std::string() : watcher->key;
         },
         ofEveryNode({Facet::internals})},
    Fact{"newest_watcher_events", 0, 0, "newest_watcher_events",
         "number of events sent to the most recently created watcher",
         [](S s, A) -> Value { return newestWatcher(s).events(); }, ofEveryNode({Facet::internals})},
};

}  // namespace

std::span<const Fact> keyFacts() { return kKeyFacts; }

}  // namespace raftarium::lesson::fact_tables

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The revisions of a key. Within a generation each version is found by a read at the revision before the next version,
// so reads at mod_revision - 1 go backwards through it. No read tells where the generation before it ended. A watch
// from the oldest stored revision does, because it delivers the deletes. A watch from the first revision also tells
// what was compacted: it is refused with the oldest revision that is left.
#include "cluster/client/etcd_client.h"
#include "cluster/client/etcd_connection.h"
#include "cluster/client/key_past.h"
#include "cluster/telemetry/app_watch.h"

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <mutex>

namespace raftarium::client {

namespace {

// If the key does not exist, no event marks the end of its history. It has ended if no event comes for so long.
constexpr std::chrono::milliseconds kSilence{500};
constexpr std::chrono::seconds kLongest{10};

bool isCompacted(const base::Error& error) { return error.code == base::Errc::outOfRange; }

struct Replay {
    std::vector<KeyValue> versions;  // oldest first; a delete has version 0
    std::int64_t compactRevision = 0;
    bool compacted = false;
    base::Error error;
    bool failed = false;
};

// The events of `key` from `start` until one at `until` or later. If `until` is 0, until no more come.
Replay replay(EtcdClient& client, const std::string& key, std::int64_t start, std::int64_t until) {
    Replay out;
    bool done = false;
    std::size_t updates = 0;
    std::mutex mutex;
    std::condition_variable changed;
    WatchOptions options;
    options.startRevision = start;
    options.watchId = telemetry::kAppWatchMark;  // each watch has a stream of its own
    const auto onUpdate = [&](const WatchUpdate& update) {
        const std::lock_guard lock(mutex);
        ++updates;
        for (const WatchEvent& event : update.events) {
            if (until != 0 && event.kv.modRevision >= until) done = true;
            if (done) break;
            out.versions.push_back(event.kv);
            if (event.deleted) out.versions.back().version = 0;
        }
        if (update.canceled && update.compactRevision != 0) {
            out.compacted = true;
            out.compactRevision = update.compactRevision;
        }
        changed.notify_one();
    };
    const auto onEnd = [&](const base::Error& error) {
        const std::lock_guard lock(mutex);
        if (!out.compacted) {
            out.failed = true;
            out.error = error;
        }
        done = true;
        changed.notify_one();
    };
    auto handle = client.watch(key, options, onUpdate, onEnd);
    std::unique_lock lock(mutex);
    const auto deadline = std::chrono::steady_clock::now() + kLongest;
    while (!done) {
        const std::size_t seen = updates;
        const auto news = [&] { return done || updates != seen; };
        // Before the first answer, and if an event is certain to come, only the long deadline counts.
        const bool patient = until != 0 || updates == 0;
        const auto wakeAt = patient ? deadline : std::min(deadline, std::chrono::steady_clock::now() + kSilence);
        if (changed.wait_until(lock, wakeAt, news)) continue;
        if (patient) {
            out.failed = true;
            out.error =
                base::sayError(base::Errc::timeout,
                               {RAFTARIUM_TEXT("Client", "the key's history did not arrive within 10 seconds"), {}});
        }
        break;
    }
    lock.unlock();  // destroying the handle waits for a callback, which may need the lock
    handle.reset();
    return out;
}

// Returns all changes before revision `before` (0: all), from `start` or the oldest stored revision on. In the latter
// case, `compacted` is set to that revision.
Replay replayStored(EtcdClient& client, const std::string& key, std::int64_t start, std::int64_t before,
                    std::int64_t& compacted) {
    Replay out = replay(client, key, start, before);
    for (int tries = 0; out.compacted && tries < 3; ++tries) {
        compacted = out.compactRevision;
        if (before != 0 && out.compactRevision >= before) return {};
        out = replay(client, key, out.compactRevision, before);
    }
    return out;
}

// `past` ends with the newest change that was known before: the others of those follow.
void addKnown(KeyPast& past, const KeyPast& known, std::size_t max) {
    const std::size_t room = std::min(max - past.changes.size(), known.changes.size() - 1);
    const auto second = known.changes.begin() + 1;
    past.changes.insert(past.changes.end(), second, second + static_cast<std::ptrdiff_t>(room));
    past.whole = known.whole && room + 1 == known.changes.size();
    past.compactRevision = known.compactRevision;
}

}  // namespace

base::Result<KeyPast> readKeyPast(EtcdClient& client, const std::string& key, std::size_t max, bool values,
                                  const KeyPast* known, std::int64_t scanFrom) {
    KeyPast past;
    std::vector<KeyValue>& found = past.changes;
    RangeOptions at;
    at.serializable = true;  // the past does not change, and the watch below does not ask a quorum either
    bool generationIsComplete = true;
    while (found.size() < max) {
        const auto read = client.range(key, at);
        if (!read.ok()) {
            if (at.revision == 0 || !isCompacted(read.error())) return read.error();
            generationIsComplete = false;
            break;
        }
        if (read->kvs.empty()) break;
        found.push_back(read->kvs.front());
        if (!values) std::string().swap(found.back().value);  // a keys-only read has no lease on etcd 3.7
        const KeyValue& kv = found.back();
        if (known && !known->changes.empty() && kv.modRevision == known->changes.front().modRevision) {
            addKnown(past, *known, max);
            return past;
        }
        if (kv.modRevision == kv.createRevision) break;
        at.revision = kv.modRevision - 1;
    }
    past.whole = found.size() < max;
    if (!past.whole) return past;
    // What is before the oldest version that was found.
    const std::int64_t before = found.empty() ? 0 : found.back().modRevision;
    if (scanFrom > 1 && before != 0 && before <= scanFrom) {
        at.revision = before - 1;
        const auto earlier = client.range(key, at);
        past.whole = !earlier.ok() && isCompacted(earlier.error());
        if (!past.whole) return past;
        scanFrom = 1;  // the server rejects this watch with its compaction revision, and scans nothing
    }
    const Replay older = replayStored(client, key, scanFrom, before, past.compactRevision);
    if (!generationIsComplete) return past;
    if (older.failed) {  // the generations before this one are not known, which is no reason to hide it
        past.whole = false;
        return found.empty() ? base::Result<KeyPast>(older.error) : past;
    }
    for (auto it = older.versions.rbegin(); it != older.versions.rend(); ++it) {
        past.whole = found.size() < max;
        if (!past.whole) break;
        found.push_back(*it);
        if (!values) found.back().value.clear();
    }
    if (scanFrom > 1 && past.compactRevision == 0) past.whole = false;
    return past;
}

base::Result<std::vector<KeyValue>> readHistory(EtcdClient& client, const std::string& key, std::size_t max) {
    auto past = readKeyPast(client, key, max, true);
    if (!past.ok()) return past.error();
    return std::move(past->changes);
}

}  // namespace raftarium::client

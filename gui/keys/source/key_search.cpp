// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/keys/source/key_search.h"

#include "gui/models/app_watch_id.h"

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <mutex>
#include <optional>
#include <utility>

namespace raftarium::gui {

namespace {

constexpr std::int64_t kKeysAtOnce = 20'000;
// Values are fetched whole and their sizes are not known in advance, so the batch size adapts to reach a few MiB.
constexpr std::int64_t kValuesFirst = 16, kValuesAtOnce = 128;
constexpr std::int64_t kValueBytesAtOnce = 8 << 20;
constexpr std::chrono::seconds kPartTakes{4};
// No response says that a watch has caught up, and the newest revision may have changed no key with the prefix.
constexpr std::chrono::seconds kPrefixSilence{1};

std::int64_t nextPart(const KeySearch& search, const client::RangeResult& answer) {
    if (!search.values) return kKeysAtOnce;
    std::int64_t bytes = 1;
    for (const client::KeyValue& kv : answer.kvs) bytes += static_cast<std::int64_t>(kv.key.size() + kv.value.size());
    const auto read = static_cast<std::int64_t>(answer.kvs.size());
    return std::clamp<std::int64_t>(kValueBytesAtOnce * read / bytes, 1, kValuesAtOnce);
}

// ChangesReader watches a prefix until it reaches the newest revision or has enough changes.
class ChangesReader {
public:
    ChangesReader(std::string prefix, std::size_t max, std::int64_t newest) : m_prefix(std::move(prefix)), m_max(max) {
        m_out.newest = newest;
    }

    // Returns Errc::outOfRange if the revision is compacted. changes().first is then the oldest available revision.
    base::Status read(client::EtcdClient& client, std::int64_t from) {
        m_done = false;
        m_updates = 0;
        m_compacted = 0;
        m_error.reset();
        client::WatchOptions options;
        client::RangeOptions range;
        const std::string key = beginRange(m_prefix, range);
        options.rangeEnd = range.rangeEnd;
        options.startRevision = from;
        options.watchId = newAppWatchId();
        auto handle = client.watch(
            key, options, [this](const client::WatchUpdate& update) { take(update); },
            [this](const base::Error& error) { end(error); });
        waitForEnd();
        handle.reset();  // no callback runs after this
        if (m_compacted == 0 && m_error && m_out.changes.empty()) return *m_error;
        return {};
    }
    std::int64_t compacted() const { return m_compacted; }
    bool wentSilent() const { return m_silent; }
    KeyChanges changes() { return std::move(m_out); }

private:
    void waitForEnd() {
        const auto deadline = std::chrono::steady_clock::now() + kPartTakes;
        std::unique_lock lock(m_mutex);
        while (!m_done && !m_silent && std::chrono::steady_clock::now() < deadline) {
            const std::size_t seen = m_updates;
            const bool news = m_changed.wait_for(lock, kPrefixSilence, [&] { return m_done || m_updates != seen; });
            m_silent = !news && seen > 0 && !m_prefix.empty();
        }
    }
    void take(const client::WatchUpdate& update) {
        const std::lock_guard lock(m_mutex);
        if (m_done) return;
        ++m_updates;
        if (update.canceled && update.compactRevision != 0) m_compacted = update.compactRevision;
        for (const client::WatchEvent& event : update.events) {
            const std::int64_t revision = event.kv.modRevision;
            // Never split a revision, because the next batch starts at a revision boundary.
            if (m_out.changes.size() >= m_max && revision != m_out.changes.back().modRevision) {
                m_out.next = revision;
                break;
            }
            client::KeyValue& kept = m_out.changes.emplace_back();
            kept.key = event.kv.key;
            kept.modRevision = revision;
            kept.version = event.deleted ? 0 : event.kv.version;
        }
        const bool all = !m_out.changes.empty() && m_out.changes.back().modRevision >= m_out.newest;
        m_done = m_compacted != 0 || m_out.next != 0 || all;
        m_changed.notify_one();
    }
    void end(const base::Error& error) {
        const std::lock_guard lock(m_mutex);
        m_error = error;
        m_done = true;
        m_changed.notify_one();
    }

    const std::string m_prefix;
    const std::size_t m_max;
    std::mutex m_mutex;
    std::condition_variable m_changed;
    KeyChanges m_out;
    std::int64_t m_compacted = 0;
    std::optional<base::Error> m_error;
    std::size_t m_updates = 0;
    bool m_done = false, m_silent = false;
};

// Reads a single key with the prefix. Unlike a range, that costs the server nothing.
base::Result<client::RangeResult> probeStore(client::EtcdClient& client, const std::string& prefix,
                                             std::int64_t revision) {
    client::RangeOptions options;
    options.revision = revision;
    options.countOnly = options.serializable = true;
    return client.range(prefix + '\0', options);
}

}  // namespace

base::Result<KeyMatches> searchKeys(const RangeCall& range, const KeySearch& search) {
    client::RangeOptions options;
    const std::string begin = beginRange(search.prefix, options);
    options.revision = search.revision;
    options.limit = search.atOnce > 0 ? search.atOnce : search.values ? kValuesFirst : kKeysAtOnce;
    options.serializable = true;
    options.keysOnly = !search.values;
    const auto answer = range(search.from.empty() ? begin : search.from, options);
    if (!answer) return answer.error();
    KeyMatches out;
    out.next = search;
    out.revision = search.revision != 0 ? search.revision : answer->header.revision;
    out.searched = static_cast<std::int64_t>(answer->kvs.size());
    out.left = std::max<std::int64_t>(0, answer->count - out.searched);
    out.next.from = answer->more && !answer->kvs.empty() ? answer->kvs.back().key + '\0' : std::string();
    out.next.atOnce = nextPart(search, *answer);
    for (const client::KeyValue& kv : answer->kvs)
        if ((search.values ? kv.value : kv.key).find(search.needle) != std::string::npos)
            out.items.push_back({kv.key, false, 1, kv.version, kv.createRevision, kv.modRevision, kv.lease});
    return out;
}

base::Result<KeyChanges> readChanges(client::EtcdClient& client, const std::string& prefix, std::int64_t from,
                                     std::size_t max) {
    const auto now = probeStore(client, prefix, 0);
    if (!now) return now.error();
    const std::int64_t newest = now->header.revision;
    KeyChanges none;
    none.first = from;
    none.newest = newest;
    if (newest <= 1 || from > newest) return none;
    ChangesReader reader(prefix, max, newest);
    std::int64_t first = std::max<std::int64_t>(1, from);
    // The remaining revisions may be compacted in the meantime.
    for (int tries = 0; tries < 3; ++tries) {
        if (const base::Status read = reader.read(client, first); !read) return read.error();
        if (reader.compacted() == 0) break;
        first = reader.compacted();
        if (first >= newest) return none;
    }
    KeyChanges out = reader.changes();
    out.first = first;
    if (reader.wentSilent() && out.next == 0) {
        out.unconfirmedFrom = out.changes.empty() ? first : out.changes.back().modRevision + 1;
        return out;
    }
    if (out.changes.empty())
        return base::sayError(base::Errc::timeout,
                              {RAFTARIUM_TEXT("Client", "timed out after {0} seconds waiting for the key changes"),
                               {static_cast<std::int64_t>(kPartTakes.count())}});
    const bool all = !out.changes.empty() && out.changes.back().modRevision >= newest;
    if (out.next == 0 && !all && !out.changes.empty()) out.next = out.changes.back().modRevision + 1;
    return out;
}

// The API has no call for this, but a watch from a compacted revision is rejected with the compaction revision.
std::int64_t readCompactRevision(client::EtcdClient& client, const std::string& prefix) {
    const auto oldest = probeStore(client, prefix, 1);
    if (oldest || oldest.error().code != base::Errc::outOfRange) return 0;
    ChangesReader reader(prefix, 1, 0);
    return reader.read(client, 1) ? reader.compacted() : 0;
}

}  // namespace raftarium::gui

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "tests/observe/synthetic_storage.h"

#include <algorithm>
#include <map>
#include <string>
#include <utility>

namespace raftarium::testing {

using namespace observe;

namespace {

constexpr std::uint32_t kEntrySlotBytes = 512, kQueueCapacity = 128;
constexpr std::uint64_t kWatchersPerStream = 10, kKeyStride = 7919;  // a prime, so that every key has its turn
constexpr std::int64_t kRevisionsPerRead = 5, kRevisionsPerCompaction = 5000;
constexpr TimeNs kBackendIntervalNs = 100'000'000;

class StorageReporter {
public:
    explicit StorageReporter(const SyntheticStorage& options) : m_options(options) {}

    std::vector<Event> run(std::vector<Event> events) {
        for (Event& event : events) {
            m_event = &event;
            m_node = &m_nodes[event.node];
            std::visit(*this, event.kind);
        }
        return std::move(m_out);
    }

    void operator()(const Shared<FullState>& reported) {
        FullState full = *reported;
        m_node->sequence = 0;
        m_node->written = full.lastIndex;
        full.recentChanges = RecentChanges{{}, full.revision + 1, m_options.keys, 0};
        full.wal = WalTail{};
        full.wal->written.lastIndex = full.lastIndex;
        full.wal->written.offset = full.wal->syncedOffset = full.lastIndex * kEntrySlotBytes;
        for (std::uint64_t id = 1; id <= m_options.watchers; ++id) {
            const std::int64_t next = full.revision + 1;
            full.watchers.push_back({streamOf(id), static_cast<std::int64_t>(id), WatcherGroup::synced,
                                     id == 1 ? "key/" : keyOf(id - 2), id == 1 ? "key0" : "", next, next});
        }
        m_out.push_back({m_event->atNs, m_event->node, 0, full});
    }
    void operator()(const WalSynced& sync) {
        WalWritten written{{}, 0, sync.index, 0, sync.offset};
        for (std::uint64_t index = m_node->written + 1; index <= sync.index; ++index)
            written.records.push_back(
                {WalRecordType::entry, 0, (index - 1) * kEntrySlotBytes, kEntrySlotBytes, index, sync.term, 0, {}});
        m_node->written = std::max(m_node->written, sync.index);
        if (!written.records.empty()) report(std::move(written));
        report(sync);
    }
    void operator()(KeyChanged change) {
        const std::uint64_t number = static_cast<std::uint64_t>(change.main) * kKeyStride % m_options.keys;
        KeyHistory& history = m_node->keys.try_emplace(number, KeyHistory{change.main, 0}).first->second;
        change.key = base::Bytes(keyOf(number));
        change.value = base::Bytes(std::to_string(change.main));
        change.valueSize = static_cast<std::uint32_t>(change.value.view().size());
        change.createRevision = history.created;
        change.version = ++history.version;
        report(change);
        for (const std::uint64_t id : {std::uint64_t{1}, number + 2}) {
            if (id > m_options.watchers) continue;
            report(WatchDelivered{streamOf(id), static_cast<std::int64_t>(id), change.main, change.main, 1, 0});
            if (id > 1) report(WatchQueue{streamOf(id), 0, kQueueCapacity, false, change.main});
        }
        if (change.main % kRevisionsPerRead == 0)
            report(KeyRead{change.key,
                           {},
                           0,
                           change.main,
                           true,
                           ReadOutcome::found,
                           change.main,
                           0,
                           change.value,
                           change.valueSize,
                           1});
        if (change.main % kRevisionsPerCompaction == 0)
            for (const bool finished : {false, true}) report(Compacted{change.main - 100, finished, 0});
    }
    void operator()(const Applied& applied) {
        report(applied);
        if (m_event->atNs - m_node->savedNs < kBackendIntervalNs) return;
        m_node->savedNs = m_event->atNs;
        const std::uint64_t bytes = 64 * (m_options.keys + applied.lastIndex);
        report(BackendSaved{applied.lastIndex, applied.revision, bytes, bytes, std::uint64_t{2} << 30});
    }
    template <typename Other>
    void operator()(const Other&) {
        m_out.push_back(*m_event);
        if (m_event->sequence != 0) m_out.back().sequence = ++m_node->sequence;
    }

private:
    struct KeyHistory {
        std::int64_t created = 0, version = 0;
    };
    struct Node {
        std::uint64_t sequence = 0, written = 0;
        TimeNs savedNs = 0;
        std::map<std::uint64_t, KeyHistory> keys;
    };
    static std::string keyOf(std::uint64_t number) { return "key/" + std::to_string(number); }
    static std::uint64_t streamOf(std::uint64_t watcher) { return 1 + watcher / kWatchersPerStream; }
    void report(EventKind kind) {
        m_out.push_back({m_event->atNs, m_event->node, ++m_node->sequence, std::move(kind)});
    }

    SyntheticStorage m_options;
    std::map<NodeId, Node> m_nodes;
    const Event* m_event = nullptr;
    Node* m_node = nullptr;
    std::vector<Event> m_out;
};

}  // namespace

std::vector<Event> withStorageEvents(std::vector<Event> events, const SyntheticStorage& options) {
    return StorageReporter(options).run(std::move(events));
}

}  // namespace raftarium::testing

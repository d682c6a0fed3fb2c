// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// WatchScript writes the telemetry of one node's watchers, in the order in which a real node reports it.
#pragma once

#include "cluster/observe/history.h"
#include "cluster/observe/store_events.h"

#include <map>
#include <string>
#include <vector>

namespace raftarium::test {

class WatchScript {
public:
    using Group = observe::WatcherGroup;
    using Cause = observe::WatcherCause;
    using Writes = std::vector<std::pair<std::string, std::string>>;
    static constexpr observe::TimeNs kMs = 1'000'000;

    explicit WatchScript(std::int64_t revision = 1) : head(revision) {
        observe::FullState full;
        full.name = "n1";
        full.incarnation = full.term = full.leader = 1;
        full.role = observe::Role::leader;
        full.revision = revision;
        report(observe::Shared<observe::FullState>(full));
    }

    void report(observe::EventKind kind) { m_events.push_back({nowNs += 1000, 1, ++m_sequence, std::move(kind), {}}); }
    void wait(int ms) { nowNs += ms * kMs; }

    // Creates watcher `id` on a stream of its own, unless `stream` is given.
    void watch(std::int64_t id, const std::string& key, const std::string& end = {}, std::int64_t from = 0,
               std::uint64_t stream = 0) {
        const std::int64_t start = from != 0 ? from : head + 1;
        watchers[id] = {
            stream != 0 ? stream : static_cast<std::uint64_t>(id), id, Group::none, key, end, start, start, {}};
        move(id, start > head ? Group::synced : Group::unsynced, Cause::created);
    }
    void move(std::int64_t id, Group to, Cause cause) {
        observe::Watcher& watcher = watchers.at(id);
        const Group from = std::exchange(watcher.group, to);
        report(observe::WatcherMoved{watcher, from, cause});
    }
    void put(const std::string& key, const std::string& value) { transaction({{key, value}}); }
    void transaction(const Writes& writes) {
        observe::KeyChanged change;
        change.main = ++head;
        for (const auto& [key, value] : writes) {
            change.key = base::Bytes(key);
            change.value = base::Bytes(value);
            change.valueSize = static_cast<std::uint32_t>(value.size());
            report(change);
            ++change.sub;
        }
        for (const auto& [id, watcher] : watchers) {
            if (watcher.group != Group::synced) continue;
            std::uint32_t events = 0;
            for (const auto& write : writes) events += observe::isWatched(watcher, write.first) ? 1U : 0U;
            if (events > 0) report(observe::WatchDelivered{watcher.stream, id, head, head, events, 0});
        }
    }
    // The watcher's queue refuses the next revision, which changes `key`.
    void block(std::int64_t id, const std::string& key) {
        observe::Watcher& watcher = watchers.at(id);
        report(observe::WatchQueue{watcher.stream, 130, 130, true, head});
        watcher.group = Group::victim;
        put(key, "v");
        watcher.group = Group::synced;
        watcher.nextRevision = head + 1;
        watcher.held = {head, head, 1};
        move(id, Group::victim, Cause::queueFull);
    }
    void catchUp(std::int64_t id, std::int64_t through, std::uint32_t events) {
        observe::Watcher& watcher = watchers.at(id);
        report(observe::WatchDelivered{watcher.stream, id, watcher.nextRevision, through, events, 0});
        watcher.nextRevision = through + 1;
        report(observe::WatcherAdvanced{watcher.stream, id, through + 1});
        if (through == head) move(id, Group::synced, Cause::caughtUp);
    }

    observe::History& history() {
        m_history.append(std::exchange(m_events, {}));
        return m_history;
    }
    const observe::NodeState& node() { return history().live().nodes.at(1); }

    std::int64_t head = 1;
    observe::TimeNs nowNs = 10'000 * kMs;
    std::map<std::int64_t, observe::Watcher> watchers;

private:
    std::vector<observe::Event> m_events;
    std::uint64_t m_sequence = 0;
    observe::History m_history{observe::HistoryOptions{}};
};

}  // namespace raftarium::test

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/client/ownership.h"

#include "cluster/common/base/coding.h"
#include "cluster/common/base/lease_id.h"

#include <condition_variable>
#include <deque>
#include <mutex>
#include <utility>

namespace raftarium::client {
namespace {

constexpr int kAscending = 1, kDescending = 2, kByCreation = 2;  // values match the API

base::Error stopped() { return {base::Errc::aborted, "context canceled"}; }

RangeOptions firstKeyOptions(const std::string& prefix, int order) {
    RangeOptions options;
    options.rangeEnd = prefixEnd(prefix);
    options.sortTarget = kByCreation;
    options.sortOrder = order;
    options.limit = 1;
    return options;
}

// Queues the updates of one watch, so that the caller can read them in order on its own thread.
class WatchUpdateQueue {
public:
    WatchUpdateQueue(EtcdClient& client, const std::string& key, const WatchOptions& options)
        : m_watch(client.watch(
              key, options, [this](WatchUpdate update) { push({std::move(update), {}, false}); },
              [this](base::Error error) { push({{}, std::move(error), true}); })) {}

    base::Result<WatchUpdate> next(const std::stop_token& stop) {
        std::unique_lock lock(m_mutex);
        if (!m_changed.wait(lock, stop, [this] { return !m_waiting.empty(); })) return stopped();
        Entry entry = std::move(m_waiting.front());
        if (entry.ended) return entry.error;  // stays queued for later calls
        m_waiting.pop_front();
        return std::move(entry.update);
    }

private:
    struct Entry {
        WatchUpdate update;
        base::Error error;
        bool ended = false;
    };
    void push(Entry entry) {
        const std::lock_guard lock(m_mutex);
        m_waiting.push_back(std::move(entry));
        m_changed.notify_all();
    }

    std::mutex m_mutex;
    std::condition_variable_any m_changed;
    std::deque<Entry> m_waiting;
    std::unique_ptr<WatchHandle> m_watch;  // declared last, because it calls back until it is destroyed
};

base::Status awaitDelete(EtcdClient& client, const std::string& key, std::int64_t after, const std::stop_token& stop) {
    WatchOptions options;
    options.startRevision = after + 1;
    WatchUpdateQueue updates(client, key, options);
    while (true) {
        const auto update = updates.next(stop);
        if (!update) return update.error();
        for (const WatchEvent& event : update->events)
            if (event.deleted) return {};
    }
}

// Waits until no key under the prefix was created before `revision`.
base::Result<Header> awaitOlder(EtcdClient& client, const std::string& prefix, std::int64_t revision,
                                const std::stop_token& stop) {
    RangeOptions options = firstKeyOptions(prefix, kDescending);
    options.maxCreateRevision = revision - 1;
    while (true) {
        const auto before = client.range(prefix, options);
        if (!before) return before.error();
        if (before->kvs.empty()) return before->header;
        const auto gone = awaitDelete(client, before->kvs.front().key, before->header.revision, stop);
        // After a compaction, read the keys again.
        if (!gone && gone.error().code != base::Errc::outOfRange) return gone.error();
    }
}

}  // namespace

base::Result<Ownership> acquireOwnership(EtcdClient& client, const std::string& prefix, std::int64_t lease,
                                         const std::string& value, const std::stop_token& stop) {
    const std::string queuePrefix = prefix + "/", key = queuePrefix + base::leaseIdText(lease);
    PutOptions options;
    options.lease = lease;
    const auto put = client.put(key, value, options);
    if (!put) return put.error();
    const auto acquired = awaitOlder(client, queuePrefix, put->header.revision, stop);
    if (!acquired) {
        static_cast<void>(client.remove(key));
        return acquired.error();
    }
    const auto own = client.range(key);
    if (!own) return own.error();
    if (own->kvs.empty()) return base::Error{base::Errc::notFound, "the lease expired while waiting"};
    return Ownership{key, own->header};
}

base::Status observeOwner(EtcdClient& client, const std::string& prefix,
                          const std::function<void(const RangeResult&)>& onOwner, const std::stop_token& stop) {
    const std::string queuePrefix = prefix + "/";
    while (!stop.stop_requested()) {
        const auto first = client.range(queuePrefix, firstKeyOptions(queuePrefix, kAscending));
        if (!first) return first.error();
        WatchOptions options;
        options.startRevision = first->header.revision + 1;
        const bool noOwner = first->kvs.empty();
        if (noOwner) options.rangeEnd = prefixEnd(queuePrefix);
        if (!noOwner) onOwner({first->header, {first->kvs.front()}, false, 0});
        WatchUpdateQueue updates(client, noOwner ? queuePrefix : first->kvs.front().key, options);
        for (bool same = true; same;) {
            const auto update = updates.next(stop);
            if (stop.stop_requested()) return {};
            if (!update && update.error().code != base::Errc::outOfRange) return update.error();
            same = update.ok() && update->events.empty();
            if (same || noOwner || !update) continue;
            same = true;
            for (const WatchEvent& event : update->events) {
                same = same && !event.deleted;
                if (same) onOwner({update->header, {event.kv}, false, 0});
            }
        }
    }
    return {};
}

}  // namespace raftarium::client

// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Counters and histograms of a running member, for its metrics. Whoever does the work counts it; any thread may read at
// any time. Counting takes neither a lock nor memory. The bounds are etcd's.
#pragma once

#include "cluster/common/base/clock.h"
#include "cluster/server/mvcc/txn/api_error.h"
#include "cluster/server/mvcc/txn/operations.h"

#include <algorithm>
#include <array>
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

namespace raftarium::node {

// Only grows. Any thread adds.
class Counter {
public:
    void add(std::uint64_t count = 1) { m_value.fetch_add(count, std::memory_order_relaxed); }
    std::uint64_t value() const { return m_value.load(std::memory_order_relaxed); }

private:
    std::atomic<std::uint64_t> m_value{0};
};

// A value as it is now. Any thread sets it.
class Gauge {
public:
    void set(std::int64_t value) { m_value.store(value, std::memory_order_relaxed); }
    void add(std::int64_t difference) { m_value.fetch_add(difference, std::memory_order_relaxed); }
    std::int64_t value() const { return m_value.load(std::memory_order_relaxed); }

private:
    std::atomic<std::int64_t> m_value{0};
};

// How many observations lie at or below each bound; the last bucket has those above all bounds. Any thread observes.
class Histogram {
public:
    struct Values {
        std::vector<std::uint64_t> counts;  // by bucket, not added up; one more than there are bounds
        double sum = 0;
    };

    explicit Histogram(std::vector<double> bounds)
        : m_bounds(std::move(bounds)), m_counts(std::make_unique<std::atomic<std::uint64_t>[]>(m_bounds.size() + 1)) {}

    void observe(double value) {
        const auto bucket = std::lower_bound(m_bounds.begin(), m_bounds.end(), value) - m_bounds.begin();
        m_counts[static_cast<std::size_t>(bucket)].fetch_add(1, std::memory_order_relaxed);
        m_sum.fetch_add(value, std::memory_order_relaxed);
    }
    // For bounds in seconds.
    void observeNs(base::Nanoseconds took) { observe(static_cast<double>(took) / static_cast<double>(base::kSecond)); }

    const std::vector<double>& bounds() const { return m_bounds; }
    Values values() const {
        Values out;
        out.counts.reserve(m_bounds.size() + 1);
        for (std::size_t i = 0; i <= m_bounds.size(); ++i)
            out.counts.push_back(m_counts[i].load(std::memory_order_relaxed));
        out.sum = m_sum.load(std::memory_order_relaxed);
        return out;
    }

private:
    const std::vector<double> m_bounds;  // ascending
    const std::unique_ptr<std::atomic<std::uint64_t>[]> m_counts;
    std::atomic<double> m_sum{0};
};

// `count` bounds, each twice the one before: what all of etcd's own histograms have. (0.001, 3) = 0.001, 0.002, 0.004.
inline std::vector<double> doublingBounds(double first, int count) {
    std::vector<double> out;
    double bound = first;
    for (int i = 0; i < count; ++i, bound *= 2) out.push_back(bound);
    return out;
}

// Stores that went one way between this member and another one.
struct SnapshotFigures {
    Counter succeeded;
    Counter failed;
    Gauge inFlight;
    Histogram seconds{doublingBounds(0.1, 10)};

    void begin() { inFlight.add(1); }
    void end(bool ok, base::Nanoseconds took) {
        inFlight.add(-1);
        (ok ? succeeded : failed).add();
        if (ok) seconds.observeNs(took);
    }
};

// What passes between this member and another one.
struct PeerFigures {
    Gauge connected;  // 1: the stream to it is open
    Counter disconnected;
    Counter bytesSent;
    Counter bytesReceived;
    Counter sendFailures;     // messages that were dropped
    Counter receiveFailures;  // messages that could not be read
    SnapshotFigures storesSent;
    SnapshotFigures storesReceived;
    Histogram roundTrip{doublingBounds(0.0001, 16)};  // from a heartbeat of this leader to its answer
};

class PeersFigures {
public:
    // By member id; made at the first call. They live as long as this. The only functions that take a lock.
    PeerFigures& of(std::uint64_t member) {
        const std::lock_guard lock(m_mutex);
        std::unique_ptr<PeerFigures>& figures = m_peers[member];
        if (!figures) figures = std::make_unique<PeerFigures>();
        return *figures;
    }
    std::vector<std::pair<std::uint64_t, const PeerFigures*>> all() const {
        const std::lock_guard lock(m_mutex);
        std::vector<std::pair<std::uint64_t, const PeerFigures*>> out;
        for (const auto& [member, figures] : m_peers) out.emplace_back(member, figures.get());
        return out;
    }

private:
    mutable std::mutex m_mutex;
    std::map<std::uint64_t, std::unique_ptr<PeerFigures>> m_peers;
};

// What a member counts, besides its store (mvcc::StoreFigures) and its servers. Times are in seconds.
struct Figures {
    // The WAL writer's thread.
    Histogram walSync{doublingBounds(0.001, 14)};
    Histogram walWrite{doublingBounds(0.001, 14)};
    Counter walBytes;
    Histogram snapshotSave{doublingBounds(0.001, 14)};  // of a .snap file
    Histogram snapshotSync{doublingBounds(0.001, 14)};  // of these, the time until it was on disk
    // The backend's thread, and callers of Node::defragment() and writeSnapshot().
    Histogram backendCommit{doublingBounds(0.001, 14)};
    Histogram defragment{doublingBounds(0.1, 13)};
    Gauge defragmenting;
    std::shared_ptr<std::atomic<std::int64_t>> openViews = std::make_shared<std::atomic<std::int64_t>>(0);
    Histogram backendSnapshot{doublingBounds(0.01, 17)};
    // A store that was received: the whole of it, and its last sync.
    Histogram receivedStoreSave{doublingBounds(0.1, 10)};
    Histogram receivedStoreSync{doublingBounds(0.001, 14)};
    // Whoever hashes the store.
    Histogram hash{doublingBounds(0.01, 15)};
    Histogram hashByRevision{doublingBounds(0.01, 15)};

    PeersFigures peers;

    // --- Raft loop ---
    // By the kind of request (its place in mvcc::Request), and whether it had an effect.
    static constexpr std::size_t kRequestKinds = std::variant_size_v<mvcc::Request>;
    struct Applies {
        Histogram succeeded{doublingBounds(0.0001, 20)};
        Histogram failed{doublingBounds(0.0001, 20)};
    };
    std::array<Applies, kRequestKinds> applies;
    // The same kinds, from the proposal at this member until its entry is applied here.
    struct Requests {
        Histogram succeeded{doublingBounds(0.001, 14)};
        Histogram failed{doublingBounds(0.001, 14)};
    };
    std::array<Requests, kRequestKinds> requests;
    // Of clients, from the store alone; whoever answers them.
    Histogram ranges{doublingBounds(0.0001, 20)};
    Histogram rangesFailed{doublingBounds(0.0001, 20)};
    static constexpr std::size_t kCompaction = 5;
    static_assert(std::is_same_v<std::variant_alternative_t<kCompaction, mvcc::Request>, mvcc::CompactOp>);
    Counter leaderChanges;  // to a leader, also to the same one again
    Gauge proposalsPending;
    Counter proposalsFailed;
    base::Nanoseconds slowApplyNs = 100 * base::kMillisecond;  // --warning-apply-duration; set before the start
    Counter slowApplies;                                       // of a request, longer than that
    // A heartbeat left later than two heartbeat intervals after the one before it: the loop or the disk is overloaded.
    Counter heartbeatsLate;
    Counter readIndexesSlow;  // asked for again, because no answer came in time
    Counter readIndexesFailed;
    Counter learnersPromoted;
    std::array<Counter, static_cast<std::size_t>(mvcc::ApiError::count_)> promotionsFailed;  // by ApiError
    Gauge installingSnapshot;
    Histogram compactionPause{doublingBounds(0.001, 13)};      // one bounded step of removing rows
    Histogram compactionTotal{doublingBounds(0.1, 14)};        // from its first step to its last
    Histogram compactionSchedule{doublingBounds(0.0005, 14)};  // applying it, which is when the index shrinks at once
    // A request of this kind took so long. Only the loop calls it.
    void applied(std::size_t kind, bool ok, base::Nanoseconds took) {
        (ok ? applies[kind].succeeded : applies[kind].failed).observeNs(took);
        if (took > slowApplyNs) slowApplies.add();
        if (kind == kCompaction) compactionSchedule.observeNs(took);
    }
    void answered(std::size_t kind, bool ok, base::Nanoseconds took) {
        (ok ? requests[kind].succeeded : requests[kind].failed).observeNs(took);
    }
    Gauge lastCompactionUnixSeconds;  // when rows were last removed; 0 = not since the start
};

}  // namespace raftarium::node
